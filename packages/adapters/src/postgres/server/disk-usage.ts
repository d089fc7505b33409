/** Measures the size of the whole database cluster, and the free space of its file system. */
import type { DiskUsage } from '@proxpanel/cluster/ports/disk-usage';
import type { DatabasePool } from '../connections/pool.ts';
import { runOnServer } from './server-files.ts';

const SIZE_TIMEOUT_MS = 60_000;

/** Returns the size of all databases and of WAL, in bytes: about what a base backup copies. */
export async function databaseBytes(pool: DatabasePool): Promise<number> {
  const [row] = await pool.query<{ bytes: number }>(
    `SELECT ((SELECT sum(pg_database_size(oid)) FROM pg_database) + (SELECT sum(size) FROM pg_ls_waldir()))::bigint AS bytes`,
    [],
    { timeoutMs: SIZE_TIMEOUT_MS },
  );
  return row?.bytes ?? 0;
}

// The command always overwrites the same 500 characters of one file. A full disk has no space for a new block, and
// this figure matters most when the disk is full.
const DF_COMMAND = 'd=$(df -Pk . pg_wal/) && printf "%-500s\\n" "$d" 1<> proxpanel.df';

/**
 * Runs df in the data directory, on PostgreSQL's own machine. WAL may be on another disk. null: the output of df cannot be
 * read.
 */
export async function dataAndWalUsage(
  pool: DatabasePool,
): Promise<{ readonly data: DiskUsage | null; readonly wal: DiskUsage | null }> {
  return pool.session(async (session) => {
    await runOnServer(session, DF_COMMAND);
    const [row] = await session.query<{ text: string }>("SELECT pg_read_file('proxpanel.df') AS text");
    const [, data = '', wal = ''] = (row?.text ?? '').split('\n');
    return { data: parseDf(`${data}\n`), wal: parseDf(`${wal}\n`) };
  });
}

/**
 * Parses the output of `df -Pk`: total, used and available blocks of 1 024 bytes, then the percentage. The name before these
 * numbers may contain spaces.
 */
export function parseDf(text: string): DiskUsage | null {
  const match = /\s([0-9]+)\s+([0-9]+)\s+([0-9]+)\s+[0-9]+%\s/.exec(text);
  if (match === null) return null;
  const used = Number(match[2]);
  const available = Number(match[3]);
  if (used + available === 0) return null;
  // Calculated as df does it: space that is reserved for root does not count as available.
  return { usedPercent: (used / (used + available)) * 100, freeBytes: available * 1_024 };
}
