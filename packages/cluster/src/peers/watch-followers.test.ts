import { expect, test } from 'vitest';
import { Fault } from '@proxpanel/contracts/fault';
import type { ClusterContext } from '../loops/cluster-context.ts';
import { recordingLog } from '../testing/node-file.ts';
import { seenByMain } from '../testing/seen-cluster.ts';
import { helpStuckFollower } from './watch-followers.ts';

test('safety.md#half-a-record: main ends its WAL segment for a follower that never received WAL, not for one that is away', async () => {
  for (const hasStreamed of [false, true]) {
    const { context, pass } = seenByMain();
    let ended = 0;
    const replication = { switchWal: () => Promise.resolve((ended += 1)) };
    const main = { ...context, log: recordingLog(), replication } as unknown as ClusterContext;
    const silent = { standing: 'following', database_state: 'recovery', receiver_streaming: false } as const;
    const { positions } = main.memory;
    if (positions === null) throw new Error('Main knows no positions.');
    if (hasStreamed) await helpStuckFollower(main, 2, { ...silent, receiver_streaming: true });
    main.memory.positions = { ...positions, senders: [] };
    for (let look = 0; look < 5; look += 1) {
      await helpStuckFollower(main, 2, silent);
      pass(2_000);
    }
    expect(ended).toBe(hasStreamed ? 0 : 1);
  }
});

/** Main, whose follower 2 has never received WAL. `end`: ends the WAL segment. */
function aMainOfSilent(end: () => Promise<void>, changes: Parameters<typeof seenByMain>[1] = {}) {
  const { context, pass } = seenByMain([{}], changes);
  const main = { ...context, log: recordingLog(), replication: { switchWal: end } } as unknown as ClusterContext;
  main.memory.positions = null;
  const silent = { standing: 'following', database_state: 'recovery', receiver_streaming: false } as const;
  return { main, pass, hear: (said: object = {}) => helpStuckFollower(main, 2, { ...silent, ...said }) };
}

test.each([
  ['is not stuck for 3 s yet', {}, 2_999],
  ['receives WAL', { receiver_streaming: true }, 5_000],
  ['does not say whether it receives WAL', { receiver_streaming: null }, 5_000],
  ['may not follow', { standing: 'fenced' }, 5_000],
  ['has no PostgreSQL in recovery', { database_state: 'down' }, 5_000],
])('safety.md#half-a-record: main does not end its WAL segment for a follower that %s', async (_, said, passedMs) => {
  let ended = 0;
  const { hear, pass } = aMainOfSilent(() => Promise.resolve(void (ended += 1)));
  await hear();
  await hear(said);
  pass(passedMs);
  await hear(said);
  expect(ended).toBe(0);
  // It is stuck from now on.
  await hear();
  pass(3_000);
  await hear();
  expect(ended).toBe(1);
});

test('safety.md#half-a-record: a follower gets one new WAL segment after each promotion, and only from a main that writes', async () => {
  let ended = 0;
  const end = () => Promise.resolve(void (ended += 1));
  const { main, hear, pass } = aMainOfSilent(end);
  const wait = async () => {
    await hear();
    pass(3_000);
    await hear();
    return ended;
  };
  expect([await wait(), await wait()]).toEqual([1, 1]);
  const promotions = [{ promotion_id: 'next' }] as never;
  await main.nodeFile.update((file) => ({
    ...file,
    membership: file.membership && { ...file.membership, promotions },
  }));
  expect([await wait(), await wait()]).toEqual([2, 2]);
  const readOnly = aMainOfSilent(end);
  Object.assign(readOnly.main, { database: { view: () => ({ state: 'recovery' }) } });
  const secondary = aMainOfSilent(end, { main_node_id: 2 });
  for (const other of [readOnly, secondary]) {
    await other.hear();
    other.pass(3_000);
    await other.hear();
  }
  expect(ended).toBe(2);
});

test('a WAL segment that cannot be ended does not stop the heartbeat of its follower', async () => {
  const failing = async (fault: Error) => {
    const { hear, pass } = aMainOfSilent(() => Promise.reject(fault));
    await hear();
    pass(3_000);
    await hear();
  };
  await expect(failing(new Fault('DATABASE_DOWN', 'PostgreSQL is down.'))).resolves.toBeUndefined();
  await expect(failing(new TypeError('A bug.'))).rejects.toThrow('A bug.');
});

test('safety.md#half-a-record: the 3 s begin again for a follower whose PostgreSQL was down in between', async () => {
  let ended = 0;
  const { hear, pass } = aMainOfSilent(() => Promise.resolve(void (ended += 1)));
  await hear();
  await hear({ database_state: 'down' });
  pass(5_000);
  await hear();
  expect(ended).toBe(0);
});
