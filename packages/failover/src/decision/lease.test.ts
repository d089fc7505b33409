import { expect, test } from 'vitest';
import { absenceWaitMs, leaseMarginMs, renewalIntervalMs, writeDeadlineMs } from './lease.ts';
import { candidateView } from '../testing/test-observation.ts';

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
