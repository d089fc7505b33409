/** Tests how a main that was replaced ends its writes, and whom it follows then (docs/safety.md#fence, docs/safety.md#grant). */
import { Fault } from '@proxpanel/contracts/fault';
import { expect, test } from 'vitest';
import { reasonsInLog } from '../testing/node-file.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { cancelPromotion, enforceFence, fenceDatabase, fenceFaultOf, fenceWithoutRecord } from './fence-database.ts';
import { handleTerm } from './meet-term.ts';

const fence = { kind: 'superseded', at: '2026-01-01T00:00:00.000Z', reason: 'Superseded.', term: 2 } as const;
const fencesOf = (calls: readonly string[]) => calls.filter((call) => call === 'replication.fence').length;

test('safety.md#fence: a fence that fails is told and tried again, and the panel takes no writes meanwhile', async () => {
  let isStuck = true;
  const main = await aServerInMemory(
    { term: 2, main_node_id: 2, fence },
    {
      replication: {
        fence: () => {
          if (isStuck) throw new Fault('HOST_FAULT', 'It hangs.');
          main.outside.seeDatabase('recovery');
        },
      },
    },
  );
  await using _ = main;
  const { context, outside, calls } = main;
  outside.seeDatabase('writable');
  // A heartbeat, a probe and an announcement may come at the same time.
  await Promise.all([enforceFence(context), enforceFence(context), enforceFence(context)]);
  expect(fencesOf(calls)).toBe(1);
  expect(fenceFaultOf(context)).toMatchObject({ sentence: expect.stringContaining('It hangs.') as string });
  expect(context.roles.view().writesAllowed).toBe(false);
  isStuck = false;
  await enforceFence(context);
  expect([fencesOf(calls), fenceFaultOf(context)]).toEqual([2, null]);
  // A read-only database needs no second fence.
  await enforceFence(context);
  expect(fencesOf(calls)).toBe(2);
});

test('safety.md#histories: PostgreSQL forgets its source before it is shut, or it would follow a main that it was not compared with', async () => {
  await using secondary = await aServerInMemory({ node_id: 2 }, { replication: { clearStandbySource: () => true } });
  const { context, outside, calls, takesMs, clock } = secondary;
  outside.seeDatabase('writable');
  context.memory.standingFaults.set('fence', 'It hung.');
  await fenceDatabase(context);
  expect(calls).toEqual(['replication.clearStandbySource', 'replication.fence']);
  expect(context.memory.standingFaults.size).toBe(0);
  // A PostgreSQL that does not answer delays the fence only for a moment.
  takesMs['replication.clearStandbySource'] = 5_000;
  const beganMs = clock.steadyMs();
  await fenceDatabase(context);
  expect(fencesOf(calls)).toBe(2);
  expect(clock.steadyMs() - beganMs).toBeLessThan(500);
});

test('safety.md#histories: a machine that sleeps before its fence still lets PostgreSQL forget its source', async () => {
  await using secondary = await aServerInMemory({ node_id: 2 }, { replication: { clearStandbySource: () => true } });
  const { context, outside, takesMs, clock } = secondary;
  outside.seeDatabase('writable');
  takesMs['replication.clearStandbySource'] = 50;
  // After the sleep, the first time limit is over at once.
  const limits = [AbortSignal.abort()];
  Object.assign(context, { clock: { ...clock, timeout: (ms: number) => limits.pop() ?? clock.timeout(ms) } });
  await fenceDatabase(context);
  expect(reasonsInLog(context)).toEqual([]);
});

/** Creates a main that has given node 2 the grant. Its database has ended its writes. */
async function aMainThatHandsOver() {
  const handover = {
    operation_id: 'a3f0c1de-0000-4000-8000-000000000009',
    candidate_node_id: 2,
    term: 1,
    own_timeline: 1,
    side: 'main' as const,
    state: 'granted' as const,
    way: 'stop' as const,
    good_until: { boot_id: 'this-boot', boot_ms: 112_000 },
  };
  const main = await aServerInMemory({ handover });
  const meet = async (mainNodeId: number, speakerIsMain: boolean) => {
    await handleTerm(main.context, { term: 2, mainNodeId, saidBy: 'somebody', speakerIsMain });
    return main.context.nodeFile.get().membership;
  };
  return { main, meet };
}

test('safety.md#grant: a main follows its candidate as soon as that one is main, and needs no repair', async () => {
  const { main, meet } = await aMainThatHandsOver();
  await using _ = main;
  // The candidate has only taken the next term. It may still give up.
  expect(await meet(1, false)).toMatchObject({ term: 1, main_node_id: 1, fence: null });
  expect(await meet(2, true)).toMatchObject({ term: 2, main_node_id: 2, fence: null });
});

