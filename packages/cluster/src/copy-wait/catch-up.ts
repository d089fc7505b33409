/** Ends the time in which main answers alone (docs/safety.md#alone). */
import type { SteadyMs } from '../ports/clocks.ts';
import type { CopyWaits } from './context.ts';

/** Well below the limit of a wait, so that main does not give up again at once. */
const MAX_BEHIND_MS = 3_000;

export interface Sample {
  readonly askedMs: SteadyMs;
  readonly mainLsn: bigint;
  /** null: no member streams. */
  readonly copiedLsn: bigint | null;
}

export function changeState(waits: CopyWaits, state: CopyWaits['state'], nowMs: SteadyMs): void {
  Object.assign(waits, { state, changedMs: nowMs, mark: null });
  noteEpisode(waits, nowMs);
}

/** An episode may begin and end between two ticks, so it is noted here. The next tick records it, and no reply waits for that. */
function noteEpisode(waits: CopyWaits, nowMs: SteadyMs): void {
  const { state, episode } = waits;
  if (state === 'safe' && episode !== null) episode.endedMs ??= nowMs;
  if (state !== 'alone') return;
  if (episode === null) {
    waits.episode = { startedMs: nowMs, endedMs: null, count: 1, recordedAtMs: null, isInherited: false };
  } else if (episode.endedMs !== null) {
    episode.endedMs = null;
    episode.count += 1;
  }
}

/**
 * Takes one step from `alone` towards `safe` if a secondary has caught up. It takes two, because main goes on answering alone
 * while the secondary reaches the first mark.
 */
export function noteCatchUp(waits: CopyWaits, { askedMs, mainLsn, copiedLsn }: Sample, nowMs: SteadyMs): void {
  if (waits.state === 'safe' || askedMs < waits.changedMs) return;
  if (waits.mark === null || askedMs - waits.mark.atMs > MAX_BEHIND_MS) waits.mark = { lsn: mainLsn, atMs: askedMs };
  if (copiedLsn === null || copiedLsn < waits.mark.lsn) return;
  changeState(waits, waits.state === 'alone' ? 'unproved' : 'safe', nowMs);
}
