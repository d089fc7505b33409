/** Tests when a call goes without the TLS of the cluster, and when TLS is tried again (docs/security.md#tls). */
import { once } from 'node:events';
import { createServer as createPlainServer, type ClientRequest, type IncomingMessage } from 'node:http';
import { createServer as createHttpsServer } from 'node:https';
import { createServer, type Socket } from 'node:net';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { Membership } from '@proxpanel/cluster/ports/node-file';
import { makePanelCertificate } from '@proxpanel/cluster/ports/shared/certificates/cluster-certificates';
import { membershipOf, newSecret, recordingLog, temporaryNodeFile } from '@proxpanel/cluster/testing/node-file';
import { testClock } from '@proxpanel/cluster/testing/test-clock';
import { createPanelTls, type PanelTls } from './panel-tls.ts';
import { listenInTest } from './testing/test-peer-server.ts';
import { stopTimers, untilNoTimer } from './testing/test-timers.ts';

const secret = newSecret();
const pem = await makePanelCertificate(secret, 1);
const { settings } = membershipOf();

/** Creates a member with TLS, and main's address. `main.is` says what takes the next connection there. */
async function aMember() {
  const panel = createHttpsServer({ cert: pem, key: pem }, (_, response) => response.end('TLS'));
  const kinds = {
    panel: (socket: Socket) => panel.emit('connection', socket),
    proxy: (socket: Socket) => createPlainServer().emit('connection', socket),
    broken: (socket: Socket) => socket.once('data', () => socket.resetAndDestroy()),
    silent: () => undefined,
  };
  const main = { is: 'panel' as keyof typeof kinds, panel };
  const { url, sockets, next } = await listenInTest(createServer((socket) => void kinds[main.is](socket)));
  const { file } = await temporaryNodeFile(membershipOf({ node_id: 2, secret, settings: { ...settings, tls: 'on' } }));
  const time = { ms: 0 };
  const tls = createPanelTls({ nodeFile: file, clock: testClock({ steadyMs: () => time.ms }), log: recordingLog() });
  onTestFinished(() => tls.close());
  const stop = new AbortController();
  const sent = { method: 'GET', headers: { connection: 'close' }, signal: stop.signal };
  /** Returns "TLS", "clear" or "fails". Each call has a new connection. */
  const ask = (changes: Partial<Parameters<PanelTls['send']>[0]> = {}) => {
    const withoutIt = () => Promise.resolve(null as unknown as IncomingMessage);
    const call = { url: new URL(url), sent, timeoutMs: 30_000, isPersonal: false, watch: () => undefined, withoutIt };
    return tls.send({ ...call, ...changes }).then(
      (reply: IncomingMessage | null) => (reply === null ? 'clear' : text(reply)),
      () => 'fails',
    );
  };
  const change = (changes: Partial<Pick<Membership, 'next_secret' | 'settings'>> | null) =>
    file.update((now) => ({ ...now, membership: changes && now.membership && { ...now.membership, ...changes } }));
  return { url, sockets, next, main, time, tls, stop, sent, ask, change };
}

test('TLS is tried again after 5 s, 20 s, and then once a minute, until it works', async () => {
  const { url, sockets, main, time, tls, ask } = await aMember();
  main.is = 'proxy';
  const tries: number[] = [];
  for (time.ms of [0, 4_999, 5_000, 24_999, 25_000, 84_999]) {
    expect(await ask()).toBe('clear');
    tries.push(sockets.length);
  }
  expect(tries).toEqual([1, 1, 2, 2, 3, 3]);
  main.is = 'panel';
  time.ms = 85_000;
  expect([await ask(), tls.whyInClear(url)]).toEqual(['TLS', null]);
});

test('after a change of the secrets, TLS is tried again at once', async () => {
  const { main, ask, change } = await aMember();
  main.is = 'proxy';
  await ask();
  main.is = 'panel';
  await change({ next_secret: newSecret() });
  expect(await ask()).toBe('TLS');
});

test.each([
  ['one broken connection fails, and the second goes in clear', 'broken', ['fails', 'clear']],
  ['a proxy in its place gets the call in clear at once', 'proxy', ['clear', 'clear']],
] as const)('safety.md#access: after a good handshake, %s', async (_, kind, ways) => {
  const { main, ask } = await aMember();
  await ask();
  main.is = kind;
  expect([await ask(), await ask()]).toEqual(ways);
});

test('safety.md#access: a request that may have arrived by TLS is not sent again in clear', async () => {
  const { main, ask } = await aMember();
  main.panel.removeAllListeners('request').on('request', ({ socket }: IncomingMessage) => socket.destroy());
  expect(await ask()).toBe('fails');
});

test('a call that its caller gives up during the handshake is not sent in clear, and leaves no timer', async () => {
  stopTimers();
  const { main, next, stop, ask } = await aMember();
  main.is = 'silent';
  const asked = ask();
  await once(await next(), 'data');
  stop.abort();
  expect(await asked).toBe('fails');
  await untilNoTimer();
});

test.each([
  [3_000, 1_000],
  [30_000, 2_000],
])('safety.md#access: a call with %i ms waits for a handshake for %i ms', async (timeoutMs, limitMs) => {
  stopTimers();
  const { main, next, ask } = await aMember();
  main.is = 'silent';
  const asked = ask({ timeoutMs });
  await once(await next(), 'data');
  vi.advanceTimersByTime(limitMs - 1);
  expect(vi.getTimerCount()).toBe(1);
  vi.advanceTimersByTime(1);
  expect(await asked).toBe('clear');
});

test('a reply may take longer than a handshake, and a connection that is used again needs none', async () => {
  stopTimers();
  const { main, sent, ask } = await aMember();
  main.panel.prependListener('request', () => vi.advanceTimersByTime(5_000));
  const used = new Set<Socket>();
  const call = {
    sent: { ...sent, headers: {} },
    watch: (request: ClientRequest) => void request.on('socket', (socket) => used.add(socket)),
  };
  expect([await ask(call), await ask(call)]).toEqual(['TLS', 'TLS']);
  expect([...used].map((socket) => socket.listenerCount('connect'))).toEqual([0]);
});

test.each([
  ['http://127.0.0.1/', '127.0.0.1:80'],
  ['https://127.0.0.1/', '127.0.0.1'],
])('TLS is tried at the port of %s, and a server that was not reached has no fault of TLS', async (url, host) => {
  const { ask } = await aMember();
  const hosts: unknown[] = [];
  const watch = (request: ClientRequest) => void (hosts.push(request.getHeader('host')), request.destroy());
  expect([await ask({ url: new URL(url), watch }), hosts]).toEqual(['fails', [host]]);
});

test('nothing counts as in clear with https, and nobody is warned after TLS was switched off', async () => {
  const { url, main, tls, ask, change } = await aMember();
  main.is = 'proxy';
  const https = url.replace('http:', 'https:');
  expect([await ask({ url: new URL(https), isPersonal: true }), tls.whyInClear(https)]).toEqual(['clear', null]);
  await ask();
  expect(tls.whyInClear(url)).not.toBeNull();
  await change({ settings: { ...settings, tls: 'off' } });
  expect(tls.whyInClear(url)).toBeNull();
  await change(null);
  expect(await tls.readCertificate()).toBeNull();
});
