import { expect, test } from 'vitest';
import { Fault } from '@proxpanel/contracts/fault';
import type { ClusterContext } from '../loops/cluster-context.ts';
import { startLoops } from '../testing/start-loops.ts';
import { aSecondaryInMemory } from '../testing/secondary-in-memory.ts';
import { peerOf, reasonsInLog } from '../testing/node-file.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { startAfterCrash, startDatabase } from './start-after-crash.ts';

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
      endOrphans: () => Promise.resolve(),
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

test('a PostgreSQL that crashes again and again is started after longer and longer pauses', async () => {
  await using secondary = await aSecondaryThatIsDown(() => false);
  const { context, outside, starts } = secondary;
  const startSeconds = async (from: number, to: number) => {
    const seconds: number[] = [];
    for (let second = from; second < to; second += 1) {
      const before = starts();
      outside.bootMs = second * 1_000;
      await startAfterCrash(context);
      if (starts() > before) seconds.push(second);
    }
    return seconds;
  };
  expect(await startSeconds(0, 200)).toEqual([0, 1, 3, 7, 15, 31, 63, 123, 183]);
  expect(await startSeconds(783, 787)).toEqual([783, 784, 786]);
});

test('a PostgreSQL that somebody shut down is left, whatever its control file says later', async () => {
  let wasShutDown = true;
  await using secondary = await aSecondaryThatIsDown(() => wasShutDown);
  await startAfterCrash(secondary.context);
  wasShutDown = false;
  await startAfterCrash(secondary.context);
  expect(secondary.starts()).toBe(0);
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

test('a PostgreSQL is not started while main’s database is being copied to this server', async () => {
  await using secondary = await aSecondaryThatIsDown(() => false);
  const { context, starts } = secondary;
  const file = context.nodeFile.get();
  const startWith = async (change: object) => {
    const nodeFile = { ...context.nodeFile, get: () => ({ ...file, ...change }) };
    await startAfterCrash({ ...context, nodeFile });
    return starts();
  };
  expect(await startWith({ join_script: { finished: false } })).toBe(0);
  expect(await startWith({ join_script: { finished: true } })).toBe(1);
});

test('a clean stop is forgotten when PostgreSQL runs again', async () => {
  await using server = await aServerInMemory({ node_id: 2 });
  const { context, outside } = server;
  const services = startLoops(context, ['database since']);
  outside.seeDatabase('down');
  context.memory.wasStoppedInOrder = true;
  outside.seeDatabase('recovery');
  await services.stop();
  expect(context.memory.wasStoppedInOrder).toBe(false);
});

test('a start that fails is tried again, and a bug is not taken for a crash', async () => {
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
  secondary.outside.bootMs += 1_000;
  await startAfterCrash(secondary.context);
  expect([looks, secondary.context.memory.startsAfterCrash]).toEqual([2, [100_000, 101_000]]);
  expect(reasonsInLog(secondary.context)).toContain('It does not start.');
  secondary.outside.bootMs += 2_000;
  const bug = controlOf(new TypeError('A bug.'));
  await expect(startAfterCrash({ ...secondary.context, postgresControl: bug as never })).rejects.toThrow('A bug.');
});

test.each([
  ['main gets standby.signal first', {}, false, ['signal', 'start']],
  ['the only server gets none', { peers: [peerOf(1)] }, false, ['start']],
  ['a secondary that somebody promoted must not follow main', { node_id: 2 }, false, ['start']],
  ['an operation that began meanwhile wins', {}, true, ['signal']],
])('safety.md#database-down: %s', async (_, changes, isBusy, expected) => {
  await using server = await aServerInMemory(changes);
  const done: string[] = [];
  const note = (name: string) => () => Promise.resolve(void done.push(name));
  const lock = { running: () => (isBusy && done.length > 0 ? { sentence: 'a hand-over' } : null) };
  await startDatabase(
    Object.assign(server.context, {
      lock,
      postgresControl: {
        endOrphans: () => Promise.resolve(),
        ensureStandbySignal: note('signal'),
        start: note('start'),
      },
    }),
  );
  expect(done).toEqual(expected);
});

test('a PostgreSQL whose control file cannot be read is not started', async () => {
  await using secondary = await aSecondaryThatIsDown(() => {
    throw new Fault('HOST_FAULT', 'pg_controldata: could not open file');
  });
  await expect(startAfterCrash(secondary.context)).rejects.toThrow('could not open file');
  expect(secondary.starts()).toBe(0);
});
