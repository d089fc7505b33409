/** Measures the size of the whole database cluster, and the free space of its file systems. */
import { usageOf, type DatabaseDiskUsage, type DiskUsage } from '@proxpanel/cluster/ports/disk-usage';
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

const STAT = "stat -f -c '%S %b %f %a %c %d;'";
// The command always overwrites the same 1 000 characters of one file. A full disk has no space for a new block, and
// this figure matters most when the disk is full.
const MEASURE_COMMAND = `s=$(${STAT} . pg_wal/ && { ${STAT} pg_tblspc/*/ 2>/dev/null || true; }) && printf '%-1000.1000s' "$s" 1<> proxpanel.df`;

/** Measures on PostgreSQL's own machine. WAL and tablespaces may be on other disks than the data directory. */
export async function databaseDiskUsage(pool: DatabasePool): Promise<DatabaseDiskUsage> {
  return pool.session(async (session) => {
    await runOnServer(session, MEASURE_COMMAND);
    const [row] = await session.query<{ text: string }>("SELECT pg_read_file('proxpanel.df') AS text");
    return parseDisks(row?.text ?? '');
  });
}

/** Parses one line of `STAT` for each disk: the data, the WAL, and then the tablespaces. */
export function parseDisks(text: string): DatabaseDiskUsage {
  const [data = null, wal = null, ...tablespaces] = text.split('\n').map(parseDisk);
  const percentOf = ({ usedPercent, inodes }: DiskUsage): number => Math.max(usedPercent, inodes?.usedPercent ?? 0);
  const [tablespace] = tablespaces
    .filter((disk) => disk !== null)
    .sort((one, other) => percentOf(other) - percentOf(one));
  return { data, wal, tablespace };
}

function parseDisk(line: string): DiskUsage | null {
  if (!/^\d+( \d+){5};/.test(line)) return null;
  const [bsize = 0, blocks = 0, bfree = 0, bavail = 0, files = 0, ffree = 0] = line.split(/[ ;]/).map(Number);
  return blocks === 0 ? null : usageOf({ bsize, blocks, bfree, bavail, files, ffree });
}
