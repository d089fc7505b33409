import { expect, test } from 'vitest';
import { probePeers } from '../peers/probe-peers.ts';
import { withAddress } from '../state/begin-and-end.ts';
import { withMainsEntry } from '../state/member-list.ts';
import { addressOfMain, hbaLinesFor } from '../state/membership.ts';
import { rowOfPeer } from '../status/status-nodes.ts';
import { membershipOf, peerOf } from '../testing/node-file.ts';
import { twoServersInMemory } from '../testing/two-servers.ts';
import { tellNewAddress } from './address-loop.ts';

test.each([
  ['a present', {}],
  ['an older', { main_address: undefined, sees: { members: [{ node_id: 1, answers: false, wal: false }] } }],
])('main tells its new address once to %s panel', async (_, reply) => {
  await using two = await twoServersInMemory({ main: { timelineHistory: () => ({ timeline: 1, forks: [] }) } });
  const { context } = two.main;
  const rows: unknown[] = [];
  Object.assign(context.rows, { patchNode: (_id: number, row: unknown) => rows.push(row) });
  Object.assign(context.rows, {
    listNodes: () => [1, 2].map((id) => ({ ...rowOfPeer(peerOf(id)), removed_at: null })),
  });
  Object.assign(context.redis, { pushMetric: () => undefined });
  await probePeers(context, context.ending);
  Object.assign(context.memory.probes.get(2)?.reply ?? {}, reply);
  await context.nodeFile.update((file) => withAddress(file, '192.0.2.9'));
  await tellNewAddress(context);
  await tellNewAddress(context);
  expect(rows).toMatchObject([{ address: '192.0.2.9' }]);
  expect(two.said.map(({ name }) => name)).toEqual(['announce']);
  expect(addressOfMain(two.second.context)).toBe('192.0.2.9');
});

test("main's former address leaves the secondary's pg_hba.conf", () => {
  const main = { ...peerOf(1), role: 'main', address: '192.0.2.1' } as const;
  const before = membershipOf({ node_id: 2, peers: [{ ...main, seen_address: main.address }, peerOf(2)] });
  const lines = hbaLinesFor(withMainsEntry(before, { ...main, address: '192.0.2.9' }), 'proxpanel').join();
  expect(lines).toContain('192.0.2.9/32');
  expect(lines).not.toContain('192.0.2.1/32');
});
