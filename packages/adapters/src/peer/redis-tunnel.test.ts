/** Tests the local end of the tunnel to main's Redis (docs/security.md#tls). */
import { once } from 'node:events';
import { connect, createServer, Server, Socket } from 'node:net';
import { createServer as createTlsServer } from 'node:tls';
import { expect, onTestFinished, test, vi } from 'vitest';
import { authoritiesOf, makePanelCertificate } from '@proxpanel/cluster/ports/shared/certificates/cluster-certificates';
import type { PanelCertificate } from '@proxpanel/cluster/ports/shared/panel-tls';
import { newSecret, reasonsInLog, recordingLog } from '@proxpanel/cluster/testing/node-file';
import { testClock } from '@proxpanel/cluster/testing/test-clock';
import { createRedisTunnel } from './redis-tunnel.ts';
import { listenInTest, untilClosed } from './testing/test-peer-server.ts';
import { stopTimers, until, untilNoTimer } from './testing/test-timers.ts';

const secret = newSecret();
const certificate = { own: await makePanelCertificate(secret, 1), authorities: await authoritiesOf([secret]) };

function aTunnel() {
  const world = { nowMs: 1_000, certificate: certificate as PanelCertificate | null };
  const log = recordingLog();
  const clock = testClock({ steadyMs: () => world.nowMs });
  const tunnel = createRedisTunnel({ readCertificate: () => Promise.resolve(world.certificate), clock, log });
  onTestFinished(() => tunnel.close());
  /** Connects as this server's Redis does. */
  const call = async (apiUrl: string) => {
    const redis = connect(await tunnel.portTowards(apiUrl), '127.0.0.1').on('error', () => undefined);
    redis.write('PING');
    return redis;
  };
  return { tunnel, world, log, call };
}

/** Creates a main that sends everything back. */
const aMain = () =>
  listenInTest(
    createTlsServer({ cert: certificate.own, key: certificate.own }, (socket) => {
      socket.on('error', () => undefined).pipe(socket);
    }),
  );

test('a Redis that copies for minutes is not silent, and its silence counts from the end of its connection', async () => {
  stopTimers();
  const { tunnel, world, call } = aTunnel();
  const { url } = await aMain();
  expect(tunnel.silentForMs()).toBe(1_000);
  const redis = await call(url);
  await once(redis, 'data');
  world.nowMs += 300_000;
  expect([tunnel.silentForMs(), vi.getTimerCount()]).toEqual([0, 0]);
  await untilClosed(redis.end());
  // Each look takes a millisecond.
  await until(() => ((world.nowMs += 1), tunnel.silentForMs() > 0));
  expect([tunnel.silentForMs(), tunnel.fault()]).toEqual([1, null]);
});

test('safety.md#redis: for another main, the way to the old one is closed', async () => {
  const { tunnel, call } = aTunnel();
  const { url } = await aMain();
  const redis = await call(url);
  await once(redis, 'data');
  const port = await tunnel.portTowards(url);
  using close = vi.spyOn(Server.prototype, 'close');
  expect(await tunnel.portTowards('http://127.0.0.1:1')).not.toBe(port);
  await untilClosed(redis);
  expect(close).toHaveBeenCalledOnce();
});

test('Redis tries again each second, and the log has each reason once', async () => {
  const { tunnel, world, log, call } = aTunnel();
  const { url } = await aMain();
  world.certificate = null;
  await untilClosed(await call(url));
  expect(log.lines).toHaveLength(1);
  await untilClosed(await call(url));
  world.certificate = certificate;
  const redis = await call(url);
  await once(redis, 'data');
  await untilClosed(redis.end());
  await until(() => tunnel.fault() === null);
  expect(reasonsInLog({ log })).toEqual(['this server is in no cluster']);
});

test('a panel that does not answer keeps Redis waiting for 5 s only', async () => {
  stopTimers();
  const { tunnel, call } = aTunnel();
  const { url, next } = await listenInTest(createServer());
  const [redis, panel] = await Promise.all([call(url), next()]);
  await once(panel, 'data');
  vi.advanceTimersByTime(5_000);
  await untilClosed(redis);
  expect(tunnel.fault()).toBe('no TLS handshake');
});

test.each([
  ['https://main', { host: 'main', port: 443 }],
  ['http://[2001:db8::1]', { host: '2001:db8::1', port: 80 }],
])('the tunnel to %s leads to the port of its panel, and leaves no timer if that fails', async (apiUrl, dialled) => {
  stopTimers();
  const redis = await aTunnel().call(apiUrl);
  using dial = vi.spyOn(Socket.prototype, 'connect').mockImplementation(function (this: Socket) {
    setImmediate(() => this.destroy(new Error('No route.')));
    return Object.assign(this, { connecting: true });
  });
  await untilClosed(redis);
  expect(dial.mock.calls[0]?.[0]).toMatchObject(dialled);
  await untilNoTimer();
});

/** Lets each attempt to listen fail with the code that `refuse` returns. Returns the ports that were tried. */
function refusePorts(refuse: (port: number) => string | null): number[] {
  const tried: number[] = [];
  const listen = vi.spyOn(Server.prototype, 'listen').mockImplementation(function (this: Server, port: number) {
    const code = refuse(port);
    tried.push(port);
    setImmediate(() =>
      code === null ? this.emit('listening') : this.emit('error', Object.assign(new Error(code), { code })),
    );
    return Object.assign(this, { address: () => ({ port }) });
  } as never);
  onTestFinished(() => listen.mockRestore());
  return tried;
}

test.each(['EACCES', 'EADDRINUSE'])(
  'Redis sends its login to an ordinary port only if all others say %s',
  async (code) => {
    const tried = refusePorts((port) => (port === 0 ? null : code));
    await aTunnel().tunnel.portTowards('http://main');
    expect(tried.pop()).toBe(0);
    expect(tried.toSorted((left, right) => left - right)).toEqual(
      Array.from({ length: 35 }, (_, index) => 954 + index),
    );
  },
);

test('safety.md#redis: another main never gets the port of the last one, so that Redis checks its data', async () => {
  refusePorts((port) => (port === 0 || port === 960 ? null : 'EADDRINUSE'));
  const { tunnel } = aTunnel();
  expect([await tunnel.portTowards('http://one'), await tunnel.portTowards('http://other')]).toEqual([960, 0]);
});

test.each([
  ['EMFILE', 1],
  ['EADDRINUSE', 36],
])('a tunnel without a port fails with its reason: %s', async (code, tries) => {
  const tried = refusePorts(() => code);
  await expect(aTunnel().tunnel.portTowards('http://main')).rejects.toMatchObject({ code });
  expect(tried).toHaveLength(tries);
});
