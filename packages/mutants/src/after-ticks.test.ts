import { expect, onTestFinished, test, vi } from 'vitest';
import { afterTicks } from './after-ticks.ts';

test.each([
  ['an idle machine', [50], 21],
  ['a tenth of a core', [5], 201],
  ['waits that are reported late', [50, 50, -90], 273],
  ['standstills of seconds', [5_000], 21],
])('a limit of 1 s counts only the time with a core: %s', (_, stepsMs, expectedTicks) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const onEnd = vi.fn<() => void>();
  let [ticks, nowMs] = [0, 0];
  afterTicks(1_000, onEnd, () => (nowMs += stepsMs[(ticks++ - 1) % stepsMs.length] ?? 0));
  vi.runAllTimers();
  expect(ticks).toBe(expectedTicks);
  expect(onEnd).toHaveBeenCalledOnce();
});
