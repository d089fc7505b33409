import { expect, test } from 'vitest';
import { evaluateFreshness, type FreshnessPolicy } from './freshness.ts';
import { endToSave, noteAbsence, noteIsolation, notePosition, unknownEnd, type MainsEnd } from './end-of-wal.ts';

const policy: FreshnessPolicy = {
  maxFailoverLagBytes: 1_000,
  maxFailoverLagMs: 30_000,
  unheardWritesMs: 35_000,
  maxAbsenceMs: 900_000,
};
const end: MainsEnd = notePosition(notePosition(unknownEnd('main'), 5_000n, 0), 10_000n, 60_000);

test.each<readonly [limits: Partial<FreshnessPolicy>, says: string]>([
  [{}, 'Allowed are 1.0 kB and 30 s.'],
  [{ maxFailoverLagMs: null }, 'Allowed are 1.0 kB.'],
  [{ maxFailoverLagBytes: null }, 'Allowed are 30 s.'],
])('what is missing is said beside the limits that are set: %j', (limits, says) => {
  const evaluated = evaluateFreshness(end, 1_000n, { ...policy, ...limits });
  expect('why' in evaluated && evaluated.why.sentence).toContain(says);
});

test('an absence that ended before it began has an unknown length, and one of no length counts for nothing', () => {
  const state = (forMs: number) =>
    evaluateFreshness({ ...end, absence: { forMs, wasOrderly: true, endedMs: 0 } }, 10_000n, policy).state;
  expect([state(-1), state(0)]).toEqual(['unknown', 'fresh']);
});

const stateOf = (known: MainsEnd) => evaluateFreshness(known, 10_000n, policy).state;

test("time without a witness counts from main's last position, once, and by the limit of an unclean absence", () => {
  const isolated = noteIsolation(noteIsolation(end, 0, 500_000), 0, 960_000);
  expect(stateOf(isolated)).toBe('fresh');
  expect(endToSave(isolated, 10_000n), 'node.json keeps the state from before').toBeNull();
  const longer = noteIsolation(isolated, 0, 960_001);
  expect(stateOf(longer)).toBe('unknown');
  expect(stateOf(notePosition(longer, 10_000n, 960_001))).toBe('fresh');
});

test('time without a witness does not lengthen the limit of an orderly absence, before it or after it', () => {
  const orderly = { forMs: 31_000, wasOrderly: true, endedMs: 200_000 };
  expect(stateOf(noteIsolation(noteAbsence(end, orderly), 0, 220_000))).toBe('unknown');
  expect(stateOf(noteAbsence(noteIsolation(end, 0, 80_000), orderly))).toBe('unknown');
});
