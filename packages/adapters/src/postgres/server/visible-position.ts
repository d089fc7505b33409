/** The WAL positions that tell whether a standby has a write, and shows it. Cheap enough to read for each write. */
import type { FlushPositions } from '@proxpanel/cluster/ports/postgres-ports';
import { parseLsn, type Lsn } from '@proxpanel/failover/replication/lsn';
import type { DatabasePool } from '../connections/pool.ts';

// One row for each sender, or one without a sender.
const FLUSHES_SQL = `
  SELECT main::text, application_name AS name, state, flush_lsn::text AS flushed
    FROM (SELECT pg_current_wal_flush_lsn() AS main WHERE NOT pg_is_in_recovery()) AS own
    LEFT JOIN pg_stat_replication ON true`;

interface FlushRow {
  readonly main: string;
  readonly name: string | null;
  readonly state: string;
  readonly flushed: string | null;
}

/** Needs a superuser, who sees the senders' positions. null in recovery. */
export async function readFlushPositions(pool: DatabasePool): Promise<FlushPositions | null> {
  const rows = await pool.query<FlushRow>(FLUSHES_SQL, [], { name: 'flush_positions' });
  if (rows[0] === undefined) return null;
  const senders = rows.flatMap(({ name, state, flushed }) =>
    name === null ? [] : [{ applicationName: name, state, flushLsn: flushed === null ? null : parseLsn(flushed) }],
  );
  return { flushLsn: parseLsn(rows[0].main), senders };
}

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
