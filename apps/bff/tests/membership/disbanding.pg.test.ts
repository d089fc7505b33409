/**
 * Tests that main dissolves the cluster: every server keeps its data, no server is promoted, and an admin can make a new
 * cluster (docs/joining.md#leaving).
 */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { configureMain, joinSecondary, waitForRole } from '@proxpanel/testbed/join-servers';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import { startHttpReceiver, type HttpReceiver } from '@proxpanel/testbed/receivers';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { makePair, type Pair } from '@proxpanel/testbed/pair';
import {
  addSubscriber,
  expectRefusal,
  openLoginsOf,
  readNodeFile,
  readStatus,
  slotsOf,
  subscribersOf,
  waitForStatus,
} from '../support/panel-status.ts';

interface Disbanded {
  sentence: string;
  slots: { slot_name: string; drop_command: string }[];
}

const NOTIFICATIONS = '/api/cluster/notifications';
let pair: Pair;
let main: TestServer;
let other: TestServer;
let mainPanel: PanelClient;
let otherPanel: PanelClient;
let slotName: string;
let nodeId: number;
let clusterId: string;
let monitor: HttpReceiver;

beforeAll(async () => {
  pair = await makePair();
  ({ one: main, other, onePanel: mainPanel, otherPanel } = pair);
  ({ slotName, nodeId } = pair.joined.secondary);
  await addSubscriber(mainPanel, 'first');
  clusterId = readNodeFile(main).membership?.cluster_id ?? '';
  monitor = await startHttpReceiver();
  await mainPanel.expectOk(mainPanel.put(`${NOTIFICATIONS}/heartbeat`, { url: monitor.url }));
});

afterAll(async () => {
  await Promise.all([pair.testbed.dispose(), monitor.stop()]);
});

async function expectToArrive(row: string): Promise<void> {
  await waitFor(() => subscribersOf(other), { describe: `${row} to arrive`, until: (rows) => rows.includes(row) });
}

test('disbanding lists the slots that are left, each with the command that drops it', async () => {
  const reply = await mainPanel.expectOk(mainPanel.post<Disbanded>('/api/cluster/disband', {}));
  expect(reply.slots).toEqual([
    { slot_name: slotName, drop_command: expect.stringContaining(`pg_drop_replication_slot('${slotName}')`) as string },
  ]);
  expect(reply.sentence).toMatch(/disbanded.*press Leave Cluster/);
  const status = await readStatus(mainPanel);
  expect(status.server.role).toBe('standalone');
  expect(status).toMatchObject({ cluster: null, nodes: [], actions: { leave: { allowed: false } } });
  expectRefusal(await mainPanel.post('/api/cluster/leave', { promote_database: true }), 'NOT_CONFIGURED', 'no cluster');
  expect(status.writes.allowed).toBe(true);
  expect(status.events.map(({ type }) => type)).toContain('cluster_disbanded');
  const [config] = await main.postgres.query('SELECT is_active, role FROM cluster_config');
  expect(config).toEqual({ is_active: false, role: 'standalone' });
  expect(
    await main.postgres.query(`SELECT FROM pg_stat_file('standby.signal', true) AS f WHERE f.size IS NOT NULL`),
  ).toEqual([]);
});

test('the secondary sees it, says so, stops its loops, and never promotes itself', async () => {
  const status = await waitForStatus(otherPanel, 'it to know', ({ cluster }) => cluster?.is_active !== true);
  expect(status.verdict).toMatchObject({ code: 'membership_ended', act: { code: 'leave' } });
  expect(status.verdict.consequence).toContain('still copies the former main');
  expect(status.promote.allowed).toBe(false);
  const refused = await otherPanel.post('/api/cluster/promote', { mode: 'emergency', confirm: 'DC2 Standby' });
  expect(refused.status).toBe(409);
  expect(await other.postgres.isInRecovery()).toBe(true);
  // Replication goes on until an admin ends it.
  await addSubscriber(mainPanel, 'after');
  await expectToArrive('after');
  expect(await openLoginsOf(main, nodeId)).toHaveLength(3);

  // Main stays dead for longer than `offline_after_ms`, and still no server is promoted.
  const heartbeats = () => main.bff.readLog().match(/\/api\/cluster\/heartbeat/g)?.length ?? 0;
  const before = heartbeats();
  expect(before).toBeGreaterThan(0);
  await main.kill();
  const { offline_after_ms: limitMs } = readNodeFile(main).membership?.settings ?? { offline_after_ms: 6_000 };
  const until = Date.now() + limitMs + 2_000;
  await waitFor(() => other.postgres.isInRecovery(), {
    describe: 'the limits to pass',
    until: (inRecovery) => !inRecovery || Date.now() > until,
  });
  expect(await other.postgres.isInRecovery()).toBe(true);
  await main.start();
  mainPanel = await main.panel().signIn();
  expect(heartbeats()).toBe(before);
  expect((await readStatus(mainPanel)).writes.allowed).toBe(true);
  await addSubscriber(mainPanel, 'restarted');
  await expectToArrive('restarted');
});

test('disbanding once more is harmless', async () => {
  const again = await mainPanel.post('/api/cluster/disband', {});
  expectRefusal(again, 'NOT_CONFIGURED', 'no cluster');
  expect(await slotsOf(main)).toEqual([slotName]);
});

test('safety.md#slots: the former member leaves, and main keeps no WAL for it; both can make a new cluster', async () => {
  const left = await otherPanel.expectOk(
    otherPanel.post<{ sentence: string }>('/api/cluster/leave', { promote_database: true }),
  );
  expect(left.sentence).toMatch(/accepts writes.*Main was told/);
  expect(await slotsOf(main)).toEqual([]);
  expect(await openLoginsOf(main, nodeId)).toEqual([]);
  // Its own logins are still open there: they were locked on main only after the end of the replication.
  expect((await openLoginsOf(other, nodeId)).length).toBeGreaterThan(0);
  await waitForRole(other, 'standalone');
  const rows = ['after', 'first', 'restarted'];
  expect(await subscribersOf(other)).toEqual(rows);
  expect(await other.postgres.query('SELECT id FROM notification_targets')).toEqual([]);
  const { clusterSecret } = await configureMain(main, 'New Primary');
  expect((await mainPanel.get(NOTIFICATIONS)).body).toMatchObject({
    heartbeat: { url_host: new URL(monitor.url).host },
  });
  const cluster = readNodeFile(main).membership;
  expect(cluster?.cluster_id).not.toBe(clusterId);
  const joined = await joinSecondary(main, other, clusterSecret, 'New Standby');
  expect(await slotsOf(main)).toEqual([joined.slotName]);
  await addSubscriber(mainPanel, 'again');
  await expectToArrive('again');
  expect(await subscribersOf(main)).toEqual(['after', 'again', 'first', 'restarted']);
});

test('a new cluster that is made at once leaves no door of the old one open', async () => {
  const { node_id: oldId } = readNodeFile(other).membership ?? { node_id: 0 };
  const before = await openLoginsOf(main, oldId);
  expect(before.length).toBeGreaterThan(0);
  await other.bff.stop();
  await mainPanel.expectOk(mainPanel.post<Disbanded>('/api/cluster/disband', {}));
  await configureMain(main, 'Third Primary');
  expect(await openLoginsOf(main, oldId)).toEqual([]);
  expect(await slotsOf(main)).toEqual([]);
  // This server's panel was down when the cluster was dissolved. Now it learns that it is no member any more.
  await other.bff.start();
  await waitFor(() => readNodeFile(other).membership, {
    describe: 'the former member to know',
    until: (membership) => membership === null,
  });
});
