/**
 * Limits how long small writes wait for a lock, and how many wait at once (docs/api.md#errors). An import, a bulk action or plain
 * SQL may hold its rows for minutes, and each write that waits for one of them holds a connection of the pool.
 */
import pLimit, { type LimitFunction } from 'p-limit';
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import { LOCKED_SENTENCE, sqlState } from '../connections/faults.ts';
import type { DatabasePool } from '../connections/pool.ts';

/** A write may wait this long outside the queue. */
const SHORT_WAIT_MS = 20;
/** Unless others are queued already: the short waits of hundreds would fill the pool for seconds. 0 would mean no limit. */
const NO_WAIT_MS = 1;
/**
 * PostgreSQL looks for a deadlock after 1 s of waiting, and ends the transaction that looks. A small write must give way before that,
 * although one row can cost it two waits: for its place in the row's queue, and for the row.
 */
const LONG_WAIT_MS = 400;
/** Accounting and other small writes hold a row for milliseconds. */
const ROW_PATIENCE_MS = 800;
/** A migration locks whole tables for seconds, and writes should outlast an update. */
const TABLE_PATIENCE_MS = 4_500;
/** Of the pool's ten connections. */
const MAX_WAITING = 3;
const MAX_QUEUED = 200;
/** Far below the time limit of a statement. */
const EARLY_CANCEL_MS = 2_000;

/** Leaves out the mode EXCLUSIVE, which the CoA sender takes all the time. */
const LOCKED_TABLE_SQL = `
  SELECT FROM pg_locks JOIN pg_class ON pg_class.oid = relation
   WHERE locktype = 'relation' AND database = (SELECT oid FROM pg_database WHERE datname = current_database())
     AND relkind = 'r' AND mode IN ('ShareLock', 'ShareRowExclusiveLock', 'AccessExclusiveLock') LIMIT 1`;

interface Queue {
  readonly limit: LimitFunction;
  /** How many writes have been refused after a long wait. */
  refusals: number;
}

/** Runs one whole transaction with this `lock_timeout`. */
type Attempt<Result> = (lockTimeoutMs: number) => Promise<Result>;
type Outcome<Result> = { readonly result: Result } | { readonly refusal: Fault };

const queues = new WeakMap<DatabasePool, Queue>();

/**
 * Runs `attempt`. If it meets a lock, it is repeated in a queue, where it holds no connection until its turn.
 *
 * @throws Fault BUSY if the lock stays; the faults of `attempt`.
 */
export async function retryWhileLocked<Result>(panel: DatabasePool, attempt: Attempt<Result>): Promise<Result> {
  const startedMs = panel.clock.steadyMs();
  const queue = queues.getOrInsertComputed(panel, () => ({ limit: pLimit(MAX_WAITING), refusals: 0 }));
  const first = await tryOnce(panel, attempt, queue.limit.pendingCount > 0 ? NO_WAIT_MS : SHORT_WAIT_MS);
  if ('result' in first) return first.result;
  if (queue.limit.pendingCount >= MAX_QUEUED) throw first.refusal;
  const refusalsBefore = queue.refusals;
  const hasWaited = (ms: number, sinceMs = startedMs): boolean => panel.clock.steadyMs() - sinceMs >= ms;
  return queue.limit(async () => {
    const turnMs = panel.clock.steadyMs();
    for (;;) {
      // If the writes ahead have waited in vain, a long wait for each one behind them would add up to minutes. If they got through,
      // the queue is only long, as when a program adds many subscribers to one reseller.
      const isStuck = queue.refusals > refusalsBefore && hasWaited(ROW_PATIENCE_MS);
      // Asked before the try, because a migration that has just ended is no reason to refuse.
      const isLastTry =
        (isStuck || hasWaited(ROW_PATIENCE_MS, turnMs)) &&
        (hasWaited(TABLE_PATIENCE_MS) || (await panel.query(LOCKED_TABLE_SQL)).length === 0);
      const outcome = await tryOnce(panel, attempt, isStuck || isLastTry ? SHORT_WAIT_MS : LONG_WAIT_MS);
      if ('result' in outcome) return outcome.result;
      if (!isLastTry) continue;
      if (!isStuck) queue.refusals += 1;
      throw outcome.refusal;
    }
  });
}

async function tryOnce<Result>(
  { clock }: DatabasePool,
  attempt: Attempt<Result>,
  lockTimeoutMs: number,
): Promise<Outcome<Result>> {
  const startedMs = clock.steadyMs();
  try {
    return { result: await attempt(lockTimeoutMs) };
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    const { cause } = error;
    if (sqlState(cause) === '55P03') return { refusal: error };
    // If the time-out fires just as the first of a row's two waits ends, PostgreSQL reports it as a cancelled statement.
    if (sqlState(cause) !== '57014' || clock.steadyMs() - startedMs >= EARLY_CANCEL_MS) throw error;
    return { refusal: new Fault('BUSY', LOCKED_SENTENCE, { cause }) };
  }
}

/** For the `catch` of a query that locks one subscriber. */
export function refuseLockedSubscriber(error: unknown): never {
  if (sqlState(error) !== '55P03') throw error;
  const sentence = say('Other work, such as an import, is changing this subscriber. Try again in a moment.');
  throw new Fault('BUSY', sentence, { cause: error });
}
