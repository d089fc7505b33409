/** A demotion ends FreeRADIUS' connections again and again, while routers keep both servers busy. */
import { expect, test } from 'vitest';
import { makePair, waitUntilSettled } from '@proxpanel/testbed/pair';
import { startOrdinaryWork } from '../support/ordinary-work.ts';
import { findMissingRecords, LARGE_PROVIDER } from '../support/radius-traffic.ts';
import { askToSwitch, waitForOperation } from '../support/switchovers.ts';

async function expectRadiusToSurvive(demotions: number): Promise<void> {
  // Without control of PostgreSQL, a switchover demotes main.
  await using pair = await makePair({ timers: 'long' });
  await using work = await startOrdinaryWork(pair, LARGE_PROVIDER);
  for (let round = 0; round < demotions; round += 1) {
    const { secondary } = await waitUntilSettled(pair);
    const operation = await waitForOperation(pair, secondary, await askToSwitch(pair, secondary));
    expect(operation.state).toBe('completed');
    await work.waitForRadius();
  }
  await work.traffic.stop();
  expect(work.traffic.failures).toEqual([]);
  const { main } = await waitUntilSettled(pair);
  await expect.poll(() => findMissingRecords(main, work.traffic), { interval: 500 }).toEqual([]);
  await work.stopRadius();
}

test('both FreeRADIUS answer, deliver and stop after 3 demotions', { timeout: 300_000 }, () =>
  expectRadiusToSurvive(3),
);

test('both FreeRADIUS answer, deliver and stop after 30 demotions', { tags: 'long', timeout: 1_800_000 }, () =>
  expectRadiusToSurvive(30),
);
