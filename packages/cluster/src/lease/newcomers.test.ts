/** Tests when main assumes a promise, and when the arbiter lists a server that has joined (docs/safety.md#newcomers). */
import type { ClusterNodeRow } from '@proxpanel/contracts/cluster/nodes';
import { writeDeadlineMs } from '@proxpanel/failover/decision/lease';
import { expect, test, vi } from 'vitest';
import { observeForDecision, policyOf } from '../observing/observe-for-decision.ts';
import { requireMembership } from '../state/membership.ts';
import { contactWith, recordContact } from '../state/peer-contact.ts';
import { peerOf } from '../testing/node-file.ts';
import { arbiterWith } from '../testing/secondary-in-memory.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { renewLease, takeLease } from './hold-lease.ts';
import { admitNewcomers, findNewcomers, prepareForNewcomers } from './newcomers.ts';
import { askPromises } from './promises.ts';
import { readArbiter } from './read-arbiter.ts';

const TTL_MS = 10_000;

/** Creates a main whose only other member answers nothing. It has the lease, unless `view` says otherwise. */
async function aMainWithSilentMember(heartbeatAt: string | null, memberNodeIds: readonly number[], view = {}) {
  const written: number[][] = [];
  const writeMembers = (_cluster: never, _lease: never, nodeIds: number[]): boolean => written.push(nodeIds) > 0;
  const listNodes = () => [{ id: 2, last_heartbeat_at: heartbeatAt, removed_at: null }];
  const server = await aServerInMemory(
    { peers: [peerOf(1), peerOf(2)] },
    { arbiter: { writeMembers }, rows: { listNodes } },
  );
  const { context, outside, clock } = server;
  outside.arbiter = arbiterWith({}, { memberNodeIds, ...view });
  const look = (): Promise<void> => readArbiter(context, clock.timeout(3_000));
  await look();
  return {
    context,
    written,
    look,
    /** Returns whether a round of promises lets main write for longer than its lease does. */
    async gainsByPromises(): Promise<boolean> {
      const membership = requireMembership(context.nodeFile.get());
      const deadlineMs = () => writeDeadlineMs(observeForDecision(context, membership), policyOf(context, membership));
      const beforeMs = deadlineMs();
      await askPromises(context, TTL_MS);
      return deadlineMs() !== beforeMs;
    },
    [Symbol.asyncDispose]: () => server[Symbol.asyncDispose](),
  };
}

test('safety.md#newcomers: a server that was never heard can take no lease, and main needs no promise of it', async () => {
  await using main = await aMainWithSilentMember(null, [1]);
  expect(main.written).toEqual([]);
  expect(await main.gainsByPromises()).toBe(true);
});

test.each([
  ['the arbiter lists it', null, [1, 2]],
  ['an earlier main has heard it', '2030-01-01T00:00:00.000Z', [1]],
])('safety.md#newcomers: no promise is assumed if %s', async (_, heartbeatAt, memberNodeIds) => {
  await using main = await aMainWithSilentMember(heartbeatAt, memberNodeIds);
  expect(await main.gainsByPromises()).toBe(false);
});

test('safety.md#newcomers: once it is heard it must promise, and it is listed when the lease outlasts the assumed promise', async () => {
  await using main = await aMainWithSilentMember(null, [1]);
  await main.gainsByPromises();
  recordContact(main.context, 2);
  expect(await main.gainsByPromises()).toBe(false);
  await main.look();
  expect(main.written).toEqual([]);
  await renewLease(main.context);
  await main.look();
  expect(main.written).toEqual([[1, 2]]);
});

test.each([
  ['is assumed if no lease exists', { main: null }, true],
  ['is not assumed after a later term', { main: null, term: 2 }, false],
  ['is not assumed if the arbiter has lost its data', { main: null, term: null }, false],
  ['is not assumed if another server has the lease', { main: { ...arbiterWith({}).main, nodeId: 3 } }, false],
])('safety.md#newcomers: without a lease, its promise %s', async (_, view, isAssumed) => {
  await using main = await aMainWithSilentMember(null, [1], view);
  expect(await main.gainsByPromises()).toBe(isAssumed);
});

