/** Tests when a main ends its reign because of another one, and what it keeps (docs/safety.md#terms). */
import type { PeerStatusReply } from '@proxpanel/contracts/cluster/peer';
import { expect, test } from 'vitest';
import type { Membership } from '../ports/node-file.ts';
import { withMembership } from '../state/membership.ts';
import { reasonsInLog } from '../testing/node-file.ts';
import { mainsPositions } from '../testing/seen-cluster.ts';
import { arbiterWith } from '../testing/secondary-in-memory.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { handleTerm, meetClaimedTerm, meetEqualTerm } from './meet-term.ts';

const newerMain = { term: 2, mainNodeId: 2, saidBy: '"Node 2"', speakerIsMain: true };
const lease = { leaseId: '7', term: 1, renewedMs: 100_000, ttlMs: 10_000 };

/** Creates a server whose database takes writes. Without `changes` it is main of term 1. */
async function aServer(changes: Partial<Membership> = {}) {
  const server = await aServerInMemory(changes, { replication: { clearStandbySource: () => true } });
  const { context, outside, calls } = server;
  outside.seeDatabase('writable');
  const hear = (nodeId: number, said: Partial<PeerStatusReply>, lastFailedAtMs: number | null = null) => {
    const reply = { ...outside.status, node_id: nodeId, ...said };
    context.memory.probes.set(nodeId, { lastGoodAtMs: 1, lastFailedAtMs, lastFailure: null, reply });
  };
  return {
    server,
    context,
    outside,
    calls,
    hear,
    membership: () => context.nodeFile.get().membership,
    gate: () => context.roles.view().gateShutBy,
    events: () => context.nodeFile.get().journal,
  };
}

test('safety.md#terms: a superseded main takes no write any more while its disk is still slow, and forgets its lease', async () => {
  const { server, context, calls, membership, gate } = await aServer({ lease: { lease_id: '7', term: 1 } });
  await using _ = server;
  Object.assign(context.memory, { lease });
  const met = handleTerm(context, newerMain);
  expect(gate()).toBe('fence');
  expect(await met).toBe(true);
  expect([context.memory.lease, membership()?.lease]).toEqual([null, null]);
  // The new main may have this lease by now. So nobody ends it at the arbiter.
  expect(calls.filter((call) => call.startsWith('arbiter'))).toEqual([]);
});

test('safety.md#terms: a main whose PostgreSQL was down when it was replaced is not reported as a second main', async () => {
  const { server, context, outside, events } = await aServer();
  await using _ = server;
  outside.seeDatabase('down');
  await handleTerm(context, newerMain);
  expect(events().map(({ type }) => type)).toEqual(['main_fenced']);
});

test('two calls that shut a main, which then gets a newer term, leave its gate to the loop', async () => {
  const { server, context, membership, gate } = await aServer();
  await using _ = server;
  const raised = context.nodeFile.update((file) => withMembership(file, (now) => ({ ...now, term: 3 })));
  await Promise.all([raised, handleTerm(context, newerMain), handleTerm(context, newerMain)]);
  expect([gate(), membership()?.fence]).toEqual(['asking', null]);
});

test('a server that is no main is not shut by a word about two mains, and asks nobody whether a claim is still true', async () => {
  const { server, context, calls, gate } = await aServer({ node_id: 3 });
  await using _ = server;
  await meetEqualTerm(context, 2);
  expect(await handleTerm(context, newerMain)).toBe(false);
  expect(await meetClaimedTerm(context, 2, { ...newerMain, term: 3, speakerIsMain: false })).toBe(true);
  expect([gate(), calls]).toEqual([null, ['node.json', 'node.json']]);
  await context.nodeFile.update((file) => ({ ...file, membership: null }));
  await meetEqualTerm(context, 2);
  expect(await handleTerm(context, newerMain)).toBe(false);
  expect(await meetClaimedTerm(context, 2, newerMain)).toBe(true);
  expect(gate()).toBeNull();
});

test('main asks nobody about a claim of its own term, and believes a non-member’s claim of a newer one', async () => {
  const { server, context, calls, membership } = await aServer();
  await using _ = server;
  expect(await meetClaimedTerm(context, 2, { term: 1, mainNodeId: 2, saidBy: '"Node 2"' })).toBe(true);
  expect([calls, membership()?.fence]).toEqual([[], null]);
  expect(await meetClaimedTerm(context, 9, { term: 2, mainNodeId: null, saidBy: '"Node 9"' })).toBe(true);
  expect(membership()?.fence).toMatchObject({ kind: 'superseded', term: 2 });
  expect(calls.filter((call) => call.startsWith('peerStatus'))).toEqual([]);
});

const handover = {
  operation_id: 'a3f0c1de-0000-4000-8000-000000000009',
  candidate_node_id: 2,
  term: 1,
  own_timeline: 1,
  side: 'main' as const,
  way: 'stop' as const,
  good_until: { boot_id: 'this-boot', boot_ms: 112_000 },
};

