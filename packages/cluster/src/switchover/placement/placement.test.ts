import { readFileSync } from 'node:fs';
import { defaultPlacement, SHUTDOWN_REASON, type Placement } from '@proxpanel/contracts/cluster/placement';
import { expect, test } from 'vitest';
import { isNewerPlacement } from '../../state/merge-placement.ts';
import { decidePlacement, type TargetFacts } from './decide-placement.ts';
import { afterMove, forMembers, type Move } from './update-placement.ts';

const placed = (changes: Partial<Placement>): Placement => ({ ...defaultPlacement, ...changes });
const berlin = (from: string, to: string) => ({ window: { from, to, time_zone: 'Europe/Berlin' } });
const tried = (at: string) => ({ attempt: { at, node_id: 1, is_open: false } });

function decide(at: string, changes: Partial<Placement>, facts: Partial<TargetFacts> = {}): string {
  const healthy = {
    wallMs: Date.parse(at),
    name: 'A',
    obstacle: null,
    healthyMs: 600_000,
  };
  return decidePlacement(placed({ return_node_id: 1, ...changes }), { ...healthy, ...facts }).kind;
}

test.each([
  ['2030-01-10T00:59Z', berlin('02:00', '04:00'), 'wait'],
  ['2030-01-10T01:00Z', berlin('02:00', '04:00'), 'switch'],
  ['2030-01-10T03:00Z', berlin('02:00', '04:00'), 'wait'],
  ['2030-07-10T00:00Z', berlin('02:00', '04:00'), 'switch'],
  ['2030-01-10T22:00Z', berlin('23:00', '01:00'), 'switch'],
  ['2030-01-10T23:30Z', berlin('23:00', '01:00'), 'switch'],
  ['2030-01-11T00:00Z', berlin('23:00', '01:00'), 'wait'],
])('at %s, with %j: %s', (at, window, kind) => {
  expect(decide(at, window)).toBe(kind);
});

test.each([
  ['past midnight', berlin('23:00', '01:00'), '2030-01-10T22:30Z', '2030-01-10T23:30Z', '2030-01-11T22:00Z'],
  ['in a repeated hour', berlin('02:00', '02:30'), '2030-10-27T00:10Z', '2030-10-27T01:10Z', '2030-10-28T01:00Z'],
  ['without a window', {}, '2030-01-10T12:00Z', '2030-01-11T11:59Z', '2030-01-11T12:00Z'],
])('a failed return waits for the next day, also %s', (_, window, failed, same, next) => {
  expect([same, next].map((at) => decide(at, { ...window, ...tried(failed) }))).toEqual(['wait', 'switch']);
});

test('a scheduled switchover ignores the window, waits for obstacles, and is dropped when it is late', () => {
  const plan = { ...berlin('02:00', '03:00'), scheduled: { at: '2030-01-10T12:00Z', node_id: 1, actor: 'ann' } };
  const kinds = ['11:59', '12:00', '12:15', '12:16'].map((time) =>
    decide(`2030-01-10T${time}Z`, plan, { healthyMs: 0 }),
  );
  expect(kinds).toEqual(['wait', 'switch', 'switch', 'missed']);
  expect(decide('2030-01-10T12:00Z', plan, { obstacle: { sentence: 'Paused.' } })).toBe('wait');
});

const NOON = '2030-01-10T12:00:00Z';

test.each<[Move['kind'], string | null, number | null, number | null]>([
  ['switchover', 'New disks', null, null],
  ['switchover', 'Update to 2.1.0~5.abc', 3, null],
  ['switchover', "Debian's updates", 3, null],
  ['switchover', "Debian's unattended updates", 3, 1],
  ['switchover', SHUTDOWN_REASON, 3, 1],
  ['automatic_failover', null, 3, null],
  ['emergency_promotion', null, 3, null],
])('after %s (%s), the role returns to %s; without a preferred main, to %s', (kind, reason, ...expected) => {
  const after = [3, null].map((id) =>
    afterMove(placed({ preferred_node_id: id }), { kind, reason, from_node_id: 1, started_at: NOON }),
  );
  expect(after.map((each) => each.return_node_id)).toEqual(expected);
});

test('the update script gives these reasons', () => {
  const script = readFileSync(new URL('../../../../../packaging/debian/update.sh', import.meta.url), 'utf8');
  for (const reason of ['Update to $1', "Debian's updates", "Debian's unattended updates"])
    expect(script).toContain(`"${reason}"`);
});

test("if the second server's updates bring the role back, it stays", () => {
  const move: Move = { kind: 'switchover', reason: "Debian's unattended updates", from_node_id: 2, started_at: NOON };
  expect(forMembers(afterMove(placed({ return_node_id: 1 }), move), [1, 2], 1).return_node_id).toBeNull();
});

test.each([
  ['12:59', null],
  ['13:00', 1],
])('after hand-overs at shutdowns at 12:00 and %s, the role returns to %s', (time, expected) => {
  const first: Move = { kind: 'switchover', reason: SHUTDOWN_REASON, from_node_id: 1, started_at: NOON };
  const returned = afterMove(afterMove(placed({ preferred_node_id: 1 }), first), { ...first, reason: null });
  expect(returned.shutdown).toEqual({ at: NOON, node_id: 1, is_away: false });
  expect(afterMove(returned, { ...first, started_at: `2030-01-10T${time}:00Z` }).return_node_id).toBe(expected);
});

test('a removed member is forgotten', () => {
  const scheduled = { at: '2030-01-10T12:00Z', node_id: 3, actor: 'ann' };
  const before = placed({ preferred_node_id: 3, return_node_id: 3, manual_only_node_ids: [4], scheduled });
  expect(forMembers(before, [1, 2], 1)).toEqual(defaultPlacement);
});

test('the higher revision wins, and then the higher term', () => {
  const known = placed({ revision: 5, term: 2 });
  const heard = [known, placed({ revision: 1, term: 3 }), placed({ revision: 5, term: 3 }), placed({ revision: 6 })];
  expect(heard.map((each) => isNewerPlacement(each, known))).toEqual([false, false, true, true]);
});
