/** The page rounds down the time between two steps. So test data must give the same gaps, however slow the machine is. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { history } from './event-fixtures.ts';
import { cloningStatus, failedPhases } from './join-fixtures.ts';

beforeEach(() => {
  let nowMs = Date.now();
  vi.spyOn(Date, 'now').mockImplementation(() => (nowMs += 1));
});

afterEach(() => {
  vi.restoreAllMocks();
});

test.each([
  ['the history', history],
  ['a join that runs', () => cloningStatus().join?.phases ?? []],
  ['a join that failed', failedPhases],
])('the steps of %s keep their gaps when the clock moves while they are made', (_name, make) => {
  const timesMs = make().map(({ at }) => Date.parse(at));
  expect(timesMs.length).toBeGreaterThan(1);
  // All gaps in the test data are multiples of 10 ms.
  expect(new Set(timesMs.map((ms) => ms % 10)).size).toBe(1);
});
