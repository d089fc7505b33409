/** Two servers get other names while clients write, and then change places (docs/joining.md#names). */
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { panelOf, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { cli } from '../support/command-line.ts';
import { expectRefusal, readNodeFile, readStatus, waitForStatus } from '../support/panel-status.ts';
import { askToSwitch, expectNothingLost, startClients, waitForOperation } from '../support/switchovers.ts';
import { sharedPair } from '../support/shared-pair.ts';

let pair: Pair;

beforeAll(async () => {
  pair = await sharedPair();
});

afterAll(async () => {
  const panel = panelOf(pair, (await waitUntilSettled(pair)).main);
  await panel.expectOk(panel.patch('/api/cluster/settings', { durability: 'async' }));
  await waitForStatus(panel, 'commits to wait no more', ({ durability }) => (durability?.state ?? 'async') === 'async');
});

const idOf = (server: TestServer) => readNodeFile(server).membership?.node_id;
const pathOf = (server: TestServer) => `/api/cluster/nodes/${String(idOf(server))}`;

/** Returns which process of PostgreSQL sends the WAL, to whom, and for whom commits wait. */
async function replicationOn(main: TestServer): Promise<object | undefined> {
  const [row] = await main.postgres.query(
    `SELECT pid, application_name, sync_state, current_setting('synchronous_standby_names') AS waits_for
     FROM pg_stat_replication WHERE state = 'streaming'`,
  );
  return row;
}

/** Waits until the page of this server calls both servers so, in the order of joining. */
async function waitForNames(server: TestServer, names: readonly string[]): Promise<void> {
  const read = async () => {
    const status = await readStatus(panelOf(pair, server));
    const own = status.nodes.find((node) => node.is_self)?.display_name;
    return status.server.display_name === own ? status.nodes.map((node) => node.display_name) : [];
  };
  await waitFor(read, {
    describe: `${server.name} to know the names ${names.join()}`,
    intervalMs: 100,
    until: (known) => known.join() === names.join(),
  });
}

test('both servers are renamed while WAL streams and commits wait for the standby; then they change places', async () => {
  const { main, secondary } = await waitUntilSettled(pair);
  const panel = panelOf(pair, main);
  await panel.expectOk(panel.patch('/api/cluster/settings', { durability: 'sync' }));
  const before = await waitFor(() => replicationOn(main), {
    describe: 'commits to wait for the standby',
    intervalMs: 100,
    until: (row) => JSON.stringify(row).includes('"sync_state":"quorum"'),
  });
  const writers = startClients(pair);
  try {
    await writers.waitForAcks(50);
    // Asked on the secondary, which sends the call to main.
    const asked = panelOf(pair, secondary);
    await asked.expectOk(asked.patch(pathOf(main), { display_name: ' بيروت DC1 ' }));
    const typed = await cli(secondary, 'rename', 'Tripoli, "ANY 1" (node_1)');
    expect([typed.exitCode, typed.stdout, typed.stderr]).toEqual([0, expect.stringContaining('is called'), '']);
    const names = ['بيروت DC1', 'Tripoli, "ANY 1" (node_1)'];
    await Promise.all([main, secondary].map((server) => waitForNames(server, names)));
    expectRefusal(await panel.patch(pathOf(secondary), { display_name: 'بيروت dc1' }), 'DUPLICATE', 'بيروت DC1');
    expectRefusal(await panel.post('/api/cluster/demote', { confirm: 'DC1 Primary' }), 'CONFIRMATION_NEEDED', 'بيروت');
    await writers.waitForAcks(50);
    expect(await replicationOn(main)).toEqual(before);

    const id = await askToSwitch(pair, main);
    expect((await waitForOperation(pair, secondary, id)).state).toBe('completed');
    await writers.waitForAcks(50);
  } finally {
    await writers.stop();
  }
  const after = await waitUntilSettled(pair);
  expect(after.main.name).toBe(secondary.name);
  await expectNothingLost(after.main, writers);
  await Promise.all(
    [main, secondary].map((server) => waitForNames(server, ['بيروت DC1', 'Tripoli, "ANY 1" (node_1)'])),
  );
  const said = await panel.expectOk(
    panel.get<{ events: { message: string }[] }>('/api/cluster/events?type=node_renamed'),
  );
  expect(said.events.map(({ message }) => message)).toEqual([
    expect.stringMatching(/\(command line\) \(DC2 Standby\) renamed "DC2 Standby" to "Tripoli, /),
    'admin renamed "DC1 Primary" to "بيروت DC1".',
  ]);
});
