import { expect, test } from 'vitest';
import { absenceWaitMs, leaseMarginMs, renewalIntervalMs, writeDeadlineMs, yieldsTo } from './lease.ts';
import { candidateView, NOW_MS } from '../testing/test-observation.ts';

test('safety.md#lease: main stops its writes a tenth of the TTL before the lease ends, and at least a second', () => {
  expect([5_000, 10_000, 10_009, 30_000].map(leaseMarginMs)).toEqual([1_000, 1_000, 1_000, 3_000]);
  expect([10_000, 10_004].map((leaseTtlMs) => renewalIntervalMs({ leaseTtlMs }))).toEqual([2_000, 2_000]);
});

test('safety.md#arbiter-away: nobody has promised anything to a main without other members', () => {
  const view = candidateView({ peers: [], arbiter: { memberNodeIds: [2] } });
  expect(writeDeadlineMs(view, view.policy)).toBeNull();
});

test('safety.md#lease: a machine that has just started does not wait for a lease whose end it has seen', () => {
  const { arbiter, memory, policy } = candidateView();
  expect(arbiter && absenceWaitMs(5_000, arbiter, memory, policy)).toBe(0);
});

test.each([
  ['there is no arbiter', null, NOW_MS + 9_000],
  ['the arbiter lists only known servers', { memberNodeIds: [1, 2] }, NOW_MS + 9_000],
  ['the arbiter still lists a removed server, which has promised nothing', { memberNodeIds: [1, 2, 3] }, null],
])('safety.md#arbiter-away: the deadline by promises if %s', (_, arbiter, deadlineMs) => {
  const view = candidateView({ peer: { promiseAskedMs: NOW_MS }, arbiter });
  expect(writeDeadlineMs(view, view.policy)).toBe(deadlineMs);
});

test('safety.md#terms: a main without a lease yields only to the holder of the lease', () => {
  const view = { self: { lease: null }, arbiter: { lease: { nodeId: 2, term: 5 } } };
  expect([yieldsTo(view, 2), yieldsTo(view, 3)]).toEqual([true, false]);
});
