import { Fault } from '@proxpanel/contracts/fault';
import { expect, test } from 'vitest';
import type { NodeFilePort } from '../ports/ports.ts';
import type { OwnServer } from '../ports/own-server.ts';
import { ownEndpoints } from '../state/membership.ts';
import { membershipOf, peerOf, recordingLog, temporaryNodeFile } from '../testing/node-file.ts';
import { twoServersInMemory } from '../testing/two-servers.ts';
import { changeAddress } from './change-address.ts';

const own = { address: '192.0.2.1', apiUrl: 'http://192.0.2.1' } as OwnServer;
const peers = [peerOf(1), peerOf(2)];
/** @param atOldAddress the fault of a call to the present address. null: this server answers there. */
function change(
  nodeFile: NodeFilePort,
  address: string,
  urls = [own.apiUrl],
  atOldAddress: Fault['code'] | null = 'MAIN_TIMEOUT',
) {
  const call = () => (atOldAddress === null ? Promise.resolve({}) : Promise.reject(new Fault(atOldAddress, 'No.')));
  const ports = { network: { ownUrls: () => urls }, peers: { call }, clock: { timeout: () => AbortSignal.abort() } };
  return changeAddress(
    { nodeFile, own, log: recordingLog(), memory: { positions: null }, ...ports } as never,
    address,
    'admin',
  );
}

test.each([
  ['a main without other members', membershipOf({ peers: [peerOf(1)] })],
  ['a secondary', membershipOf({ peers, main_node_id: 2 })],
  ['the main of a disbanded cluster', membershipOf({ peers, is_active: false })],
  ['a standalone server', null],
])('%s takes another address', async (_name, membership) => {
  await using temporary = await temporaryNodeFile(membership);
  const nodeFile = temporary.file;
  await change(nodeFile, '192.0.2.9');
  expect(ownEndpoints({ nodeFile, own })).toMatchObject({ address: '192.0.2.9', api_url: 'http://192.0.2.9' });
  await expect(change(nodeFile, '192.0.2.9:80')).rejects.toMatchObject({ code: 'INVALID_REQUEST' });
});

test('a main that others follow accepts only the address that it has', async () => {
  await using temporary = await temporaryNodeFile(membershipOf({ peers }));
  await change(temporary.file, own.address);
  await expect(change(temporary.file, '192.0.2.9')).rejects.toThrow('follow this one at 192.0.2.1');
  expect(temporary.file.get().address).toBeNull();
});

test("a secondary does not take main's address", async () => {
  await using temporary = await temporaryNodeFile(membershipOf({ peers, main_node_id: 2 }));
  await expect(change(temporary.file, peerOf(2).address)).rejects.toThrow('address of another member');
});

test('a main takes a new address once nothing answers at its old one', async () => {
  await using temporary = await temporaryNodeFile(membershipOf({ peers }));
  const urls = ['http://192.0.2.9'];
  for (const answer of [null, 'COPIED_SERVER'] as const)
    await expect(change(temporary.file, '192.0.2.9', urls, answer)).rejects.toMatchObject({ code: 'NOT_AVAILABLE' });
  await change(temporary.file, '192.0.2.9', urls);
  expect(temporary.file.get().address).toBe('192.0.2.9');
});

test('a main behind NAT, which cannot call itself, keeps its address while WAL flows', async () => {
  await using two = await twoServersInMemory();
  const { context, clock } = two.main;
  Object.assign(context, { network: { ownUrls: () => [] } });
  await expect(changeAddress(context, '192.0.2.9', 'admin')).rejects.toMatchObject({ code: 'NOT_AVAILABLE' });
  clock.startTimer(1_000, () => Object.assign(context.memory, { positions: null }));
  await changeAddress(context, '192.0.2.9', 'admin');
  expect(context.nodeFile.get().address).toBe('192.0.2.9');
});
