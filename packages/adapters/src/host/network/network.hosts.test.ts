/** What counts as a witness's answer, on virtual hosts. The adapter runs in a program of its own on one of them. */
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { runChecked } from '@proxpanel/testbed/command';
import type { Host } from '@proxpanel/testbed/hosts';
import { createTestbed, type Testbed } from '@proxpanel/testbed/testbed';

let testbed: Testbed;
let server: Host;
let plain: Host;
let firewalled: Host;

beforeAll(async () => {
  testbed = await createTestbed({ mode: 'hosts' });
  server = await testbed.network.addHost('server');
  plain = await testbed.network.addHost('plain');
  firewalled = await testbed.network.addHost('firewalled');
  for (const port of [80, 443]) await firewalled.setPortCut(port, true);
  await server.setGateway(plain);
});

afterAll(() => testbed.dispose());

/** Evaluates `call` on the server's host, as a user without any capability. */
async function onServer(call: string) {
  const place = { host: '0.0.0.0', port: 8080, tls: null, nodeAddress: server.address };
  const program = `import { createNetwork } from '${join(import.meta.dirname, 'network.ts')}';
    import { localAddressTowards } from '${join(import.meta.dirname, '../../peer/local-address.ts')}';
    process.setgid(65534); process.setuid(65534);
    console.log(JSON.stringify(await createNetwork(${JSON.stringify(place)}, localAddressTowards).${call}));`;
  const { stdout } = await runChecked(server.wrap([process.execPath, '--input-type=module', '--eval', program]));
  return JSON.parse(stdout) as unknown;
}

const answering = (...addresses: string[]) => onServer(`answering(${JSON.stringify(addresses)}, AbortSignal.any([]))`);

test('it finds the gateway and its own addresses', async () => {
  expect(await onServer('gateways()')).toEqual([plain.address]);
  expect(await onServer('ownUrls()')).toEqual(
    [server.address, server.managementAddress].map((ip) => `http://${ip}:8080`),
  );
});

test('a refused connection is an answer, and so is a ping where the system allows it', async () => {
  expect(await onServer('mayPing()')).toBe(false);
  expect(await answering(firewalled.address, plain.address)).toEqual([plain.address]);
  await server.allowPing();
  expect(await onServer('mayPing()')).toBe(true);
  expect(await answering(firewalled.address, plain.address)).toEqual([firewalled.address, plain.address]);
});

test('IPv6 works, also at a link-local address', async () => {
  await server.allowPing();
  const add = (host: Host, address: string) =>
    runChecked(host.wrap(['ip', 'address', 'add', address, 'dev', 'eth0', 'nodad']));
  await Promise.all([add(server, 'fd00::1/64'), add(server, 'fe80::1/64')]);
  await Promise.all([add(firewalled, 'fd00::2/64'), add(firewalled, 'fe80::2/64')]);
  expect(await answering('fd00::1', 'fd00::2', 'fe80::2%eth0')).toEqual(['fd00::2', 'fe80::2%eth0']);
});

test("without a cable nothing answers, not even the machine's own addresses", async () => {
  await server.setCableCut(true);
  expect(await answering(plain.address, firewalled.address, server.address, server.managementAddress)).toEqual([]);
});
