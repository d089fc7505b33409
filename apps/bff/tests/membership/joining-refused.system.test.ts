/** The refused join that needs a mount. All others are in joining-refused.pg.test.ts. */
import { expect, test } from 'vitest';
import type { TestConnectionReply } from '@proxpanel/contracts/cluster/membership';
import { configureMain } from '@proxpanel/testbed/join-servers';
import { createTestbed } from '@proxpanel/testbed/testbed';
import {
  addSubscriber,
  expectRefusal,
  readNodeFile,
  readStatus,
  slotsOf,
  subscribersOf,
} from '../support/panel-status.ts';
import { withSmallDisk } from '../support/small-disk.ts';

test('a disk without space for the data of main is refused, with both sizes', async () => {
  await using testbed = await createTestbed({ timers: 'long' });
  const [main, other] = await Promise.all([testbed.addServer('main'), testbed.addServer('other')]);
  const body = { main_address: main.url, cluster_secret: (await configureMain(main, 'DC1 Primary')).clusterSecret };
  const [mainPanel, panel] = await Promise.all([main.panel().signIn(), other.panel().signIn()]);
  await addSubscriber(mainPanel, 'on-main');
  await addSubscriber(panel, 'on-other');
  await withSmallDisk(other, { freeBytes: 5_000_000 }, async () => {
    const reply = await panel.post('/api/cluster/setup-secondary', body);
    expectRefusal(reply, 'PREFLIGHT_FAILED', /Main's database takes \d+ MB; this server has [\d.]+ MB free/);
    const { checks } = await panel.expectOk(panel.post<TestConnectionReply>('/api/cluster/test-connection', body));
    const disk = checks.find(({ name }) => name === 'disk_room');
    expect(disk).toMatchObject({ ok: false, fix: expect.stringMatching(/^Free at least/) as string });
  });
  expect(readNodeFile(other).membership).toBeNull();
  expect((await readStatus(mainPanel)).nodes).toHaveLength(1);
  expect(await slotsOf(main)).toEqual([]);
  expect([await subscribersOf(main), await subscribersOf(other)]).toEqual([['on-main'], ['on-other']]);
});
