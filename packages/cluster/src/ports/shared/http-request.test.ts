import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { expect, onTestFinished, test, vi } from 'vitest';
import { createAgents, destroyAgents, sendHttp } from './http-request.ts';

test.each(['after', 'before'])('a large body is sent whole and in pieces, with the reply %s its end', async (when) => {
  const received = Promise.withResolvers<Buffer>();
  await using server = createServer((request, response) => {
    received.resolve(buffer(request).finally(() => response.end()));
    if (when === 'before') response.end();
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const agents = createAgents(1);
  onTestFinished(() => destroyAgents(agents));
  const body = randomBytes(20_500_000);
  const sent = { method: 'POST', headers: {}, body, signal: AbortSignal.timeout(50_000) };
  const { port } = server.address() as AddressInfo;
  let write;

  const reply = await sendHttp(new URL(`http://127.0.0.1:${String(port)}`), agents, sent, (request) => {
    write = vi.spyOn(request, 'write');
  });
  await buffer(reply);

  expect(body.equals(await received.promise)).toBe(true);
  expect(write).toHaveBeenCalledTimes(20);
});
