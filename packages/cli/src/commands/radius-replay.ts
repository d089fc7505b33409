/** `proxpanel-cluster radius-replay`: puts the accounting records that were set aside back into the spool (docs/radius.md). */
import { createHash } from 'node:crypto';
import { readdir, readFile, rename, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Terminal } from '../terminal.ts';
import { Fault } from '@proxpanel/contracts/fault';
import { SET_ASIDE_DIRECTORY, SPOOL_DIRECTORIES } from '@proxpanel/adapters/radius/radius-settings';
import { findAccount } from '@proxpanel/adapters/host/account-files';
import { readRadiusInstallation } from '@proxpanel/adapters/radius/setup/installation';
import { ACCOUNT_NAME } from '../radius-setup/generate.ts';

/** @throws Fault NOT_AVAILABLE if RADIUS is not set up. */
export async function findSpool(stateDir: string): Promise<string> {
  const installation = await readRadiusInstallation(stateDir);
  if (installation !== null) return installation.spoolDirectory;
  throw new Fault('NOT_AVAILABLE', 'RADIUS is not set up on this server. Name the spool with --spool.');
}

/**
 * May be interrupted and repeated: a record that arrives twice counts once.
 *
 * @throws Fault HOST_FAULT if the spool cannot be read or written.
 */
export async function runRadiusReplay(terminal: Terminal, spoolDirectory: string): Promise<void> {
  try {
    await dropRoot(spoolDirectory);
    const count = await requeue(terminal, spoolDirectory);
    terminal.say(
      count === 0
        ? 'There is no record to replay.'
        : `Records put back into the spool: ${String(count)}. Those that the database still refuses are set aside again.`,
    );
  } catch (error) {
    if (!(error instanceof Error && 'code' in error)) throw error;
    throw new Fault('HOST_FAULT', `Cannot use the spool (${error.message}). Run this as root, and check --spool.`);
  }
}

/** FreeRADIUS must own the new file, and root must not follow links in a directory that FreeRADIUS can write. */
async function dropRoot(directory: string): Promise<void> {
  if (process.getuid?.() !== 0) return;
  // In docker FreeRADIUS has no account of its own.
  const { uid, gid } = (await findAccount(ACCOUNT_NAME)) ?? (await stat(directory));
  process.setgroups?.([]);
  process.setgid?.(gid);
  process.setuid?.(uid);
}

async function requeue(terminal: Terminal, spoolDirectory: string): Promise<number> {
  if (!(await readdir(spoolDirectory)).includes(SET_ASIDE_DIRECTORY)) return 0;
  const directory = join(spoolDirectory, SET_ASIDE_DIRECTORY);
  const records = new Map<string, string>();
  for (const name of (await readdir(directory)).sort()) {
    const path = join(directory, name);
    const text = await readFile(path, 'latin1');
    // FreeRADIUS would discard all records after an incomplete one.
    if (/^\w[^\n]*\n(?:\t[^\n]*\n)*\tTimestamp = \d+\n\n$/.test(text)) records.set(path, text);
    else terminal.say(`${path} is not a complete record, and stays there.`);
  }
  if (records.size === 0) return 0;
  const content = [...records.values()].join('');
  // The reader takes such a file at once, so the file gets its name only when it is whole.
  const draft = join(spoolDirectory, `replay-${String(process.pid)}`);
  try {
    await writeFile(draft, content, { encoding: 'latin1', mode: 0o600, flush: true });
    await rename(
      draft,
      join(spoolDirectory, SPOOL_DIRECTORIES[0], `detail-${createHash('sha256').update(content).digest('hex')}`),
    );
  } finally {
    await rm(draft, { force: true });
  }
  for (const path of records.keys()) await rm(path, { force: true });
  return records.size;
}
