import { expect, test } from 'vitest';
import { createSignInQueue, type SignInQueue } from './sign-in-queue.ts';

/** People who each need one hash; it ends when the test says so. */
function people(queue: SignInQueue) {
  const atWork: { name: string; end: () => void }[] = [];
  let asked = 0;
  return {
    atWork: () => atWork.map(({ name }) => name),
    /** How many had a place, and so could ask the database. */
    asked: () => asked,
    signIn: (isKnown: boolean, name: string): Promise<unknown> =>
      queue
        .enter(isKnown, (takeTurn) => {
          asked += 1;
          return takeTurn(() => new Promise<string>((resolve) => atWork.push({ name, end: () => resolve(name) })));
        })
        .catch((error: unknown) => error),
    async endOne() {
      atWork.shift()?.end();
      await new Promise(setImmediate);
    },
  };
}

const numbered = (name: string, count: number) => Array.from({ length: count }, (_, index) => `${name}-${index}`);
const REFUSED = { code: 'TOO_MANY_REQUESTS', details: { retryAfterSeconds: 1 } };

test('of a thousand unauthenticated clients at once one is hashed, seven wait, and the rest is refused before anything is asked', async () => {
  const { signIn, atWork, asked, endOne } = people(createSignInQueue());
  const outcomes = numbered('unauthenticated', 1_000).map((name) => signIn(false, name));
  await new Promise(setImmediate);
  expect([asked(), atWork()]).toEqual([8, ['unauthenticated-0']]);
  for (const refused of outcomes.slice(8)) expect(await refused).toMatchObject(REFUSED);
  for (let round = 0; round < 8; round += 1) await endOne();
  expect(await Promise.all(outcomes.slice(0, 8))).toEqual(numbered('unauthenticated', 8));
  expect(atWork()).toEqual([]);
});

test('who is known finds a place behind a flood of unauthenticated clients, and waits for none of them', async () => {
  const { signIn, atWork } = people(createSignInQueue());
  for (const name of numbered('unauthenticated', 50)) void signIn(false, name);
  void signIn(true, 'ann');
  await new Promise(setImmediate);
  expect(atWork()).toEqual(['unauthenticated-0', 'ann']);
});

test('a place is free again after a fault, and the next one has its turn', async () => {
  const queue = createSignInQueue();
  const broken = () => queue.enter(false, (takeTurn) => takeTurn(() => Promise.reject(new Error('broken'))));
  for (let round = 0; round < 3; round += 1) {
    const outcomes = await Promise.allSettled(Array.from({ length: 8 }, broken));
    for (const outcome of outcomes)
      expect(outcome).toMatchObject({ status: 'rejected', reason: { message: 'broken' } });
  }
});