test.each([
  ['granted', true, { main_node_id: 2, fence: null }],
  ['granted', false, { main_node_id: 1, fence: null }],
  ['rolled_back', true, { main_node_id: 2, fence: { kind: 'superseded' } }],
  ['rolled_back', false, { main_node_id: 1, fence: null }],
  ['shutting', false, { main_node_id: 2, fence: { kind: 'superseded' } }],
] as const)('safety.md#grant: handover %s, and the candidate is main: %s', async (state, speakerIsMain, expected) => {
  const { server, context, membership, gate } = await aServer({ handover: { ...handover, state } });
  await using _ = server;
  Object.assign(context.memory, { lease });
  expect(await handleTerm(context, { ...newerMain, speakerIsMain })).toBe(expected.fence !== null);
  expect(membership()).toMatchObject(expected);
  expect(gate()).toBe(expected.fence === null ? null : 'fence');
  expect(context.memory.lease).toEqual(expected.main_node_id === 1 ? lease : null);
});

test('safety.md#grant: a main that rolled a change back before its grant believes another promotion, and does not write beside it', async () => {
  const { server, context, membership } = await aServer({
    handover: { ...handover, state: 'rolled_back', good_until: null },
  });
  await using _ = server;
  expect(await handleTerm(context, { ...newerMain, speakerIsMain: false })).toBe(true);
  expect(membership()?.fence).toMatchObject({ kind: 'superseded' });
});

test('safety.md#terms: a secondary changes its main within a term only when the other main of that term is gone', async () => {
  const { server, context, hear, membership } = await aServer({ node_id: 3 });
  await using _ = server;
  const twin = { ...newerMain, term: 1 };
  hear(1, { role: 'main', term: 1 });
  await handleTerm(context, twin);
  expect(membership()?.main_node_id).toBe(1);
  await handleTerm(context, { ...twin, speakerIsMain: false });
  expect(membership()?.main_node_id).toBe(1);
  const gone = [() => hear(1, { role: 'main', term: 1 }, 5), () => hear(1, { role: 'secondary', term: 1 })];
  for (const leave of [...gone, () => hear(1, { role: 'main', term: 0 })]) {
    await context.nodeFile.update((file) => withMembership(file, (now) => ({ ...now, main_node_id: 1 })));
    leave();
    await handleTerm(context, twin);
    expect(membership()?.main_node_id).toBe(2);
  }
});

const promotionOf = (nodeId: number, timeline: number) => ({
  promotion_id: `a3f0c1de-0000-4000-8000-00000000000${String(nodeId)}`,
  term: 1,
  timeline,
  node_id: nodeId,
  fork_lsn: `0/${String(timeline)}000000`,
  at: '2026-01-01T00:00:00.000Z',
});

test('safety.md#terms: two mains of one term are told once, by name, with the newest that is known of both', async () => {
  const own = promotionOf(1, 2);
  const { server, context, hear, events } = await aServer({ promotions: [own] });
  await using _ = server;
  hear(2, { promotions: [], write_lsn: '0/4000000' });
  const announced = promotionOf(2, 3);
  const { memory } = context;
  memory.mainsPromotions = { nodeId: 2, term: 1, promotions: [announced], timeline: 3, forks: [], askedMs: null };
  memory.positions = mainsPositions({ currentLsn: 0x5000000n, receiveLsn: 0x1000000n });
  await Promise.all([meetEqualTerm(context), meetEqualTerm(context, 2)]);
  expect(events().map(({ type }) => type)).toEqual(['split_brain_detected', 'main_fenced']);
  expect(events()[0]?.message).toContain('"DC1 Primary" and "Node 2"');
  expect(events()[0]?.details).toMatchObject({
    own_term: 1,
    own_timeline: 1,
    own_promotion_ids: [own.promotion_id],
    own_last_lsn: '0/5000000',
    met_term: 1,
    other_node_id: 2,
    other_timeline: 3,
    other_promotion_ids: [announced.promotion_id],
    other_fork_lsn: '0/3000000',
    other_last_lsn: '0/4000000',
  });
});

test('safety.md#terms: a new main of which nothing is known yet is told without invented numbers', async () => {
  const { server, context, events } = await aServer();
  await using _ = server;
  const { memory } = context;
  const nonMember = { nodeId: 3, term: 1, promotions: [promotionOf(3, 3)], timeline: 3, forks: [], askedMs: null };
  memory.mainsPromotions = nonMember;
  memory.positions = mainsPositions({ currentLsn: null, receiveLsn: 0x1000000n });
  await handleTerm(context, newerMain);
  const unknown = { other_timeline: null, other_promotion_ids: null, other_fork_lsn: null, other_last_lsn: null };
  expect(events()[0]?.details).toMatchObject({ own_last_lsn: '0/1000000', ...unknown });
});

test('safety.md#terms: with an arbiter too, a main that was replaced takes no writes any more', async () => {
  const { server, context, outside, membership } = await aServer();
  await using _ = server;
  outside.arbiter = arbiterWith({});
  expect(await handleTerm(context, newerMain)).toBe(true);
  expect(membership()?.fence).toMatchObject({ kind: 'superseded', term: 2 });
});

test('safety.md#terms: the log says why main has believed a claim without a second answer', async () => {
  const { server, context } = await aServer();
  await using _ = server;
  expect(await meetClaimedTerm(context, 2, { ...newerMain, speakerIsMain: false })).toBe(true);
  expect(reasonsInLog(context)).toContain('Nothing answers to peerStatus.');
});

test.each([1, null])(
  'a secondary writes nothing for a word of its own term that names no other main: %s',
  async (mainNodeId) => {
    await using server = await aServerInMemory({ node_id: 2 });
    await handleTerm(server.context, { ...newerMain, term: 1, mainNodeId });
    expect(server.calls).toEqual([]);
  },
);
