/** Tests what a server concludes from the arbiter's answers (docs/safety.md#lease). */
import { Fault } from '@proxpanel/contracts/fault';
import { evaluateFreshness } from '@proxpanel/failover/replication/freshness';
import type { DatabaseState } from '@proxpanel/contracts/roles';
import { writeDeadlineMs } from '@proxpanel/failover/decision/lease';
import { noteAbsence, unknownEnd } from '@proxpanel/failover/replication/end-of-wal';
import { expect, test, vi } from 'vitest';
import { createClusterMemory } from '../loops/cluster-context.ts';
import { observeForDecision, policyOf } from '../observing/observe-for-decision.ts';
import { contactWith } from '../state/peer-contact.ts';
import { peerOf } from '../testing/node-file.ts';
import type { ArbiterView, DurabilityRecord } from '../ports/arbiter-ports.ts';
import type { Membership } from '../ports/node-file.ts';
import { restoreMainsEnd, saveMainsEnd } from '../observing/save-mains-end.ts';
import { arbiterWith } from '../testing/secondary-in-memory.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { renewLease } from './hold-lease.ts';
import { forgetRemovedMember, readArbiter, withoutInArbiter } from './read-arbiter.ts';

/** Creates a server with an arbiter. `written` has the lists of members that this server writes there. */
async function aServerWithArbiter(changes: Partial<Membership> = {}) {
  const written: number[][] = [];
  const read = (): ArbiterView | null => {
    if (isAway) throw new Fault('ARBITER_AWAY', 'No answer.');
    return server.outside.arbiter;
  };
  let isAway = false;
  const writeMembers = (_cluster: never, _lease: never, nodeIds: number[]) => written.push(nodeIds) > 0;
  const writeDurability = (_cluster: never, _lease: never, record: DurabilityRecord) => {
    const { arbiter } = server.outside;
    if (arbiter !== null) server.outside.arbiter = { ...arbiter, durability: { record, modRevision: 101 } };
    return 101;
  };
  const server = await aServerInMemory(changes, { arbiter: { read, writeMembers, writeDurability } });
  const { context, outside, clock } = server;
  outside.arbiter = arbiterWith({}, { memberNodeIds: [3, 1, 2] });
  return {
    server,
    context,
    outside,
    written,
    memory: context.memory.arbiter,
    look: () => readArbiter(context, clock.timeout(3_000)),
    goAway: (away: boolean) => (isAway = away),
    events: () => context.nodeFile.get().journal.map(({ type }) => type),
    [Symbol.asyncDispose]: () => server[Symbol.asyncDispose](),
  };
}

test.each([
  ['it was restored from a backup', { revision: 99 }],
  ['another one is at its address', { arbiterId: 'second' }],
])(
  'safety.md#lease: an arbiter that has forgotten a lease is noticed, so that no second main begins: %s',
  async (_, change) => {
    await using secondary = await aServerWithArbiter({ node_id: 2 });
    await secondary.look();
    await secondary.look();
    expect(secondary.memory.forgotMs).toBeNull();
    secondary.outside.arbiter = arbiterWith({}, { main: null, ...change });
    const askedMs = secondary.outside.bootMs;
    await secondary.look();
    expect(secondary.memory.forgotMs).toBe(askedMs);
  },
);

test('safety.md#lease: a forgotten lease may have been long, and a second loss of data does not make the wait shorter', async () => {
  await using secondary = await aServerWithArbiter({ node_id: 2 });
  const { memory, outside, look, server } = secondary;
  const long = { nodeId: 1, term: 1, ttlMs: 10_000, grantedTtlMs: 120_000, leaseId: '7' };
  outside.arbiter = arbiterWith({}, { main: long });
  await look();
  outside.arbiter = arbiterWith({}, { main: null, arbiterId: 'second' });
  await look();
  expect(memory.forgottenTtlMs).toBe(120_000);
  const endsMs = (memory.forgotMs ?? 0) + memory.forgottenTtlMs;
  await server.clock.runFor(5_000);
  outside.arbiter = arbiterWith({}, { main: null, arbiterId: 'third' });
  await look();
  expect((memory.forgotMs ?? 0) + memory.forgottenTtlMs).toBe(endsMs);
});

