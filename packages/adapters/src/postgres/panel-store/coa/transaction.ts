/** The transactions that write the queue. */
import type { DatabasePool } from '../../connections/pool.ts';
import type { Session } from '../../connections/session.ts';

/** A restore can leave many rows to delete. */
const TIMEOUT_MS = 30_000;

/** Unlike a row's lock, this writes no WAL and takes no snapshot. It lets readers and backups pass. */
export const LOCK_QUEUE = 'LOCK TABLE cluster_coa_state IN EXCLUSIVE MODE';

/** One snapshot for all statements. The queue grows from nothing to all sessions at once, so the planner's statistics would mislead it. */
export function inQueueTransaction<Result>(
  panel: DatabasePool,
  work: (session: Session) => Promise<Result>,
): Promise<Result> {
  return panel.session(
    async (session) => {
      await session.query(`BEGIN ISOLATION LEVEL REPEATABLE READ; SET LOCAL enable_seqscan = off; ${LOCK_QUEUE}`);
      const result = await work(session);
      await session.query('COMMIT');
      return result;
    },
    { timeoutMs: TIMEOUT_MS },
  );
}
