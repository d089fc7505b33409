/** Tests what this server keeps of the answers of the other members, and of main's PostgreSQL. */
import { Fault } from '@proxpanel/contracts/fault';
import type { PeerStatusReply } from '@proxpanel/contracts/cluster/peer';
import { expect, test } from 'vitest';
import type { Membership } from '../ports/node-file.ts';
import { changeMembership } from '../state/change-membership.ts';
import { contactWith } from '../state/peer-contact.ts';
import { membershipOf, peerOf } from '../testing/node-file.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { mainTakesWrites, probeMainPort, probePeers } from './probe-peers.ts';

const promotion = {
  promotion_id: 'a3f0c1de-0000-4000-8000-000000000001',
  term: 1,
  timeline: 1,
  fork_lsn: '0/1000000',
  node_id: 1,
  at: '2026-01-01T00:00:00Z',
};

/** Creates node 3, a secondary. `answer` sets what a member answers. `hush` makes a member silent. */
async function aSecondary(changes: Partial<Membership> = {}) {
  const server = await aServerInMemory({ node_id: 3, ...changes });
  const { context, outside, members } = server;
  const member = (nodeId: number) => members.get(nodeId) ?? expect.fail('There is no such member.');
  const answer = (nodeId: number, said: Partial<PeerStatusReply> = {}) => {
    const status = { ...outside.status, node_id: nodeId, role: nodeId === 1 ? 'main' : 'secondary', ...said };
    member(nodeId).answers['peerStatus'] = () => status;
  };
  const membership = () => context.nodeFile.get().membership;
  return { server, context, member, answer, membership, probe: () => probePeers(context, context.ending) };
}

test('safety.md#the-other-secondaries: a call without an answer does not bring back what a server had said before it', async () => {
  const { server, context, member, answer, probe } = await aSecondary();
  await using _ = server;
  answer(2, { receive_lsn: '0/1000000' });
  await probe();
  // Main writes, and server 2 receives it. This question is lost, and the next one is not.
  member(2).askMs = Infinity;
  const lost = probe();
  await server.clock.runFor(500);
  member(2).askMs = 10;
  answer(2, { receive_lsn: '0/2000000' });
  await probe();
  expect(await lost).toBe(false);
  // Otherwise this server would take over without what only server 2 has.
  expect(context.memory.probes.get(2)).toMatchObject({ lastFailedAtMs: null, reply: { receive_lsn: '0/2000000' } });
});

test('safety.md#the-other-secondaries: an answer that was long under way does not replace a newer one', async () => {
  const { server, context, member, answer, probe } = await aSecondary();
  await using _ = server;
  const told = context.memory.probes;
  answer(2, { receive_lsn: '0/1000000' });
  member(2).answerMs = 2_000;
  const late = probe();
  await server.clock.runFor(500);
  member(2).answerMs = 10;
  answer(2, { receive_lsn: '0/2000000' });
  expect(await probe()).toBe(true);
  const { probedMs, heardMs } = contactWith(context, 2);
  expect(await late).toBe(true);
  expect(told.get(2)?.reply?.receive_lsn).toBe('0/2000000');
  expect(contactWith(context, 2).probedMs).toBe(probedMs);
  // But it shows that the member lives.
  expect(contactWith(context, 2).heardMs).toBeGreaterThan(heardMs ?? 0);
});

test('a member’s answer tells how old its WAL position is, how far its clock is ahead, and how long the way is', async () => {
  const { server, context, member, answer, probe } = await aSecondary();
  await using _ = server;
  const askedMs = server.outside.bootMs;
  Object.assign(member(2), { askMs: 40, answerMs: 20 });
  const at = (aheadMs: number) => new Date(server.outside.wallMs + 30 + aheadMs).toISOString();
  answer(2, { receive_lsn_age_ms: 200, at: at(5_000) });
  // An older panel does not tell this age. It reads its positions once a second.
  answer(1, { at: at(0) });
  expect(await probe()).toBe(true);
  expect(context.memory.probes.get(2)).toMatchObject({ clockAheadMs: 5_000, roundTripMs: 60, lastFailure: null });
  expect(contactWith(context, 2)).toMatchObject({ probedMs: askedMs, receivedAskedMs: askedMs - 200 });
  expect(contactWith(context, 1)).toMatchObject({ probedMs: askedMs, receivedAskedMs: askedMs - 1_000 });
});

