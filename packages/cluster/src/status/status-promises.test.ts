/** The fields of the status that only other programs read. */
import { expect, test } from 'vitest';
import { afterLossOfMain } from '../testing/lost-main.ts';
import { promisesOf } from './status-promises.ts';
import { readPromote } from './status-promote.ts';
import { readHealth } from './status-verdict.ts';

test('each promise can be read without the page', async () => {
  await using lost = await afterLossOfMain({ hasArbiter: false });
  Object.assign(lost.context.redis, { view: () => ({ state: 'replica', linkUp: false, sentence: 'No link.' }) });
  const promises = promisesOf(readHealth(lost.context).answers);
  expect(promises).toHaveLength(5);
  expect(promises[1]).toMatch(/^Can two servers take writes\? Yes, if the link between them is cut\. \w/);
});

test('the loss forecast says how old its knowledge of main is', async () => {
  await using lost = await afterLossOfMain({ hasArbiter: false });
  const forecast = readPromote(lost.context).loss_forecast;
  expect(forecast?.knowledge_age_ms).toBeGreaterThan(0);
  expect(forecast?.knowledge_age_ms).toBe(lost.context.clock.nowMs() - Date.parse(forecast?.known_at ?? ''));
});
