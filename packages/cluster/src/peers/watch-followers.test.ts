import { expect, test } from 'vitest';
import { Fault } from '@proxpanel/contracts/fault';
import type { ClusterContext } from '../loops/cluster-context.ts';
import { aSecondaryInMemory } from '../testing/secondary-in-memory.ts';
import { reasonsInLog, recordingLog } from '../testing/node-file.ts';
import { seenByMain } from '../testing/seen-cluster.ts';
import { helpStuckFollower, startAfterCrash } from './watch-followers.ts';

/** Creates a secondary whose PostgreSQL is down and does not start by itself. */
async function aSecondaryThatIsDown(wasShutDown: () => boolean, other: object = {}) {
  const secondary = await aSecondaryInMemory();
  let starts = 0;
  const context = {
    ...secondary.context,
    lock: { running: () => null },
    database: {
      view: () => ({ state: 'down', refused: true, timeline: null, sentence: 'It is not running.' }),
      look: () => Promise.resolve(null),
    },
    postgresControl: {
      kind: 'pg_ctl',
      latestCheckpoint: () =>
        wasShutDown() ? Promise.resolve(0n) : Promise.reject(new Fault('HOST_FAULT', 'It was not shut down in order.')),
      start: () => {
        starts += 1;
        return Promise.resolve();
      },
    },
    ...other,
  } as unknown as ClusterContext;
  return { ...secondary, context, starts: () => starts };
}

test('a PostgreSQL that crashes again and again is started three times within ten minutes', async () => {
  await using secondary = await aSecondaryThatIsDown(() => false);
  const { context, outside, starts } = secondary;
  outside.bootMs = 86_400_000;
  for (let look = 0; look < 5; look += 1) await startAfterCrash(context);
  expect(starts()).toBe(3);
  outside.bootMs += 600_000;
  await startAfterCrash(context);
  expect(starts()).toBe(4);
});

test('a PostgreSQL that somebody shut down is left, whatever its control file says later', async () => {
  let wasShutDown = true;
  await using secondary = await aSecondaryThatIsDown(() => wasShutDown);
  await startAfterCrash(secondary.context);
  wasShutDown = false;
  await startAfterCrash(secondary.context);
  expect(secondary.starts()).toBe(0);
});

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

test.each([
  ['this panel cannot start it', { postgresControl: { kind: null } }],
  ['another program starts it', { postgresControl: { kind: 'supervised' } }],
  ['an operation of the panel has stopped it', { lock: { running: () => ({ kind: 'repair' }) } }],
  ['it runs and does not answer', { database: { view: () => ({ state: 'down', refused: false }) } }],
  ['it runs', { database: { view: () => ({ state: 'recovery', refused: true }) } }],
])('a secondary’s PostgreSQL is not started if %s', async (_, other) => {
  await using secondary = await aSecondaryThatIsDown(() => false, other);
  await startAfterCrash(secondary.context);
  expect(secondary.starts()).toBe(0);
  expect(secondary.context.memory.startsAfterCrash).toEqual([]);
});

test('a PostgreSQL is not started while main’s database is being copied to this server, and not on main', async () => {
  await using secondary = await aSecondaryThatIsDown(() => false);
  const { context, starts } = secondary;
  const file = context.nodeFile.get();
  const startWith = async (change: object) => {
    const nodeFile = { ...context.nodeFile, get: () => ({ ...file, ...change }) };
    await startAfterCrash({ ...context, nodeFile });
    return starts();
  };
  expect(await startWith({ join_script: { finished: false } })).toBe(0);
  expect(await startWith({ membership: { ...file.membership, node_id: 1 } })).toBe(0);
  expect(await startWith({ join_script: { finished: true } })).toBe(1);
});

test('a PostgreSQL that was shut down, ran again and then crashed is started', async () => {
  let state = 'down';
  let wasShutDown = true;
  const database = { view: () => ({ state, refused: true }), look: () => Promise.resolve(null) };
  await using secondary = await aSecondaryThatIsDown(() => wasShutDown, { database });
  await startAfterCrash(secondary.context);
  wasShutDown = false;
  state = 'recovery';
  await startAfterCrash(secondary.context);
  expect(secondary.starts()).toBe(0);
  state = 'down';
  await startAfterCrash(secondary.context);
  expect(secondary.starts()).toBe(1);
});

test('a start that fails is tried again, and a slip of the program is not taken for a crash', async () => {
  let looks = 0;
  const isDown = { view: () => ({ state: 'down', refused: true }), look: () => Promise.resolve((looks += 1)) };
  const controlOf = (fault: Error) => ({
    kind: 'pg_ctl',
    latestCheckpoint: () => Promise.reject(fault),
    start: () => Promise.reject(new Fault('HOST_FAULT', 'It does not start.')),
  });
  const crashed = controlOf(new Fault('HOST_FAULT', 'It was not shut down in order.'));
  await using secondary = await aSecondaryThatIsDown(() => false, { database: isDown, postgresControl: crashed });
  await startAfterCrash(secondary.context);
  await startAfterCrash(secondary.context);
  expect([looks, secondary.context.memory.startsAfterCrash]).toEqual([2, [100_000, 100_000]]);
  expect(reasonsInLog(secondary.context)).toContain('It does not start.');
  const slip = controlOf(new TypeError('A slip.'));
  await expect(startAfterCrash({ ...secondary.context, postgresControl: slip as never })).rejects.toThrow('A slip.');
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
  await expect(failing(new TypeError('A slip.'))).rejects.toThrow('A slip.');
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
