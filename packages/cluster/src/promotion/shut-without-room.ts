/** Ends the writes of a main whose disk is full, without the checkpoint that would crash it (docs/safety.md#cannot-save). */
import { Fault } from '@proxpanel/contracts/fault';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';
import { senderOf } from '../observing/observe-replication.ts';
import { fenceDatabase } from '../peers/fence-database.ts';
import { waitForLastProcess } from '../peers/orphans.ts';
import { untilAborted } from '../ports/shared/until-aborted.ts';
import type { PromotionContext } from './context.ts';

const DELIVER_LIMIT_MS = 5_000;
const POLL_MS = 20;
const WATCH_MS = 250;

/**
 * Fences main, and returns the LSN that the candidate must reach.
 *
 * @throws Fault BLOCKED if the candidate gets no WAL, and main is not shut then; DATABASE_DOWN if PostgreSQL ends before that.
 */
export async function shutWithoutRoom(
  context: PromotionContext,
  candidateNodeId: number,
  stepSignal: AbortSignal,
): Promise<Sentence & { readonly lsn: bigint }> {
  const { replication, database } = context;
  const done = new AbortController();
  const signal = AbortSignal.any([stepSignal, done.signal]);
  const deliver = (): Promise<bigint> => deliverWal(context, candidateNodeId, signal);
  const delivered: { lsn?: bigint } = {};
  try {
    const { state } = await database.look();
    void abortWhenEnded(context, done, signal);
    if (state === 'writable') {
      // A fenced main cannot be promoted again without room. So prove first, at no client's cost, that its WAL arrives.
      await deliver();
      await replication.withoutClients(async () => {
        // A client that is told to end may still finish its commit, so deliver twice.
        await deliver();
        delivered.lsn = await deliver();
        await fenceDatabase(context, signal);
      });
    }
    return { lsn: await untilAborted(signal, replication.endOfWal(signal)), ...say('PostgreSQL is in recovery.') };
  } catch (error) {
    if (delivered.lsn === undefined || !done.signal.aborted) throw error;
    await waitForLastProcess(context, stepSignal);
    return { lsn: delivered.lsn, ...say('PostgreSQL has ended, because its recovery needs room.') };
  } finally {
    done.abort();
  }
}

/** Waits until main's present WAL is on the candidate's disk. Returns the end of a record that the candidate has replayed. */
async function deliverWal(context: PromotionContext, candidateNodeId: number, signal: AbortSignal): Promise<bigint> {
  const { replication, clock } = context;
  const limit = AbortSignal.any([signal, clock.timeout(DELIVER_LIMIT_MS)]);
  let positions = await replication.positions();
  const end = positions.currentLsn ?? 0n;
  for (;;) {
    const sender = senderOf(positions, candidateNodeId);
    if (sender?.flushLsn != null && sender.flushLsn >= end) return sender.replayLsn ?? 0n;
    if (limit.aborted) throw new Fault('BLOCKED', say("Main's last WAL has not reached the candidate in time."));
    await clock.sleep(POLL_MS, limit);
    positions = await replication.positions();
  }
}

/** Crash recovery may have to create a file. PostgreSQL then ends, and would never answer. */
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
