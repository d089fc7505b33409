/** Ends the writes of a main whose disk is full, without the checkpoint that would crash it (docs/safety.md#cannot-save). */
import { Fault } from '@proxpanel/contracts/fault';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';
import { fenceDatabase } from '../peers/fence-database.ts';
import { waitForLastProcess } from '../peers/orphans.ts';
import { untilAborted } from '../ports/shared/until-aborted.ts';
import type { PromotionContext } from './context.ts';
import { deliverWal } from './deliver-wal.ts';

const WATCH_MS = 250;

/**
 * Fences main, and returns the LSN that the candidate must reach. That is the proven end of its WAL only if PostgreSQL has
 * reported it in recovery. Otherwise a client may have committed between the last delivery and the fence.
 *
 * @throws Fault BLOCKED if the candidate gets no WAL, and main is not shut then; DATABASE_DOWN if PostgreSQL ends before that.
 */
export async function shutWithoutRoom(
  context: PromotionContext,
  candidateNodeId: number,
  stepSignal: AbortSignal,
): Promise<Sentence & { readonly lsn: bigint; readonly isProvenEnd?: true }> {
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
    const lsn = await untilAborted(signal, replication.endOfWal(signal));
    return { lsn, isProvenEnd: true, ...say('PostgreSQL is in recovery.') };
  } catch (error) {
    if (delivered.lsn === undefined || !done.signal.aborted) throw error;
    await waitForLastProcess(context, stepSignal);
    return { lsn: delivered.lsn, ...say('PostgreSQL has ended, because its recovery needs room.') };
  } finally {
    done.abort();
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