test('safety.md#promotions: only the complete list of a main counts, and its version is kept for a start without main', async () => {
  const { server, context, answer, membership, probe } = await aSecondary();
  await using _ = server;
  answer(2, { promotions: [promotion], version: '9.0.0' });
  answer(1, { promotions: [promotion], promotions_whole: false, version: '1.2.0' });
  await probe();
  expect(context.memory.mainsPromotions).toBeNull();
  expect(membership()?.mains_version).toMatchObject({ node_id: 1, version: '1.2.0' });
  const askedMs = server.outside.bootMs;
  answer(1, { promotions: [promotion], version: '1.2.0' });
  server.calls.length = 0;
  await probe();
  expect(context.memory.mainsPromotions).toMatchObject({ nodeId: 1, term: 1, promotions: [promotion], askedMs });
  expect(context.memory.mainsEnd?.history.at(-1)?.lsn).toBe(0x3000000n);
  // Nothing was new for node.json.
  expect(server.calls).toEqual(['peerStatus 1', 'peerStatus 2']);
});

test('safety.md#terms: an answer brings a new term, its main, and the hold that an admin has set elsewhere', async () => {
  const { server, answer, membership, probe } = await aSecondary();
  await using _ = server;
  const hold = {
    set_at: '2026-01-01T00:00:00.000Z',
    until: '2026-01-02T00:00:00.000Z',
    actor: 'admin',
    reason: 'Work.',
  };
  answer(2, { role: 'main', term: 2, main_node_id: 2, hold });
  expect(await probe()).toBe(true);
  expect(membership()).toMatchObject({ term: 2, main_node_id: 2, hold: { reason: 'Work.' } });
});

test('a member that falls silent keeps its last answer, with the reason of the silence', async () => {
  const { server, context, member, answer, probe } = await aSecondary();
  await using _ = server;
  answer(2, { receive_lsn: '0/1000000' });
  await probe();
  const goodAtMs = context.memory.probes.get(2)?.lastGoodAtMs;
  member(2).askMs = Infinity;
  const askedMs = server.outside.bootMs;
  expect(await probe()).toBe(false);
  expect(context.memory.probes.get(2)).toMatchObject({
    lastGoodAtMs: goodAtMs,
    lastFailedAtMs: server.outside.wallMs,
    reply: { receive_lsn: '0/1000000' },
    lastFailure: { sentence: 'It does not answer.' },
  });
  expect(contactWith(context, 2).failedMs).toBe(askedMs);
  expect(server.outside.bootMs - askedMs).toBe(3_000);
  // Node 1 has never answered.
  expect(context.memory.probes.get(1)).toMatchObject({ lastGoodAtMs: null, reply: null });
});

test('a question that this server gives up itself says nothing about the member', async () => {
  const { server, context, member } = await aSecondary();
  await using _ = server;
  member(1).askMs = Infinity;
  member(2).askMs = Infinity;
  const stop = new AbortController();
  const probed = probePeers(context, stop.signal);
  stop.abort(new Error('The panel ends.'));
  expect(await probed).toBe(false);
  expect(context.memory.probes.size).toBe(0);
  expect(contactWith(context, 1).failedMs).toBeNull();
});

test('safety.md#copies: a server that another member calls a copy asks at its own address, and leaves', async () => {
  const { server, context, member, membership, probe } = await aSecondary();
  await using _ = server;
  const refuse = () => {
    throw new Fault('COPIED_SERVER', 'This server is a copy.');
  };
  member(2).answers['peerStatus'] = refuse;
  const answerAsItself = () => server.outside.status;
  member(3).answers['peerStatus'] = answerAsItself;
  await probe();
  expect(membership()).not.toBeNull();
  expect(context.memory.probes.get(2)?.lastFailure).toMatchObject({ sentence: 'This server is a copy.' });
  member(3).answers['peerStatus'] = refuse;
  Object.assign(context.own, { isDatabaseHere: () => false });
  Object.assign(context, { redis: { stopFollowing: () => Promise.resolve() } });
  expect(await probe()).toBe(false);
  expect(membership()).toBeNull();
});

test('after the cluster was disbanded, nobody is asked', async () => {
  const { server, answer, probe } = await aSecondary({ is_active: false });
  await using _ = server;
  answer(2);
  expect(await probe()).toBe(false);
  expect(server.calls).toEqual([]);
});

/** Asks main's PostgreSQL, which answers like this. */
async function askPort(changes: Partial<Membership>, port: () => Promise<void>, upstream: () => boolean | null) {
  const server = await aServerInMemory(changes, { replication: { upstreamInRecovery: upstream } });
  const asked: unknown[] = [];
  const postgresAnswers = (...to: unknown[]) => (asked.push(to), port());
  Object.assign(server.context, { portProbes: { postgresAnswers } });
  server.context.memory.upstreamInRecovery = true;
  const askedMs = server.outside.bootMs;
  return { server, asked, askedMs, probe: () => probeMainPort(server.context) };
}

