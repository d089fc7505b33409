/** The two WAL positions that tell whether a standby shows a write. Cheap enough to read for each forwarded write. */
import { parseLsn, type Lsn } from '@proxpanel/failover/replication/lsn';
import type { DatabasePool } from '../connections/pool.ts';

/** All acknowledged commits lie before this position. null in recovery. */
export function readFlushLsn(pool: DatabasePool): Promise<Lsn | null> {
  return readLsn(pool, 'SELECT pg_current_wal_flush_lsn()::text AS lsn WHERE NOT pg_is_in_recovery()');
}

/** Queries see all commits before this position. null outside recovery. */
export function readReplayLsn(pool: DatabasePool): Promise<Lsn | null> {
  return readLsn(pool, 'SELECT pg_last_wal_replay_lsn()::text AS lsn WHERE pg_is_in_recovery()');
}

async function readLsn(pool: DatabasePool, query: string): Promise<Lsn | null> {
  const [row] = await pool.query<{ lsn: string }>(query);
  return row === undefined ? null : parseLsn(row.lsn);
}
