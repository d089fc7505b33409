import { expect, test } from 'vitest';
import { simulateMany, type ManyResult } from './simulate-many.ts';
import { simulateOnCores } from './simulate-on-cores.ts';

test('two cores run each seed once, and the runs are the same as on one core', { timeout: 300_000 }, async () => {
  const batches: ManyResult[] = [];
  await simulateOnCores({ from: 7, seeds: 5, scenario: null }, { cores: 2, batchSeeds: 2 }, (batch) =>
    batches.push(batch),
  );
  const here = await simulateMany(7, ({ count }) => count >= 5);
  expect(batches.map(({ count }) => count).sort()).toEqual([1, 2, 2]);
  expect(batches.reduce((sum, { lastedMs }) => sum + lastedMs, 0)).toBe(here.lastedMs);
});