test('safety.md#newcomers: no further promise is assumed once the arbiter lists it', async () => {
  await using main = await aMainWithSilentMember(null, [1]);
  main.context.memory.arbiter.view = arbiterWith({}, { memberNodeIds: [1, 2] });
  expect(await main.gainsByPromises()).toBe(false);
});

test('safety.md#newcomers: it is listed as soon as it is heard, if no promise was assumed', async () => {
  await using main = await aMainWithSilentMember(null, [1]);
  recordContact(main.context, 2);
  await main.look();
  expect(main.written).toEqual([[1, 2]]);
});

test('safety.md#newcomers: a lease that was renewed at the moment of the assumed promise lasts long enough', async () => {
  await using main = await aMainWithSilentMember(null, [1]);
  const { context } = main;
  await main.gainsByPromises();
  recordContact(context, 2);
  admitNewcomers(context, contactWith(context, 2).promiseAskedMs ?? 0);
  expect(context.memory.newcomers.size).toBe(0);
});

test('safety.md#newcomers: a new lease does not put it on the arbiter’s list', async () => {
  await using main = await aMainWithSilentMember(null, [1], { main: null });
  const request = vi.spyOn(main.context.arbiter, 'takeLease');
  await takeLease(main.context, null);
  expect(request.mock.calls).toMatchObject([[{ foundMembers: [1] }]]);
});

test('a main without a lease does not ask its database for newcomers while all members are listed', async () => {
  await using main = await aServerInMemory();
  main.outside.arbiter = arbiterWith({}, { main: null, memberNodeIds: [1, 2, 3] });
  await readArbiter(main.context, main.clock.timeout(3_000));
  expect(main.calls).toEqual(['arbiter.read']);
});

const unheard = (id: number, removedAt: string | null = null) =>
  ({ id, last_heartbeat_at: null, removed_at: removedAt }) as ClusterNodeRow;

test('neither main nor a removed server is a newcomer', async () => {
  await using main = await aServerInMemory();
  const rows = [unheard(1), unheard(2, '2026-01-01T00:00:00.000Z'), unheard(3)];
  findNewcomers(main.context, rows, arbiterWith({}, { memberNodeIds: [] }));
  expect([...main.context.memory.newcomers.keys()]).toEqual([3]);
});

test.each([
  ['a fresh lease', { agoMs: 3_999, lost: false }, false],
  ['a lease that has missed two renewals', { agoMs: 4_000, lost: false }, true],
  ['a lost lease', { agoMs: 0, lost: true }, true],
  ['no lease', null, true],
])('safety.md#newcomers: whether a main with %s assumes the promise at the join', async (_, lease, isAssumed) => {
  await using main = await aServerInMemory();
  const { context, outside } = main;
  outside.arbiter = arbiterWith({});
  const renewedMs = outside.bootMs - (lease?.agoMs ?? 0);
  context.memory.lease = lease && { leaseId: '7', term: 1, ttlMs: TTL_MS, renewedMs, lost: lease.lost };
  prepareForNewcomers(context, [unheard(3)], outside.arbiter);
  expect(context.memory.newcomers.has(3)).toBe(true);
  expect(contactWith(context, 3).promiseAskedMs).toBe(isAssumed ? outside.bootMs : null);
});

test('safety.md#newcomers: no promise is assumed without the arbiter’s list, or if nobody joins', async () => {
  await using main = await aMainWithSilentMember(null, [1], { main: null });
  const { context } = main;
  prepareForNewcomers(context, [unheard(2)], null);
  prepareForNewcomers(context, [], context.memory.arbiter.view);
  expect(contactWith(context, 2).promiseAskedMs).toBeNull();
});
