import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { expect, test } from 'vitest';
import { CALLER_HEADER, POSITION_HEADER } from '@proxpanel/cluster/ports/forwarding-ports';
import type { Membership, NodeFile } from '@proxpanel/cluster/ports/node-file';
import { makeServerKeys } from '@proxpanel/cluster/ports/server-keys';
import { membershipOf, peerOf } from '@proxpanel/cluster/testing/node-file';
import { Fault } from '@proxpanel/contracts/fault';
import { createClock } from '../host/clock.ts';
import { createPeerHttp, type PeerHttp } from './peer-http.ts';
import { createRelayClient } from './relay-client.ts';
import { httpInMemory } from './testing/http-in-memory.ts';

const keys = [makeServerKeys(), makeServerKeys()];
const peers = keys.map(({ public_key }, index) => ({ ...peerOf(index + 1), public_key }));
const settings = { ...membershipOf().settings, tls: 'on' } as const;
const caller = { token: 'session-token', address: '127.0.0.7', userAgent: '', host: 'panel', isHttps: true };

function member(nodeId: number, http: PeerHttp, changes: Partial<Membership> = {}) {
  const membership = membershipOf({ node_id: nodeId, main_node_id: 1, peers, settings, ...changes });
  const relay = createRelayClient(http, { get: () => ({ membership, member_keys: keys[nodeId - 1] }) as NodeFile });
  const request = { caller, method: 'POST', path: '/api/invoices', headers: {}, body: '{}' };
  return { open: relay.openCaller, send: () => relay.send(request, 10_000, new AbortController().signal) };
}

test('only a main that opens the seal gets the session, and only from a present member', async () => {
  const { http, requests } = httpInMemory(() => ({}));
  await member(2, http).send();
  expect(requests[0]).toMatchObject({ trustedCertificateOnly: true, toMember: 'personal' });
  expect(JSON.stringify(requests)).not.toContain(caller.token);
  const header = requests[0]?.headers?.[CALLER_HEADER] ?? '';
  expect(await member(1, http).open(header)).toEqual(caller);
  expect(await member(1, http, { peers: peers.slice(0, 1) }).open(header)).toBeNull();
  const removed = peers.map((peer) => (peer.node_id === 2 ? { ...peer, status: 'removed' as const } : peer));
  expect(await member(1, http, { peers: removed }).open(header)).toBeNull();
  expect(await member(1, http, { is_active: false }).open(header)).toBeNull();
  expect(await member(1, http).open('2 unsealed')).toBeNull();
});

test('nothing is sent in clear', async () => {
  const { http, requests } = httpInMemory(() => ({}));
  await expect(member(2, http, { settings: { ...settings, tls: 'ending' } }).send()).rejects.toThrow('not encrypted');
  expect(requests).toEqual([]);
});

test('a cut connection has an unknown outcome, and a refused one does not', async () => {
  const server = createServer((socket) => socket.once('data', () => socket.destroy())).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const api_url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const { send } = member(2, createPeerHttp(createClock()), { peers: peers.map((peer) => ({ ...peer, api_url })) });
  await expect(send()).rejects.toMatchObject({ code: 'OUTCOME_UNKNOWN' });
  await once(server.close(), 'close');
  await expect(send()).rejects.toMatchObject({ code: 'MAIN_UNREACHABLE' });
});

test('the session is sealed for main, whichever member that is, and not sent before main’s key is known', async () => {
  const { http, requests } = httpInMemory(() => ({}));
  await member(1, http, { main_node_id: 2 }).send();
  expect(await member(2, http).open(requests[0]?.headers?.[CALLER_HEADER] ?? '')).toEqual(caller);
  await expect(member(2, http, { peers: [peerOf(1), peerOf(2)] }).send()).rejects.toThrow('not known yet');
});

test('of main’s headers, the client gets only those that are meant for it', async () => {
  const headers = { 'retry-after': '5', 'content-type': 'text/csv', server: 'main', [POSITION_HEADER]: '1234' };
  const reply = await member(2, httpInMemory(() => ({ headers })).http).send();
  expect(reply).toMatchObject({ status: 200, contentType: 'text/csv', position: 1234n });
  expect(reply.headers).toStrictEqual({ 'set-cookie': [], 'retry-after': '5' });
});

test.each(['', '0/12', '12 '])('main’s position "%s" counts as not known', async (position) => {
  const { http } = httpInMemory(() => ({ headers: { [POSITION_HEADER]: position } }));
  expect(await member(2, http).send()).toMatchObject({ position: null });
});

test.each([new Fault('INVALID_REQUEST', 'It is too long.'), new Error('A bug.')])(
  '%s is no unknown outcome',
  async (fault) => {
    await expect(member(2, httpInMemory(() => ({ fault })).http).send()).rejects.toBe(fault);
  },
);
