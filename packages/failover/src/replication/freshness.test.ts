import { expect, test } from 'vitest';
import { evaluateFreshness, type FreshnessPolicy } from './freshness.ts';
import { notePosition, unknownEnd, type MainsEnd } from './end-of-wal.ts';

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
  const judged = evaluateFreshness(end, 1_000n, { ...policy, ...limits });
  expect('why' in judged && judged.why.sentence).toContain(says);
});

test('an absence that ended before it began has an unknown length, and one of no length counts for nothing', () => {
  const state = (forMs: number) =>
    evaluateFreshness({ ...end, absence: { forMs, wasOrderly: true, endedMs: 0 } }, 10_000n, policy).state;
  expect([state(-1), state(0)]).toEqual(['unknown', 'fresh']);
});
