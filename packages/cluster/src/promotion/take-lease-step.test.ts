/** Tests that a server which has promised main to stay a secondary takes no lease and no term (docs/safety.md#arbiter-away). */
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { Fault } from '@proxpanel/contracts/fault';
import { expect, test } from 'vitest';
import { acceptPromise } from '../lease/promises.ts';
import { readArbiter } from '../lease/read-arbiter.ts';
import type { LeaseRequest } from '../ports/arbiter-ports.ts';
import type { Membership } from '../ports/node-file.ts';
import { changeMembership } from '../state/change-membership.ts';
import { withMetTerm } from '../state/who-may-write.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { arbiterWith } from '../testing/secondary-in-memory.ts';
import { claimTerm, requireArbiterAway, takeLeaseStep } from './take-lease-step.ts';

const noLimit = new AbortController().signal;

test.each([
  ['an admin promotes without the arbiter', { kind: 'emergency_promotion', without_arbiter: true }],
  ['an admin promotes with the lease', { kind: 'emergency_promotion', without_arbiter: false }],
  ['it takes over by itself', { kind: 'automatic_failover', without_arbiter: false }],
] as const)(
  'safety.md#arbiter-away: while its promise to main runs, it takes neither lease nor term: %s',
  async (_, way) => {
    await using server = await aServerInMemory({ node_id: 2 });
    const { calls, clock, outside } = server;
    // Main's lease has run out, but main writes by this promise.
    outside.arbiter = arbiterWith({}, { main: null });
    const promise = await acceptPromise(server.context, { node_id: 1, term: 1, duration_ms: 10_000 }, 1);
    expect(promise.promised).toBe(true);
    await server.restart('panel');
    clock.pass(9_000);
    calls.length = 0;
    await expect(
      takeLeaseStep(server.context, { ...way, from_node_id: 1 } as Operation, noLimit),
    ).rejects.toMatchObject({
      code: 'BLOCKED',
      message: 'This server promised main not to be promoted for another 1 s.',
    });
    expect(calls).toEqual([]);
    expect(server.context.nodeFile.get().membership).toMatchObject({ term: 1, lease: null, arbiter_override: null });
    clock.pass(1_000);
    const taken = takeLeaseStep(server.context, { ...way, from_node_id: 1 } as Operation, noLimit);
    // Without the arbiter, this server asks it once more, and then hears that it answers.
    // eslint-disable-next-line vitest/valid-expect -- both branches are awaited
    await (way.without_arbiter ? expect(taken).rejects.toThrow('The arbiter answers') : taken);
    expect(server.context.nodeFile.get().membership?.term).toBe(2);
  },
);

test('safety.md#terms: a promotion that goes on after a restart of the panel takes no second term', async () => {
  await using server = await aServerInMemory({ node_id: 2, main_node_id: 2, term: 5 });
  expect(await claimTerm(server.context, { from_node_id: 3 })).toBe(5);
});

/** Creates node 2. Main, node 1, has the lease at the arbiter, and this panel knows it. `deadlines` are those of the guard. */
async function aCandidate(changes: Partial<Membership> = {}, takeLease?: () => Promise<never>) {
  const deadlines: number[] = [];
  const keep = (deadlineMs: number) => deadlines.push(deadlineMs) > 0;
  const arbiter = takeLease === undefined ? {} : { takeLease };
  const server = await aServerInMemory({ node_id: 2, ...changes }, { guard: { keep }, arbiter });
  server.outside.arbiter = arbiterWith({});
  await readArbiter(server.context, noLimit);
  return Object.assign(server, { deadlines });
}

const byAdmin = { kind: 'emergency_promotion', without_arbiter: false, from_node_id: 1 } as Operation;
const planned = { kind: 'switchover', without_arbiter: false, from_node_id: 1 } as Operation;

test('safety.md#lease: an admin’s promotion gets the lease of a dead main as soon as it has ended', async () => {
  await using server = await aCandidate();
  const { context, clock, outside, deadlines } = server;
  const taken = takeLeaseStep(context, byAdmin, clock.timeout(60_000));
  await clock.runFor(5_000);
  expect(context.memory.lease).toBeNull();
  outside.arbiter = arbiterWith({}, { main: null });
  await clock.runFor(300);
  await taken;
  const lease = context.memory.lease;
  expect(lease).toMatchObject({ term: 2, ttlMs: 10_000 });
  // The guard shuts the database a second before another server can get the lease.
  expect(deadlines).toEqual([(lease?.renewedMs ?? 0) + 9_000]);
});

test('an admin’s promotion waits 5 s for an arbiter that fails', async () => {
  await using server = await aCandidate({}, () => Promise.reject(new Fault('ARBITER_AWAY', 'No answer.')));
  const beganMs = server.clock.steadyMs();
  const taken = takeLeaseStep(server.context, byAdmin, server.clock.timeout(60_000));
  await expect(taken).rejects.toMatchObject({ code: 'ARBITER_AWAY' });
  expect((server.clock.steadyMs() - beganMs) / 1_000).toBeCloseTo(5, 0);
});

test('an admin’s promotion that waits for the end of a lease goes on after some lost answers', async () => {
  let asked = 0;
  await using server = await aCandidate({}, () => {
    asked += 1;
    const code = asked % 2 === 1 ? 'ARBITER_AWAY' : 'LEASE_HELD';
    return Promise.reject(new Fault(code, 'Not now.'));
  });
  const taken = takeLeaseStep(server.context, byAdmin, server.clock.timeout(20_000));
  await expect(taken).rejects.toThrow('Not now.');
  expect(asked).toBeGreaterThan(50);
});

