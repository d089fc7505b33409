import { expect, test } from 'vitest';
import { Fault } from '@proxpanel/contracts/fault';
import { membershipOf, peerOf, recordingLog, temporaryNodeFile } from '../testing/node-file.ts';
import type { ArbiterView, LeaseRequest, LeaseResult } from '../ports/arbiter-ports.ts';
import { createClusterMemory, type ClusterContext } from '../loops/cluster-context.ts';
import { recoverLease, releaseLease, renewLease, takeLease } from './hold-lease.ts';
import { extendLease, extendLeaseForRestart, restoreLeaseLength } from './planned-restart.ts';
import type { Membership } from '../ports/node-file.ts';
import type { NodeFilePort } from '../ports/ports.ts';
import { arbiterWith } from '../testing/secondary-in-memory.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { testClock, testRandom } from '../testing/test-clock.ts';

const hold = {
  until: '2026-01-01T00:10:00.000Z',
  actor: 'admin',
  reason: 'an update',
  set_at: '2026-01-01T00:00:00.000Z',
};

/** Creates a main with a lease. Its disk can be full. Its clock goes on by 100 ms with each write and each renewal. */
async function aMain(changes: Partial<Membership> = {}) {
  const temporary = await temporaryNodeFile(membershipOf({ peers: [peerOf(1), peerOf(2)], ...changes }));
  const seen = { nowMs: 10_000, isFull: false, writes: 0, renewals: 0 };
  let failed = false;
  const nodeFile: NodeFilePort = {
    ...temporary.file,
    lastWriteFailed: () => failed,
    update(change) {
      seen.nowMs += 100;
      seen.writes += 1;
      failed = seen.isFull;
      return failed ? Promise.reject(new Fault('HOST_FAULT', 'No space.')) : temporary.file.update(change);
    },
  };
  const memory = createClusterMemory();
  memory.lease = { leaseId: 'lease', term: 1, ttlMs: 10_000, renewedMs: 9_000, lost: false };
  const context = {
    log: recordingLog(),
    memory,
    nodeFile,
    database: { view: () => ({ state: 'writable', timeline: 1 }) },
    own: { leaseTtlMs: 10_000, walTimeoutMs: 5_000 },
    clock: testClock({ nowMs: () => 0, bootSeconds: () => seen.nowMs / 1_000, bootId: () => 'boot' }),
    random: testRandom,
    arbiter: {
      configured: true,
      writeEnd: () => Promise.resolve(),
      renewLease: () => {
        const startedMs = seen.nowMs;
        seen.nowMs += 100;
        seen.renewals += 1;
        return Promise.resolve({ renewed: true, startedMs, ttlMs: 10_000 });
      },
    },
  } as unknown as ClusterContext;
  return { context, seen, [Symbol.asyncDispose]: () => temporary[Symbol.asyncDispose]() };
}

test('safety.md#room: after a failed write of node.json no renewal begins until a write has succeeded', async () => {
  await using main = await aMain();
  const { context, seen } = main;
  await renewLease(context);
  expect(seen).toMatchObject({ writes: 0, renewals: 1 });
  seen.isFull = true;
  await expect(context.nodeFile.update((file) => file)).rejects.toThrow('No space');
  await expect(renewLease(context)).rejects.toThrow('No space');
  // The panel calls this ten times a second. After a failed write it tries the disk only once a second.
  await renewLease(context);
  expect(seen).toMatchObject({ writes: 2, renewals: 1 });
  const renewedMs = context.memory.lease?.renewedMs;
  seen.isFull = false;
  await renewLease(context);
  expect([seen.renewals, context.memory.lease?.renewedMs]).toEqual([1, renewedMs]);
  // The failed write took 100 ms.
  seen.nowMs += 900;
  await renewLease(context);
  expect(seen).toMatchObject({ writes: 3, renewals: 2 });
  expect(context.memory.lease?.renewedMs).toBeGreaterThan(renewedMs ?? Infinity);
});

/** Returns a view of the arbiter in which node 1 has the lease. `renewal` is the number of the last renewal. */
function leaseAfter(renewal: number): ArbiterView {
  const main = { nodeId: 1, term: 1, ttlMs: 10_000, grantedTtlMs: 10_000, leaseId: 'found' };
  return { main, end: { renewal } } as ArbiterView;
}

test.each([
  ['a panel that was started anew goes on with its lease at once', 'boot', 1],
  ['a machine that was started anew, or a copy of its disk, leaves alone what somebody renews', 'another boot', 0],
])('safety.md#copies: %s', async (_what, bootId, renewals) => {
  await using main = await aMain({ own_end: { lsn: '0/3000000', boot: { boot_id: bootId, boot_ms: 0 } } });
  const { context, seen } = main;
  context.memory.lease = null;
  for (const renewal of [1, 2, 3]) {
    context.memory.arbiter.view = leaseAfter(renewal);
    await recoverLease(context);
    seen.nowMs += 2_000;
  }
  await recoverLease(context);
  expect(seen.renewals).toBe(renewals);
  // Nobody has renewed the lease for two intervals. So the original server is gone, or this server is the original.
  seen.nowMs += 2_000;
  await recoverLease(context);
  expect(seen.renewals).toBe(1);
  expect(context.memory).toMatchObject({ lease: { leaseId: 'found' } });
});

