/**
 * Sets synchronous_standby_names for `durability=sync`, and reads which standbys have caught up (docs/safety.md#durability).
 */
import type { SynchronousState } from '@proxpanel/cluster/ports/postgres-ports';
import { formatLsn, parseLsn } from '@proxpanel/failover/replication/lsn';
import pg from 'pg';
import type { DatabasePool } from '../connections/pool.ts';
import { onlyRow, type Session } from '../connections/session.ts';
import { reloadConfiguration } from '../connections/reload.ts';

/**
 * Sets synchronous_standby_names, for example to `ANY 1 (node_2, node_3)`. With an empty list, commits wait for no standby.
 * Does nothing when the value is already right.
 */
export async function setSynchronousNodes(pool: DatabasePool, nodeIds: readonly number[]): Promise<void> {
  await pool.session(async (session) => {
    if (await writeSynchronousNodes(session, nodeIds)) await reloadConfiguration(session);
  });
}

/** Like `setSynchronousNodes`, but the caller reloads the configuration. Returns whether that is needed. */
export async function writeSynchronousNodes(session: Session, nodeIds: readonly number[]): Promise<boolean> {
  const names = [...nodeIds].sort((left, right) => left - right).map((id) => `node_${id}`);
  const wanted = names.length === 0 ? '' : `ANY 1 (${names.join(', ')})`;
  const [row] = await session.query<{ now: string }>("SELECT current_setting('synchronous_standby_names') AS now");
  if (row?.now === wanted) return false;
  // Set to '' instead of RESET: after a RESET, a list in postgresql.conf would take effect.
  await session.query(`ALTER SYSTEM SET synchronous_standby_names = ${pg.escapeLiteral(wanted)}`);
  return true;
}

interface StateRow {
  names: string;
  current_lsn: string | null;
  caught_up: string[];
  waiting: number;
  first_waiting: string | null;
}

// The query first reads main's position once, and then compares all standbys with it. Under load main's position keeps
// moving, so a standby would never reach the newest one.
const STATE_SQL = `
  WITH here AS MATERIALIZED (
    SELECT CASE WHEN NOT pg_is_in_recovery() THEN pg_current_wal_lsn() END AS current_lsn)
  SELECT current_setting('synchronous_standby_names') AS names, current_lsn::text,
         (SELECT coalesce(json_agg(application_name), '[]') FROM pg_stat_replication
           WHERE sync_state IN ('sync', 'quorum') AND state = 'streaming'
             AND flush_lsn >= coalesce($1::pg_lsn, current_lsn)) AS caught_up,
         waiting, first_waiting
    FROM here, (SELECT count(*)::int AS waiting, min(query_start || ' ' || pid) AS first_waiting
                  FROM pg_stat_activity WHERE wait_event = 'SyncRep') AS waiters`;

/**
 * Returns the synchronous standbys, and which of them have flushed all WAL up to `beyond`. If `beyond` is null, the query
 * uses main's present position. On a busy main, the standbys are nearly always a little behind that position. So pass an LSN
 * that was read earlier.
 */
export async function readSynchronousState(pool: DatabasePool, beyond: bigint | null): Promise<SynchronousState> {
  const values = [beyond === null ? null : formatLsn(beyond)];
  const row = onlyRow(await pool.query<StateRow>(STATE_SQL, values, { name: 'synchronous_state' }));
  const nodeIds = nodeIdsIn(row.names);
  const caughtUp = new Set(row.caught_up.flatMap(nodeIdsIn));
  return {
    names: row.names,
    nodeIds,
    caughtUpNodeIds: nodeIds.filter((id) => caughtUp.has(id)),
    waitingBackends: row.waiting,
    firstWaiting: row.first_waiting,
    currentLsn: row.current_lsn === null ? null : parseLsn(row.current_lsn),
  };
}

function nodeIdsIn(names: string): number[] {
  return [...names.matchAll(/\bnode_([0-9]+)\b/g)].map((match) => Number(match[1]));
}