test('safety.md#fresh: an arbiter restored from a backup still tells a server that was off that it lacks writes', async () => {
  await using secondary = await aServerWithArbiter({ node_id: 2 });
  const { context, outside, look } = secondary;
  const end = {
    nodeId: 1,
    timeline: 1,
    lsn: 5_000n,
    lsnAgeMs: 0,
    databaseState: 'writable',
    acknowledged: [],
  } as const;
  outside.arbiter = arbiterWith({}, { end: { ...end, renewal: 1 } });
  await look();
  // While this server was off, the arbiter was restored, and main wrote on. Then main died.
  outside.bootMs += 60_000;
  const known = context.memory.mainsEnd ?? unknownEnd('none');
  context.memory.mainsEnd = noteAbsence(known, { forMs: 40_000, wasOrderly: false, endedMs: outside.bootMs });
  outside.arbiter = arbiterWith({}, { main: null, revision: 99, end: { ...end, renewal: 7, lsn: 9_000n } });
  await look();
  const policy = { maxFailoverLagBytes: 1_000_000, maxFailoverLagMs: 30_000 };
  const limits = { ...policy, unheardWritesMs: 35_000, maxAbsenceMs: 900_000 };
  expect(evaluateFreshness(context.memory.mainsEnd, 5_000n, limits)).toMatchObject({
    state: 'stale',
    lackingBytes: 4_000,
  });
  // The record may be old. So what main wrote while this server was off stays unknown.
  expect(context.memory.mainsEnd.absence).not.toBeNull();
});

/** The arbiter before somebody restored its older data, and after that. Commits wait for node 2 in the older data. */
const oldRecord: DurabilityRecord = { state: 'sync', nodeIds: [2], since: '2026-01-01T00:00:00.000Z' };
const restored = arbiterWith({}, { revision: 99, durability: { record: oldRecord, modRevision: 50 } });

test('safety.md#lease: what a restored arbiter says counts for a secondary only after main has renewed its lease there', async () => {
  await using secondary = await aServerWithArbiter({ node_id: 2 });
  const { context, outside, look } = secondary;
  const isOld = async () => {
    await look();
    const { membership } = context.nodeFile.get();
    return membership && observeForDecision(context, membership).arbiter?.isOld;
  };
  expect(await isOld()).toBe(false);
  outside.arbiter = restored;
  expect([await isOld(), await isOld()]).toEqual([true, true]);
  outside.arbiter = { ...restored, end: arbiterWith({ renewal: 2 }).end };
  expect(await isOld()).toBe(false);
});

test.each([1, 2])(
  'safety.md#lease: server %i notices that the arbiter was restored also if its panel restarts meanwhile, or again after that',
  async (nodeId) => {
    await using any = await aServerWithArbiter({ node_id: nodeId });
    const { server, outside, look } = any;
    await look();
    await saveMainsEnd(server.context);
    outside.arbiter = { ...restored, arbiterId: 'the restored one', revision: 500, main: null };
    await look();
    await saveMainsEnd(server.context);
    for (let restart = 0; restart < 2; restart += 1) {
      await server.restart('panel');
      restoreMainsEnd(server.context);
      await readArbiter(server.context, server.clock.timeout(3_000));
      expect(server.context.memory.arbiter.forgotMs).not.toBeNull();
      await saveMainsEnd(server.context);
    }
  },
);

test('safety.md#lease: main tells a restored arbiter first that it may write alone, and only then how far it has written', async () => {
  await using main = await aServerWithArbiter();
  const { server, context, outside, look } = main;
  await look();
  outside.arbiter = { ...restored, main: null };
  context.memory.lease = null;
  await look();
  outside.arbiter = restored;
  context.memory.lease = { leaseId: '7', term: 1, ttlMs: 10_000, renewedMs: outside.bootMs, lost: false };
  await renewLease(context);
  expect(server.calls).not.toContain('arbiter.writeEnd');
  await look();
  expect(outside.arbiter.durability.record).toMatchObject({ state: 'async', nodeIds: [] });
  await renewLease(context);
  expect(server.calls).toContain('arbiter.writeEnd');
});

test('safety.md#lease: the arbiter lists exactly the members, so that a removed server gets no lease', async () => {
  await using main = await aServerWithArbiter();
  await main.look();
  expect(main.written).toEqual([]);
  main.outside.arbiter = arbiterWith({}, { memberNodeIds: [1, 2, 4] });
  await main.look();
  expect(main.written).toEqual([[1, 2, 3]]);
  // Only main keeps the list.
  await using secondary = await aServerWithArbiter({ node_id: 2 });
  secondary.outside.arbiter = main.outside.arbiter;
  await secondary.look();
  expect(secondary.written).toEqual([]);
});

test('safety.md#leavers: while a member is removed, it can take no lease, and a look at the arbiter does not list it again', async () => {
  await using main = await aServerWithArbiter();
  const { context, written, look } = main;
  await look();
  const removed = await withoutInArbiter(context, 3, async () => {
    expect(written).toEqual([[1, 2]]);
    main.outside.arbiter = arbiterWith({}, { memberNodeIds: [1, 2] });
    await look();
    return 'removed';
  });
  expect([removed, written]).toEqual(['removed', [[1, 2]]]);
  // The removal has failed, so the member is still there.
  await look();
  expect(written.at(-1)).toEqual([1, 2, 3]);
});

