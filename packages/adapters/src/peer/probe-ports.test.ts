/** Tests which answers at a port count as PostgreSQL or Redis (docs/joining.md#test-connection). */
import { once } from 'node:events';
import { createServer, Socket } from 'node:net';
import { expect, test, vi } from 'vitest';
import { testClock } from '@proxpanel/cluster/testing/test-clock';
import { createPortProbes } from './probe-ports.ts';
import { listenInTest, untilClosed } from './testing/test-peer-server.ts';
import { stopTimers, untilNoTimer } from './testing/test-timers.ts';

/** Begins a probe. Returns the server's end of the connection, which has got the question. */
async function knock(name: 'postgresAnswers' | 'postgresHandshake' | 'redisAnswers') {
  const { port, next } = await listenInTest(createServer());
  const time = { ms: 100 };
  using connect = vi.spyOn(Socket.prototype, 'connect');
  const probes = createPortProbes(testClock({ steadyMs: () => time.ms }));
  const result: Promise<unknown> = probes[name]('127.0.0.1', port).catch((error: unknown) => error);
  const socket = await next();
  await once(socket, 'data');
  return { result, socket, time, own: connect.mock.contexts[0] as Socket };
}

test.each([
  ['postgresAnswers', 'SSH-2.0-OpenSSH\r\n'],
  ['postgresAnswers', 'E'],
  ['redisAnswers', '220-SMTP ready\r\n'],
  ['redisAnswers', 'x'.repeat(4_096)],
] as const)('%s is not fooled by another program (%#)', async (name, text) => {
  const { result, socket } = await knock(name);
  socket.write(text);
  expect(await result).toMatchObject({ code: 'BAD_REPLY' });
});

test('an answer of Redis may come in pieces, and the probe leaves neither a connection nor a timer', async () => {
  stopTimers();
  const { result, socket, time, own } = await knock('redisAnswers');
  socket.write('-');
  await once(own, 'data');
  time.ms += 7;
  socket.write('NOAUTH\r\n');
  expect(await result).toEqual({ roundTripMs: 7 });
  await untilClosed(socket);
  await untilNoTimer();
});

test('a PostgreSQL without TLS needs no handshake', async () => {
  const { result, socket } = await knock('postgresHandshake');
  socket.write('N');
  expect(await result).toBeUndefined();
});

test.each([
  ['refuses the handshake has answered', (socket: Socket) => socket.write('no TLS record'), undefined],
  ['is cut off in the handshake has not', (socket: Socket) => socket.resetAndDestroy(), expect.any(Error) as unknown],
])('a PostgreSQL that %s', async (_, answer, outcome) => {
  const { result, socket } = await knock('postgresHandshake');
  socket.write('S');
  await once(socket, 'data');
  answer(socket);
  expect(await result).toEqual(outcome);
});
