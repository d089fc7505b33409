/**
 * Tests that a switchover loses no image, not even one that was uploaded a moment before
 * (docs/failover.md#switchover, docs/panel.md#images).
 */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { noisePng } from '@proxpanel/panel/testing/png';
import { makePair, panelOf, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { askToSwitch, waitForOperation } from './support/switchovers.ts';
import { putImage, sha256Of, shownHash, waitForImage } from './support/uploads.ts';

let pair: Pair;

beforeAll(async () => {
  // The probes are so rare that the secondary does not learn of a new image by itself before the change.
  pair = await makePair({ environment: { PROBE_INTERVAL_MS: '10000' } });
}, 240_000);

afterAll(() => pair.testbed.dispose());

test('an image put up right before a switchover is on the new main, and the old one pulls from it', async () => {
  const { main, secondary } = await waitUntilSettled(pair);
  const logo = noisePng(700, 700);
  await putImage(panelOf(pair, main), 'logo', logo);
  const id = await askToSwitch(pair, main);
  expect((await waitForOperation(pair, secondary, id)).state).toBe('completed');
  expect(await shownHash(secondary, 'logo')).toBe(sha256Of(logo));
  const background = noisePng(50, 50);
  await waitUntilSettled(pair);
  await putImage(panelOf(pair, secondary), 'login_background', background);
  await waitForImage(main, 'login_background', background);
  expect(await shownHash(main, 'logo')).toBe(sha256Of(logo));
});
