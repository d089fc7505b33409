/** Tests what a server does not do with the arbiter's answers, or without them (docs/safety.md#lease). */
import { Fault } from '@proxpanel/contracts/fault';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { expect, test } from 'vitest';
import type { Membership } from '../ports/node-file.ts';
import { peerOf } from '../testing/node-file.ts';
import { arbiterWith } from '../testing/secondary-in-memory.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { forgetRemovedMember, readArbiter, withoutInArbiter } from './read-arbiter.ts';

const LEASE = { leaseId: '7', term: 1, ttlMs: 10_000, renewedMs: 99_000, lost: false };

/** Creates a server whose arbiter answers, until `fault` is set. */
async function aServer(changes: Partial<Membership> = {}) {
  const failing: { fault: Error | null } = { fault: null };
  const read = () => {
    if (failing.fault !== null) throw failing.fault;
    return server.outside.arbiter;
  };
  const server = await aServerInMemory(changes, { arbiter: { read, writeDurability: () => 101 } });
  const { context, outside, clock } = server;
  outside.arbiter = arbiterWith({}, { memberNodeIds: [1, 2, 3] });
  return Object.assign(server, { failing, look: (signal = clock.timeout(3_000)) => readArbiter(context, signal) });
}

test('a server of a disbanded cluster does not ask the arbiter', async () => {
  await using server = await aServer({ is_active: false });
  await server.look();
  expect(server.calls).toEqual([]);
});

test('an answer for which nobody waits any more does not make the arbiter silent, and a bug in the code is not hidden', async () => {
  await using server = await aServer();
  const { failing, look, context } = server;
  failing.fault = new Fault('ARBITER_AWAY', 'Broken off.');
  await look(AbortSignal.abort());
  expect(context.memory.arbiter.silent).toBe(false);
  failing.fault = new TypeError('A bug.');
  await expect(look()).rejects.toBe(failing.fault);
});

test('safety.md#lease: only main changes the list of members, also if a candidate has the lease already', async () => {
  await using candidate = await aServer({ node_id: 2 });
  candidate.context.memory.lease = LEASE;
  candidate.outside.arbiter = arbiterWith({}, { memberNodeIds: [1, 2] });
  await candidate.look();
  expect(candidate.calls).toEqual(['arbiter.read']);
});

test('the order of the members does not matter, so main writes the list only after a change', async () => {
  await using main = await aServer({ peers: [peerOf(3), peerOf(1), peerOf(2)] });
  main.context.memory.lease = LEASE;
  await main.look();
  expect(main.calls).toEqual(['arbiter.read']);
});

test('safety.md#lease: a restored arbiter that names no standby needs no correction', async () => {
  await using main = await aServer();
  const { context, calls, outside, look } = main;
  context.memory.lease = LEASE;
  await look();
  outside.arbiter = arbiterWith({}, { memberNodeIds: [1, 2, 3], revision: 99 });
  await look();
  expect([calls, context.memory.arbiter.isRecordOld]).toEqual([['arbiter.read', 'arbiter.read'], false]);
});

test('safety.md#lease: main corrects the record of a restored arbiter at the next look if the first write is refused', async () => {
  await using main = await aServer();
  const { context, outside, look } = main;
  const revisions = [null, 101];
  Object.assign(context.arbiter, { writeDurability: async () => revisions.shift() });
  context.memory.lease = LEASE;
  await look();
  const durability = {
    record: { state: 'sync', nodeIds: [2], since: '2026-01-01T00:00:00.000Z' },
    modRevision: 1,
  } as const;
  outside.arbiter = arbiterWith({}, { memberNodeIds: [1, 2, 3], revision: 99, durability });
  await look();
  expect(context.memory.arbiter.isRecordOld).toBe(true);
  await look();
  expect(context.memory.arbiter).toMatchObject({ isRecordOld: false, writtenRevision: 101 });
});

test.each([
  ['there is no arbiter', {}, false],
  ['an admin lets main write without it', { arbiter_override: { term: 1 } }, true],
])('safety.md#leavers: a member is removed without a word to the arbiter if %s', async (_, changes, hasArbiter) => {
  await using main = await aServer(changes);
  if (!hasArbiter) main.outside.arbiter = null;
  expect(await withoutInArbiter(main.context, 3, () => Promise.resolve('removed'))).toBe('removed');
  expect(main.calls).toEqual([]);
});

