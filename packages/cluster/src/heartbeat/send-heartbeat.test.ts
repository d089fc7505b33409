import { expect, test } from 'vitest';
import { Fault } from '@proxpanel/contracts/fault';
import type { HeartbeatBody } from '@proxpanel/contracts/cluster/peer';
import { answerPeerStatus } from '../peers/answer-peer-status.ts';
import type { Membership } from '../ports/node-file.ts';
import { peerOf } from '../testing/node-file.ts';
import { aSecondaryInMemory } from '../testing/secondary-in-memory.ts';
import { withRotationReceived } from '../state/shared-values.ts';
import { sendHeartbeat } from './send-heartbeat.ts';

const { signal } = new AbortController();
const fence = { kind: 'equal_term', term: 1, at: '2026-01-01T00:00:00.000Z', reason: 'Two mains.' } as const;

/** Creates node 2. `sent` gets its heartbeats. */
async function aServer(changes: Partial<Membership>, refuses: (body: HeartbeatBody) => boolean = () => false) {
  const server = await aSecondaryInMemory(changes);
  const { peers } = server.context;
  const sent: HeartbeatBody[] = [];
  const call = (name: string, to: unknown, body: HeartbeatBody, options: unknown) => {
    sent.push(body);
    if (refuses(body)) return Promise.reject(new Fault('INVALID_REQUEST', 'Unrecognized key: "was_main"'));
    return peers.call(name as 'heartbeat', to as never, body, options as never);
  };
  const redis = { view: () => ({ state: 'up', linkUp: true }) };
  const context = { ...server.context, redis, peers: { ...peers, call } } as unknown as typeof server.context;
  return { context, sent, [Symbol.asyncDispose]: () => server[Symbol.asyncDispose]() };
}

test('safety.md#terms: a main that shut itself for the other main of its term tells that it was main', async () => {
  await using server = await aServer({ fence: { ...fence, is_told: true } });
  await sendHeartbeat(server.context, signal);
  expect(server.sent.map(({ was_main: wasMain }) => wasMain)).toEqual([true]);
  expect(answerPeerStatus(server.context).was_main).toBe(true);
});

test('a server that an older version shut does not tell: an update must not shut the main that went on alone', async () => {
  await using server = await aServer({ fence });
  await sendHeartbeat(server.context, signal);
  expect(server.sent).toHaveLength(1);
  expect(server.sent[0]).not.toHaveProperty('was_main');
  expect(answerPeerStatus(server.context).was_main).toBe(false);
});

test('a main of an older version, which refuses "was_main", gets the heartbeat without it', async () => {
  await using server = await aServer({ fence: { ...fence, is_told: true } }, (body) => 'was_main' in body);
  await sendHeartbeat(server.context, signal);
  expect(server.sent.map((body) => 'was_main' in body)).toEqual([true, false]);
  expect(server.context.memory.lastHeartbeatFailure).toBeNull();
});

test('safety.md#leavers: a server that joined and was removed during one heartbeat is not listed by the older reply', async () => {
  await using server = await aSecondaryInMemory();
  const { nodeFile, clock, memory } = server.context;
  const values = { cluster_secret: 'e'.repeat(64) };
  const removal = {
    term: 1,
    number: 2,
    leaver_node_id: 4,
    gone_node_ids: [3],
    by_main: true,
    from: values,
    to: values,
  };
  const call = async () => {
    // Main's reply is on its way while main removes both servers, and tells this server so.
    await nodeFile.update((file) => withRotationReceived(file, removal, clock.nowMs(), 'main'));
    const peers = [1, 2, 3, 4].map((id) => peerOf(id));
    return { body: { ...server.outside.heartbeat, peers, rotation_id: { term: 1, number: 0 } }, roundTripMs: 0 };
  };
  await sendHeartbeat({ ...server.context, peers: { call } } as unknown as typeof server.context, signal);
  expect(memory.lastHeartbeatFailure).toBeNull();
  expect(nodeFile.get().membership?.peers.map((peer) => peer.node_id)).toEqual([1, 2]);
  expect(nodeFile.get().membership?.removed_nodes.map((node) => node.node_id)).toEqual([3, 4]);
});

test('a server that an admin has renamed on main takes its new name from the list of members', async () => {
  await using server = await aSecondaryInMemory({ display_name: 'Beirut' });
  server.outside.heartbeat = {
    ...server.outside.heartbeat,
    peers: [peerOf(1), peerOf(2, { display_name: 'Tripoli' })],
  };
  await sendHeartbeat(server.context, new AbortController().signal);
  expect(server.context.nodeFile.get().membership?.display_name).toBe('Tripoli');
});
