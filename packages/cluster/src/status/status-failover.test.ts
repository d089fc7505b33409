/** When a server says that confirmed sales are safe (docs/verdict.md#confirmed-sales). */
import type { PeerStatusReply } from '@proxpanel/contracts/cluster/peer';
import { expect, test } from 'vitest';
import type { WalPositions } from '../ports/postgres-ports.ts';
import { membershipOf, peerOf } from '../testing/node-file.ts';
import { mainsPositions, NOW_MS, seenByMain } from '../testing/seen-cluster.ts';
import { readDurability } from './status-failover.ts';
import { readHealth } from './status-verdict.ts';

test.each([
  ['safe', true],
  ['unproved', false],
  ['alone', false],
] as const)('main in the state %s promises confirmed sales: %s', (state, isSafe) => {
  const { context, membership } = seenByMain();
  context.memory.copyWaits.state = state;
  const { verdict, answers, conditions } = readHealth(context);
  expect(verdict.sentence.endsWith(' with all confirmed sales.')).toBe(isSafe);
  expect(answers[0]?.answer).toBe(isSafe ? 'Yes, but no confirmed sale' : 'Yes, the newest writes');
  expect(readDurability(context, membership).confirmed_writes_safe).toBe(isSafe);
  // Going on alone is no condition, so it sends no alert.
  expect([verdict.code, conditions.filter(({ severity }) => severity !== 'info')]).toEqual(['protected', []]);
});

test('main promises nothing once no secondary streams', () => {
  const { context, membership } = seenByMain();
  context.memory.copyWaits.state = 'safe';
  context.memory.positions = mainsPositions({ senders: [] });
  expect(readDurability(context, membership).confirmed_writes_safe).toBe(false);
});

interface Heard {
  readonly reply?: Partial<PeerStatusReply>;
  readonly failedAtMs?: number;
  readonly streams?: boolean;
}

test.each<[string, Heard, boolean | undefined]>([
  ['main waits', {}, true],
  ['main goes on alone', { reply: { confirmed_writes_safe: false } }, false],
  ['main has an older version', { reply: { confirmed_writes_safe: undefined } }, undefined],
  ['main is silent', { failedAtMs: NOW_MS }, undefined],
  ['no WAL arrives', { streams: false }, undefined],
  ['the reply is of another term', { reply: { term: 0 } }, undefined],
])('a secondary when %s', (_name, { reply, failedAtMs = null, streams = true }, isSafe) => {
  const { context } = seenByMain();
  const membership = membershipOf({ node_id: 2, peers: [peerOf(1), peerOf(2)] });
  const said = { role: 'main', term: membership.term, confirmed_writes_safe: true, ...reply } as PeerStatusReply;
  context.memory.probes.set(1, { lastGoodAtMs: NOW_MS, lastFailedAtMs: failedAtMs, lastFailure: null, reply: said });
  const receiver = streams
    ? ({ status: 'streaming', lastMessageAgeMs: 0, timeoutMs: 5_000 } as WalPositions['receiver'])
    : null;
  context.memory.positions = mainsPositions({ inRecovery: true, senders: [], receiver });
  expect(readDurability(context, membership).confirmed_writes_safe).toBe(isSafe);
});
