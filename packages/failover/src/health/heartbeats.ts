import type { Heartbeats } from '@proxpanel/contracts/health/metrics';

type Beat = Heartbeats['beats'][number];

/** A heartbeat counts as late if its delay is longer than this part of the interval. */
const TOLERANCE = 0.25;

/**
 * Returns one entry for each interval, oldest first: its heartbeat came in time, came late, or did not come.
 *
 * @param times when heartbeats arrived, the oldest first.
 * @param nowMs the present time, by the same clock.
 * @param shown the highest number of intervals.
 */
export function evaluateBeats(times: readonly number[], nowMs: number, intervalMs: number, shown = 48): Beat[] {
  const beats: Beat[] = [];
  let last: number | null = null;
  let counted = -Infinity;
  for (const time of times) {
    const intervals: number = last === null ? 1 : (time - last) / intervalMs;
    // An extra heartbeat, as after a join, gets no entry. But the next one is due an interval after it.
    last = time;
    if ((time - counted) / intervalMs < 1 - TOLERANCE) continue;
    const missed = Math.round(intervals) - 1;
    beats.push(...missedBeats(missed, shown), missed > 0 || intervals <= 1 + TOLERANCE ? 'ok' : 'late');
    counted = time;
  }
  if (last !== null) beats.push(...missedBeats(Math.floor((nowMs - last) / intervalMs - TOLERANCE), shown));
  return beats.slice(-shown);
}

/** Returns at most `shown` entries. A server may have been off for months, and the list would be very long. */
function missedBeats(count: number, shown: number): Beat[] {
  return Array.from({ length: Math.min(shown, Math.max(0, count)) }, () => 'missed');
}
