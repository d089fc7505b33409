import { getEventListeners } from 'node:events';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { createTicker, startServices } from '@proxpanel/cluster/loops/service';
import { recordingLog } from '@proxpanel/cluster/testing/node-file';
import { createClock } from './clock.ts';
import { createCoarseSleep } from './coarse-sleep.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test.each([
  [50, [30, 80, 130]],
  [100, [30, 100, 200]],
  [200, [30, 200, 400]],
  [1_000, [30, 1_030, 2_030]],
])('a loop with a pause of %i ms ticks at %j', async (intervalMs, expected) => {
  const ports = { clock: createClock(), log: recordingLog() };
  const times: number[] = [];
  const tick = () => Promise.resolve(void times.push(performance.now()));
  vi.advanceTimersByTime(30);
  const loop = startServices([createTicker(ports, { name: 'loop', intervalMs: () => intervalMs, tick })], ports);
  await vi.advanceTimersByTimeAsync(2 * intervalMs);
  await loop.stop();
  expect(times).toEqual(expected);
  expect(vi.getTimerCount()).toBe(0);
});

test('sleeps share a timer, and an abort ends only its own sleep', async () => {
  const coarseSleep = createCoarseSleep();
  const [one, other] = [new AbortController(), new AbortController()];
  const aborted = coarseSleep(200, one.signal);
  vi.advanceTimersByTime(140);
  const kept = coarseSleep(100, other.signal).then(() => performance.now());
  expect(vi.getTimerCount()).toBe(1);
  one.abort();
  await aborted;
  await coarseSleep(100, one.signal);
  await vi.runAllTimersAsync();
  expect(await kept).toBe(200);
  expect(getEventListeners(other.signal, 'abort')).toEqual([]);
});
