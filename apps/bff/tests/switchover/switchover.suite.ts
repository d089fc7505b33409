/**
 * Tests switchovers on real servers while clients write: no row is lost, and the old main follows the new one by
 * itself (docs/failover.md#switchover).
 */
import { beforeAll, expect, test } from 'vitest';
import { monotonicMs } from '@proxpanel/testbed/ha/monotonic';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { readNodeFile } from '../support/panel-status.ts';
import { readPromotionRows } from '../support/promotions.ts';
import { askToSwitch, expectNothingLost, setControl, startClients, waitForOperation } from '../support/switchovers.ts';
import { sharedPair } from '../support/shared-pair.ts';

let pair: Pair;

beforeAll(async () => {
  pair = await sharedPair();
});

/**
 * Changes main while clients write, and checks the result against the rows that were acknowledged. `on` chooses the server
 * on whose page the admin asks for the change.
 */
async function changePlaces(on: (roles: { main: TestServer; secondary: TestServer }) => TestServer): Promise<void> {
  const before = await waitUntilSettled(pair);
  const term = readNodeFile(before.main).membership?.term ?? 0;
  const writers = startClients(pair);
  try {
    await writers.waitForAcks(100);
    const id = await askToSwitch(pair, on(before));
    const [mains, candidates] = await Promise.all([
      waitForOperation(pair, before.main, id),
      waitForOperation(pair, before.secondary, id),
    ]);
    await writers.waitForAck(monotonicMs(), { server: before.secondary.name });
    await writers.waitForAcks(50);
    expect(mains.state, JSON.stringify(mains)).toBe('completed');
    expect(candidates.state, JSON.stringify(candidates)).toBe('completed');
    expect([mains.kind, candidates.kind]).toEqual(['switchover', 'switchover']);
  } finally {
    await writers.stop();
  }
  const after = await waitUntilSettled(pair);
  expect([after.main.name, after.secondary.name]).toEqual([before.secondary.name, before.main.name]);
  await expectNothingLost(after.main, writers);
  expect(readNodeFile(after.main).membership?.term).toBe(term + 1);
  const rows = await readPromotionRows(after.main);
  expect(rows.filter((row) => row.term === term + 1)).toHaveLength(1);
}

test('safety.md#demote: asked on the secondary and without control, main is demoted and follows by itself', async () => {
  await setControl(pair, false);
  await changePlaces(({ secondary }) => secondary);
});

test('safety.md#stop: planned and with control, main is stopped and comes back as a standby of the new one', async () => {
  await setControl(pair, true);
  await changePlaces(({ main }) => main);
});
