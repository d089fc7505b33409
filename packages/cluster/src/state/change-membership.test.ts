import { expect, test } from 'vitest';
import type { Divergence, Promotion, Hold, LastFailover } from '@proxpanel/contracts/cluster/role-change';
import { membershipOf, temporaryNodeFile, peerOf } from '../testing/node-file.ts';
import {
  changeMembership,
  withAttachment,
  withDivergence,
  withDoubt,
  withRepairedData,
  isShutTwin,
  withArbiterOverridden,
  withClaimUndone,
  withDemotion,
  withLeaseRecovered,
  withLeaseTaken,
  withOwnPromotion,
  withTwinChosen,
  withoutDemotion,
  newerFailover,
  newerHold,
  mergeHoldAndFailover,
} from './change-membership.ts';
import { isAttached } from './membership.ts';

test('two callers at once: each learns what its own change did', async () => {
  await using temporary = await temporaryNodeFile(membershipOf({ term: 3 }));
  const context = { nodeFile: temporary.file };
  const nameSlot = () =>
    changeMembership(context, (now) => (now.slot_name === null ? { ...now, slot_name: 'replica_1' } : now));
  const [first, second] = await Promise.all([nameSlot(), nameSlot()]);
  expect(first.before?.slot_name).toBeNull();
  expect(first.after?.slot_name).toBe('replica_1');
  expect(second.before).toBe(second.after);
});

test('a server that left its cluster meanwhile stays without one', async () => {
  await using temporary = await temporaryNodeFile();
  const file = temporary.file.get();
  const change = await changeMembership({ nodeFile: temporary.file }, (now) => ({ ...now, term: 9 }));
  expect(change).toEqual({ before: null, after: null });
  expect(temporary.file.get()).toBe(file);
});

const secondary = membershipOf({ node_id: 2, term: 3 });
const [early, late] = ['2026-01-01T00:00:00.000Z', '2026-01-02T00:00:00.000Z'];
const divergence = { at: late, code: 'past_fork' } as Divergence;

test('safety.md#standings: the first doubt stays, and only writes add to it', () => {
  const silent = withDoubt(secondary, { since: early, reason: 'Main is silent.', took_writes: false });
  expect(withDoubt(silent, { since: late, reason: 'Main is silent again.', took_writes: false })).toBe(silent);
  const wrote = withDoubt(silent, { since: late, reason: 'It took writes.', took_writes: true });
  expect(wrote.unproved).toEqual({ since: early, reason: 'It took writes.', took_writes: true });
});

test('a main, and a server that has diverged, are not in doubt', () => {
  const doubt = { since: early, reason: 'Main is silent.', took_writes: true };
  for (const known of [membershipOf(), { ...secondary, divergence, unproved: null }])
    expect(withDoubt(known, doubt)).toBe(known);
});

test('safety.md#following-main: a comparison with a former main says nothing of the present one', () => {
  expect(withDivergence(secondary, secondary, divergence).divergence).toBe(divergence);
  const next = { ...secondary, term: 4 };
  expect(withDivergence(next, secondary, divergence)).toBe(next);
});

test('safety.md#following-main: a server follows only the main with which it was compared', () => {
  const doubt = { since: early, reason: 'Main is silent.', took_writes: false };
  const compared = { ...secondary, divergence: null, unproved: doubt };
  const attached = withAttachment(compared, compared, null);
  expect(isAttached(attached)).toBe(true);
  expect(attached).toMatchObject({ unproved: null, slot_name: 'replica_2' });
  const next = { ...compared, term: 4 };
  expect(withAttachment(next, compared, null)).toBe(next);
  const wrote = { ...compared, unproved: { ...doubt, took_writes: true } };
  expect(withAttachment(wrote, compared, null)).toBe(wrote);
});

test('a repaired server follows main', () => {
  const repaired = withRepairedData({ ...secondary, divergence, unproved: null }, []);
  expect(isAttached(repaired)).toBe(true);
  expect(repaired).toMatchObject({ divergence: null, slot_name: 'replica_2' });
});

const at = '2026-01-01T00:00:00.000Z';
const lease = { leaseId: '7', term: 4 };
const superseded = { kind: 'superseded', at, reason: 'Superseded.', term: 5 } as const;
const peers = [peerOf(1), peerOf(2)];

test('a lease that is taken ends the permission to write without one', () => {
  const alone = membershipOf({ term: 3, arbiter_override: { term: 3 } });
  expect(withLeaseTaken(alone, lease)).toMatchObject({
    term: 4,
    taken_term: 4,
    arbiter_override: null,
    lease: { lease_id: '7', term: 4 },
  });
});

test('safety.md#terms: a lease that is found again takes no term back', () => {
  const found = withLeaseRecovered(membershipOf({ term: 6, taken_term: 2 }), lease);
  expect(found).toMatchObject({ term: 6, taken_term: 4, lease: { term: 4 } });
});

test('a claim is undone only while it is the newest term, and nobody was promoted with it', () => {
  const candidate = membershipOf({ node_id: 2, term: 4 });
  expect(withClaimUndone(candidate, 4).term).toBe(3);
  const [met, promoted] = [
    { ...candidate, term: 5 },
    { ...candidate, main_node_id: 2 },
  ];
  expect(withClaimUndone(met, 4)).toBe(met);
  expect(withClaimUndone(promoted, 4)).toBe(promoted);
});

