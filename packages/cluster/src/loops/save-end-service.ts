/**
 * Saves to node.json how far main has written its WAL. A secondary saves what it knows of main, and main saves its own last
 * position.
 */
import type { ClusterContext } from './cluster-context.ts';
import { saveMainsEnd, noteDatabaseWasAway } from '../observing/save-mains-end.ts';
import { receiverStreams } from '../observing/observe-replication.ts';
import { bootMs } from '../state/peer-contact.ts';
import type { Task } from './service.ts';
import { saveOwnWalPosition, waitForEndOfReplay } from '../promotion/returned-main.ts';

const MAX_INTERVAL_MS = 60_000;
/** Shortest time between two writes. Each write waits for the disk (fsync), and a WAL receiver may stop and start often. */
const MIN_INTERVAL_MS = 5_000;

/**
 * On a secondary: saves how far main has written its WAL, as far as this server knows. Does this when WAL stops arriving,
 * once a minute, and when the panel ends.
 */
export function createSaveEndTask(context: ClusterContext): Task {
  let keptMs = -Infinity;
  let streamedSince = false;
  let awaySinceMs: number | null = bootMs(context);
  const tick = async (): Promise<void> => {
    const streams = receiverStreams(context.memory.positions);
    streamedSince ||= streams;
    const hasEnded = streamedSince && !streams;
    const nowMs = bootMs(context);
    if (nowMs - keptMs < (hasEnded ? MIN_INTERVAL_MS : MAX_INTERVAL_MS)) return;
    const beforeMs = keptMs;
    // Set the time before the write, so that a failed write counts, too. Otherwise a full disk would cause an attempt and a
    // log line every second.
    keptMs = nowMs;
    if (await saveMainsEnd(context)) streamedSince = false;
    else keptMs = beforeMs;
  };
  return {
    tick,
    async run(ticks) {
      const stop = context.database.onChange(({ state }) => {
        if (state !== 'recovery' && state !== 'writable') awaySinceMs ??= bootMs(context);
        else if (awaySinceMs !== null) {
          noteDatabaseWasAway(context, awaySinceMs);
          awaySinceMs = null;
        }
      });
      await ticks().finally(stop);
      await saveMainsEnd(context, true);
    },
  };
}

/** Pause after a failed write. Otherwise a full disk would cause an attempt and a log line every 0.2 s. */
const AGAIN_AFTER_MS = 10_000;

/**
 * Main regularly saves its last WAL position. After a restart of its machine, main finds out where its WAL really ends. So
 * main can notice that it has lost WAL (docs/safety.md#returned-main).
 */
export function createOwnEndTask(context: ClusterContext): Task {
  let failedMs = -Infinity;
  let failure: unknown;
  const tick = async (signal: AbortSignal): Promise<void> => {
    await waitForEndOfReplay(context, signal);
    if (bootMs(context) - failedMs < AGAIN_AFTER_MS) return;
    try {
      await saveOwnWalPosition(context);
      failure = undefined;
    } catch (error) {
      [failedMs, failure] = [bootMs(context), error];
      throw error;
    }
  };
  return { tick, failure: () => failure };
}
