/** Tests what a server tells the other members of itself, and of how it sees them. */
import { expect, test } from 'vitest';
import { changeMembership, withArbiterOverridden } from '../state/change-membership.ts';
import { contactWith } from '../state/peer-contact.ts';
import { anOldMain } from '../testing/old-main-in-memory.ts';
import { seenByMain, senderOfNode, mainsPositions } from '../testing/seen-cluster.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { answerPeerStatus, whatIsSeen } from './answer-peer-status.ts';

const redis = { view: () => ({ state: 'replica', linkUp: true, alert: null }) };

test('a secondary tells how far it has received and replayed, and how old these positions are', async () => {
  await using server = await aServerInMemory({ node_id: 2, term: 4 });
  const { context, outside, disk } = server;
  Object.assign(context, { redis });
  const before = answerPeerStatus(context);
  expect(before).toMatchObject({
    receive_lsn: null,
    replay_lsn: null,
    receive_lsn_age_ms: 0,
    receiver_streaming: false,
  });
  disk.receives();
  const askedMs = outside.bootMs - 300;
  context.memory.positions = { ...outside.positions, receiveLsn: 0x3000000n, replayLsn: 0x2000000n, askedMs };
  expect(answerPeerStatus(context)).toMatchObject({
    node_id: 2,
    role: 'secondary',
    effective_role: 'secondary',
    term: 4,
    main_node_id: 1,
    gate_open: true,
    database_state: 'recovery',
    receive_lsn: '0/3000000',
    replay_lsn: '0/2000000',
    receive_lsn_age_ms: 300,
    receiver_streaming: true,
    standing: 'following',
    was_main: false,
    at: '2026-01-01T00:00:00.000Z',
  });
  context.roles.shutGate('fence');
  expect(answerPeerStatus(context).gate_open).toBe(false);
  // PostgreSQL was asked after this moment, by another clock reading.
  context.memory.positions = { ...outside.positions, askedMs: outside.bootMs + 5 };
  expect(answerPeerStatus(context).receive_lsn_age_ms).toBe(0);
  await context.nodeFile.update((file) => ({ ...file, membership: null }));
  expect(() => answerPeerStatus(context)).toThrow('belongs to no cluster');
});

test('a server that has diverged tells where, so that main can list its own rows', async () => {
  await using old = await anOldMain();
  Object.assign(old.context, { redis });
  expect(answerPeerStatus(old.context).fork_lsn).toBe('0/3000000');
});

test('main tells to whom it sends WAL, and who answers it', () => {
  const { context, membership, pass } = seenByMain([{}, {}, {}, {}]);
  Object.assign(context, { redis });
  const { memory } = context;
  const senders = [senderOfNode(2), senderOfNode(3, { state: 'catchup' }), senderOfNode(4, { state: 'startup' })];
  memory.positions = mainsPositions({ senders });
  const heardMs = contactWith(context, 2).heardMs ?? 0;
  // Server 3 has failed before its last answer, server 4 after it. Server 5 was never heard.
  contactWith(context, 3).failedMs = heardMs - 1;
  contactWith(context, 4).failedMs = heardMs;
  contactWith(context, 5).heardMs = null;
  const probe = memory.probes.get(2) ?? expect.fail('Server 2 was not probed.');
  memory.probes.set(2, { ...probe, roundTripMs: 7 });
  pass(250);
  expect(whatIsSeen(context, membership)).toEqual({
    redis: { state: 'replica', link_up: true },
    members: [
      { node_id: 2, heard_ms: 250, answers: true, rtt_ms: 7, wal: true },
      { node_id: 3, heard_ms: 250, answers: true, rtt_ms: null, wal: true },
      { node_id: 4, heard_ms: 250, answers: false, rtt_ms: null, wal: false },
      { node_id: 5, heard_ms: null, answers: false, rtt_ms: null, wal: false },
    ],
  });
  contactWith(context, 2).heardMs = heardMs + 1_000;
  expect(whatIsSeen(context, membership).members[0]?.heard_ms).toBe(0);
  memory.positions = null;
  expect(whatIsSeen(context, membership).members.map(({ wal }) => wal)).toEqual([null, null, null, null]);
});

test('a secondary knows only of its own WAL, which comes from main', async () => {
  await using server = await aServerInMemory({ node_id: 2 });
  const { context, outside, disk } = server;
  Object.assign(context, { redis });
  disk.receives();
  context.memory.positions = outside.positions;
  const { membership } = context.nodeFile.get();
  const members = membership === null ? [] : whatIsSeen(context, membership).members;
  expect(members.map(({ node_id: nodeId, wal }) => [nodeId, wal])).toEqual([
    [1, true],
    [3, null],
  ]);
});

test.each([
  ['an admin lets it write without a lease', 2, 'writable', true],
  ['that was in an earlier term', 1, 'writable', undefined],
  ['its database is read-only again', 2, 'recovery', undefined],
] as const)(
  'safety.md#arbiter-away: main tells whether it writes without a lease: %s',
  async (_, term, state, told) => {
    await using main = await aServerInMemory({ term });
    await changeMembership(main.context, (now) => ({ ...withArbiterOverridden(now), term: 2 }));
    Object.assign(main.context, { redis });
    main.outside.seeDatabase(state);
    expect(answerPeerStatus(main.context).writes_without_lease).toBe(told);
  },
);

test('a server tells that it has no room or shuts down, so that nobody hands over to it', async () => {
  await using server = await aServerInMemory({ node_id: 2 });
  const { context } = server;
  Object.assign(context, { redis });
  expect(answerPeerStatus(context)).toMatchObject({ has_no_room: false, is_staying_up: true });
  context.memory.shutdown = { isDeparting: false, heardBy: new Set() };
  Object.assign(context.memory, { noRoom: { disk: 'data', temporaryBytes: 0, sinceMs: 0, seenMs: 0 } });
  expect(answerPeerStatus(context)).toMatchObject({ has_no_room: true, is_staying_up: false });
});
