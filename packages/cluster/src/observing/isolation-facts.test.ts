import { expect, test } from 'vitest';
import { BOOT_MS, mainsPositions, seenByMain } from '../testing/seen-cluster.ts';
import { unknownReachability } from '@proxpanel/failover/decision/witnesses';
import { withDurability } from '../state/who-may-write.ts';
import { createIsolationMemory } from './context.ts';
import { isolationReport } from './isolation-facts.ts';

const isolation = { ...createIsolationMemory(), machine: { urls: [], mayPing: true } };
const waitingFor = (...nodeIds: number[]) => ({ nodeIds, caughtUpNodeIds: [] });

test.each([
  ['nothing is wrong', {}, true],
  ['its standby streams', { synchronous: waitingFor(2) }, true],
  ['the next commit would wait', { synchronous: waitingFor(2), positions: mainsPositions({ senders: [] }) }, false],
  ['commits wait', { stalledSinceMs: BOOT_MS }, false],
  ['one commit is held', { heldCommit: { backend: '1', sinceMs: BOOT_MS - 4_000 }, commitsHeldMs: BOOT_MS }, false],
  ['its disk hangs', { diskWrite: { disk: 'wal', sinceMs: BOOT_MS - 10_000 } }, false],
  ['it has not looked yet', { synchronous: null }, false],
  ['its known witnesses have just failed', { isolation: { ...isolation, isSearching: true } }, false],
  [
    'it has lost all witnesses',
    { isolation: { ...isolation, reachability: { ...unknownReachability, isolatedSinceMs: BOOT_MS } } },
    false,
  ],
])('safety.md#isolation: does main say that it serves if %s?', (_, memory, isServing) => {
  const { context, membership } = seenByMain();
  Object.assign(context.memory, { isolation, synchronous: waitingFor() }, memory);
  expect(
    isolationReport(context, { ...withDurability(membership, [2], ''), witnesses: ['192.0.2.1'] })?.is_serving,
  ).toBe(isServing);
});

test('safety.md#isolation: main serves without its standby while commits may not wait yet', () => {
  const { context, membership } = seenByMain();
  Object.assign(context.memory, { isolation, synchronous: waitingFor(2), positions: mainsPositions({ senders: [] }) });
  expect(isolationReport(context, { ...membership, witnesses: ['192.0.2.1'] })?.is_serving).toBe(true);
});
