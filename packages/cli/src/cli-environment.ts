/** Finds the panel's own variables on the host: in the shell, or in the file that the panel's service reads. */
import { readFileSync, statSync } from 'node:fs';
import { hostname, userInfo } from 'node:os';
import { decodeEnvFile, parseEnvFile } from './env-file.ts';
import { givenVariables, readEnvironment, type Environment } from '@proxpanel/adapters/environment/environment';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { isFileError } from '@proxpanel/adapters/host/state/state-directory';
import { envFileWarnings } from './env-file-warnings.ts';

/** The Debian package, and the systemd unit in docs/install.md, read this file. */
export const PACKAGE_ENV_FILE = '/etc/proxpanel/panel.env';
const usualFiles = ['/etc/proxpanel/env', PACKAGE_ENV_FILE];

/**
 * Reads the panel's variables.
 * - The caller names a file: reads the shell's variables and this file. The file's values win.
 * - No file, but the shell has DATABASE_URL (as in a container): reads only the shell's variables.
 * - Otherwise: also reads the first of `usualFiles` that exists. Its values win.
 *
 * @throws Fault HOST_FAULT when the file cannot be read; EnvironmentFault when a variable is missing or has a bad
 * value.
 */
export function readCliEnvironment(file: string | undefined): Environment {
  return readEnvironment(readCliVariables(file));
}

/** Like `readCliEnvironment`, but returns the variables unchecked. */
export function readCliVariables(file: string | undefined): NodeJS.Dict<string> {
  const given = givenVariables();
  const found = findEnvFile(file);
  if (found !== null) return { ...given, ...readEnvFile(found) };
  if (given['DATABASE_URL'] !== undefined) return given;
  throw new Fault(
    'HOST_FAULT',
    `DATABASE_URL is not set and ${usualFiles.join(' and ')} are not there: name the panel's variables with --env-file FILE.`,
  );
}

/** Says whether the panel's variables come from the shell, and not from a file. */
export const isShellGiven = (): boolean => givenVariables()['DATABASE_URL'] !== undefined;

/** Returns the file with the panel's variables; null if there is none, or if the shell has the variables. */
export function findEnvFile(file: string | undefined): string | null {
  if (file !== undefined) return file;
  if (isShellGiven()) return null;
  return usualFiles.find((path) => statSync(path, { throwIfNoEntry: false }) !== undefined) ?? null;
}

function readEnvFile(path: string): NodeJS.Dict<string> {
  try {
    const text = decodeEnvFile(readFileSync(path));
    process.stderr.write(envFileWarnings(path, text));
    return parseEnvFile(text);
  } catch (error) {
    throw new Fault('HOST_FAULT', `The environment file ${path} cannot be read: ${messageOf(error)}.`, {
      cause: error,
    });
  }
}

/** Returns the actor's name for events and operations: the person who used sudo, else the current user. */
export function actorOfHost(): string {
  const sudoer = process.getuid?.() === 0 ? givenVariables()['SUDO_USER'] : undefined;
  return `${sudoer ?? accountName()}@${hostname()} (command line)`.slice(0, 100);
}

function accountName(): string {
  try {
    return userInfo().username;
  } catch {
    // In a container the user may have a number and no name.
    return `uid ${String(process.getuid?.() ?? 'unknown')}`;
  }
}

/**
 * Switches this process from root to the owner of STATE_DIR, who runs the panel. The panel could not read a node.json that
 * root has written.
 *
 * @throws Fault HOST_FAULT when there is no STATE_DIR, or this account may not use it.
 */
export function switchToOwnerOf(stateDir: string): void {
  const { uid, gid } = ownerOf(stateDir);
  const own = process.getuid?.();
  if (own === undefined || own === uid) return;
  if (own !== 0) {
    throw new Fault(
      'HOST_FAULT',
      `STATE_DIR ${stateDir} belongs to another account: run this as root or as its owner.`,
    );
  }
  process.setgroups?.([gid]);
  process.setgid?.(gid);
  process.setuid?.(uid);
}

/** If this process is root: does the work with the rights of another account. After that, the process is root again. */
export async function asAccount<Result>(
  {
    uid,
    gid,
    groups: further = [],
  }: { readonly uid: number; readonly gid: number; readonly groups?: readonly number[] },
  work: () => Promise<Result>,
): Promise<Result> {
  if (process.getuid?.() !== 0) return work();
  const groups = process.getgroups?.() ?? [];
  process.setgroups?.([gid, ...further]);
  process.setegid?.(gid);
  process.seteuid?.(uid);
  try {
    return await work();
  } finally {
    process.seteuid?.(0);
    process.setegid?.(0);
    process.setgroups?.(groups);
  }
}

/** @throws Fault HOST_FAULT when there is no STATE_DIR, or it cannot be read. */
export function ownerOf(stateDir: string): { uid: number; gid: number } {
  try {
    // If node.json is missing, do not create it. It contains the identity of this server, which only the first start of the
    // panel creates.
    statSync(`${stateDir}/node.json`);
    // Ask for the owner of the directory. The panel's user could replace node.json by a link to a file of root, and this
    // process would then stay root.
    return statSync(stateDir);
  } catch (error) {
    if (!isFileError(error, 'ENOENT')) {
      throw new Fault('HOST_FAULT', `STATE_DIR ${stateDir} cannot be read: ${messageOf(error)}.`, { cause: error });
    }
    const remedy = 'start the panel once, or name the right STATE_DIR';
    throw new Fault('HOST_FAULT', `There is no node.json in STATE_DIR ${stateDir}: ${remedy}.`);
  }
}
