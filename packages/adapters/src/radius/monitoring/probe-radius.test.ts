import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import radius from 'radius';
import { expect, test } from 'vitest';
import { probeRadius } from './probe-radius.ts';

test('neither noise, a Reject nor an Accept with another secret counts as an answer', async () => {
  await using other = createSocket('udp4');
  let requests = 0;
  other.on('message', (request, { port, address }) => {
    requests += 1;
    const secret = 'proxpanel-local-probe';
    const packet = radius.decode({ packet: request, secret });
    const reply = (code: string, signedWith: string): Buffer =>
      radius.encode_response({ packet, code, secret: signedWith, attributes: [['Reply-Message', 'answering']] });
    for (const each of [Buffer.from('?'), reply('Access-Reject', secret), reply('Access-Accept', 'another')]) {
      other.send(each, port, address);
    }
  });
  const listening = once(other, 'listening');
  other.bind(0, '127.0.0.1');
  await listening;
  expect(await probeRadius(other.address().port, new AbortController().signal)).toBe('silent');
  expect(requests).toBe(3);
}, 30_000);
