/** Tests with which secret a caller may sign, and whom its token may name (docs/safety.md#signatures). */
import { randomUUID } from 'node:crypto';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { Membership } from '@proxpanel/cluster/ports/node-file';
import { membershipOf, newSecret, peerOf, recordingLog, temporaryNodeFile } from '@proxpanel/cluster/testing/node-file';
import { testClock } from '@proxpanel/cluster/testing/test-clock';
import { audienceOf, signRequest } from './cluster-token.ts';
import { createPeerAuth } from './peer-auth.ts';

const [current, next, old] = [newSecret(), newSecret(), newSecret()];
const [HEARTBEAT, JOIN] = ['/api/cluster/heartbeat', '/api/cluster/join'];
const NOW_MS = 1_000_000;
const serverId = 'a3f0c1de-0000-4000-8000-000000000003';

/** Creates node 1, whose other member is node 12. */
async function aServer(changes: Partial<Membership> = {}) {
  const membership = membershipOf({ secret: current, peers: [peerOf(1), peerOf(12)], ...changes });
  const { file } = await temporaryNodeFile(membership);
  const onNextSecret = vi.fn<() => Promise<void>>();
  const clock = testClock({ nowMs: () => NOW_MS });
  const auth = createPeerAuth({ nodeFile: file, clock, log: recordingLog(), onNextSecret });
  onTestFinished(() => auth.close());
  const hear = async (issuer: string, secret: string, path = HEARTBEAT) => {
    const audience = audienceOf(path === JOIN ? null : { clusterId: membership.cluster_id, nodeId: 1 }, 'POST', path);
    const signed = { jti: randomUUID(), secret, issuer, audience, body: '', nowMs: NOW_MS, startId: 'its start' };
    const { token } = await signRequest(signed);
    return auth.verify({ token, method: 'POST', path, body: Buffer.alloc(0), remoteAddress: '192.0.2.1' });
  };
  return { file, auth, hear, onNextSecret };
}

test('safety.md#copies: a caller is known by its number or its id, and by the start of its panel', async () => {
  const { hear } = await aServer();
  expect(await hear('node:12', current)).toMatchObject({ nodeId: 12, serverId: null, startId: 'its start' });
  expect(await hear(`server:${serverId}`, current, JOIN)).toMatchObject({ nodeId: null, serverId });
});

test.each([
  ['xnode:12', HEARTBEAT],
  ['node:12 before', HEARTBEAT],
  [`xserver:${serverId}`, JOIN],
  [`server:${serverId}x`, JOIN],
])(
  'safety.md#signatures: a caller has no second name, under which its tokens would be new: %s',
  async (issuer, path) => {
    const { hear } = await aServer();
    await expect(hear(issuer, current, path)).rejects.toMatchObject({ code: 'BAD_TOKEN' });
  },
);

test('a server that calls its own address is told so, whatever secret the admin has typed', async () => {
  const { file, hear } = await aServer();
  await expect(hear(`server:${file.get().server_id}`, old, JOIN)).rejects.toMatchObject({ code: 'SAME_SERVER' });
});

test('safety.md#leavers: the next secret comes into use when a member signs with it, and a new server needs it', async () => {
  const { hear, onNextSecret } = await aServer({ next_secret: next });
  await hear('node:12', current);
  await hear(`server:${serverId}`, next, JOIN);
  expect(onNextSecret).not.toHaveBeenCalled();
  await hear('node:12', next);
  expect(onNextSecret).toHaveBeenCalledOnce();
  // The server that has left knows the current one.
  await expect(hear(`server:${serverId}`, current, JOIN)).rejects.toMatchObject({ code: 'SECRET_MISMATCH' });
});

test('safety.md#leavers: who knows only the secret of before cannot change the newest time of a member', async () => {
  const { file, auth, hear } = await aServer({ previous_secret: { secret: old, waiting_node_ids: [12] } });
  await hear('node:12', old);
  await auth.close();
  expect(file.get().newest_iat_by_issuer['node:12']).toBeUndefined();
});

test('safety.md#leavers: a server that the list calls removed is no member', async () => {
  const { hear } = await aServer({ peers: [peerOf(1), peerOf(12, { status: 'removed' })] });
  await expect(hear('node:12', current)).rejects.toMatchObject({ code: 'NODE_UNKNOWN' });
});

test.each([
  ['node:3', 1, 'NODE_REMOVED'],
  ['node:3', 0, 'SECRET_MISMATCH'],
  ['node:4', 1, 'SECRET_MISMATCH'],
])(
  'safety.md#leavers: the secret of removed node 3 serves only it, and not for ever: %s, %i ms left',
  async (issuer, leftMs, code) => {
    const until = new Date(NOW_MS + leftMs).toISOString();
    const { hear } = await aServer({ removed_nodes: [{ node_id: 3, secret: old, until }] });
    await expect(hear(issuer, old)).rejects.toMatchObject({ code });
  },
);
