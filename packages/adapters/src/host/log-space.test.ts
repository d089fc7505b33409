import { tmpdir } from 'node:os';
import { expect, test } from 'vitest';
import { createLogSpaceCheck } from './log-space.ts';

test('a disk with less than the minimum has no space for a log, and one that nobody can see has', async () => {
  const tooSmall = createLogSpaceCheck(tmpdir(), Infinity);
  await expect.poll(tooSmall).toBe(false);
  const large = createLogSpaceCheck(tmpdir(), 0);
  const nowhere = createLogSpaceCheck('/no/such/place', Infinity);
  for (let round = 0; round < 10; round += 1) {
    expect([large(), nowhere()]).toEqual([true, true]);
    await new Promise(setImmediate);
  }
});
