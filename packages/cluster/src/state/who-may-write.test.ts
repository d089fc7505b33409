import { expect, test } from 'vitest';
import { membershipOf, peerOf } from '../testing/node-file.ts';
import { rolledBackAfterGrant, rolledBackBeforeGrant, withUnknownDiscarded } from './handover.ts';
import { withDurability, withMainFenced, withPromise } from './who-may-write.ts';

const secondary = membershipOf({ node_id: 2, term: 3 });
const promise = { boot_id: 'now', boot_ms: 10_000, to_node_id: 1, term: 3 };

test('safety.md#arbiter-away: a shorter promise does not end a longer one, unless the machine was restarted', () => {
  const promised = withPromise(secondary, promise);
  expect(withPromise(promised, { ...promise, boot_ms: 9_000 }).promise).toEqual(promise);
  expect(withPromise(promised, { ...promise, duration_ms: 7 }).promise?.duration_ms).toBe(7);
  expect(withPromise(promised, { ...promise, boot_ms: 11_000 }).promise?.boot_ms).toBe(11_000);
  expect(withPromise(promised, { ...promise, boot_id: 'next', boot_ms: 5 }).promise).toMatchObject({ boot_ms: 5 });
});

test('safety.md#durability: without a standby, commits wait for nobody', () => {
  const since = '2026-01-01T00:00:00.000Z';
  expect(withDurability(secondary, [2, 3], since).durability).toEqual({ state: 'sync', node_ids: [2, 3], since });
  expect(withDurability(secondary, [], since).durability).toEqual({ state: 'async', node_ids: [], since });
});

test('safety.md#grant: an unknown role change is discarded, but never in place of one that is open', () => {
  const discarded = withUnknownDiscarded(secondary, 'a');
  expect(discarded.handover).toMatchObject({ operation_id: 'a', side: 'candidate', state: 'discarded' });
  expect(withUnknownDiscarded(discarded, 'b').handover?.operation_id).toBe('b');
  const change = { operation_id: 'a', candidate_node_id: 2, term: 4, side: 'candidate' } as const;
  const open = {
    ...secondary,
    handover: { ...change, state: 'asked', good_until: { boot_id: 'now', boot_ms: 1 } },
  } as const;
  expect(withUnknownDiscarded(open, 'b')).toBe(open);
});

test('safety.md#fence: a main is fenced for a term that is not older than its own, and a secondary never', () => {
  const main = membershipOf({ term: 3, peers: [peerOf(1), peerOf(2)] });
  const fencedBy = (term: number, hasLease: boolean) =>
    withMainFenced(
      main,
      { term, mainNodeId: 2 },
      { at: '2026-01-01T00:00:00.000Z', reason: 'Another main.', hasLease },
    );
  expect(fencedBy(4, false)).toMatchObject({ main_node_id: 2, term: 4, fence: { kind: 'superseded', term: 4 } });
  expect(fencedBy(3, false).fence?.kind).toBe('equal_term');
  expect(fencedBy(3, true).fence?.kind).toBe('superseded');
  expect(fencedBy(2, false)).toBe(main);
  const met = { term: 4, mainNodeId: 1 };
  expect(withMainFenced(secondary, met, { at: '', reason: '', hasLease: false })).toBe(secondary);
});

test('safety.md#grant: main rolls a change back in one way before the grant, and in another way after it', () => {
  const change = { operation_id: 'a', candidate_node_id: 2, term: 3, side: 'main', way: 'stop' } as const;
  const shutting = { ...change, state: 'shutting', own_timeline: 1, good_until: null } as const;
  const granted = { ...shutting, state: 'granted' } as const;
  const main = membershipOf({ term: 3 });
  expect(rolledBackBeforeGrant(shutting)).toEqual({ handover: { ...shutting, state: 'rolled_back' } });
  expect(rolledBackBeforeGrant(granted)).toBeNull();
  expect(rolledBackAfterGrant(shutting, main, false)).toBeNull();
  expect(rolledBackAfterGrant(granted, main, false)).toMatchObject({ handover: { state: 'rolled_back' }, term: 4 });
  expect(rolledBackAfterGrant(granted, main, true)?.term).toBe(3);
});
