/**
 * Tests a cluster with the newest PostgreSQL in TRIED_VERSIONS, from the join to a failover. Most other tests use the
 * version in POSTGRES_VERSION (packages/testbed/README.md#another-postgresql).
 */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { TRIED_VERSIONS } from '@proxpanel/failover/versions/postgres-versions';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { isWhole, neededSettingsIn } from '@proxpanel/adapters/postgres/formats/control-file';
import { makePair, panelOf, waitUntilSettled } from '@proxpanel/testbed/pair';
import { addSubscriber, subscribersOf, waitForStatus } from '../support/panel-status.ts';
import { askToSwitch, waitForOperation } from '../support/switchovers.ts';

const newest = String(Math.max(...TRIED_VERSIONS));

test(`PostgreSQL ${newest}: join, write, planned change, and take-over from a main that is lost`, async () => {
  const timers = { HEARTBEAT_INTERVAL_MS: '500', PROBE_INTERVAL_MS: '500', LATE_AFTER_MS: '1500' };
  const environment = { ...timers, OFFLINE_AFTER_MS: '3000', FAILOVER_AFTER_MS: '4000', AUTO_FAILOVER: 'true' };
  await using pair = await makePair({ environment, postgresVersion: newest });

  const { one, other } = pair;
  expect(await one.postgres.query('SHOW server_version')).toMatchObject([
    { server_version: expect.stringMatching(`^${newest}`) as string },
  ]);
  const control = await readFile(join(one.postgres.dataDirectory, 'global/pg_control'));
  expect(neededSettingsIn(control)).toContainEqual({ name: 'max_connections', least: 100 });

  await addSubscriber(panelOf(pair, one), 'before-the-change');
  const id = await askToSwitch(pair, other);
  expect(await waitForOperation(pair, other, id)).toMatchObject({ state: 'completed' });
  expect((await waitUntilSettled(pair)).main).toBe(other);
  await addSubscriber(panelOf(pair, other), 'before-the-loss');
  await waitFor(() => subscribersOf(one), {
    describe: 'the row on the secondary',
    until: (names: string[]) => names.includes('before-the-loss'),
  });
  await other.kill();
  expect(isWhole(await readFile(join(other.postgres.dataDirectory, 'global/pg_control')))).toBe(true);
  await waitForStatus(panelOf(pair, one), 'the secondary to take over', ({ writes }) => writes.allowed, 60_000);
  expect(await subscribersOf(one)).toEqual(expect.arrayContaining(['before-the-change', 'before-the-loss']));
});
