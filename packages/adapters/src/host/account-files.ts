/** Writes files with secrets for another account of this host, such as FreeRADIUS'. Only that account may read them. */
import { spawnSync } from 'node:child_process';
import { constants } from 'node:fs';
import { lstat, mkdir, open, readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { minimalEnvironment } from './run-program.ts';
import { writeFileAtomically } from './state/atomic-file.ts';
import { isFileError, orNull } from './state/state-directory.ts';

export interface Account {
  readonly uid: number;
  readonly gid: number;
}

const FILE_MODE = 0o640;
const DIRECTORY_MODE = 0o750;

/**
 * Returns the account with this name, or null if this machine has none.
 *
 * @throws Fault HOST_FAULT.
 */
export async function findAccount(name: string): Promise<Account | null> {
  const [, , uid, gid] = (await readAccounts()).find(([user]) => user === name) ?? [];
  return uid === undefined || gid === undefined ? null : { uid: Number(uid), gid: Number(gid) };
}

/** Returns the home directory of a local account, or else `/`. Faults: HOST_FAULT. */
export async function homeOf({ uid }: Account): Promise<string> {
  return (await readAccounts()).find((fields) => fields[2] === String(uid))?.[5] ?? '/';
}

/** Returns the primary group of a local account; null if it is another account's too, as `nogroup` is. Faults: HOST_FAULT. */
export async function findOwnGroup(uid: number): Promise<number | null> {
  const accounts = await readAccounts();
  const gid = accounts.find((fields) => fields[2] === String(uid))?.[3];
  const isShared = accounts.some((fields) => fields[3] === gid && fields[2] !== String(uid));
  return gid === undefined || isShared ? null : Number(gid);
}

async function readAccounts(): Promise<string[][]> {
  const entries = await attempt('/etc/passwd', 'read', () => readFile('/etc/passwd', 'utf8'));
  return entries.split('\n').map((line) => line.split(':'));
}

/**
 * Makes the directory if it is missing, and by default closes it to other users. Neither the directory nor a file in it may
 * be a symbolic link: root writes here, and another user must not choose where.
 *
 * @throws Fault HOST_FAULT.
 */
export async function openConfigurationDirectory(
  path: string,
  owner: Account | null,
  mode: number = DIRECTORY_MODE,
): Promise<void> {
  await attempt(path, 'used', async () => {
    await mkdir(dirname(path), { recursive: true, mode: 0o755 });
    await mkdir(path, { mode }).catch((error: unknown) => {
      if (!isFileError(error, 'EEXIST')) throw error;
    });
    const { O_RDONLY, O_DIRECTORY, O_NOFOLLOW } = constants;
    const directory = await open(path, O_RDONLY | O_DIRECTORY | O_NOFOLLOW);
    try {
      if (owner !== null) await directory.chown(owner.uid, owner.gid);
      await directory.chmod(mode);
    } finally {
      await directory.close();
    }
  });
}

/**
 * Writes the files whose text, owner or rights are wrong. Each file is written completely or not at all. Resolves
 * with the names of the files that were written.
 *
 * @throws Fault HOST_FAULT.
 */
export async function writeConfiguration(
  directory: string,
  files: readonly { readonly name: string; readonly text: string }[],
  owner: Account | null,
): Promise<string[]> {
  const written: string[] = [];
  for (const { name, text } of files) {
    const path = join(directory, name);
    await attempt(path, 'written', async () => {
      if (await isAlready(path, text, owner)) return;
      await writeFileAtomically(path, text, FILE_MODE, owner);
      written.push(name);
    });
  }
  return written;
}

/**
 * Returns the text of a file; null if there is none. A symbolic link is not followed.
 *
 * @throws Fault HOST_FAULT.
 */
export function readConfiguration(directory: string, name: string): Promise<string | null> {
  const path = join(directory, name);
  const flag = constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK;
  return attempt(path, 'read', () => orNull(readFile(path, { encoding: 'utf8', flag }), 'ENOENT'));
}

/**
 * Runs `work` while no other command works in this directory. Blocks the process until it is its turn.
 *
 * @throws Fault BUSY after five minutes; HOST_FAULT.
 */
export async function withDirectoryLock<Result>(path: string, work: () => Promise<Result>): Promise<Result> {
  const directory = await attempt(path, 'used', () => open(path, constants.O_RDONLY | constants.O_DIRECTORY));
  try {
    // The lock belongs to the open directory, so it outlasts the program flock.
    const { status, error } = spawnSync('flock', ['-w', '300', '0'], {
      stdio: [directory.fd],
      env: minimalEnvironment,
    });
    if (error !== undefined) throw new Fault('HOST_FAULT', `flock cannot be run: ${error.message}.`);
    if (status !== 0) throw new Fault('BUSY', `Another command still works in ${path}.`);
    return await work();
  } finally {
    await directory.close();
  }
}

async function isAlready(path: string, text: string, owner: Account | null): Promise<boolean> {
  try {
    const found = await lstat(path);
    const isOwned = owner === null || (found.uid === owner.uid && found.gid === owner.gid);
    return found.isFile() && isOwned && (found.mode & 0o777) === FILE_MODE && (await readFile(path, 'utf8')) === text;
  } catch (error) {
    if (isFileError(error, 'ENOENT')) return false;
    throw error;
  }
}

async function attempt<Result>(path: string, verb: string, work: () => Promise<Result>): Promise<Result> {
  try {
    return await work();
  } catch (error) {
    const reason = isFileError(error, 'ELOOP', 'ENOTDIR') ? 'it is a symbolic link or no directory' : messageOf(error);
    throw new Fault('HOST_FAULT', `${path} cannot be ${verb}: ${reason}.`, { cause: error });
  }
}
