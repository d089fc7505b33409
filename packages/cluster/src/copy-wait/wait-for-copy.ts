/**
 * Holds back the replies to committed writes until a secondary has them on disk (docs/safety.md#confirmed-writes). All waiters
 * share one query, and hold nothing between two of them.
 */
import type { SteadyMs } from '../ports/clocks.ts';
import type { Membership } from '../ports/node-file.ts';
import type { ClockPort } from '../ports/ports.ts';
import type { FlushPositions } from '../ports/postgres-ports.ts';
import { changeState, noteCatchUp } from './catch-up.ts';
import type { CopyWaits, Waiter } from './context.ts';
import { copiedLsn, needsCopy } from './copied-lsn.ts';

const STALL_LIMIT_MS = 5_000;
export const WAIT_LIMIT_MS = 20_000;
/** For a main that can neither reach a secondary nor prove its role, as in a switchover that hangs. */
const UNKNOWN_AFTER_MS = 60_000;
/** Under load, several writes share a poll. With a shorter pause, the polls would slow them down. */
const MIN_PAUSE_MS = 4;
const MAX_PAUSE_MS = 50;
/** After a longer gap between two polls, nothing has waited or the panel has hung. */
const HANG_MS = 3_000;
/** The pause grows with the oldest waiter's age, so that it lengthens a wait by at most this share. */
const PAUSE_SHARE = 1 / 12;

/** `unreadable`: the query has failed, but PostgreSQL takes writes. `stopped`: it takes none. */
export type Reading = FlushPositions | 'unreadable' | 'stopped';

/**
 * - `unsure`: it may be main again in a moment, so it neither answers alone nor gives the write up.
 * - `handed_over`: the next main has all WAL.
 */
export type RoleNow = 'main' | 'unsure' | 'handed_over' | 'gone';

/** The panel and a command know their server in different ways. */
export interface Surroundings {
  readonly clock: Pick<ClockPort, 'steadyMs' | 'sleep'>;
  readonly ending: AbortSignal;
  membership(): Membership | null;
  read(): Promise<Reading>;
  roleAfter(reading: Reading): RoleNow;
  /** Whether main may answer without a secondary. `isBeginning`: it has not done so yet. */
  mayAnswerAlone(isBeginning: boolean): boolean;
  /** Main no longer wants to begin that. */
  withdraw(): void;
}

/** Call it after the commit. Resolves with false if the role was lost meanwhile, so that the write may be lost too. */
export function waitForCopy(waits: CopyWaits, surroundings: Surroundings, slackBytes = 0): Promise<boolean> {
  if (!needsCopy(surroundings.membership())) return Promise.resolve(true);
  const { promise, resolve } = Promise.withResolvers<boolean>();
  waits.waiters.add({ sinceMs: surroundings.clock.steadyMs(), slackBytes: BigInt(slackBytes), lsn: null, resolve });
  // A defect reaches the caller that began the polls.
  return waits.isPolling
    ? promise
    : Promise.race([promise, pollWhileAnyWaits(waits, surroundings).then(() => promise)]);
}

async function pollWhileAnyWaits(waits: CopyWaits, surroundings: Surroundings): Promise<void> {
  const { clock, ending } = surroundings;
  waits.isPolling = true;
  try {
    for (let [oldest] = waits.waiters; oldest !== undefined && !ending.aborted; [oldest] = waits.waiters) {
      const nowMs = clock.steadyMs();
      const pauseMs = Math.min(MAX_PAUSE_MS, Math.max(MIN_PAUSE_MS, (nowMs - oldest.sinceMs) * PAUSE_SHARE));
      if (waits.polledMs + pauseMs > nowMs) await clock.sleep(waits.polledMs + pauseMs - nowMs, ending);
      await poll(waits, surroundings);
    }
  } finally {
    waits.isPolling = false;
    surroundings.withdraw();
    settle(waits, [...waits.waiters], false);
  }
}

async function poll(waits: CopyWaits, surroundings: Surroundings): Promise<void> {
  // The answer says nothing about a write that commits during the query.
  const asking = [...waits.waiters];
  const askedMs = (waits.polledMs = surroundings.clock.steadyMs());
  const reading = await surroundings.read();
  const readMs = surroundings.clock.steadyMs();
  if (readMs - waits.readMs > HANG_MS) waits.awakeSinceMs = readMs;
  waits.readMs = readMs;
  const role = surroundings.roleAfter(reading);
  if (role === 'handed_over' || role === 'gone') return settle(waits, asking, role === 'handed_over');
  const membership = surroundings.membership();
  if (membership === null) return settle(waits, asking, true);
  const copied = typeof reading === 'string' ? undefined : copiedLsn(membership, reading.senders);
  waits.unfollowedMs = copied === null ? (waits.unfollowedMs ?? askedMs) : null;
  if (typeof reading !== 'string') {
    for (const waiter of asking) waiter.lsn ??= reading.flushLsn - waiter.slackBytes;
    noteCatchUp(
      waits,
      { askedMs, mainLsn: reading.flushLsn, copiedLsn: copied ?? null },
      surroundings.clock.steadyMs(),
    );
  }
  if (copied != null) {
    // The position falls when the best secondary leaves. That is no progress.
    const { progress } = waits;
    waits.progress = { lsn: copied, atMs: progress === null || copied > progress.lsn ? askedMs : progress.atMs };
    const confirmed = asking.filter(({ lsn }) => lsn !== null && lsn <= copied);
    settle(waits, confirmed, true);
  }
  const open = asking.filter((waiter) => waits.waiters.has(waiter));
  const isBeginning = waits.state !== 'alone';
  if (role !== 'main' || (isBeginning && !givesUp(waits, open[0], askedMs))) surroundings.withdraw();
  else if (surroundings.mayAnswerAlone(isBeginning)) {
    if (isBeginning) changeState(waits, 'alone', surroundings.clock.steadyMs());
    surroundings.withdraw();
    return settle(waits, open, true);
  }
  const overdue = open.filter(({ sinceMs }) => askedMs - sinceMs >= UNKNOWN_AFTER_MS);
  settle(waits, overdue, false);
}

function givesUp(waits: CopyWaits, oldest: Waiter | undefined, nowMs: SteadyMs): boolean {
  if (oldest === undefined) return false;
  const stalledMs = stalledForMs(waits, nowMs) ?? 0;
  const nobodyStreams = waits.unfollowedMs !== null;
  return nobodyStreams || stalledMs >= STALL_LIMIT_MS || nowMs - oldest.sinceMs >= WAIT_LIMIT_MS;
}

/** Returns for how long the oldest write has waited without progress. null: none waits. */
export function stalledForMs({ waiters, progress }: CopyWaits, nowMs: SteadyMs): number | null {
  const [oldest] = waiters;
  return oldest === undefined ? null : nowMs - Math.max(oldest.sinceMs, progress?.atMs ?? -Infinity);
}

function settle({ waiters }: CopyWaits, settled: readonly Waiter[], isSaved: boolean): void {
  for (const waiter of settled) {
    waiters.delete(waiter);
    waiter.resolve(isSaved);
  }
}
