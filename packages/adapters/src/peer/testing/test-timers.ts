/** For tests of time limits with real sockets. */
import { setImmediate } from 'node:timers/promises';
import { onTestFinished, vi } from 'vitest';

/** Until the end of this test, `setTimeout` fires only if the test moves it. Sockets go on as usual. */
export function stopTimers(): void {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
}

/** Lets the sockets work until this is true, for 10 s at most. Unlike `expect.poll`, it moves no stopped timer. */
export async function until(isTrue: () => boolean): Promise<void> {
  const deadlineMs = performance.now() + 10_000;
  while (!isTrue()) {
    if (performance.now() > deadlineMs) throw new Error(`This has not become true: ${isTrue.toString()}`);
    await setImmediate();
  }
}

/** A socket ends its timers a moment after it was closed. */
export const untilNoTimer = (): Promise<void> => until(() => vi.getTimerCount() === 0);
