import { Fault } from '@proxpanel/contracts/fault';
import { expect, test } from 'vitest';
import { seenByMain } from '../testing/seen-cluster.ts';
import { readReachable } from './read-reachable.ts';

test('a main without a second server says whether others can reach it; what does not answer is unknown', async () => {
  const { context } = seenByMain([]);
  const down = new Fault('REDIS_DOWN', 'Redis does not answer.');
  Object.assign(context, {
    replication: { listensBeyondLoopback: () => Promise.resolve(false) },
    redis: { listensBeyondLoopback: () => Promise.reject(down) },
  });
  expect(await readReachable(context)).toEqual({ postgres: false, redis: null });
});

test('with a second server nobody asks any more', async () => {
  expect(await readReachable(seenByMain().context)).toBeNull();
});
