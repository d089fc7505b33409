/**
 * Finds the time for an export's column `exported_at`. Each change of a subscriber that later queries do not see has a later time in
 * the change journal. The present would be too late, because an entry has the time of its write, and is visible only after its commit
 * or its replay.
 */
import type { DatabasePool } from '../connections/pool.ts';
import { onlyRow } from '../connections/session.ts';

/** Lets accounting and small writes end. */
const MAX_WAIT_MS = 100;
const POLL_MS = 10;

/**
 * What a standby has not begun to replay was written after its newest commit, by main's clock. null: it has replayed no commit since
 * its start.
 */
const NOW_SQL = `
  SELECT CASE WHEN pg_is_in_recovery() THEN pg_last_xact_replay_timestamp() ELSE clock_timestamp() END AS at`;

/** The id that the next writing transaction gets. A snapshot's xmax would leave out open transactions that are newer than all commits. */
const NEXT_ID_SQL = `
  SELECT (oldest::text::bigint + age(oldest::xid)) % 4294967296 AS id FROM pg_snapshot_xmin(pg_current_snapshot()) AS oldest`;

/**
 * The oldest open transaction before the id $1 that may have changed subscribers. Every role may read `pg_locks`. A standby does not
 * know main's locks, so any open transaction counts there.
 */
const OLDEST_WRITER_SQL = `
  WITH locks AS MATERIALIZED (SELECT * FROM pg_locks),
       writers (id) AS (
         SELECT transactionid FROM locks WHERE locktype = 'transactionid' AND mode = 'ExclusiveLock' AND virtualtransaction IN (
           SELECT virtualtransaction FROM locks
            WHERE relation = 'subscribers'::regclass AND mode IN ('RowExclusiveLock', 'AccessExclusiveLock'))
         UNION ALL
         SELECT pg_snapshot_xmin(pg_current_snapshot())::xid WHERE pg_is_in_recovery())
  SELECT id FROM writers WHERE age(id) > age($1::xid) ORDER BY age(id) DESC LIMIT 1`;

/**
 * A time before the transaction $1 got its id, and so before all writes of it and of newer ones. Its own start is visible only if it
 * is the panel's, and only on main. Otherwise the start of an older transaction will do, which the audit log has, rounded to 1 ms.
 */
const BEFORE_SQL = `
  SELECT coalesce((SELECT min(xact_start) FROM pg_stat_activity WHERE backend_xid = $1::xid),
                  (SELECT at - interval '1 ms' FROM audit_log WHERE age(xmin) > age($1::xid) ORDER BY id DESC LIMIT 1),
                  'epoch') AS at`;

/** Call it before the export's first query. Faults: DATABASE_DOWN. */
export async function readExportTime(panel: DatabasePool): Promise<string> {
  // In this order: a transaction that had written by `at` has an id before `next`.
  const { at } = onlyRow(await panel.query<{ at: string | null }>(NOW_SQL));
  const next = String(onlyRow(await panel.query<{ id: number }>(NEXT_ID_SQL)).id);
  const writer = await findLastingWriter(panel, next);
  if (writer === null && at !== null) return at;
  return onlyRow(await panel.query<{ at: string }>(BEFORE_SQL, [writer ?? next])).at;
}

/** Returns null as soon as all writers before `next` have ended. */
async function findLastingWriter(panel: DatabasePool, next: string): Promise<string | null> {
  const endMs = panel.clock.steadyMs() + MAX_WAIT_MS;
  for (;;) {
    const [writer] = await panel.query<{ id: string }>(OLDEST_WRITER_SQL, [next]);
    if (writer === undefined) return null;
    if (panel.clock.steadyMs() >= endMs) return writer.id;
    await panel.clock.sleep(POLL_MS);
  }
}
