/** `proxpanel-cluster restore`: makes a new server out of a backup (docs/backup.md, docs/safety.md#restores). */
import { chown, mkdir, readFile, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { Files } from '../archive.ts';
import { readBackup } from '../backup/read-backup.ts';
import {
  refuseForeignDatabase,
  refuseMember,
  refuseMissingLocales,
  refuseWhileClusterLives,
} from '../backup/refuse-restore.ts';
import { membersIn, restoredNodeFile } from '../backup/restored-node-file.ts';
import { restoredVariables } from '../backup/restored-variables.ts';
import { decodeEnvFile, parseEnvFile } from '../env-file.ts';
import { fileForm } from '@proxpanel/cluster/ports/file-form';
import type { NodeFile } from '@proxpanel/cluster/ports/node-file';
import type { Terminal } from '../terminal.ts';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { readEnvironment } from '@proxpanel/adapters/environment/environment';
import { commandsOfHost, isThisMachine } from '@proxpanel/adapters/environment/own-server';
import { databaseHostOf } from '@proxpanel/adapters/environment/shapes';
import { findAccount, type Account } from '@proxpanel/adapters/host/account-files';
import { random } from '@proxpanel/adapters/host/clock';
import { writeFileAtomically } from '@proxpanel/adapters/host/state/atomic-file';
import { isFileError, orNull } from '@proxpanel/adapters/host/state/state-directory';
import { stateLockFault, takeStateLock } from '@proxpanel/adapters/host/state/state-lock';
import { isOurs, LIST_NAME } from '@proxpanel/adapters/host/upload-names';
import { installedBy } from '@proxpanel/adapters/installed-by';
import { createPeerHttp } from '@proxpanel/adapters/peer/peer-http';
import { asAccount, findEnvFile, isShellGiven, PACKAGE_ENV_FILE } from '../cli-environment.ts';
import { clock } from '../clock.ts';
import { findMissingLocales } from '../missing-locales.ts';

export interface RestoreOptions {
  readonly envFile: string | undefined;
  /** Restore even if the cluster of the backup still runs. This server stays separate from it. */
  readonly apart?: boolean;
}

const ANSWERS_WITHIN_MS = 4_000;
/** The Debian package makes this account for the panel. */
const PANEL_ACCOUNT = 'proxpanel';

/**
 * Writes the variables, a new node.json and the images. The panel must be stopped. Faults: HOST_FAULT for a file that is no
 * backup; BLOCKED if a member of the old cluster answers, if this server is in a cluster or lacks a locale, or if the backup
 * would lead it to the database of another machine; BUSY while the panel runs.
 */
export async function runRestore(terminal: Terminal, path: string, options: RestoreOptions): Promise<void> {
  const backup = await readBackup(path);
  const { files, nodeFile, variables } = backup;
  if (options.apart !== true) await refuseWhileClusterLives(membersIn(nodeFile), answersAt);
  if (options.envFile === undefined && isShellGiven()) {
    throw new Fault(
      'HOST_FAULT',
      "Name the file with the panel's variables: --env-file FILE. The shell's are not kept.",
    );
  }
  const envFile = findEnvFile(options.envFile) ?? PACKAGE_ENV_FILE;
  const own = await textOf(envFile);
  const { text: merged, leftOut } = restoredVariables(own, variables, installedBy());
  const environment = readEnvironment(parseEnvFile(merged));
  const { databaseUrl, stateDir, uploadsDir } = environment;
  refuseForeignDatabase(own, envFile, isThisMachine(databaseHostOf(databaseUrl)));
  refuseMember(await presentNodeFile(stateDir));
  const commands = commandsOfHost(environment);
  refuseMissingLocales(await findMissingLocales(environment, backup), commands);
  const restored = restoredNodeFile(nodeFile, random.uuid(), clock.nowMs());
  await asAccount(await openStateDirectory(stateDir), () => writeState({ stateDir, uploadsDir }, restored, files));
  // The panel may read this file itself, so its owner stays.
  await writeFileAtomically(envFile, merged, 0o600, own === '' ? null : await stat(envFile));
  terminal.say(`Restored: ${envFile}, the images, and the logins for a restored database.`);
  if (leftOut.length > 0)
    terminal.say(`These variables of the backup were left out. Set those that you still need: ${leftOut.join(', ')}`);
  if (leftOut.includes('ARBITER_URL')) terminal.say('The old cluster had an arbiter. Connect the new servers to it.');
  const { hooks } = backup.manifest;
  if (hooks.length > 0)
    terminal.say(`A backup has no hooks. Put these into ${environment.hooksDir} again: ${hooks.join(', ')}`);
  // Without a package there is no proxpanel-setup.
  const next =
    commands.installed_by === 'hand' ? commands.restart_panel : `${commands.in_panel}proxpanel-setup ADDRESS`;
  terminal.say(`This server is in no cluster. Now restore the database, and then run: ${next}`);
  if (commands.installed_by === 'hand') terminal.say('Once it is main, run: proxpanel-cluster restore-notes');
}

/** Reads as the directory's owner, who could have put a link there. */
async function presentNodeFile(stateDir: string): Promise<string> {
  const owner = await orNull(stat(stateDir), 'ENOENT');
  return owner === null ? '' : asAccount(owner, () => textOf(join(stateDir, 'node.json')));
}

async function writeState(
  { stateDir, uploadsDir }: { readonly stateDir: string; readonly uploadsDir: string },
  nodeFile: NodeFile,
  files: Files,
): Promise<void> {
  const lock = await takeStateLock(stateDir, 'proxpanel-cluster restore');
  if (!lock.taken) throw stateLockFault(stateDir, lock.holder);
  try {
    await mkdir(uploadsDir, { recursive: true, mode: 0o700 });
    for (const [name, bytes] of files) {
      const image = name.replace(/^uploads\//, '');
      if (image === LIST_NAME || isOurs(image)) await writeFileAtomically(join(uploadsDir, image), bytes, 0o644);
    }
    await writeFileAtomically(join(stateDir, 'node.json'), `${JSON.stringify(fileForm(nodeFile), null, 2)}\n`, 0o600);
  } finally {
    lock.release();
  }
}

async function answersAt(apiUrl: string): Promise<boolean> {
  const http = createPeerHttp(clock);
  try {
    await http.request({ apiUrl, path: '/health', method: 'GET', timeoutMs: ANSWERS_WITHIN_MS });
    return true;
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    // Something answers there, but not in HTTP.
    return error.code === 'BAD_REPLY';
  } finally {
    await http.close();
  }
}

/** Returns the owner of the state directory. On a new server, creates it for the panel's account. */
async function openStateDirectory(stateDir: string): Promise<Account> {
  try {
    return await stat(stateDir);
  } catch (error) {
    if (!isFileError(error, 'ENOENT')) throw error;
  }
  await mkdir(dirname(stateDir), { recursive: true });
  await mkdir(stateDir, { mode: 0o700 });
  const account = process.getuid?.() === 0 ? await findAccount(PANEL_ACCOUNT) : null;
  if (account !== null) await chown(stateDir, account.uid, account.gid);
  return stat(stateDir);
}

/** Returns the text of a file; an empty text if there is no such file. */
async function textOf(path: string): Promise<string> {
  try {
    return decodeEnvFile(await readFile(path));
  } catch (error) {
    if (isFileError(error, 'ENOENT')) return '';
    throw new Fault('HOST_FAULT', `${path} cannot be read: ${messageOf(error)}.`, { cause: error });
  }
}
