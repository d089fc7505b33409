/**
 * Keeps clients out while main stops taking writes (docs/safety.md#clients). Ends them, and ends them again when they
 * reconnect.
 */
import type { DatabasePool } from '../connections/pool.ts';
import { onlyRow } from '../connections/session.ts';

const ROUND_MS = 5;

/**
 * Condition on pg_stat_activity: the backend is not the cluster's own. `$1` has the pool's process ids. The cluster also has
 * connections outside the pool (the watch), and some that are just being made. PostgreSQL lists a new connection for a
 * moment without its name and without a state. Such a connection has run no statement yet. Since 18, it is listed even
 * before its login, as `starting` and without a user.
 */
export const IS_OTHER_BACKEND = `pid <> ALL ($1::int[]) AND state IS DISTINCT FROM 'starting'
  AND NOT (usename = session_user AND (application_name = 'proxpanel-cluster' OR (state IS NULL AND backend_xid IS NULL)))`;

/**
 * Ends clients and never cancels them: a cancelled commit that waits for its standby is *acknowledged*
 * (docs/safety.md#clients). Other backends that hold a transaction id (autovacuum, a scheduler's worker) are ended too.
 * Walsenders stay. If a new connection is spared and is not ours, the next round ends it.
 */
const END_CLIENTS_SQL = `
  WITH others AS MATERIALIZED (
    SELECT pid, backend_xid IS NOT NULL AS writes FROM pg_stat_activity
     WHERE ${IS_OTHER_BACKEND} AND backend_type <> 'walsender'
       AND (backend_type = 'client backend' OR backend_xid IS NOT NULL)),
  ended AS MATERIALIZED (SELECT writes, pg_terminate_backend(pid) FROM others)
  SELECT count(*)::int AS clients, count(*) FILTER (WHERE writes)::int AS writers FROM ended`;

export interface EndedClients {
  readonly clients: number;
  /** How many of these clients held a transaction id. */
  readonly writers: number;
}

/** Tells all present clients to end, once. Does not wait until they have ended. */
export async function endClients(pool: DatabasePool): Promise<EndedClients> {
  return onlyRow(await pool.query<EndedClients>(END_CLIENTS_SQL, [pool.processIds()]));
}

/**
 * Runs `work`. Until `work` has ended, a second connection looks every few milliseconds for clients that have reconnected,
 * and ends them. PostgreSQL has no setting that keeps out all clients except the cluster. Its connection limits need a
 * restart, or would still be there after a crash.
 */
export async function runWithoutClients<T>(pool: DatabasePool, work: () => Promise<T>): Promise<T> {
  const stop = new AbortController();
  const rounds = (async (): Promise<void> => {
    while (!stop.signal.aborted) {
      try {
        await endClients(pool);
      } catch {
        // An error is normal at the end: the last step of `work` kills a backend, which also ends this connection. After an
        // earlier error, the next round tries again.
      }
      // An abort ends this pause early, and then also the loop.
      await pool.clock.sleep(ROUND_MS, stop.signal);
    }
  })();
  try {
    return await work();
  } finally {
    stop.abort();
    await rounds;
  }
}
