/**
 * Tests that another server takes over when main's only disk is gone and main's host still runs, also without an arbiter
 * (docs/safety.md#room).
 */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { makePerishableDisk, type PowerLossDisk } from '@proxpanel/testbed/ha/perishable-disk';
import { monotonicMs } from '@proxpanel/testbed/ha/monotonic';
import { makePair, panelOf, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { waitForStatus } from '../support/panel-status.ts';
import { startClients } from '../support/switchovers.ts';

let pair: Pair;
let disk: PowerLossDisk;

beforeAll(async () => {
  // `FAILOVER_AFTER_MS` is far longer than this test, so a silent main alone cannot make the secondary main.
  const environment = { AUTO_FAILOVER: 'true', DB_DOWN_AFTER_MS: '1000', FAILOVER_AFTER_MS: '900000' };
  pair = await makePair({
    environment,
    writers: true,
    prepare: async ({ workspace }) => {
      disk = await makePerishableDisk(workspace, 'one', 400);
    },
  });
}, 240_000);

afterAll(async () => {
  const { postgres, redis, bff } = pair.one;
  await Promise.all([postgres, redis, bff].map((service) => service.kill()));
  await disk.restore();
  await pair.testbed.dispose();
});

test('safety.md#room: a main that can write nothing at all gives its role away by its signed word', async () => {
  const { main, secondary } = await waitUntilSettled(pair);
  expect(main.name).toBe('one');
  const writers = startClients(pair);
  try {
    await writers.waitForAcks(100);
    await disk.losePower();
    await writers.waitForAck(monotonicMs(), { server: secondary.name });
  } finally {
    await writers.stop();
  }
  // PostgreSQL takes writes a moment before the panel has recorded the promotion and shows it.
  await waitForStatus(
    panelOf(pair, secondary),
    'the secondary to be main',
    ({ server }) => server.effective_role === 'main',
  );
});