test('an arbiter is lost after ten seconds without an answer, and the event at its return says how long it was away', async () => {
  await using server = await aServer({ node_id: 2 });
  const { context, clock, outside, failing, look } = server;
  // The panel has run for long, so the time since its start does not count.
  clock.pass(60_000);
  await look();
  const heardMs = context.memory.arbiter.heardMs ?? 0;
  const messages = () => context.nodeFile.get().journal.map(({ message }) => message);
  failing.fault = new Fault('ARBITER_AWAY', 'No answer.');
  outside.bootMs = heardMs + 9_999;
  await look();
  expect(messages()).toEqual([]);
  outside.bootMs = heardMs + 10_000;
  await look();
  expect(messages()).toEqual(['The arbiter does not answer: No answer.']);
  failing.fault = null;
  outside.bootMs = heardMs + 42_000;
  await look();
  expect(messages().at(-1)).toBe('The arbiter answers again, after 42 s.');
});

test('safety.md#lease: main does not wait for the end of its own long lease that the arbiter has forgotten', async () => {
  await using main = await aServer();
  main.context.memory.arbiter.view = arbiterWith({});
  main.outside.arbiter = arbiterWith({}, { main: null, arbiterId: 'second' });
  await main.look();
  expect(main.context.memory.arbiter).toMatchObject({ forgotMs: 100_000, forgottenTtlMs: 0 });
});

test.each([
  ['is of its present term', 2, null],
  ['may be used by an operation that runs', 1, { state: 'running' } as Operation],
])('safety.md#lease: a secondary does not give back a lease that %s', async (_, term, operation) => {
  await using server = await aServer({ main_node_id: 2, term: 2 });
  server.context.memory.operation = operation;
  server.outside.arbiter = arbiterWith({}, { main: { nodeId: 1, term, ttlMs: 1, grantedTtlMs: 1, leaseId: '7' } });
  await server.look();
  expect(server.calls).toEqual(['arbiter.read']);
});

test.each([
  ['refuses the new one', () => Promise.resolve(false)],
  ['does not answer', () => Promise.reject(new Fault('ARBITER_AWAY', 'No answer.'))],
])('safety.md#leavers: main needs the promises of the old list if the arbiter %s', async (_, writeMembers) => {
  await using main = await aServer();
  const { context } = main;
  context.memory.lease = LEASE;
  await main.look();
  Object.assign(context.arbiter, { writeMembers });
  await expect(withoutInArbiter(context, 3, () => Promise.resolve())).rejects.toMatchObject({ code: 'ARBITER_AWAY' });
  expect(context.memory.arbiter.view?.memberNodeIds).toEqual([1, 2, 3]);
});

test('safety.md#leavers: main forgets only the server that leaves, and invents no answer of the arbiter', async () => {
  await using main = await aServer();
  const { context } = main;
  context.memory.lease = LEASE;
  await withoutInArbiter(context, 3, () => Promise.resolve());
  forgetRemovedMember(context, 3);
  expect(context.memory.arbiter.view).toBeNull();
  await main.look();
  forgetRemovedMember(context, 3);
  expect(context.memory.arbiter.view?.memberNodeIds).toEqual([1, 2]);
});

/** Creates main, whose arbiter lists these members. `written` has the lists that main writes there. */
async function aMainListing(memberNodeIds: number[], listNodes: () => unknown) {
  const written: unknown[] = [];
  const writeMembers = (_cluster: never, _lease: never, nodeIds: number[]) => written.push(nodeIds) > 0;
  const main = await aServerInMemory({}, { arbiter: { writeMembers }, rows: { listNodes } });
  main.outside.arbiter = arbiterWith({}, { memberNodeIds });
  main.context.memory.lease = LEASE;
  return Object.assign(main, { written, look: () => readArbiter(main.context, main.context.ending) });
}

test('safety.md#leavers: a removed server leaves the arbiter’s list also while the database does not answer', async () => {
  await using main = await aMainListing([1, 2, 3, 4], () => Promise.reject(new Fault('DATABASE_DOWN', 'No answer.')));
  await main.look();
  expect(main.written).toEqual([[1, 2, 3]]);
});

test('safety.md#leavers: main writes no list that is there already, and none beside a removal that has just begun', async () => {
  await using same = await aMainListing([1, 2], () => [{ id: 3, removed_at: '2026-01-01T00:00:00.000Z' }]);
  await using removing = await aMainListing([1, 2], () => ((removing.context.memory.leavingNodeId = 3), []));
  await same.look();
  await removing.look();
  expect([same.written, removing.written]).toEqual([[], []]);
});

test('a fault of the program is not taken for a database that does not answer', async () => {
  await using main = await aMainListing([1], () => Promise.reject(new TypeError('A bug.')));
  await expect(main.look()).rejects.toBeInstanceOf(TypeError);
});
