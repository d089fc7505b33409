import { createSocket } from 'node:dgram';
import { Resolver } from 'node:dns/promises';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { type AddressInfo, createServer as createPlainServer, type Server } from 'node:net';
import { createServer } from 'node:tls';
import { makePanelCertificate } from '@proxpanel/cluster/ports/shared/certificates/cluster-certificates';
import { newSecret } from '@proxpanel/cluster/testing/node-file';
import { expect, onTestFinished, test, vi } from 'vitest';
import { makeCertificate } from '../testing/certificate.ts';
import { createOutsideView } from './probe-public-url.ts';
import { listenInTest } from './testing/test-peer-server.ts';
import { stopTimers, untilNoTimer } from './testing/test-timers.ts';

async function listening(server: Server): Promise<number> {
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => void server.close());
  return (server.address() as AddressInfo).port;
}

/** A DNS server on this machine. It knows one name with the IPv4 address 10.0.0.2. It never answers for `silent.example`. */
async function aDnsServer(): Promise<string> {
  const socket = createSocket('udp4');
  socket.on('message', (query, from) => {
    const name = query.toString('latin1');
    if (name.includes('silent')) return;
    const isKnown = name.includes('panel');
    const isIpv4 = query.readUInt16BE(query.indexOf(0, 12) + 1) === 1;
    const question = query.subarray(12, query.indexOf(0, 12) + 5);
    const header = Buffer.from([0, 0, 0x81, isKnown ? 0x80 : 0x83, 0, 1, 0, isKnown && isIpv4 ? 1 : 0, 0, 0, 0, 0]);
    query.copy(header, 0, 0, 2);
    const record = Buffer.from([0xc0, 12, 0, 1, 0, 1, 0, 0, 0, 60, 0, 4, 10, 0, 0, 2]);
    socket.send(Buffer.concat([header, question, ...(isKnown && isIpv4 ? [record] : [])]), from.port, from.address);
  });
  socket.bind(0, '127.0.0.1');
  await once(socket, 'listening');
  onTestFinished(() => void socket.close());
  return `127.0.0.1:${String(socket.address().port)}`;
}

test('a name leads to its addresses, or it is said why to none', async () => {
  const outside = createOutsideView({ dnsServers: [await aDnsServer()], timeoutMs: 300 });
  expect(await outside.addressesOf('panel.example')).toEqual({ addresses: ['10.0.0.2'], fault: null });
  expect(await outside.addressesOf('other.example')).toEqual({ addresses: [], fault: 'DNS does not know it.' });
  expect(await outside.addressesOf('silent.example')).toEqual({ addresses: [], fault: 'DNS does not answer.' });
});

test('several silent DNS servers do not add up their times', async () => {
  const dnsServers = await Promise.all(Array.from({ length: 6 }, aDnsServer));
  stopTimers();
  // The resolver has a clock of its own. Its time-outs outlast this test, so only the deadline can end the look-up.
  const found = createOutsideView({ dnsServers, timeoutMs: 600_000 }).addressesOf('silent.example');
  vi.advanceTimersByTime(2.5 * 600_000);
  expect(await found).toEqual({ addresses: [], fault: 'DNS does not answer.' });
});

test('a certificate is read, though nobody has signed it, and compared with the name', async () => {
  const { certPath, keyPath } = await makeCertificate();
  const port = await listening(createServer({ cert: await readFile(certPath), key: await readFile(keyPath) }));
  const outside = createOutsideView();
  const found = await outside.certificateAt('127.0.0.1', port, 'localhost');
  expect(found?.isForName).toBe(true);
  expect(Date.parse(found?.endsAt ?? '')).toBeGreaterThan(Date.now());
  expect(found?.lifeMs).toBeGreaterThan(0);
  expect(await outside.certificateAt('127.0.0.1', port, 'panel.example')).toMatchObject({ isForName: false });
  expect(await outside.certificateAt('127.0.0.1', port, null)).toMatchObject({ isForName: null });
});

test('where no https is answered, there is no certificate, and nobody waits for long', async () => {
  const outside = createOutsideView({ timeoutMs: 100 });
  const silent = await listening(createPlainServer());
  const other = await listening(createPlainServer((socket) => void socket.end('SSH-2.0')));
  expect(await outside.certificateAt('127.0.0.1', silent, null)).toBeNull();
  expect(await outside.certificateAt('127.0.0.1', other, null)).toBeNull();
  expect(await outside.certificateAt('127.0.0.1', 1, null)).toBeNull();
});

test('a name does not count as unknown while one of its two questions has no answer, for which it waits 2.5 times as long', async () => {
  stopTimers();
  const failure = (code: string) => Object.assign(new Error(code), { code });
  const slow = Promise.withResolvers<never>();
  using _four = vi.spyOn(Resolver.prototype, 'resolve4').mockRejectedValue(failure('ENODATA'));
  using _six = vi.spyOn(Resolver.prototype, 'resolve6').mockReturnValue(slow.promise);
  using cancel = vi.spyOn(Resolver.prototype, 'cancel');
  const found = createOutsideView({ timeoutMs: 1_000 }).addressesOf('panel.example');
  vi.advanceTimersByTime(2_499);
  slow.reject(failure('ETIMEOUT'));
  expect(await found).toEqual({ addresses: [], fault: 'DNS does not answer.' });
  expect([cancel.mock.calls, vi.getTimerCount()]).toEqual([[], 0]);
});

const pem = await makePanelCertificate(newSecret(), 1);

test('a server with several certificates is told the name, may be slow, and the look leaves nothing open', async () => {
  stopTimers();
  const names: string[] = [];
  const SNICallback = (name: string, done: (error: null) => void) => {
    names.push(name);
    vi.advanceTimersByTime(1_999);
    done(null);
  };
  const { port } = await listenInTest(createServer({ cert: pem, key: pem, SNICallback }));
  expect(
    await createOutsideView({ timeoutMs: 1_000 }).certificateAt('127.0.0.1', port, 'panel.example'),
  ).not.toBeNull();
  expect(names).toEqual(['panel.example']);
  await untilNoTimer();
});

test('a port that refuses the connection does not end the panel', async () => {
  const onCrash = vi.fn<() => void>();
  process.on('uncaughtException', onCrash);
  onTestFinished(() => void process.off('uncaughtException', onCrash));
  expect(await createOutsideView().certificateAt('127.0.0.1', 1, null)).toBeNull();
  expect(onCrash).not.toHaveBeenCalled();
});
