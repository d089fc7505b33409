/** Tests which interrupted promotions go on after a restart of the panel, and from which step (docs/safety.md#promotion). */
import { randomUUID } from 'node:crypto';
import { Fault } from '@proxpanel/contracts/fault';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import type { PeerStatusReply } from '@proxpanel/contracts/cluster/peer';
import { PLANS } from '@proxpanel/failover/operations/plans';
import { say } from '@proxpanel/contracts/messages/say';
import { expect, test } from 'vitest';
import type { Membership } from '../ports/node-file.ts';
import { aServerWithRows } from '../testing/rows-in-memory.ts';
import { resumeOperations } from './resume-operations.ts';

const AT = '2026-01-01T00:00:00.000Z';

interface Given {
  readonly kind?: 'emergency_promotion' | 'automatic_failover';
  /** The step that was running. */
  readonly step?: string;
  readonly changes?: Partial<Membership>;
  /** The main that the operation names. null: an older panel began it. */
  readonly replaces?: number | null;
}

/** Creates node 2, which has claimed term 2 before the restart of its panel. The other servers are away. */
async function aCandidate({
  kind = 'emergency_promotion',
  step = 'promote_database',
  changes = {},
  replaces = 1,
}: Given = {}) {
  const server = await aServerWithRows({ node_id: 2, term: 2, ...changes });
  const { steps } = PLANS[kind];
  const reached = steps.findIndex(({ name }) => name === step);
  const phases = steps.map(({ name }, place) => {
    const state = place < reached ? 'completed' : place === reached ? 'running' : 'pending';
    return { name, state, started_at: AT, finished_at: null, detail: null };
  });
  const operation = { id: randomUUID(), kind, state: 'running', actor: 'admin', reason: null, started_at: AT, phases };
  const { context, operations, clock } = server;
  operations.set(operation.id, { ...operation, from_node_id: replaces } as unknown as Operation);
  const resume = async (): Promise<Operation | undefined> => {
    await resumeOperations(context, [...operations.values()]);
    await clock.runFor(60_000);
    return operations.get(operation.id);
  };
  return Object.assign(server, { resume, id: operation.id });
}

test.each([
  ["an admin's, in pg_promote", {}, 'completed'],
  ["an admin's, before pg_promote", { step: 'prepare_candidate' }, 'failed'],
  ['an automatic one, in pg_promote', { kind: 'automatic_failover' }, 'failed'],
] as const)('a promotion whose database is still read-only: %s', async (_, given, state) => {
  await using server = await aCandidate(given);
  expect(await server.resume()).toMatchObject({ state });
  expect(server.calls.includes('replication.promote')).toBe(state === 'completed');
});

test('an automatic promotion whose database takes writes is recorded', async () => {
  await using server = await aCandidate({ kind: 'automatic_failover' });
  server.outside.seeDatabase('writable');
  expect(await server.resume()).toMatchObject({ state: 'completed' });
  expect(server.tables.promotions).toMatchObject([{ node_id: 2, timeline: 2 }]);
});

test('safety.md#terms: a fence from the very moment of its beginning ends a promotion', async () => {
  const fence = { kind: 'superseded', term: 2, at: AT, reason: 'Another main was met.' } as const;
  await using server = await aCandidate({ changes: { fence } });
  expect(await server.resume()).toMatchObject({ state: 'failed' });
});

test.each<[string, Partial<PeerStatusReply>, boolean, string, Given?]>([
  ['is main of this term', {}, true, 'failed'],
  ['was main of this term, and is silent now', {}, false, 'completed'],
  ['is main of an older term', { term: 1 }, true, 'completed'],
  ['is main, and takes no writes', { database_state: 'recovery' }, true, 'failed'],
  [
    'is a read-only main, and the operation names no main',
    { database_state: 'recovery' },
    true,
    'completed',
    { replaces: null },
  ],
  ['is main of this term, and the operation names no main', {}, true, 'failed', { replaces: null }],
  ['takes writes, and is not main', { role: 'secondary', main_node_id: 1 }, true, 'completed'],
])('safety.md#terms: a promotion after a restart, if one of the others %s', async (_, said, answers, state, given) => {
  await using server = await aCandidate(given);
  const { context, outside, members } = server;
  const reply = { ...outside.status, node_id: 3, main_node_id: 3, term: 2, ...said };
  context.memory.probes.set(3, { lastGoodAtMs: 1, lastFailedAtMs: null, lastFailure: null, reply });
  if (answers) Object.assign(members.get(3)?.answers ?? {}, { peerStatus: () => reply });
  expect(await server.resume()).toMatchObject({ state });
});

test('safety.md#promotion: after a restart, it replaces no other main than it was meant for, even a silent one', async () => {
  await using server = await aCandidate({ changes: { main_node_id: 3 } });
  expect(await server.resume()).toMatchObject({ state: 'failed' });
  expect(server.calls).not.toContain('replication.promote');
});

test('an operation that has ended since the start of the panel is left as it is', async () => {
  await using server = await aCandidate();
  const { context, operations, calls, id } = server;
  const listed = [...operations.values()];
  Object.assign(operations.get(id) ?? {}, { state: 'rolled_back' });
  await resumeOperations(context, listed);
  expect(calls.filter((call) => call.startsWith('operationFiles'))).toEqual(['operationFiles.read']);
});

test('an operation that cannot go on ends as failed, and only once', async () => {
  await using server = await aCandidate();
  Object.assign(server.operations.get(server.id) ?? {}, { kind: 'resume_main' });
  expect(await server.resume()).toMatchObject({ state: 'failed', outcome: 'It was interrupted in the middle.' });
  expect(server.calls.filter((call) => call === 'operationFiles.read')).toHaveLength(1);
});

test('nothing is resumed while another operation runs', async () => {
  await using server = await aCandidate();
  const { context, clock, calls } = server;
  const during = context.lock.run(say('a repair'), () => clock.runFor(1_000).then(() => [...calls]));
  expect(await server.resume()).toMatchObject({ state: 'completed' });
  expect(await during).toEqual([]);
});

test('a promotion waits for an operation that has begun while the others were asked', async () => {
  await using server = await aCandidate();
  const { context, clock } = server;
  // The operation's file is read after 10 ms, and the others have answered after 20 ms.
  const other = clock.runFor(15).then(() => context.lock.run(say('a repair'), () => clock.runFor(1_000)));
  expect(await server.resume()).toMatchObject({ state: 'completed' });
  await other;
});

test.each([new Fault('HOST_FAULT', 'The disk fails.'), Object.assign(new TypeError('A bug.'), { code: 'BUSY' })])(
  'the caller hears of any other fault: %s',
  async (fault) => {
    await using server = await aCandidate();
    Object.assign(server.context, { lock: { running: () => null, run: () => Promise.reject(fault) } });
    await expect(server.resume()).rejects.toBe(fault);
  },
);
