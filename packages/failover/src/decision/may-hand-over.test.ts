/** Which secondary main gives its role to when its PostgreSQL is dead (docs/safety.md#database-down). */
import { expect, test } from 'vitest';
import type { PeerFacts } from './observation.ts';
import { asMain, follower, MAINS_END, NOW_MS, type Changes } from '../testing/test-observation.ts';

/** Returns the node to which main hands over. null: to nobody. */
function heir({ database, ...changes }: Changes): number | null {
  const { actions, rules } = asMain({
    ...changes,
    database: { state: 'down', sinceMs: NOW_MS - 3_000, refusesConnections: true, ...database },
  });
  const [action] = actions;
  // Without a target, main must not say that somebody takes over.
  expect(rules[0]).toBe(action?.kind === 'hand_over' ? 26 : 27);
  return action?.kind === 'hand_over' ? action.toNodeId : null;
}

const [two, three] = [follower, { ...follower, nodeId: 3 }];

test.each<readonly [what: string, peer: Partial<PeerFacts>, expected: number | null]>([
  ['that was heard within two leases', { heardMs: NOW_MS - 19_999 }, 2],
  ['that was heard earlier', { heardMs: NOW_MS - 20_000 }, null],
  ['that was never heard', { heardMs: null }, null],
  ['that says that something blocks it', { mayTakeOver: false }, null],
  ['that does not say whether something blocks it', { mayTakeOver: null }, 2],
  ['whose version is not known', { version: null }, null],
  ['that has not said what it received', { receivedLsn: null }, null],
])('to one %s: %s', (_what, peer, expected) => {
  expect(heir({ peer })).toBe(expected);
});

test('a PostgreSQL that has been starting for long counts as dead, although it does not refuse connections', () => {
  expect(heir({ database: { state: 'starting', sinceMs: NOW_MS - 15_000, refusesConnections: false } })).toBe(2);
});

test('to the one that has received most, and between equals to the lower node id, in any order', () => {
  const more = { receivedLsn: MAINS_END + 1n };
  expect(heir({ peers: [{ ...two, ...more }, three] })).toBe(2);
  expect(heir({ peers: [two, { ...three, ...more }] })).toBe(3);
  expect(heir({ peers: [{ ...three, ...more }, two] })).toBe(3);
  expect(heir({ peers: [two, three] })).toBe(2);
  expect(heir({ peers: [three, two] })).toBe(2);
});

test('with async, the record in the arbiter names nobody who could be missed', () => {
  expect(heir({ arbiter: { durability: { state: 'async', nodeIds: [] } } })).toBe(2);
});

test('with sync and without an arbiter, every secondary may take over', () => {
  expect(heir({ policy: { durability: 'sync' }, arbiter: null })).toBe(2);
});

test('safety.md#durability: with sync, only who surely has the last acknowledged write takes over', () => {
  const sync = (state: 'sync' | 'async', nodeIds: readonly number[], peers: readonly PeerFacts[]) =>
    heir({ policy: { durability: 'sync' }, arbiter: { durability: { state, nodeIds } }, peers });
  const { receivedAskedMs: _asked, ...unasked } = two;
  const asked = (agoMs: number) => ({ ...two, receivedAskedMs: NOW_MS - agoMs });
  expect(sync('sync', [2], [two, { ...three, receivedLsn: MAINS_END + 1n }])).toBe(2);
  expect(sync('async', [2], [two])).toBeNull();
  // Only one server is named, so nothing has to be compared.
  expect(sync('sync', [2], [asked(60_000)])).toBe(2);
  expect(sync('sync', [2, 3], [asked(3_000), three])).toBe(2);
  expect(sync('sync', [2, 3], [asked(3_001), three])).toBeNull();
  expect(sync('sync', [2, 3], [{ ...two, receivedAskedMs: null }, three])).toBeNull();
  expect(sync('sync', [2, 3], [unasked, three])).toBe(2);
  expect(sync('sync', [2, 3], [{ ...unasked, heardMs: NOW_MS - 3_001 }, three])).toBeNull();
  // The third server is not named. So nobody needs to know when it was asked.
  expect(sync('sync', [2], [two, { ...three, receivedAskedMs: null }])).toBe(2);
});

test('never to one that only an admin may promote, nor past its acknowledged writes', () => {
  const manual = { ...two, isManualOnly: true };
  const ahead = { ...manual, receivedLsn: MAINS_END + 1n };
  const sync: Changes = { policy: { durability: 'sync' }, arbiter: null };
  expect(heir({ peers: [manual] })).toBeNull();
  expect(heir({ peers: [ahead, three] })).toBe(3);
  expect(heir({ ...sync, peers: [manual, three] })).toBe(3);
  expect(heir({ ...sync, peers: [ahead, three] })).toBeNull();
});
