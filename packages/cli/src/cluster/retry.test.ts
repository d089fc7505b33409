import { Fault } from '@proxpanel/contracts/fault';
import { expect, test } from 'vitest';
import { askPatiently } from './retry.ts';

function askOf(answers: readonly (string | Fault)[]) {
  let nowMs = 0;
  const left = [...answers];
  const clock = { nowMs: () => nowMs, steadyMs: () => nowMs };
  const ask = askPatiently(clock, () => {
    const answer = left.shift();
    return answer instanceof Fault ? Promise.reject(answer) : Promise.resolve(answer);
  });
  return async (atMs: number) => {
    nowMs = atMs;
    return ask();
  };
}

const lost = new Fault('MAIN_TIMEOUT', 'No answer came in time.');

test('a lost reply, and a panel that restarts, do not end the wait', async () => {
  const ask = askOf([lost, new Fault('STARTING', 'The panel starts.'), 'copied: 5 %', lost]);
  expect([await ask(1_000), await ask(59_000), await ask(60_000), await ask(119_000)]).toEqual([
    null,
    null,
    'copied: 5 %',
    null,
  ]);
});

test('a panel that is away for more than a minute ends the wait with its fault', async () => {
  const ask = askOf([lost, lost]);
  expect(await ask(60_000)).toBeNull();
  await expect(ask(60_001)).rejects.toBe(lost);
});

test('a refusal ends the wait at once', async () => {
  const refused = new Fault('ADMIN_ONLY', 'Not for you.');
  await expect(askOf([refused])(0)).rejects.toBe(refused);
});
