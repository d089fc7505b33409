import { expect, test } from 'vitest';
import { createClock } from './host/clock.ts';
import { pollUntil } from './poll-until.ts';

const clock = createClock();
const minuteMs = 60_000;

test('an abort ends the wait at once, in the middle of a pause', async () => {
  const ending = new AbortController();
  const isSo = async () => {
    setImmediate(() => ending.abort(new Error('the panel ends')));
    return false;
  };
  const wait = pollUntil(clock, isSo, { limitMs: 10 * minuteMs, pauseMs: 5 * minuteMs, signal: ending.signal });
  await expect(wait).rejects.toThrow('the panel ends');
});

test('the result is true as soon as the condition is true, and false at the limit', async () => {
  const answers = [false, false, true];
  const comesTrue = async () => answers.shift() ?? false;
  expect(await pollUntil(clock, comesTrue, { limitMs: minuteMs, pauseMs: 1 })).toBe(true);
  expect(await pollUntil(clock, comesTrue, { limitMs: 5, pauseMs: 1 })).toBe(false);
});
