import type { PeerStatusReply } from '@proxpanel/contracts/cluster/peer';
import { expect, test } from 'vitest';
import { seenByMain } from '../testing/seen-cluster.ts';
import { takesWrites } from './status-nodes.ts';

/** What main says of its secondary. */
const ofSecondary = (reply: Partial<PeerStatusReply>) => {
  const { context, membership } = seenByMain([reply]);
  return takesWrites(context, membership, 2);
};

test('a secondary that somebody promoted by hand takes writes, although its panel refuses them', () => {
  const role = { effective_role: 'secondary', gate_open: false } as const;
  expect(ofSecondary({ ...role, database_state: 'writable', standing: 'fenced' })).toBe(true);
  expect(ofSecondary({ ...role, database_state: 'recovery', standing: 'fenced' })).toBe(false);
});

test('the old database of a server that has just joined does not count', () => {
  expect(ofSecondary({ database_state: 'writable', standing: 'following' })).toBe(false);
});

test('a server that does not answer may take writes or not', () => {
  const { context, membership } = seenByMain();
  const probe = context.memory.probes.get(2);
  if (probe !== undefined) context.memory.probes.set(2, { ...probe, lastFailedAtMs: 1 });
  expect(takesWrites(context, membership, 2)).toBeNull();
});
