/**
 * Tests servers that were installed on a plain Debian as docs/install.md says: no setting tells the panel how to stop and
 * start PostgreSQL.
 */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { configureMain, waitForRole, waitForStreaming, waitForWrites } from '@proxpanel/testbed/join-servers';
import { createTestbed, type Testbed } from '@proxpanel/testbed/testbed';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { killQuietly } from '@proxpanel/testbed/kill-quietly';
import { panelOf, waitUntilSettled, type Members } from '@proxpanel/testbed/pair';
import { addSubscriber, readNodeFile, subscribersOf, waitForStatus } from '../support/panel-status.ts';
import { askToSwitch, waitForOperation } from '../support/switchovers.ts';

let testbed: Testbed;
let pair: Members;

beforeAll(async () => {
  testbed = await createTestbed({ mode: 'hosts' });
  const options = { profile: 'debian', environment: { AUTO_FAILOVER: 'true' } } as const;
  const [one, other] = await Promise.all([testbed.addServer('one', options), testbed.addServer('other', options)]);
  const panels = new Map([one, other].map((server) => [server, server.panel()] as const));
  await Promise.all([...panels.values()].map((panel) => panel.signIn()));
  pair = { one, other, panels };
  const { clusterSecret } = await configureMain(one, 'DC1 Primary');
  const panel = panelOf(pair, other);
  const body = { main_address: one.url, cluster_secret: clusterSecret };
  // The panel runs the join script by itself.
  const { slot_name: slot } = await panel.expectOk(
    panel.post<{ slot_name: string }>('/api/cluster/setup-secondary', body),
  );
  await waitForStreaming(one, slot);
  // The joined server now has main's accounts, so sign in again. The tests change nothing before the join script is done.
  await waitForRole(other, 'secondary');
  await panel.signIn();
  await waitForStatus(panel, 'the script to be done', ({ join }) => join?.finished === true);
}, 300_000);

afterAll(() => testbed.dispose());

test('safety.md#control: after a planned change the stopped main is started again, and follows', async () => {
  const { main, secondary } = await waitUntilSettled(pair);
  await addSubscriber(panelOf(pair, main), 'before-the-change');
  const operation = await waitForOperation(pair, main, await askToSwitch(pair, main));
  expect(operation.state, JSON.stringify(operation)).toBe('completed');
  const after = await waitUntilSettled(pair);
  expect(after.main).toBe(secondary);
  expect(await subscribersOf(secondary)).toContain('before-the-change');
});

test('main dies, the other server takes over, and the old main follows it when it is back', async () => {
  const { main, secondary } = await waitUntilSettled(pair);
  await killQuietly(main, secondary);
  await waitFor(async () => !(await secondary.postgres.isInRecovery()), {
    describe: 'the secondary to take over',
    deadlineMs: 90_000,
    until: Boolean,
  });
  await waitForWrites(secondary);
  await addSubscriber(panelOf(pair, secondary), 'after-the-failover');
  await main.start();
  await panelOf(pair, main).signIn();
  expect((await waitUntilSettled(pair, 90_000)).main).toBe(secondary);
  await waitFor(() => subscribersOf(main), {
    describe: 'the row of the new main to arrive on the old one',
    until: (names) => names.includes('after-the-failover'),
  });
});

test('safety.md#control: a panel that dies while PostgreSQL is stopped starts it again when it is back', async () => {
  const { main } = await waitUntilSettled(pair);
  expect(readNodeFile(main).postgres_data_directory).toBe(main.postgres.dataDirectory);
  await askToSwitch(pair, main);
  await waitFor(() => main.postgres.isRunning(), {
    describe: 'main to be stopped',
    intervalMs: 1,
    until: (isRunning) => !isRunning,
  });
  await main.bff.kill();
  await main.bff.start();
  // Either server may be main afterwards. Both must run, and one must follow the other.
  await waitUntilSettled(pair, 90_000);
});
