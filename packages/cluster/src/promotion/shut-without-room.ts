/** Ends the writes of a main whose disk is full, without the checkpoint that would crash it (docs/safety.md#cannot-save). */
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import { senderOf } from '../observing/observe-replication.ts';
import { fenceDatabase } from '../peers/fence-database.ts';
import { untilAborted } from '../ports/shared/until-aborted.ts';
import type { PromotionContext } from './context.ts';

const DELIVER_LIMIT_MS = 5_000;
const POLL_MS = 20;
const WATCH_MS = 250;

/**
 * Fences main, and returns the end of its WAL.
 *
 * @throws Fault BLOCKED if the candidate gets no WAL, and main is not shut then; DATABASE_DOWN if PostgreSQL ends.
 */
export async function shutWithoutRoom(
  context: PromotionContext,
  candidateNodeId: number,
  stepSignal: AbortSignal,
): Promise<bigint> {
  const done = new AbortController();
  const signal = AbortSignal.any([stepSignal, done.signal]);
  try {
    const isWritable = (await context.database.look()).state === 'writable';
    if (isWritable) await deliverWal(context, candidateNodeId, signal);
    void abortWhenEnded(context, done, signal);
    if (isWritable) await fenceDatabase(context, signal);
    return await untilAborted(signal, context.replication.endOfWal(signal));
  } finally {
    done.abort();
  }
}

/** A fenced main cannot be promoted again without room. So prove first that its WAL reaches the candidate. */
async function deliverWal(context: PromotionContext, candidateNodeId: number, signal: AbortSignal): Promise<void> {
  const { replication, clock } = context;
  const limit = AbortSignal.any([signal, clock.timeout(DELIVER_LIMIT_MS)]);
  let positions = await replication.positions();
  const end = positions.currentLsn ?? 0n;
  while ((senderOf(positions, candidateNodeId)?.flushLsn ?? -1n) < end) {
    if (limit.aborted) throw new Fault('BLOCKED', say("Main's last WAL has not reached the candidate in time."));
    await clock.sleep(POLL_MS, limit);
    positions = await replication.positions();
  }
}

/** Crash recovery may need room too. While this step runs, nobody takes over from a dead database. */
async function abortWhenEnded(
  { database, clock }: PromotionContext,
  done: AbortController,
  signal: AbortSignal,
): Promise<void> {
  while (!signal.aborted) {
    const view = database.view();
    if (view.refused) done.abort(new Fault('DATABASE_DOWN', view));
    else await clock.sleep(WATCH_MS, signal);
  }
}
