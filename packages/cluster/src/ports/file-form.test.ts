import { expect, test } from 'vitest';
import { membershipOf } from '../testing/node-file.ts';
import type { Fence } from './fence-schema.ts';
import { fileForm } from './file-form.ts';
import type { Handover } from './handover-schema.ts';
import { nodeFileSchema, type Membership } from './node-file.ts';
import { firstFile } from './shared-node-file.ts';

const change = {
  operation_id: 'aaaaaaaa-0000-4000-8000-000000000000',
  candidate_node_id: 2,
  term: 3,
};
const until = { boot_id: 'boot', boot_ms: 10_000 };
const shut = { ...change, side: 'main', way: 'stop', own_timeline: 4 } as const;
const handovers: Handover[] = [
  { ...shut, state: 'shutting', good_until: null },
  { ...shut, state: 'granted', good_until: until },
  { ...shut, state: 'rolled_back', good_until: until },
  { ...change, side: 'candidate', state: 'asked', good_until: until },
  { ...change, side: 'candidate', state: 'discarded' },
];
const cause = { at: '2026-01-01T00:00:00.000Z', reason: 'Two mains.', term: 3 };
const fences: Fence[] = [
  { kind: 'superseded', ...cause },
  { kind: 'equal_term', is_told: true, ...cause },
  { kind: 'ordered', ...cause },
];

const fresh = firstFile('bbbbbbbb-0000-4000-8000-000000000000');
const written = (changes: Partial<Membership>) => fileForm({ ...fresh, membership: membershipOf(changes) }).membership;
const read = (membership: unknown) => nodeFileSchema.parse({ ...fresh, membership }).membership;

test('what is written is read again as it was', () => {
  for (const handover of handovers) expect(read(written({ handover }))?.handover).toEqual(handover);
  for (const fence of fences) expect(read(written({ fence }))?.fence).toEqual(fence);
});

test('an older version of the panel finds all fields that it needs', () => {
  const older = ['way', 'last_lsn', 'last_is_checkpoint', 'good_until'];
  for (const handover of handovers) {
    for (const name of older) expect(written({ handover })?.handover).toHaveProperty(name);
  }
  expect(fences.map((fence) => written({ fence })?.fence)).toMatchObject([
    { equal_term: false, ordered: false },
    { equal_term: true, ordered: false },
    { equal_term: false, ordered: true },
  ]);
  expect([written({ node_id: 1 })?.role, written({ node_id: 2 })?.role]).toEqual(['main', 'secondary']);
});

test('safety.md#grant: a change that was given up sets no deadline for a later promotion', () => {
  // Older versions kept the deadline in the file.
  const discarded = { ...change, side: 'candidate', state: 'discarded', way: null, last_lsn: '0/1', good_until: until };
  expect(read({ ...written({}), handover: discarded })?.handover).toEqual(handovers.at(-1));
});

test('safety.md#standings: a server that was compared and has diverged is no longer unproved', () => {
  const unproved = { since: cause.at, reason: 'It took writes.', took_writes: true };
  const divergence = {
    at: cause.at,
    code: 'past_fork',
    reason: 'It holds other rows.',
    repair: 'rewind',
    own_term: 1,
    own_timeline: 1,
    own_last_lsn: '0/2',
    own_promotion_ids: [],
    fork_lsn: '0/1',
    bytes_past_fork: 1,
    main_node_id: 1,
    main_term: 3,
    main_promotion_ids: [],
    rows_since_fork: [],
  };
  expect(read({ ...written({}), unproved })).toMatchObject({ divergence: null, unproved });
  expect(read({ ...written({}), unproved, divergence })).toMatchObject({ divergence, unproved: null });
});
