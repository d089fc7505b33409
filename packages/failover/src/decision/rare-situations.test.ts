/** Situations in which one rare fact changes what a server does or says. */
import { expect, test } from 'vitest';
import { decide } from './decide.ts';
import { mayGiveRoleAway } from './may-hand-over.ts';
import {
  asMain,
  asSecondary,
  asSecondaryAlone,
  candidateView,
  codes,
  follower,
  kinds,
  MAINS_END,
  NOW_MS,
  type Changes,
} from '../testing/test-observation.ts';

const sync = { policy: { durability: 'sync' } } as const;
const recorded = { durability: { state: 'sync', nodeIds: [2] } } as const;

test('safety.md#lease: a read-only main that has not asked the arbiter yet does not take it for an empty one', () => {
  const arbiter = { heardMs: null, lease: null, term: null };
  expect(asMain({ self: { lease: null }, database: { state: 'recovery' }, arbiter }).rules).toEqual([34]);
});

test('safety.md#durability: in the first seconds of its machine, main does not take the arbiter for heard', () => {
  const kindsWith = (heardMs: number | null) => {
    const self = {
      nodeId: 1,
      role: 'main',
      gateOpen: true,
      lease: { renewedMs: 2_900, ttlMs: 10_000, lost: false },
    } as const;
    const view = candidateView({
      ...sync,
      self,
      peers: [follower],
      database: { state: 'writable' },
      arbiter: { heardMs },
    });
    return kinds(decide({ ...view, nowMs: 3_000 }, view.memory, view.policy));
  };
  expect(kindsWith(2_900)).toContain('restore_durability');
  expect(kindsWith(null)).not.toContain('restore_durability');
});

test('safety.md#grant: a main that has given the grant gives its role to nobody else', () => {
  const view = candidateView({ self: { handover: { side: 'main', state: 'granted' } } });
  expect(mayGiveRoleAway({ ...view, deadlineMs: null, blockers: [] })).toBe(false);
});

test('safety.md#silence: nothing counts down while the port of main’s PostgreSQL answers', () => {
  const countdownMs = (databaseSilent: boolean) =>
    asSecondaryAlone({ peer: { heardMs: NOW_MS - 20_000, databaseSilent } }).countdownMs;
  expect([countdownMs(true), countdownMs(false)]).toEqual([100_000, null]);
});

test('safety.md#durability: WAL of a main without a lease does not make up for acknowledged writes that are missing', () => {
  const database = { walFlows: true, upstreamInRecovery: true, heldLsn: MAINS_END - 1_000_000n };
  const { blockers } = asSecondary({ ...sync, arbiter: { ...recorded, acknowledgedLsn: MAINS_END }, database });
  expect(blockers).toMatchObject([
    { code: 'stale', sentence: expect.stringContaining('no longer has 1.0 MB') as string },
  ]);
});

test('safety.md#arbiter-away: an old answer of an arbiter that is away does not keep an admin from a promotion', () => {
  expect(codes(asSecondary({ arbiter: { isMember: false, silent: true } }))).toEqual(['arbiter_away']);
});

test.each([
  [8_999, true],
  [9_000, false],
])(
  'safety.md#guard: a main that an admin lets write gets no guard with a deadline that has passed: %i ms',
  (ageMs, lasts) => {
    const self = { overridden: true, lease: { renewedMs: NOW_MS - ageMs, ttlMs: 10_000, lost: false } };
    const decision = asMain({ self, database: { guardAlive: null } });
    expect([kinds(decision).includes('keep_guard'), decision.sentence.includes('for another')]).toEqual([lasts, lasts]);
  },
);

const waitsFor = (...nodeIds: number[]) => ({
  synchronous: { nodeIds, recordedNodeIds: nodeIds, stalledSinceMs: null },
});

test.each<[string, Changes, boolean]>([
  ['commits wait for nobody', {}, true],
  ['commits still wait for it', { database: waitsFor(2) }, false],
  ['the arbiter is away', { arbiter: { ...recorded, silent: true } }, false],
  ['main has no lease', { self: { lease: null, overridden: true } }, false],
  ['main does not know yet for whom commits wait', { database: { synchronous: null } }, false],
  ['the record says "async" already', { arbiter: {} }, false],
])('safety.md#durability: main corrects a record that names a standby which is away: %s', (_, changes, corrects) => {
  const decision = asMain({ ...sync, peer: { walFlows: false }, arbiter: recorded, ...changes });
  expect(kinds(decision).includes('restore_durability')).toBe(corrects);
});

test('safety.md#durability: main corrects the standbys of its PostgreSQL, although the record names the right one', () => {
  expect(kinds(asMain({ ...sync, arbiter: recorded, database: waitsFor(3) }))).toContain('restore_durability');
});
