import { expect, test } from 'vitest';
import { Fault } from '@proxpanel/contracts/fault';
import { membershipOf, peerOf } from '../testing/node-file.ts';
import { createClusterMemory } from '../loops/cluster-context.ts';
import type { ObservingContext } from './context.ts';
import { knownWitnesses, readCandidates } from './witness-addresses.ts';

const { settings } = membershipOf();
const peers = [peerOf(1), { ...peerOf(2), address: '2001:DB8::2' }];
const membership = membershipOf({ peers, member_urls: { 2: ['http://198.51.100.2:80'] } });

function contextWith(routerAddresses: () => Promise<string[]>) {
  const network = { gateways: () => Promise.resolve(['192.0.2.1']) };
  return { memory: createClusterMemory(), panelFacts: { routerAddresses }, network } as unknown as ObservingContext;
}

test('candidates are the gateway and each router that is one other machine', async () => {
  const members = ['198.51.100.2', '2001:db8:0::2'];
  const noMachines = ['10.0.0.0/8', '127.0.0.1', '::1', '0.0.0.0', '224.0.0.1', 'tower', '10.1'];
  const routers = ['192.0.2.1', '192.0.2.7/32', '2001:DB8:0::7/128', '2001:db8::/32', ...members, ...noMachines];
  const context = contextWith(() => Promise.resolve(routers));
  expect(await readCandidates(context, membership)).toEqual(['192.0.2.1', '192.0.2.7', '2001:db8::7']);
});

test('the last list of routers serves while the database is down', async () => {
  const answers = [Promise.resolve(['192.0.2.7'])];
  const context = contextWith(() => answers.pop() ?? Promise.reject(new Fault('DATABASE_DOWN', 'It is down.')));
  await readCandidates(context, membership);
  expect(await readCandidates(context, membership)).toEqual(['192.0.2.1', '192.0.2.7']);
});

test("an admin's list replaces gateway, routers and the witnesses so far", async () => {
  const chosen = {
    ...membership,
    witnesses: ['192.0.2.1', '192.0.2.9'],
    settings: { ...settings, witness_addresses: ['192.0.2.9', '192.0.2.10'] },
  };
  const context = contextWith(() => Promise.resolve(['192.0.2.7']));
  expect(await readCandidates(context, chosen)).toEqual(['192.0.2.9', '192.0.2.10']);
  expect(knownWitnesses(chosen)).toEqual(['192.0.2.9']);
});
