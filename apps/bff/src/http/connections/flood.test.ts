/** Floods of one server in this process, evaluated by who is served and who has to go, never by a time. */
import { once } from 'node:events';
import { request as httpRequest, type IncomingMessage, type RequestListener } from 'node:http';
import { Agent, request as httpsRequest } from 'node:https';
import { connect, type Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { connect as connectTls } from 'node:tls';
import { expect, onTestFinished, test } from 'vitest';
import { authoritiesOf, makePanelCertificate } from '@proxpanel/cluster/ports/shared/certificates/cluster-certificates';
import { REDIS_NAME } from '@proxpanel/cluster/ports/shared/panel-tls';
import { markAuthenticated } from './connections.ts';
import { startHttpServer, type HttpServer } from './server.ts';
import { makeCertificate } from '@proxpanel/adapters/testing/certificate';

const HOST = '127.0.0.1';
const LIMITS = { connections: 20, bodies: 5, bodyMs: 30_000, pipelined: 20 };

async function start(app: RequestListener, tls: Parameters<typeof startHttpServer>[1]['tls'] = null) {
  const server = await startHttpServer(app, { host: HOST, port: 0, tls }, undefined, LIMITS);
  onTestFinished(() => server.stop(0));
  return server;
}

const sayHello: RequestListener = (_request, response) => {
  response.end('hello');
};

/** Connections that say this much and no more; each from an address of its own where one is asked for. */
async function openMany(server: HttpServer, count: number, said = '', addressOf = (_index: number) => HOST) {
  const sockets: Socket[] = [];
  for (let index = 0; index < count; index += 1) {
    const socket = connect({ host: HOST, port: server.address.port, localAddress: addressOf(index) });
    socket.on('error', () => undefined);
    await once(socket, 'connect');
    if (said !== '') socket.write(said);
    sockets.push(socket);
  }
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy();
  });
  return sockets;
}

const openOnes = (sockets: readonly Socket[]) => sockets.filter((socket) => !socket.closed && !socket.readableEnded);

async function ask(server: HttpServer, options: object = {}, body = ''): Promise<number | undefined> {
  const call = httpRequest({ host: HOST, port: server.address.port, agent: false, ...options }).end(body);
  const [response] = (await once(call, 'response')) as [IncomingMessage];
  response.resume();
  return response.statusCode;
}

test.each([
  ['one address', () => HOST],
  ['an address each', (index: number) => `127.0.1.${String(index + 1)}`],
])('200 idle connections from %s: the oldest make space, and every newcomer is served', async (_, addressOf) => {
  const server = await start(sayHello);
  const sockets = await openMany(server, 200, '', addressOf);
  expect(await ask(server)).toBe(200);
  await expect.poll(() => openOnes(sockets).length).toBeLessThanOrEqual(LIMITS.connections);
  expect(openOnes(sockets)).toContain(sockets.at(-1));
});

test('a caller that is known is not cut at its work, whoever comes', async () => {
  const release = Promise.withResolvers<void>();
  const arrived = Promise.withResolvers<void>();
  const server = await start((request, response) => {
    if (request.url !== '/work') {
      response.end();
      return;
    }
    markAuthenticated(request.socket);
    arrived.resolve();
    void release.promise.then(() => response.end());
  });
  const work = ask(server, { path: '/work' });
  await arrived.promise;
  await openMany(server, 100, 'GET / HTTP/1.1\r\nHost: a\r\n');
  release.resolve();
  expect(await work).toBe(200);
});

test('bodies that never end: the oldest go, and a right one is read', async () => {
  const server = await start((request, response) => {
    request.resume().once('end', () => response.end());
  });
  const half = 'POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 1000000\r\n\r\nhalf';
  const sockets = await openMany(server, 15, half);
  await expect.poll(() => openOnes(sockets).length).toBe(LIMITS.bodies);
  expect(openOnes(sockets)).toEqual(sockets.slice(-LIMITS.bodies));
  expect(await ask(server, { method: 'POST', headers: { 'content-length': 0 } })).toBe(200);
});

test('whole bodies that wait for their turn are none that are on their way', async () => {
  const held: (() => void)[] = [];
  const server = await start((_request, response) => {
    held.push(() => response.end());
  });
  const calls = Array.from({ length: 15 }, () => ask(server, { method: 'POST' }, 'whole'));
  await expect.poll(() => held.length).toBe(15);
  for (const release of held) release();
  expect(await Promise.all(calls)).toEqual(Array(15).fill(200));
});

test('who sends a thousand requests at a time is cut before any is worked on; a few are answered', async () => {
  let worked = 0;
  const server = await start((_request, response) => {
    worked += 1;
    response.end();
  });
  const one = 'GET / HTTP/1.1\r\nHost: a\r\n\r\n';
  const [flooding] = await openMany(server, 1, one.repeat(1_000));
  await expect.poll(() => flooding?.closed).toBe(true);
  expect(worked).toBe(0);
  await openMany(server, 1, one.repeat(5));
  await expect.poll(() => worked).toBe(5);
});

test('who never waits for a reply is cut as well', async () => {
  const server = await start(() => undefined);
  const [impatient] = await openMany(server, 1);
  for (let count = 0; count <= LIMITS.pipelined; count += 1) {
    impatient?.write('GET / HTTP/1.1\r\nHost: a\r\n\r\n');
    await new Promise(setImmediate);
  }
  await expect.poll(() => impatient?.closed).toBe(true);
});

test('many handshakes at once are all made, beside callers that say nothing', async () => {
  const server = await start(sayHello, await makeCertificate());
  const options = { host: HOST, port: server.address.port, rejectUnauthorized: false };
  const agent = new Agent({ keepAlive: true, maxSockets: 1 });
  onTestFinished(() => agent.destroy());
  const askSecurely = async (own: object = {}) => {
    const call = httpsRequest({ ...options, agent: false, ...own }).end();
    const [response] = (await once(call, 'response')) as [IncomingMessage];
    response.resume();
    await once(response, 'end');
    return response.statusCode;
  };
  expect(await askSecurely({ agent })).toBe(200);
  const silent = await openMany(server, 5);
  const many = await Promise.all(Array.from({ length: 15 }, () => askSecurely()));
  expect(many).toEqual(Array(15).fill(200));
  expect(await askSecurely({ agent })).toBe(200);
  expect(openOnes(silent).length).toBeLessThanOrEqual(5);
});

test("another member's Redis keeps its connection, whoever comes", async () => {
  const certificate = {
    own: await makePanelCertificate('a'.repeat(64), 1),
    authorities: await authoritiesOf(['a'.repeat(64)]),
  };
  const members = {
    readCertificate: () => Promise.resolve(certificate),
    answerReplica: (replica: Duplex) => void replica.pipe(replica),
  };
  const server = await startHttpServer(sayHello, { host: HOST, port: 0, tls: null }, members, LIMITS);
  onTestFinished(() => server.stop(0));
  const identity = { cert: certificate.own, key: certificate.own, ca: certificate.authorities };
  const replica = connectTls({
    host: HOST,
    port: server.address.port,
    servername: REDIS_NAME,
    checkServerIdentity: () => undefined,
    ...identity,
  });
  onTestFinished(() => void replica.destroy());
  replica.write('PING');
  expect(String(await once(replica, 'data'))).toBe('PING');
  await openMany(server, 100);
  replica.write('PONG');
  expect(String(await once(replica, 'data'))).toBe('PONG');
});
