/** Calls between panels by TLS, with the real web server, and with what may answer in its place. */
import { randomUUID } from 'node:crypto';
import { createServer, type RequestListener } from 'node:http';
import { connect, createServer as createTcpServer, type AddressInfo, type Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { connect as connectTls, createServer as createTlsServer, type TLSSocket } from 'node:tls';
import { expect, onTestFinished, test } from 'vitest';
import type { Membership } from '@proxpanel/cluster/ports/node-file';
import { makePanelCertificate } from '@proxpanel/cluster/ports/shared/certificates/cluster-certificates';
import { REDIS_NAME } from '@proxpanel/cluster/ports/shared/panel-tls';
import { membershipOf, newSecret, peerOf, recordingLog, temporaryNodeFile } from '@proxpanel/cluster/testing/node-file';
import type { ClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { createClock } from '@proxpanel/adapters/host/clock';
import { startHttpServer } from './server.ts';
import { makeCertificate } from '@proxpanel/adapters/testing/certificate';
import { joinStreams } from '@proxpanel/adapters/join-streams';
import { createForwardToMain } from '@proxpanel/adapters/peer/forward-to-main';
import { createPanelTls } from '@proxpanel/adapters/peer/panel-tls';
import { createPeerClient } from '@proxpanel/adapters/peer/peer-client';
import { testRandom } from '@proxpanel/cluster/testing/test-clock';
import { createPeerHttp, type HttpRequest } from '@proxpanel/adapters/peer/peer-http';

const secret = newSecret();
const clusterId = randomUUID();

/** A member's calls, and the certificate with which it answers others. */
async function aMember(nodeId: number, tls: ClusterSettings['tls'], changes: Partial<Membership> = {}) {
  const settings = { ...membershipOf().settings, tls };
  const usual = { secret, cluster_id: clusterId, node_id: nodeId, peers: [peerOf(1), peerOf(2)], settings };
  const { file } = await temporaryNodeFile(membershipOf({ ...usual, ...changes }));
  const clock = createClock();
  const panelTls = createPanelTls({ nodeFile: file, clock, log: recordingLog() });
  const http = createPeerHttp(clock, panelTls);
  onTestFinished(() => http.close());
  const ask = async (apiUrl: string, toMember: HttpRequest['toMember'] = 'signed', timeoutMs = 30_000) => {
    const reply = await http.request({ apiUrl, path: '/', method: 'GET', timeoutMs, toMember });
    return Buffer.from(reply.body).toString();
  };
  const onNextSecret = () => Promise.resolve();
  const peers = createPeerClient({
    http,
    clock,
    random: testRandom,
    log: recordingLog(),
    startId: 'start',
    onNextSecret,
  });
  return { file, panelTls, http, ask, peers };
}

/** Says how the request has arrived. */
const tellWay: RequestListener = ({ socket }, response) => {
  const way = 'encrypted' in socket ? 'TLS' : 'clear';
  response.end((socket as TLSSocket).isSessionReused?.() ? `${way} again` : way);
};

async function aPanel(
  member: Awaited<ReturnType<typeof aMember>>,
  tls: Parameters<typeof startHttpServer>[1]['tls'] = null,
) {
  const { readCertificate } = member.panelTls;
  const members = { readCertificate, answerReplica: (replica: Duplex) => void replica.pipe(replica) };
  const server = await startHttpServer(tellWay, { host: '127.0.0.1', port: 0, tls }, members);
  onTestFinished(() => server.stop(0));
  return `${tls === null ? 'http' : 'https'}://127.0.0.1:${String(server.address.port)}`;
}

test('one port serves the page in clear, and members by TLS if the setting says so', async () => {
  const url = await aPanel(await aMember(1, 'off'));
  const [off, on] = [await aMember(2, 'off'), await aMember(2, 'on')];
  expect(await off.ask(url)).toBe('clear');
  expect(await on.ask(url)).toBe('TLS');
  expect(await on.ask(url, 'personal')).toBe('TLS');
  expect(await (await fetch(url)).text()).toBe('clear');
  expect(on.panelTls.whyInClear(url)).toBeNull();
});

test('a panel with its own certificate shows members the one of the cluster, and everybody else its own', async () => {
  const url = await aPanel(await aMember(1, 'on'), await makeCertificate());
  const on = await aMember(2, 'on');
  // Its own certificate is not trusted here, so this call would fail with it.
  expect(await on.ask(url, 'personal')).toBe('TLS');
  await expect((await aMember(2, 'off')).ask(url)).resolves.toBe('TLS');
});

test("a person's call reaches a member with a self-signed page while TLS is off, but no other such server", async () => {
  const url = await aPanel(await aMember(1, 'off'), await makeCertificate());
  const request = { apiUrl: url, path: '/', method: 'GET', body: null, sessionToken: 'token', timeoutMs: 30_000 };
  const forward = ({ http }: Awaited<ReturnType<typeof aMember>>) =>
    createForwardToMain({ http })({ ...request, signal: new AbortController().signal });
  expect(await forward(await aMember(2, 'off'))).toMatchObject({ body: 'TLS' });
  await expect(forward(await aMember(2, 'off', { secret: newSecret() }))).rejects.toThrow('certificate');
});

test('the next heartbeat does not pay for a whole handshake', async () => {
  const url = await aPanel(await aMember(1, 'on'));
  const on = await aMember(2, 'on');
  expect(await on.ask(url)).toBe('TLS');
  // An idle connection ends after 1 s. Then the next call needs a new one.
  await expect.poll(() => on.ask(url), { interval: 1_500, timeout: 10_000 }).toBe('TLS again');
});

test("during a change of the cluster's secret, the old and the new one are both good; another one never is", async () => {
  const next = newSecret();
  const url = await aPanel(await aMember(1, 'on', { next_secret: next }));
  const main = await aMember(1, 'on', { secret: next, previous_secret: { secret, waiting_node_ids: [2] } });
  const newUrl = await aPanel(main);
  expect(await (await aMember(2, 'on')).ask(url, 'personal')).toBe('TLS');
  expect(await (await aMember(2, 'on', { next_secret: next })).ask(newUrl, 'personal')).toBe('TLS');
  const impostor = await aMember(2, 'on', { secret: newSecret() });
  await expect(impostor.ask(url, 'personal')).rejects.toThrow('there is no certificate of this cluster');
});

/** Answers TLS with the certificate of another cluster, and everything else as a panel. Returns what it has heard by TLS. */
async function anImpostor() {
  const heard: string[] = [];
  const pem = await makePanelCertificate(newSecret(), 1);
  const tls = createTlsServer({ cert: pem, key: pem }, (socket) => {
    socket.on('data', (bytes) => heard.push(bytes.toString()));
  });
  tls.on('tlsClientError', () => undefined);
  const plain = createServer(tellWay);
  const server = createTcpServer((socket) => {
    socket.once('readable', () => {
      const bytes = socket.read() as Buffer | null;
      if (bytes === null) return;
      socket.unshift(bytes);
      if (bytes[0] === 0x16) {
        tls.emit('connection', socket);
        return;
      }
      plain.emit('connection', socket);
      socket.resume();
    });
  });
  return { url: await listen(server), heard };
}

async function listen(server: ReturnType<typeof createTcpServer>): Promise<string> {
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const open = new Set<Socket>();
  server.on('connection', (socket) => open.add(socket));
  onTestFinished(() => {
    for (const socket of open) socket.destroy();
    server.close();
  });
  return `http://127.0.0.1:${String((server.address() as AddressInfo).port)}`;
}

test.for(['takeLostRows', 'takeComparedRows', 'mergeLostRows', 'searchRejectLog'] as const)(
  "%s carries subscribers' rows, so it is not sent without TLS",
  async (name) => {
    const { peers } = await aMember(2, 'on');
    const { url } = await anImpostor();
    const target = { apiUrl: url, nodeId: 1, clusterId, secret, issuer: 'node:2' };
    const body = { list_id: 'list', is_first: true, next_xid: 1, rows: [], list: null, after: 0 };
    await expect(peers.call(name, target, body, { timeoutMs: 30_000 })).rejects.toThrow('must not cross the network');
  },
);

test('an impostor with another certificate gets no session of a person, and signed calls go on', async () => {
  const on = await aMember(2, 'on');
  const { url, heard } = await anImpostor();
  await expect(on.ask(url, 'personal')).rejects.toMatchObject({
    code: 'MAIN_UNREACHABLE',
    message: expect.stringContaining('sessions and rows must not cross the network in clear'),
  });
  expect(await on.ask(url)).toBe('clear');
  expect(on.panelTls.whyInClear(url)?.sentence).toBe('there is no certificate of this cluster');
  expect(heard).toEqual([]);
});

test('an older panel, or a proxy, gets signed calls in clear', async () => {
  const on = await aMember(2, 'on');
  const url = await listen(createServer(tellWay));
  expect(await on.ask(url)).toBe('clear');
  expect(on.panelTls.whyInClear(url)?.sentence).toContain('maybe a proxy or an older version');
  await expect(on.ask(url, 'personal')).rejects.toThrow('cannot be called by TLS');
  const starting = await aMember(2, 'starting');
  expect(await starting.ask(url, 'personal')).toBe('clear');
});

test('safety.md#access: a call does not wait for a handshake that never ends', async () => {
  const on = await aMember(2, 'on');
  const plain = createServer(tellWay);
  let handshakes = 0;
  const url = await listen(
    createTcpServer((socket) => {
      socket.once('readable', () => {
        const bytes = socket.read() as Buffer | null;
        if (bytes?.[0] === 0x16) handshakes += 1;
        // Something on the way swallows TLS.
        if (bytes === null || bytes[0] === 0x16) return;
        socket.unshift(bytes);
        plain.emit('connection', socket);
        socket.resume();
      });
    }),
  );
  expect(await on.ask(url, 'signed', 3_000)).toBe('clear');
  expect(await on.ask(url, 'signed', 3_000)).toBe('clear');
  // The second call has not tried TLS at all.
  expect(handshakes).toBe(1);
  expect(on.panelTls.whyInClear(url)?.sentence).toBe('the handshake did not end in time');
});

test('a connection that breaks once does not lead to calls in clear', async () => {
  const main = new URL(await aPanel(await aMember(1, 'on')));
  const on = await aMember(2, 'on');
  const way = { isBroken: false };
  const url = await listen(
    createTcpServer((socket) => {
      socket.on('error', () => undefined);
      if (!way.isBroken) joinStreams(socket, connect(Number(main.port), main.hostname));
      else socket.once('data', () => socket.resetAndDestroy());
    }),
  );
  expect(await on.ask(url)).toBe('TLS');
  way.isBroken = true;
  await expect.poll(() => on.ask(url).catch(String), { interval: 1_500, timeout: 10_000 }).toContain('closed');
  way.isBroken = false;
  expect(await on.ask(url)).toContain('TLS');
});

const echoAt = (port: number): Promise<string> => echo(connect(port, '127.0.0.1'));

/** Sends a word, and returns what comes back. "" if the connection ends without an answer. */
async function echo(socket: Socket): Promise<string> {
  socket.on('error', () => undefined);
  onTestFinished(() => void socket.destroy());
  socket.write('PING');
  return new Promise((resolve) => {
    socket.once('data', (bytes) => resolve(bytes.toString()));
    socket.once('close', () => resolve(''));
  });
}

test("the tunnel leads to main's Redis, and an impostor reaches it from neither side", async () => {
  const [main, other] = [await aMember(1, 'on'), await aMember(2, 'on')];
  const url = await aPanel(main);
  const { tunnel } = other.panelTls;
  const port = await tunnel.portTowards(url);
  expect(await echoAt(port)).toBe('PING');
  expect(await tunnel.portTowards(url)).toBe(port);
  expect(tunnel.silentForMs()).toBe(0);
  // Who has no certificate of the cluster cannot use main's panel as a way to its Redis.
  const foreign = await makePanelCertificate(newSecret(), 2);
  for (const identity of [{}, { cert: foreign, key: foreign }]) {
    const { port: panelPort } = new URL(url);
    const options = { host: '127.0.0.1', port: Number(panelPort), servername: REDIS_NAME, rejectUnauthorized: false };
    expect(await echo(connectTls({ ...options, ...identity }))).toBe('');
  }
  const { url: impostorUrl, heard } = await anImpostor();
  expect(await echoAt(await tunnel.portTowards(impostorUrl))).toBe('');
  expect(heard).toEqual([]);
  expect(tunnel.fault()).toContain('certificate');
});
