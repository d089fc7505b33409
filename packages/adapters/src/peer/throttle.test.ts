/** Tests who has to wait after five wrong secrets, and for how long (docs/safety.md#signatures). */
import { expect, test } from 'vitest';
import { createSlowDown } from './throttle.ts';

test('an address waits until the oldest of its last five wrong secrets is a minute old', () => {
  let seconds = 100;
  const slowDown = createSlowDown({ bootSeconds: () => seconds });
  for (seconds of [100, 110, 111, 112, 113, 114]) slowDown.countWrongSecret('192.0.2.1');
  const waitAt = (at: number) => ((seconds = at), slowDown.secondsToWait('192.0.2.1'));
  expect([120, 169.5, 170].map(waitAt)).toEqual([50, 1, 0]);
});

test.each([
  ['192.0.2.1', '192.0.2.2', false],
  ['192.0.2.1', '::ffff:192.0.2.1', true],
  ['2001:db8:0:1::1', '2001:db8:0:1::2', true],
  ['2001:db8:0:1::1', '2001:db8:0:2::1', false],
  ['', '', true],
])('wrong secrets from "%s" slow "%s" down only if both may be one host: %s', (wrong, other, isSlowed) => {
  const slowDown = createSlowDown({ bootSeconds: () => 0 });
  for (let count = 0; count < 5; count += 1) slowDown.countWrongSecret(wrong);
  expect(slowDown.secondsToWait(other) > 0).toBe(isSlowed);
});
