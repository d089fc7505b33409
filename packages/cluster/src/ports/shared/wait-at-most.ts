import type { ClockPort } from '../ports.ts';

/**
 * Waits for `work`, for at most `limitMs`. The work continues after this limit, but a later error of it is ignored.
 *
 * Use this in a loop that repeats its work anyway. Then the loop goes on while a disk hangs (docs/safety.md#terms).
 */
export async function waitAtMost(clock: ClockPort, limitMs: number, work: Promise<unknown>): Promise<void> {
  const { promise: isLate, resolve } = Promise.withResolvers<void>();
  const stopTimer = clock.startTimer(limitMs, resolve);
  try {
    await Promise.race([work, isLate]);
  } finally {
    stopTimer();
  }
}
