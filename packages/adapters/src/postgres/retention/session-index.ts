/** Implements `SessionIndexPort`. No migration builds this index: on a large table, it would stop accounting for minutes. */
import type { SessionIndexFacts, SessionIndexPort } from '@proxpanel/cluster/ports/retention-ports';
import type { DatabasePool } from '../connections/pool.ts';
import { onlyRow } from '../connections/session.ts';

export const SESSION_INDEX = 'radacct_of_user';
/** A backup that begins during the build delays its end. */
const BUILD_LIMIT_MS = 6 * 3_600_000;
const WATCH_MS = 100;

/** An admin's own index that begins with `username` is as good. */
const INSPECT_SQL = `
  SELECT CASE WHEN EXISTS (SELECT FROM pg_index WHERE indexrelid = to_regclass($1) AND NOT indisvalid) THEN 'invalid'
              WHEN to_regclass($1) IS NOT NULL OR EXISTS (
                SELECT FROM pg_index JOIN pg_attribute ON attrelid = indrelid AND attnum = indkey[0]
                 WHERE indrelid = 'radacct'::regclass AND attname = 'username' AND indisvalid AND indpred IS NULL) THEN 'valid'
              ELSE 'missing' END AS state,
         pg_relation_size('radacct') AS "tableBytes",
         EXISTS (SELECT FROM pg_stat_progress_create_index WHERE datname = current_database())
           OR EXISTS (SELECT FROM pg_stat_activity
                       WHERE datname = current_database() AND backend_type = 'client backend'
                         AND (application_name = 'pg_dump' OR xact_start < now() - interval '1 minute')) AS "isBusy"`;

/** The WAL names only the file of a dropped index. With this note, the drop is no gap in a list of lost rows. */
const NOTE_DROP_SQL = `
  INSERT INTO cluster_housekeeping (dropped_index_file) VALUES (pg_relation_filenode(to_regclass($1))::bigint)
  ON CONFLICT (the_only) DO UPDATE SET dropped_index_file = excluded.dropped_index_file`;

const BLOCKED_SQL = `
  SELECT FROM pg_stat_activity
   WHERE backend_type = 'client backend' AND CASE WHEN wait_event = 'relation' THEN $1::int = ANY (pg_blocking_pids(pid)) END`;

export function createSessionIndex(superuser: DatabasePool): SessionIndexPort {
  return {
    inspect: async () => onlyRow(await superuser.query<SessionIndexFacts>(INSPECT_SQL, [SESSION_INDEX])),
    build: (signal) =>
      runLong(superuser, `CREATE INDEX CONCURRENTLY ${SESSION_INDEX} ON radacct (username, acctstarttime)`, signal),
    async dropInvalid(signal) {
      await superuser.query(NOTE_DROP_SQL, [SESSION_INDEX]);
      await runLong(superuser, `DROP INDEX CONCURRENTLY IF EXISTS ${SESSION_INDEX}`, signal);
    },
  };
}

/** Uses a connection of its own, with another name than the cluster's, so that a demotion ends it like any client. */
async function runLong(superuser: DatabasePool, statement: string, signal: AbortSignal): Promise<void> {
  const { name } = onlyRow(await superuser.query<{ name: string }>('SELECT current_database() AS name'));
  const config = {
    application_name: 'proxpanel-index',
    statement_timeout: BUILD_LIMIT_MS,
    query_timeout: BUILD_LIMIT_MS,
  };
  await superuser.elsewhere(
    name,
    async (session, client) => {
      // PostgreSQL then ends the statement when the connection closes, also if the panel is killed.
      await session.query("SET client_connection_check_interval = '100ms'; SET max_parallel_maintenance_workers = 0");
      signal.throwIfAborted();
      const done = new AbortController();
      const watch = untilInTheWay(superuser, session.processId, AbortSignal.any([signal, done.signal]));
      const outcomes = await Promise.allSettled([
        session.query(statement).finally(() => done.abort()),
        watch.finally(() => (done.signal.aborted ? undefined : client.end())),
      ]);
      if (outcomes[0].status === 'rejected') throw outcomes[0].reason;
    },
    config,
  );
}

/**
 * Resolves when a client waits for this backend, or when the signal aborts. The build waits for each open writer. If that writer
 * then runs ANALYZE or ALTER TABLE, PostgreSQL would end the writer as a deadlock after a second. So the build gives way first.
 */
async function untilInTheWay(superuser: DatabasePool, processId: number, signal: AbortSignal): Promise<void> {
  while (!signal.aborted && (await superuser.query(BLOCKED_SQL, [processId])).length === 0) {
    await superuser.clock.sleep(WATCH_MS, signal);
  }
}
