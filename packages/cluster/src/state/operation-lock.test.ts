import { say } from '@proxpanel/contracts/messages/say';
import { expect, test } from 'vitest';
import { createOperationLock } from './operation-lock.ts';

test('a second operation is told which one runs', async () => {
  const lock = createOperationLock();
  const { promise, resolve } = Promise.withResolvers<string>();
  const first = lock.run(say('a join'), () => promise);
  expect(lock.running()).toMatchObject({ sentence: 'a join' });
  await expect(lock.run(say('a promotion'), () => Promise.resolve())).rejects.toMatchObject({
    code: 'BUSY',
    message: expect.stringContaining('busy with a join') as string,
    details: { reasons: [{ code: 'operation_running' }] },
  });
  resolve('done');
  expect(await first).toBe('done');
});

test('an operation that fails gives the lock back', async () => {
  const lock = createOperationLock();
  await expect(lock.run(say('a join'), () => Promise.reject(new Error('no')))).rejects.toThrow('no');
  expect(lock.running()).toBeNull();
  expect(await lock.run(say('a join'), () => Promise.resolve(1))).toBe(1);
});
