/** Reads which WAL files main has, and which of them it would keep without any slot. */
import type { WalRetention } from '@proxpanel/cluster/ports/postgres-ports';
import type { DatabasePool } from '../connections/pool.ts';
import { onlyRow } from '../connections/session.ts';

/** Where the WAL file `name` begins. Its name has 8 digits each for the timeline, the high half of the LSN and the segment. */
const FILE_START = `(substr(name, 9, 8) || '/0')::pg_lsn
  + ('x' || substr(name, 17, 8))::bit(32)::bigint * pg_size_bytes(current_setting('wal_segment_size'))`;

/** The replication login may run this too. */
export const OLDEST_WAL_SQL = `SELECT min(${FILE_START}) FROM pg_ls_dir('pg_wal', true, false) AS name WHERE name ~ '^[0-9A-F]{24}$'`;

const RETENTION_SQL = `
  SELECT ((${OLDEST_WAL_SQL}) - '0/0')::text AS oldest,
         least(pg_current_wal_lsn() - '0/0' - pg_size_bytes(current_setting('wal_keep_size')),
               (SELECT min(${FILE_START}) - '0/0' FROM pg_ls_archive_statusdir()
                 WHERE name ~ '^[0-9A-F]{24}[.]ready$' AND current_setting('archive_mode') <> 'off'))::text AS kept_from,
         (SELECT coalesce(sum(size), 0)::float8 FROM pg_ls_waldir()
           WHERE name ~ '^[0-9A-F]{24}$' AND name COLLATE "C" > pg_walfile_name(pg_current_wal_lsn())) AS recycled`;

export async function readWalRetention(pool: DatabasePool): Promise<WalRetention> {
  const row = onlyRow(await pool.query<{ oldest: string; kept_from: string; recycled: number }>(RETENTION_SQL));
  return { oldestLsn: BigInt(row.oldest), keptFromLsn: BigInt(row.kept_from), recycledBytes: row.recycled };
}
