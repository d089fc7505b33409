import type { AdapterClock } from '@proxpanel/cluster/ports/ports';

/**
 * Calls `isSo` again and again until it returns true. Resolves with false when that has not happened within `limitMs`.
 *
 * @throws the signal's reason when it aborts.
 */
export async function pollUntil(
  clock: Pick<AdapterClock, 'steadyMs' | 'sleep'>,
  isSo: () => Promise<boolean>,
  { limitMs, pauseMs, signal }: { readonly limitMs: number; readonly pauseMs: number; readonly signal?: AbortSignal },
): Promise<boolean> {
  const deadlineMs = clock.steadyMs() + limitMs;
  while (!(await isSo())) {
    if (clock.steadyMs() >= deadlineMs) return false;
    await clock.sleep(pauseMs, signal);
    signal?.throwIfAborted();
  }
  return true;
}