test('safety.md#arbiter-away: main needs the promise of each server that may take the lease, also of one that it does not list', async () => {
  await using main = await aServerWithArbiter({ peers: [peerOf(1), peerOf(2)] });
  const { context, look, server } = main;
  const deadlineMs = () => {
    const { membership } = context.nodeFile.get();
    return membership && writeDeadlineMs(observeForDecision(context, membership), policyOf(context, membership));
  };
  await look();
  context.memory.lease = null;
  Object.assign(contactWith(context, 2), { promiseAskedMs: server.outside.bootMs, promisedForMs: 10_000 });
  // Main has written its new list.
  expect(deadlineMs()).toBeGreaterThan(server.outside.bootMs);
  const { view } = context.memory.arbiter;
  context.memory.arbiter.view = view && { ...view, memberNodeIds: [1, 2, 3] };
  expect(deadlineMs()).toBeNull();
  forgetRemovedMember(context, 3);
  expect(deadlineMs()).toBeGreaterThan(server.outside.bootMs);
});

test('safety.md#leavers: nobody is removed while main does not hold the lease', async () => {
  await using main = await aServerWithArbiter();
  const remove = vi.fn<() => Promise<void>>();
  await expect(withoutInArbiter(main.context, 3, remove)).rejects.toMatchObject({ code: 'ARBITER_AWAY' });
  expect(remove).not.toHaveBeenCalled();
});

test.each<[string, Partial<Membership>, DatabaseState, number, boolean]>([
  ['was replaced, gives its old lease back', { main_node_id: 2, term: 2 }, 'recovery', 1, true],
  ['still takes writes keeps its lease', { main_node_id: 2, term: 2 }, 'writable', 1, false],
  ['has just got a lease for its promotion keeps it', { main_node_id: 2, term: 2 }, 'recovery', 3, false],
  ['is main keeps its lease', { main_node_id: 1, term: 2 }, 'recovery', 1, false],
])('safety.md#planned-restart: a server that %s', async (_, changes, state, term, isReleased) => {
  await using server = await aServerWithArbiter(changes);
  const { outside, look } = server;
  outside.seeDatabase(state);
  const main = { nodeId: 1, term, ttlMs: 10_000, grantedTtlMs: 120_000, leaseId: '7' };
  outside.arbiter = arbiterWith({}, { main, term });
  await look();
  expect(outside.arbiter.main === null).toBe(isReleased);
});

test('a silent arbiter keeps its last answer, and is told once it has been silent for 10 s', async () => {
  await using secondary = await aServerWithArbiter({ node_id: 2 });
  const { memory, server, look, goAway, events } = secondary;
  await look();
  const { view } = memory;
  goAway(true);
  await look();
  expect(memory).toMatchObject({ silent: true, view });
  expect(events()).toEqual([]);
  server.clock.pass(10_000);
  await look();
  await look();
  expect(events()).toEqual(['arbiter_lost']);
  goAway(false);
  await look();
  await look();
  expect(memory.silent).toBe(false);
  expect(events()).toEqual(['arbiter_lost', 'arbiter_back']);
});

test.each([
  ['says that it was removed', () => [{ id: 3, removed_at: '2026-01-01T00:00:00.000Z' }], [[1, 2]]],
  ['knows it as a member', () => [{ id: 3, removed_at: null }], [[1, 2, 3]]],
  ['does not answer', () => Promise.reject(new Fault('DATABASE_DOWN', 'No answer.')), []],
])('safety.md#leavers: whether the arbiter lists a server again if the database %s', async (_, listNodes, written) => {
  const lists: unknown[] = [];
  const writeMembers = (_cluster: never, _lease: never, nodeIds: number[]) => lists.push(nodeIds) > 0;
  await using main = await aServerInMemory({}, { arbiter: { writeMembers }, rows: { listNodes } });
  main.outside.arbiter = arbiterWith({}, { memberNodeIds: [1] });
  await readArbiter(main.context, main.context.ending);
  expect(lists).toEqual(written);
});

test('a read that fails after the membership has ended reports no lost arbiter', async () => {
  await using main = await aServerWithArbiter();
  main.goAway(true);
  const looked = main.look();
  Object.assign(main.context.memory, createClusterMemory());
  await looked;
  expect(main.context.memory.arbiter).toEqual(createClusterMemory().arbiter);
  expect([main.memory.silent, main.events()]).toEqual([false, []]);
});
