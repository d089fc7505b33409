/**
 * Helps PostgreSQL to start when some of its settings are too low.
 *
 * A standby does not start if a setting like `max_connections` is lower than it was when its WAL was written. On every
 * member, PostgreSQL starts as a standby, even on main (docs/safety.md#fail-safe). So without this help, main's PostgreSQL
 * would not start again after an admin has lowered such a setting. A secondary's PostgreSQL would not start after an admin
 * has raised the setting only on main.
 */
import { constants } from 'node:fs';
import { access, open } from 'node:fs/promises';
import { join } from 'node:path';
import { neededSettingsIn } from '../../postgres/formats/control-file.ts';
import { readControlFile } from './control-file.ts';
import type { PostgresControlMethod } from './control-way.ts';
import { asOwner } from './postgres-control-local.ts';
import { ownerOf, readLastStart } from './postgres-processes.ts';
import { runChecked } from '../run-program.ts';

const PROGRAM_LIMIT_MS = 10_000;

/**
 * Returns the same functions as `way`, but with another `start`. If PostgreSQL does not start because settings are too low,
 * the new `start` raises these settings and tries once more.
 */
export function raiseSettingsAtStart(
  way: PostgresControlMethod,
  locate: (signal: AbortSignal) => Promise<string>,
): PostgresControlMethod {
  return {
    ...way,
    async start(signal) {
      try {
        await way.start(signal);
      } catch (error) {
        if (!(await raiseSettings(await locate(signal), signal))) throw error;
        await way.start(signal);
      }
    },
  };
}

/**
 * Raises the settings that are too low. Returns false when no setting is too low. May be repeated: if a setting is in the
 * file twice, PostgreSQL uses the last line.
 */
async function raiseSettings(dataDirectory: string, signal: AbortSignal): Promise<boolean> {
  const isStandby = await access(join(dataDirectory, 'standby.signal')).then(
    () => true,
    () => false,
  );
  const control = isStandby ? await readControlFile(dataDirectory) : null;
  const needed = control === null ? null : neededSettingsIn(control);
  if (needed === null) return false;
  // On Debian, the configuration is not in the data directory. These arguments say where it is.
  const args = (await readLastStart(dataDirectory))?.args ?? [];
  const lines: string[] = [];
  for (const { name, least } of needed) {
    const command = await asOwner(dataDirectory, ['postgres', '-C', name, '-D', dataDirectory, ...args]);
    const own = Number((await runChecked(command, { timeoutMs: PROGRAM_LIMIT_MS, signal })).trim().split('\n')[0]);
    if (own < least) lines.push(`${name} = '${String(least)}'\n`);
  }
  if (lines.length > 0) await append(dataDirectory, lines.join(''));
  return lines.length > 0;
}

/** Adds text to the end of the existing file. The file keeps its owner. If the path is a symbolic link, this fails. */
async function append(dataDirectory: string, text: string): Promise<void> {
  const path = join(dataDirectory, 'postgresql.auto.conf');
  const file = await open(path, constants.O_WRONLY | constants.O_APPEND | constants.O_NOFOLLOW | constants.O_NONBLOCK);
  try {
    const stats = await file.stat();
    const owner = await ownerOf(dataDirectory);
    if (!stats.isFile() || stats.uid !== owner?.uid) throw new Error(`${path} is no file of the owner of the data.`);
    await file.appendFile(text);
    await file.sync();
  } finally {
    await file.close();
  }
}
