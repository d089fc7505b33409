/**
 * Finds out whether commits wait for a standby (docs/safety.md#durability). The checkpointer keeps this switch in shared memory, and
 * no view shows it. So the only proof is a commit that is seen to wait.
 */
import type { DatabasePool } from '../connections/pool.ts';

/** Ends a probe for which no standby answers. It has changed no row, so its wait may be cancelled. */
const PROBE_LIMIT_MS = 1_000;

// Only a commit with WAL waits; a message is WAL without a row. A near standby answers within a millisecond, hence several commits.
const COMMITS_SQL = `
  DO $$ BEGIN
    FOR attempt IN 1..100 LOOP
      SET LOCAL synchronous_commit = on;
      PERFORM pg_logical_emit_message(true, 'proxpanel', '');
      COMMIT;
      EXIT WHEN clock_timestamp() > statement_timestamp() + interval '50 ms';
    END LOOP;
  END $$`;

const WAITERS_SQL = "SELECT 1 FROM pg_stat_get_activity(NULL) WHERE wait_event = 'SyncRep' LIMIT 1";

/** Returns true as soon as any commit waits. False is no proof of the opposite: a very short wait can be missed. */
export function probeCommitWait(pool: DatabasePool): Promise<boolean> {
  return pool.session(async (observer) => {
    const seesWaiter = async (): Promise<boolean> => (await observer.query(WAITERS_SQL)).length > 0;
    if (await seesWaiter()) return true;
    const seen = { waiter: false, end: false };
    const commits = pool.query(COMMITS_SQL, [], { timeoutMs: PROBE_LIMIT_MS });
    void Promise.allSettled([commits]).then(() => (seen.end = true));
    while (!seen.waiter && !seen.end) seen.waiter = await seesWaiter();
    // A commit that waits may do so until its time limit.
    if (!seen.waiter) await commits;
    return seen.waiter;
  });
}