test('safety.md#grant: if a third server is main instead, main is fenced, because it may hold other rows', async () => {
  const { main, meet } = await aMainThatHandsOver();
  await using _ = main;
  expect(await meet(3, true)).toMatchObject({ term: 2, main_node_id: 3, fence: { kind: 'superseded' } });
});

test('safety.md#fence: a database that is down is fenced when it comes up, and one without a fence is left alone', async () => {
  await using fenced = await aServerInMemory({ term: 2, main_node_id: 2, fence });
  fenced.context.memory.standingFaults.set('fence', 'It hangs.');
  fenced.outside.seeDatabase('down');
  await enforceFence(fenced.context);
  expect(fenced.calls).toEqual([]);
  expect(fenced.context.roles.view().gateShutBy).toBe('fence');
  // PostgreSQL may still take writes when it comes up, so the fault stays until it is seen in recovery.
  expect(fenced.context.memory.standingFaults.has('fence')).toBe(true);
  fenced.outside.seeDatabase('recovery');
  await enforceFence(fenced.context);
  expect(fenced.context.memory.standingFaults.has('fence')).toBe(false);
  await using main = await aServerInMemory();
  main.outside.seeDatabase('writable');
  await enforceFence(main.context);
  expect([main.calls, main.context.roles.view().writesAllowed]).toEqual([[], true]);
});

test('a fault of an earlier fence is not told of a main that takes writes rightly again', async () => {
  await using main = await aServerInMemory();
  const { context, outside } = main;
  outside.seeDatabase('writable');
  expect(fenceFaultOf(context)).toBeNull();
  context.memory.standingFaults.set('fence', 'It hangs.');
  expect(fenceFaultOf(context)).toBeNull();
  context.roles.shutGate('lease');
  expect(fenceFaultOf(context)).toBe('It hangs.');
  outside.seeDatabase('recovery');
  expect(fenceFaultOf(context)).toBeNull();
});

test('safety.md#promotion: a promotion that is not wanted any more is ended, but not on a server that takes writes', async () => {
  const states: string[] = [];
  let isStuck = true;
  const end = () => {
    if (isStuck) throw new Fault('HOST_FAULT', 'It hangs.');
    states.push('ended');
  };
  await using server = await aServerInMemory({ node_id: 2 }, { replication: { cancelPromotion: end } });
  const { context, outside, calls } = server;
  const look = () => Promise.resolve(void states.push('looked at'));
  Object.assign(context, { database: { ...context.database, look } });
  await cancelPromotion(context);
  isStuck = false;
  await cancelPromotion(context);
  expect(states).toEqual(['looked at', 'ended', 'looked at']);
  calls.length = 0;
  outside.seeDatabase('writable');
  await cancelPromotion(context);
  expect(calls).toEqual([]);
});

test('safety.md#fence: a disk that hangs delays the fence for a second, and a database that takes no writes needs none', async () => {
  await using main = await aServerInMemory({}, { replication: { clearStandbySource: () => true } });
  const { context, outside, calls, clock } = main;
  for (const state of ['writable', 'recovery', 'down'] as const) {
    outside.seeDatabase(state);
    const recorded = Promise.withResolvers<void>();
    const done = fenceWithoutRecord(context, recorded.promise);
    await clock.runFor(990);
    expect(fencesOf(calls)).toBe(state === 'writable' ? 0 : 1);
    await clock.runFor(100);
    expect(fencesOf(calls)).toBe(1);
    recorded.resolve();
    await done;
  }
  outside.seeDatabase('writable');
  await fenceWithoutRecord(context, Promise.resolve());
  expect(fencesOf(calls)).toBe(1);
});

test('safety.md#fence: while the disk hangs, a promotion that somebody had begun by hand is ended again', async () => {
  await using main = await aServerInMemory({}, { replication: { clearStandbySource: () => true } });
  const { context, outside, calls, clock } = main;
  outside.seeDatabase('recovery');
  const recorded = Promise.withResolvers<void>();
  // A probe and a heartbeat bring the new term.
  const both = [fenceWithoutRecord(context, recorded.promise), fenceWithoutRecord(context, recorded.promise)];
  await clock.runFor(5_000);
  outside.seeDatabase('writable');
  await clock.runFor(500);
  expect([outside.database.state, fencesOf(calls)]).toEqual(['recovery', 1]);
  recorded.reject(new Fault('HOST_FAULT', 'The disk has failed.'));
  await Promise.all(both);
});

test('safety.md#fence: the log has the reason of each part of a fence that has failed', async () => {
  const failing = (name: string) => [name, () => Promise.reject(new Fault('HOST_FAULT', name))] as const;
  const parts = ['cancelPromotion', 'clearStandbySource', 'fence'];
  await using main = await aServerInMemory({ fence }, { replication: Object.fromEntries(parts.map(failing)) });
  await cancelPromotion(main.context);
  main.outside.seeDatabase('writable');
  await enforceFence(main.context);
  expect(reasonsInLog(main.context)).toEqual(parts);
});