test('safety.md#guard: a server that takes writes has a guard before it takes the lease, and no lease without a guard', async () => {
  const deadlines: number[] = [];
  const keep = (deadlineMs: number) => deadlines.push(deadlineMs) > 1;
  await using main = await aServerInMemory({}, { guard: { keep } });
  const { context, outside, calls } = main;
  outside.arbiter = arbiterWith({}, { main: null });
  outside.seeDatabase('writable');
  // The guard does not start.
  await expect(takeLease(context, null)).rejects.toMatchObject({ code: 'HOST_FAULT' });
  expect(calls).not.toContain('arbiter.takeLease');
  calls.length = 0;
  await takeLease(context, null);
  expect(calls.filter((call) => call !== 'arbiter.read')).toEqual(['guard.keep', 'arbiter.takeLease', 'node.json']);
  // If the panel ends now, the guard shuts the writes before the lease has ended.
  const { renewedMs = 0, ttlMs = 0 } = context.memory.lease ?? {};
  expect(Math.max(...deadlines)).toBeLessThan(renewedMs + ttlMs);
  expect(Math.min(...deadlines)).toBeGreaterThan(outside.bootMs);
  expect(context.memory.lease?.lost).toBe(false);
});

test('safety.md#lease: a new lease counts from its request, so a slow answer cannot let main write past its end', async () => {
  let startedMs = 0;
  const answerSlowly = (): LeaseResult => {
    startedMs = main.outside.bootMs;
    main.clock.pass(4_000);
    return { taken: true, leaseId: 'lease', term: 2, startedMs, ttlMs: 10_000 };
  };
  await using main = await aServerInMemory({}, { guard: { keep: () => true }, arbiter: { takeLease: answerSlowly } });
  main.outside.arbiter = arbiterWith({}, { main: null });
  await takeLease(main.context, null);
  expect(main.context.memory.lease?.renewedMs).toBe(startedMs);
});

test('safety.md#planned-restart: the guard lets main write longer only after the arbiter does, and never past the lease', async () => {
  const deadlines: number[] = [];
  const keep = (deadlineMs: number) => deadlines.push(deadlineMs) > 0;
  let isTaken = false;
  const replaceLease = (_clusterId: never, leaseId: string, ttlMs: number): LeaseResult =>
    isTaken
      ? { taken: true, leaseId: `${leaseId}, longer`, term: 1, startedMs: 100_000, ttlMs }
      : { taken: false, sentence: 'It has ended.' };
  const renewLease = () => ({ renewed: true, startedMs: 100_000, ttlMs: 120_000 });
  await using main = await aServerInMemory({}, { guard: { keep }, arbiter: { replaceLease, renewLease } });
  const { context, calls } = main;
  context.memory.lease = { leaseId: 'lease', term: 1, ttlMs: 10_000, renewedMs: 99_000, lost: false };
  expect(await extendLease(context)).toBe(false);
  expect([deadlines, context.memory.lease.ttlMs]).toEqual([[], 10_000]);
  isTaken = true;
  expect(await extendLease(context)).toBe(true);
  expect(context.memory.lease).toMatchObject({ leaseId: 'lease, longer', ttlMs: 120_000, renewedMs: 100_000 });
  expect(context.nodeFile.get().membership?.lease).toEqual({ lease_id: 'lease, longer', term: 1 });
  expect(deadlines).toHaveLength(1);
  expect(deadlines[0]).toBeLessThan(100_000 + 120_000);
  expect(deadlines[0]).toBeGreaterThan(100_000 + 60_000);
  // Otherwise a crash after the restart would stay unnoticed for two minutes.
  calls.length = 0;
  await restoreLeaseLength(context);
  expect(context.memory.lease.ttlMs).toBe(10_000);
  // If the panel dies now, the guard must not let PostgreSQL write for longer than the short lease.
  expect(calls.indexOf('guard.keep')).toBeLessThan(calls.indexOf('arbiter.replaceLease'));
  expect(deadlines.at(-1)).toBeLessThan(100_000 + 10_000);
  context.memory.lease = { ...context.memory.lease, lost: true };
  expect(await extendLease(context)).toBe(false);
});

test('safety.md#lease: a main whose lease has ended knows it, and an old answer says nothing of a new lease', async () => {
  await using main = await aServerInMemory();
  const { context, clock, outside, takesMs } = main;
  outside.arbiter = arbiterWith({});
  const lease = { leaseId: '7', term: 1, ttlMs: 10_000, renewedMs: 0, lost: false };
  context.memory.lease = lease;
  await renewLease(context);
  expect(context.memory.lease).toEqual({ ...lease, renewedMs: 100_000 });
  outside.arbiter = arbiterWith({}, { main: null });
  await renewLease(context);
  expect(context.memory.lease.lost).toBe(true);
  context.memory.lease = lease;
  takesMs['arbiter.renewLease'] = 1_000;
  const renewed = renewLease(context);
  await clock.runFor(500);
  context.memory.lease = { ...lease, leaseId: '8' };
  await renewed;
  expect(context.memory.lease).toEqual({ ...lease, leaseId: '8' });
});

