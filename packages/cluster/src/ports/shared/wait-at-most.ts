import type { ClockPort } from '../ports.ts';

/**
 * Waits for `work`, but not longer than `limitMs`. The work then goes on alone, and nobody hears how it ends. This is for a loop
 * that repeats its work anyway, and must not stand still while a disk hangs (docs/safety.md#terms).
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
