import { expect, test } from 'vitest';
import { createTurns, type Caller } from './turns.ts';

test('of a hundred at once each has a turn of its own, and the known and balancers go ahead of unauthenticated clients', async () => {
  const served: string[][] = [[]];
  const takeTurn = createTurns();
  const ask = (name: string, caller: Caller) => {
    takeTurn(() => served.at(-1)?.push(name), caller);
  };
  const unauthenticated = Array.from({ length: 100 }, (_, index) => `unauthenticated-${String(index)}`);
  for (const name of unauthenticated) ask(name, 'unauthenticated');
  ask('haproxy', 'balancer');
  ask('ann', 'known');
  ask('bob', 'known');
  while (served.flat().length < 103) {
    served.push([]);
    await new Promise(setImmediate);
  }
  for (const turn of served) expect(turn.length).toBeLessThanOrEqual(1);
  expect(served.flat()).toEqual(['unauthenticated-0', 'ann', 'haproxy', 'bob', ...unauthenticated.slice(1)]);
});

test('known callers that ask without a pause shut nobody out', async () => {
  const served: string[] = [];
  const takeTurn = createTurns();
  const askAgain = () => {
    served.push('known');
    if (served.length < 100) takeTurn(askAgain, 'known');
  };
  for (let caller = 0; caller < 3; caller += 1) takeTurn(askAgain, 'known');
  takeTurn(() => served.push('haproxy'), 'balancer');
  takeTurn(() => served.push('a new page'), 'unauthenticated');
  while (served.length < 10) await new Promise(setImmediate);
  expect(served.slice(0, 10)).toEqual(expect.arrayContaining(['haproxy', 'a new page']));
});