test('safety.md#lease: a lease that is given back is forgotten first, so that nobody writes by it', async () => {
  await using main = await aServerInMemory({ lease: { lease_id: '7', term: 1 } });
  const { context, outside, calls } = main;
  outside.arbiter = arbiterWith({});
  await releaseLease(context);
  expect(calls).toEqual(['node.json', 'arbiter.releaseLease']);
  expect([context.nodeFile.get().membership?.lease, outside.arbiter.main]).toEqual([null, null]);
});

test('safety.md#lease: a server takes the lease only by what it has decided on, and only from whom it names', async () => {
  const requests: LeaseRequest[] = [];
  const refuse = (request: LeaseRequest): LeaseResult => {
    requests.push(request);
    return { taken: false, sentence: 'Something has changed.' };
  };
  await using secondary = await aServerInMemory({ node_id: 2, term: 4 }, { arbiter: { takeLease: refuse } });
  const { context, outside } = secondary;
  outside.arbiter = arbiterWith({}, { term: 5, durability: { record: null, modRevision: 7 } });
  context.memory.arbiter.view = outside.arbiter;
  // What the arbiter says after the decision does not count.
  outside.arbiter = arbiterWith({}, { term: 6 });
  await expect(takeLease(context, null)).rejects.toMatchObject({ code: 'LEASE_HELD' });
  await expect(takeLease(context, { nodeId: 1, term: 5 })).rejects.toMatchObject({ code: 'LEASE_HELD' });
  const decidedOn = { arbiterId: 'first', term: 5, durabilityRevision: 7 };
  expect(requests).toMatchObject([
    { nodeId: 2, ownTerm: 4, takeOverFrom: null, decidedOn, foundMembers: [2, 1, 3] },
    { nodeId: 2, ownTerm: 4, takeOverFrom: { nodeId: 1, term: 5 }, decidedOn: null, foundMembers: [2, 1, 3] },
  ]);
  expect([context.memory.lease, context.nodeFile.get().membership?.term]).toEqual([null, 4]);
});

test('safety.md#planned-restart: a long lease that was renewed long ago is not shortened, because main would lose its writes', async () => {
  await using main = await aServerInMemory(
    {},
    { arbiter: { renewLease: () => ({ renewed: true, startedMs: 0, ttlMs: 120_000 }) } },
  );
  main.context.memory.lease = { leaseId: '7', term: 1, ttlMs: 120_000, renewedMs: 0, lost: false };
  await restoreLeaseLength(main.context);
  expect([main.context.memory.lease.ttlMs, main.calls.includes('guard.keep')]).toEqual([120_000, false]);
});

test('safety.md#planned-restart: a loop that still runs while the panel ends does not shorten the lease again', async () => {
  const replaceLease = (_clusterId: never, leaseId: string, ttlMs: number): LeaseResult => {
    return { taken: true, leaseId, term: 1, startedMs: 100_000, ttlMs };
  };
  await using main = await aServerInMemory({ hold }, { arbiter: { replaceLease } });
  const { context, outside } = main;
  outside.arbiter = arbiterWith({});
  outside.seeDatabase('writable');
  context.memory.lease = { leaseId: '7', term: 1, ttlMs: 10_000, renewedMs: 99_000, lost: false };
  await extendLeaseForRestart(context, false);
  await restoreLeaseLength(context);
  expect(context.memory.lease.ttlMs).toBe(120_000);
});

test('safety.md#lease: a panel that was started anew does not write by a lease that has just ended', async () => {
  await using main = await aServerInMemory();
  const { context, outside } = main;
  // The arbiter named this server as the holder a moment ago.
  context.memory.arbiter.view = arbiterWith({});
  outside.arbiter = arbiterWith({}, { main: null });
  await recoverLease(context);
  expect([context.memory.lease, context.nodeFile.get().membership?.lease]).toEqual([null, null]);
  outside.arbiter = arbiterWith({});
  await recoverLease(context);
  expect(context.memory.lease).toMatchObject({ leaseId: '7', lost: false });
});

test.each([
  ['while the old lease is renewed', 15],
  ['while node.json is written', 25],
])('safety.md#lease: a main that gets a new lease %s does not count on the old one', async (_, afterMs) => {
  // After a restart, two looks at the arbiter find the long lease. The first one has replaced it by a short one already.
  await using main = await aServerInMemory();
  const { context, outside, clock, takesMs } = main;
  takesMs['arbiter.renewLease'] = 20;
  outside.arbiter = arbiterWith(
    {},
    { main: { nodeId: 1, term: 1, ttlMs: 10_000, grantedTtlMs: 120_000, leaseId: '7' } },
  );
  context.memory.arbiter.view = outside.arbiter;
  const recovered = recoverLease(context);
  await clock.runFor(afterMs);
  const short = { leaseId: 'short', term: 1, ttlMs: 10_000, renewedMs: outside.bootMs, lost: false };
  context.memory.lease = short;
  await recovered;
  expect(context.memory.lease).toBe(short);
});
