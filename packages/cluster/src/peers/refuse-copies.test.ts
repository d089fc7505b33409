import { expect, test } from 'vitest';
import { Fault } from '@proxpanel/contracts/fault';
import { membershipOf, peerOf, recordingLog, temporaryNodeFile } from '../testing/node-file.ts';
import { createClusterMemory, type ClusterContext } from '../loops/cluster-context.ts';
import type { ProbeMemory } from '../state/context.ts';
import type { PeerAuthPort, VerifiedPeer } from '../ports/peer-ports.ts';
import { withCopyCheck } from './refuse-copies.ts';

interface Seen {
  /**
   * The start id of the panel that answered the last probe of main's address; each start of a panel has its own id. Null:
   * nobody answered; undefined: no probe yet.
   */
  readonly probed: string | null | undefined;
  /** The start id of the panel that answers at main's address now; null: nobody answers. */
  readonly living: string | null;
  /** The last probe of main failed. */
  readonly isSilent?: boolean;
  /** The error with which the call fails. */
  readonly fault?: Error;
}

/** Returns how node 2, a secondary, treats a signed call of node `nodeId`: "taken", or the code of the refusal. */
async function callAs(
  nodeId: number | null,
  startId: string | null,
  { probed, living, isSilent = probed === null, fault = new Fault('MAIN_UNREACHABLE', 'Nobody answers.') }: Seen,
  isMember = true,
): Promise<string> {
  const peers = [peerOf(1), peerOf(2)];
  await using temporary = await temporaryNodeFile(isMember ? membershipOf({ node_id: 2, peers }) : null);
  const memory = createClusterMemory();
  const reply = { start_id: probed ?? undefined };
  if (probed !== undefined) {
    memory.probes.set(1, { reply, lastFailedAtMs: isSilent ? 1 : null } as unknown as ProbeMemory);
  }
  const call = () => (living === null ? Promise.reject(fault) : Promise.resolve({ body: { start_id: living } }));
  const context = { memory, log: recordingLog(), nodeFile: temporary.file, own: { startId: 'own' }, peers: { call } };
  const caller = { nodeId, startId } as VerifiedPeer;
  const door = { verify: () => Promise.resolve(caller) } as unknown as PeerAuthPort;
  const request = { token: '', method: 'GET', path: '/', body: new Uint8Array(), remoteAddress: '192.0.2.9' };
  return await withCopyCheck(door, context as unknown as ClusterContext)
    .verify(request)
    .then(
      () => 'taken',
      (error: Fault) => error.code,
    );
}

test.each([
  ['main itself', 'first', { probed: 'first', living: 'first' }],
  ['main itself, whose panel starts anew at this moment', 'first', { probed: 'first', living: 'second' }],
  [
    'a machine restored elsewhere, while main is silent',
    'second',
    { probed: 'first', living: 'first', isSilent: true },
  ],
  ["main's panel, started anew since it was probed", 'second', { probed: 'first', living: 'second' }],
  ['a machine restored elsewhere, when main has been silent', 'second', { probed: null, living: null }],
  ['the same, just after main has fallen silent', 'second', { probed: 'first', living: null }],
  ['anybody, before main was probed', 'second', { probed: undefined, living: 'first' }],
  ['an older panel, which has no such id', null, { probed: 'first', living: 'first' }],
])('safety.md#copies: taken: %s', async (_who, startId, seen) => {
  expect(await callAs(1, startId, seen)).toBe('taken');
});

test('safety.md#copies: refused: whoever calls by the name of a member while another start of it answers at its address', async () => {
  expect(await callAs(1, 'copied', { probed: 'first', living: 'first' })).toBe('COPIED_SERVER');
  // Main's panel has restarted between the probe and this call. The copy's start id is neither the old one nor the new one.
  expect(await callAs(1, 'copied', { probed: 'first', living: 'second' })).toBe('COPIED_SERVER');
});

test('safety.md#copies: a server refuses its own name from anybody but itself', async () => {
  const seen = { probed: undefined, living: null };
  expect(await callAs(2, 'own', seen)).toBe('taken');
  expect(await callAs(2, 'copied', seen)).toBe('COPIED_SERVER');
});

test('safety.md#copies: a caller who is no member, or whom nobody can name, is left to the other checks', async () => {
  const seen = { probed: undefined, living: null };
  expect(await callAs(9, 'copied', seen)).toBe('taken');
  expect(await callAs(null, 'copied', seen)).toBe('taken');
  expect(await callAs(1, 'copied', seen, false)).toBe('taken');
});

test('safety.md#copies: a fault of the program lets no copy in', async () => {
  expect(await callAs(1, 'copy', { probed: 'true', living: null, fault: new TypeError('A bug.') })).not.toBe('taken');
});