test('safety.md#silence: main’s PostgreSQL answers, and says whether it takes writes', async () => {
  const main = peerOf(1, { address: '10.0.0.1', postgres_port: 5_433 });
  const changes = { node_id: 2, peers: [main, peerOf(2)] };
  const { server, asked, askedMs, probe } = await askPort(
    changes,
    async () => undefined,
    () => false,
  );
  await using _ = server;
  await probe();
  expect(asked).toEqual([['10.0.0.1', 5_433]]);
  expect(contactWith(server.context, 1)).toMatchObject({ databaseAnsweredMs: askedMs, databaseFailedMs: null });
  expect(server.context.memory.upstreamInRecovery).toBe(false);
});

test('safety.md#silence: if main’s PostgreSQL does not answer, it is not asked more', async () => {
  const silence = async () => Promise.reject(new Fault('MAIN_UNREACHABLE', 'Nobody answers.'));
  const { server, askedMs, probe } = await askPort({ node_id: 2 }, silence, () => false);
  await using _ = server;
  await probe();
  expect(contactWith(server.context, 1)).toMatchObject({ databaseAnsweredMs: null, databaseFailedMs: askedMs });
  expect([server.context.memory.upstreamInRecovery, server.calls]).toEqual([null, []]);
  // An error of the program is not taken for silence.
  const broken = await askPort(
    { node_id: 2 },
    async () => Promise.reject(new TypeError('A bug.')),
    () => false,
  );
  await using _broken = broken.server;
  await expect(broken.probe()).rejects.toThrow('A bug.');
});

test.each([
  ['main itself', {}],
  ['a server whose main is not in its list', { node_id: 2, main_node_id: 9 }],
])('%s asks no port', async (_, changes) => {
  const { server, asked, probe } = await askPort(
    changes,
    async () => undefined,
    () => false,
  );
  await using _server = server;
  await probe();
  expect(asked).toEqual([]);
});

test.each([
  [{ streams: true, inRecovery: false }, true],
  [{ streams: true, inRecovery: true }, false],
  [{ streams: true, inRecovery: null }, false],
  [{ streams: false, inRecovery: false }, false],
])('safety.md#copies: main takes writes only if WAL comes from it and it says so: %j → %s', async (seen, expected) => {
  const upstreamInRecovery = () => seen.inRecovery;
  await using server = await aServerInMemory({ node_id: 2 }, { replication: { upstreamInRecovery } });
  if (seen.streams) server.disk.receives();
  server.context.memory.positions = server.outside.positions;
  expect(await mainTakesWrites(server.context)).toBe(expected);
});

test('safety.md#copies: main asks itself nothing', async () => {
  await using server = await aServerInMemory({}, { replication: { upstreamInRecovery: () => false } });
  server.disk.receives();
  server.context.memory.positions = server.outside.positions;
  expect(await mainTakesWrites(server.context)).toBe(false);
  expect(server.calls).toEqual([]);
  await server.context.nodeFile.update((file) => ({ ...file, membership: membershipOf({ is_active: false }) }));
  await expect(mainTakesWrites(server.context)).rejects.toMatchObject({ code: 'NOT_CONFIGURED' });
});

test('safety.md#terms: only a main itself says that it is main of this term, and not a third server', async () => {
  const { server, answer, membership, probe } = await aSecondary({ term: 2 });
  await using _ = server;
  answer(1, { role: 'secondary', term: 2, main_node_id: 2 });
  await probe();
  expect(membership()?.main_node_id).toBe(1);
  answer(2, { role: 'main', term: 2, main_node_id: 2 });
  await probe();
  expect(membership()?.main_node_id).toBe(2);
});

test('safety.md#fresh: the position of a server that says it is no main does not count, although node.json names it', async () => {
  const { server, context, answer, probe } = await aSecondary();
  await using _ = server;
  answer(1, { role: 'secondary' });
  await probe();
  expect(context.memory.mainsEnd).toBeNull();
});

test('a server that leaves its cluster during a probe does not call main silent, and asks no port any more', async () => {
  const { server, context, answer, probe } = await aSecondary();
  await using _ = server;
  answer(1);
  const probed = probe();
  await context.nodeFile.update((file) => ({ ...file, membership: null }));
  expect(await probed).toBe(true);
  await expect(probeMainPort(context)).resolves.toBeUndefined();
});

test('the last answer of a removed server is forgotten, and that of a silent member is kept', async () => {
  const { server, context, member, answer, probe } = await aSecondary();
  await using _ = server;
  for (const nodeId of [1, 2]) answer(nodeId);
  await probe();
  await changeMembership(context, (now) => ({ ...now, peers: [peerOf(2), peerOf(3)] }));
  member(2).askMs = Infinity;
  await probe();
  expect([...context.memory.probes].map(([nodeId, { reply }]) => [nodeId, reply?.node_id])).toEqual([[2, 2]]);
});
