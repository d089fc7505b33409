import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { expect, test } from 'vitest';
import { letsIn } from './probe-upstream.ts';

const AUTHENTICATION_OK = Buffer.from([0x52, 0, 0, 0, 8, 0, 0, 0, 0]);
const READY_FOR_QUERY = Buffer.from([0x5a, 0, 0, 0, 5, 0x49]);

test('a PostgreSQL that accepts the login and then hangs holds nobody up', async () => {
  // It never closes its side.
  const server = createServer({ allowHalfOpen: true }, (socket) => {
    socket.once('data', () => socket.write(Buffer.concat([AUTHENTICATION_OK, READY_FOR_QUERY])));
    socket.on('error', () => undefined);
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  expect(await letsIn({ host: '127.0.0.1', port, user: 'somebody', database: 'postgres', ssl: false })).toBe(true);
  server.close();
}, 10_000);
