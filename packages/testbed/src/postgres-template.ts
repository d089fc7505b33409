/**
 * A data directory that serves as a template. A test run creates it once, and copies it for each server. This saves time:
 * `initdb` needs more than 1 s of CPU time, and a run starts about 200 servers. Each copy gets a new system identifier, so
 * that PostgreSQL treats it as an independent server.
 */
import { randomBytes } from 'node:crypto';
import { readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { runChecked } from './command.ts';
import { TestbedError } from './errors.ts';
import { runInitdb } from './initdb.ts';
import { postgresAccount } from './placement.ts';
import { defaultPostgres } from './postgres-programs.ts';

/** Environment variable with the template's path. `npm test` sets it. Without it, each server runs `initdb`. */
export const TEMPLATE_VARIABLE = 'TESTBED_POSTGRES_TEMPLATE';

/** Creates a template with the superuser `postgres` and an empty database `proxpanel`. `directory` must not exist yet. */
export async function makePostgresTemplate(directory: string): Promise<void> {
  const account = postgresAccount();
  await runChecked(['install', '-d', '-m', '700', '-o', `${account.uid}`, '-g', `${account.gid}`, directory]);
  const dataDirectory = join(directory, 'data');
  // Nobody uses this password, because each copy gets a new one.
  const superuserPassword = randomBytes(16).toString('hex');
  const { binDirectory } = defaultPostgres();
  await runInitdb({ binDirectory, dataDirectory, account, superuserPassword });
  const single = [join(binDirectory, 'postgres'), '--single', '-D', dataDirectory, '-c', 'fsync=off', 'postgres'];
  await runChecked(account.wrap(single), { cwd: directory, input: 'CREATE DATABASE proxpanel;\n' });
  // The WAL is a third of the template, and each copy gets a new one.
  const wal = join(dataDirectory, 'pg_wal');
  for (const name of await readdir(wal)) if (/^[0-9A-F]{24}$/.test(name)) await rm(join(wal, name));
}

/** Copies the template to `dataDirectory`. The copy gets a new system identifier and new WAL files. */
export async function copyPostgresTemplate(
  template: string,
  { dataDirectory, binDirectory }: { dataDirectory: string; binDirectory: string },
): Promise<void> {
  await runChecked(['cp', '--archive', '--reflink=auto', join(template, 'data'), dataDirectory]);
  const controlPath = join(dataDirectory, 'global/pg_control');
  await writeFile(controlPath, withSystemIdentifier(await readFile(controlPath), randomBytes(8).readBigUInt64LE()));
  // WAL files contain the system identifier. So pg_resetwal makes the first one after the control file has changed.
  const command = [join(binDirectory, 'pg_resetwal'), '--force', `--pgdata=${dataDirectory}`];
  await runChecked(postgresAccount().wrap(command), { cwd: dataDirectory });
}

/**
 * Returns the control file (pg_control) with another system identifier. The identifier is in its first 8 bytes. The last
 * field is a checksum (CRC-32C) of all bytes before it (src/include/catalog/pg_control.h).
 *
 * The position of the checksum is not fixed. So this function searches for the first position whose value is the checksum of
 * all bytes before it.
 */
function withSystemIdentifier(control: Buffer, identifier: bigint): Buffer {
  let crc = 0xffffffff;
  for (let at = 0; at < control.length - 4; at += 1) {
    if (at >= 8 && at % 4 === 0 && (crc ^ 0xffffffff) >>> 0 === control.readUInt32LE(at)) {
      const changed = Buffer.from(control);
      changed.writeBigUInt64LE(identifier, 0);
      changed.writeUInt32LE(crc32c(changed.subarray(0, at)), at);
      return changed;
    }
    crc = crc32cStep(crc, control[at] ?? 0);
  }
  throw new TestbedError('MISUSE', 'no checksum was found in pg_control');
}

function crc32c(bytes: Uint8Array): number {
  return (bytes.reduce(crc32cStep, 0xffffffff) ^ 0xffffffff) >>> 0;
}

/**
 * One step of CRC-32C (Castagnoli). Node's zlib has only the normal CRC-32. This version is slow, but the input is only 300
 * bytes.
 */
function crc32cStep(crc: number, byte: number): number {
  let next = crc ^ byte;
  for (let bit = 0; bit < 8; bit += 1) next = (next >>> 1) ^ (next & 1 ? 0x82f63b78 : 0);
  return next >>> 0;
}