test('safety.md#grant: only main’s grant lets a candidate take the lease that main still has', async () => {
  const id = 'a3f0c1de-0000-4000-8000-000000000009';
  const goodUntil = { boot_id: 'this-boot', boot_ms: 200_000 };
  const change = { operation_id: id, candidate_node_id: 2, term: 1, good_until: goodUntil };
  const handover = { ...change, side: 'candidate', state: 'asked' } as const;
  await using server = await aCandidate({ handover });
  const { context } = server;
  await expect(takeLeaseStep(context, planned, noLimit)).rejects.toMatchObject({ code: 'LEASE_HELD' });
  context.memory.handover.grantedId = id;
  await takeLeaseStep(context, planned, noLimit);
  expect(context.nodeFile.get().membership).toMatchObject({
    term: 2,
    lease: { term: 2 },
    handover: { state: 'granted' },
  });
});

test('safety.md#lease: what the arbiter said at the check of another promotion does not count', async () => {
  await using server = await aCandidate();
  const { context, outside } = server;
  const asked: LeaseRequest[] = [];
  const { takeLease } = context.arbiter;
  Object.assign(context.arbiter, { takeLease: (request: LeaseRequest) => (asked.push(request), takeLease(request)) });
  context.memory.checkedOn = { operationId: 'another', view: arbiterWith({}, { term: 77 }) };
  outside.arbiter = arbiterWith({}, { main: null });
  await takeLeaseStep(context, { ...planned, id: 'this' }, noLimit);
  expect(asked).toMatchObject([{ decidedOn: { term: 1 } }]);
});

test('safety.md#terms: without an arbiter, a candidate claims the next term, and an admin’s promotion has done so before', async () => {
  await using server = await aServerInMemory({ node_id: 2 });
  const { context } = server;
  expect(await takeLeaseStep(context, byAdmin, noLimit)).toMatchObject({ skipped: true });
  expect(context.nodeFile.get().membership?.term).toBe(1);
  expect(await takeLeaseStep(context, planned, noLimit)).not.toHaveProperty('skipped');
  expect(context.nodeFile.get().membership?.term).toBe(2);
});

test.each([
  ['a fault of this host', new Fault('HOST_FAULT', 'No certificate.')],
  ['a bug in the code', Object.assign(new TypeError('x'), { code: 'ARBITER_AWAY' })],
])('safety.md#arbiter-away: %s does not prove that the arbiter is away', async (_, error) => {
  await using server = await aServerInMemory({}, { arbiter: { read: () => Promise.reject(error) } });
  await expect(requireArbiterAway(server.context)).rejects.toBe(error);
});

test('safety.md#terms: an admin’s promotion does not wait for the lease of a server that has become main meanwhile', async () => {
  await using server = await aServerInMemory({ node_id: 2, term: 2 });
  const { context, outside, clock } = server;
  outside.arbiter = arbiterWith({});
  const operation = { kind: 'emergency_promotion', without_arbiter: false, from_node_id: 1 } as Operation;
  const end = takeLeaseStep(context, operation, noLimit).catch((error: unknown) => error);
  await clock.runFor(15_000);
  await changeMembership(context, (now) => withMetTerm(now, { term: 3, mainNodeId: 3 }));
  await clock.runFor(100);
  outside.arbiter = arbiterWith({}, { main: null });
  expect(await end).toMatchObject({ code: 'BLOCKED' });
  expect(context.memory.lease).toBeNull();
});

test('safety.md#lease: an admin’s promotion waits for a whole lease if the arbiter loses its data meanwhile', async () => {
  await using server = await aCandidate();
  const { context, clock, outside } = server;
  const taken = takeLeaseStep(context, byAdmin, clock.timeout(60_000));
  await clock.runFor(5_100);
  // Main has just renewed its lease, and writes until its end.
  outside.arbiter = arbiterWith({}, { arbiterId: 'another', main: null });
  const forgotMs = outside.bootMs;
  await readArbiter(context, noLimit);
  await taken;
  expect(((context.memory.lease?.renewedMs ?? 0) - forgotMs) / 1_000).toBeCloseTo(10, 0);
});

test.each([
  ['a fault that no wait fixes', 'HOST_FAULT', 10],
  ['a question that the arbiter has not answered for 5 s', 'ARBITER_AWAY', 5_000],
] as const)('an admin’s promotion does not ask again after %s', async (_, code, takesMs) => {
  await using server = await aCandidate({}, () => Promise.reject(new Fault(code, 'Not now.')));
  server.takesMs['arbiter.takeLease'] = takesMs;
  await expect(takeLeaseStep(server.context, byAdmin, server.clock.timeout(60_000))).rejects.toMatchObject({ code });
  expect(server.calls.filter((name) => name === 'arbiter.takeLease')).toHaveLength(1);
});

test('the guard gets its deadline while node.json is being written, and the step waits for both', async () => {
  await using server = await aCandidate();
  const { context, clock, outside, deadlines } = server;
  outside.arbiter = arbiterWith({}, { main: null });
  const disk = Promise.withResolvers<undefined>();
  const update: typeof context.nodeFile.update = async (change) => {
    await disk.promise;
    return context.nodeFile.update(change);
  };
  const withSlowDisk = { ...context, nodeFile: { ...context.nodeFile, update } };
  const term = takeLeaseStep(withSlowDisk, planned, noLimit).then(() => context.nodeFile.get().membership?.term);
  await clock.runFor(500);
  expect(deadlines).toHaveLength(1);
  disk.resolve(undefined);
  expect(await term).toBe(2);
});
