/**
 * The journey of e2e/tests/journey.e2e.ts by API. `npm test` runs this one on a machine without Chromium.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { configureMain, joinSecondary, waitForRole, waitForWrites } from '@proxpanel/testbed/join-servers';
import { killQuietly } from '@proxpanel/testbed/kill-quietly';
import { withTestbed } from '@proxpanel/testbed/testbed';
import { waitUntilSettled } from '@proxpanel/testbed/pair';
import { addSubscriber, expectRefusal, slotsOf, subscribersOf } from '../support/panel-status.ts';
import { promoteWhenLost } from '../support/promotions.ts';
import { askToSwitch, waitForOperation } from '../support/switchovers.ts';

test('two servers, by API: configure, test, join, refuse, switch over, fail over, leave', { timeout: 240_000 }, () =>
  withTestbed({}, async (testbed) => {
    const [one, other] = await Promise.all([
      testbed.addServer('one', { postgresSettings: { wal_log_hints: false } }),
      testbed.addServer('other'),
    ]);
    const { clusterSecret } = await configureMain(one, 'DC1');
    expect(clusterSecret).toMatch(/^[0-9a-f]{64}$/);
    const [first, second] = await Promise.all([one.panel().signIn(), other.panel().signIn()]);
    const pair = {
      one,
      other,
      panels: new Map([
        [one, first],
        [other, second],
      ]),
    };

    const body = { main_address: one.url, cluster_secret: clusterSecret };
    expect(await second.expectOk(second.post('/api/cluster/test-connection', body))).toMatchObject({ ok: true });
    await joinSecondary(one, other, clusterSecret, 'DC2');
    await second.signIn();
    await addSubscriber(first, 'amina');
    await expect.poll(() => subscribersOf(other)).toEqual(['amina']);
    const refused = await second.post('/api/subscribers', { username: 'nobody' });
    expect([refused.status, expectRefusal(refused, 'READ_ONLY')]).toEqual([503, 'secondary server is read-only']);

    expect(await waitForOperation(pair, one, await askToSwitch(pair, one))).toMatchObject({ state: 'completed' });
    expect((await waitUntilSettled(pair)).main.name).toBe('other');
    await addSubscriber(second, 'bilal');

    await killQuietly(other, one);
    await promoteWhenLost(first);
    await addSubscriber(first, 'carim');
    await other.start();
    expect((await waitUntilSettled(pair)).main.name).toBe('one');
    await expect.poll(() => subscribersOf(other)).toEqual(['amina', 'bilal', 'carim']);

    const left = await second.expectOk(second.post('/api/cluster/leave', { promote_database: true }));
    expect(left).toMatchObject({ told_main: true });
    await waitForRole(other, 'standalone');
    await waitForWrites(other);
    expect(await slotsOf(one)).toEqual([]);
  }),
);