test('a promoted server is main, and nothing speaks against its data any more', () => {
  const first: Promotion = {
    promotion_id: 'aaaaaaaa-0000-4000-8000-000000000001',
    term: 3,
    timeline: 2,
    at,
    fork_lsn: '0/3000000',
    node_id: 1,
  };
  const second = { ...first, promotion_id: 'aaaaaaaa-0000-4000-8000-000000000002', term: 4, timeline: 3, node_id: 2 };
  const unproved = { since: at, reason: 'It took writes.', took_writes: true };
  const before = membershipOf({ node_id: 2, term: 4, peers, fence: superseded, unproved });
  const after = withOwnPromotion(before, second, [first], null);
  expect(after).toMatchObject({ main_node_id: 2, term: 4, fence: null, unproved: null, handover: null });
  expect(after.promotions).toEqual([first, second]);
});

test('safety.md#terms: an admin shuts and opens a main, but never the fence that names a newer main', () => {
  const main = membershipOf({ term: 3 });
  const shut = withDemotion(main, at, 'Shut by an admin.');
  expect(shut.fence).toEqual({ kind: 'ordered', at, reason: 'Shut by an admin.', term: 3 });
  expect(withoutDemotion(shut).fence).toBeNull();
  const fenced = membershipOf({ node_id: 2, fence: superseded });
  expect(withDemotion(fenced, at, 'Shut by an admin.')).toBe(fenced);
  expect(withoutDemotion(fenced)).toBe(fenced);
});

test('safety.md#terms: the chosen one of two mains gets a higher term, so that they do not shut each other again', () => {
  const fence = { ...superseded, kind: 'equal_term' } as const;
  const twin = membershipOf({ term: 5, main_node_id: 2, peers, fence });
  expect(isShutTwin(twin)).toBe(true);
  const chosen = withTwinChosen(twin);
  expect(chosen).toMatchObject({ term: 6, main_node_id: 1, fence: null });
  expect(withTwinChosen(chosen)).toBe(chosen);
  // The other one has learned the new term: the choice is made.
  expect(isShutTwin({ ...twin, term: 6 })).toBe(false);
  // With an arbiter, the lease brings the term. Without its answer, the admin's permission to write must name the new term.
  const byLease = withTwinChosen(withLeaseTaken(twin, { leaseId: '7', term: 8 }));
  expect(byLease).toMatchObject({ term: 8, main_node_id: 1, fence: null });
  expect(withTwinChosen(withArbiterOverridden(twin))).toMatchObject({ term: 6, arbiter_override: { term: 6 } });
  // Another server became main between the two steps.
  const late = { ...twin, term: 7 };
  expect(withTwinChosen(late)).toBe(late);
});

const atMinute = (minute: number): string => new Date(Date.UTC(2026, 0, 1, 0, minute)).toISOString();
const holdOf = (minute: number, actor: string): Hold => ({
  set_at: atMinute(minute),
  until: atMinute(60),
  actor,
  reason: 'work',
});
const failoverOf = (term: number, minute: number, acknowledged: boolean): LastFailover => ({
  term,
  at: atMinute(minute),
  acknowledged,
});

test('of two holds the newer one counts, whoever says it; so an end spreads as its beginning did', () => {
  const begun = holdOf(1, 'ann');
  const ended = { ...holdOf(2, 'bob'), until: atMinute(2) };
  expect(newerHold(begun, ended)).toEqual(ended);
  expect(newerHold(ended, begun)).toEqual(ended);
  expect(newerHold(null, begun)).toEqual(begun);
  expect(newerHold(begun, null)).toEqual(begun);
  expect(newerHold(null, null)).toBeNull();
});

test('of two failovers the one of the higher term counts, and an acknowledgement of it sticks', () => {
  expect(newerFailover(failoverOf(2, 1, true), failoverOf(3, 5, false))).toEqual(failoverOf(3, 5, false));
  expect(newerFailover(failoverOf(3, 5, false), failoverOf(2, 1, true))).toEqual(failoverOf(3, 5, false));
  expect(newerFailover(failoverOf(3, 5, true), failoverOf(3, 5, false))?.acknowledged).toBe(true);
  expect(newerFailover(failoverOf(3, 5, false), failoverOf(3, 5, true))?.acknowledged).toBe(true);
  // Two failovers of the same term are different ones. The admin has acknowledged only the earlier one.
  expect(newerFailover(failoverOf(3, 5, true), failoverOf(3, 6, false))).toEqual(failoverOf(3, 6, false));
});

test('what is said is on the disk when it is news, and what is known already is not written again', async () => {
  await using temporary = await temporaryNodeFile(membershipOf());
  const context = { nodeFile: temporary.file };
  let writes = 0;
  temporary.file.onChange(() => (writes += 1));
  const said = { hold: holdOf(1, 'ann'), last_failover: failoverOf(2, 1, false) };
  await mergeHoldAndFailover(context, said);
  await mergeHoldAndFailover(context, said);
  await mergeHoldAndFailover(context, { hold: null, last_failover: null });
  await mergeHoldAndFailover(context, { hold: holdOf(0, 'old'), last_failover: failoverOf(1, 9, false) });
  expect(writes).toBe(1);
  expect((await temporary.reopen()).get().membership).toMatchObject(said);
});
