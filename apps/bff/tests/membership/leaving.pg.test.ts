/**
 * Tests a secondary that leaves, with main alive and with main dead: neither server loses data (docs/joining.md#leaving).
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { joinSecondary, renewClusterSecret, waitForRole, type JoinedSecondary } from '@proxpanel/testbed/join-servers';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import { configuredRole } from '@proxpanel/cluster/state/membership';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { makePair, type Pair } from '@proxpanel/testbed/pair';
import {
  addSubscriber,
  expectRefusal,
  openLoginsOf,
  readNodeFile,
  readStatus,
  replicationLinesOf,
  slotsOf,
  subscribersOf,
  waitForStatus,
} from '../support/panel-status.ts';
import { afterSlowDown } from '../support/slow-down.ts';

interface Left {
  told_main: boolean;
  sentence: string;
}

let pair: Pair;
let main: TestServer;
let other: TestServer;
let mainPanel: PanelClient;
let secret: string;
let joined: JoinedSecondary;

beforeAll(async () => {
  pair = await makePair();
  ({ one: main, other, onePanel: mainPanel } = pair);
  secret = pair.joined.main.clusterSecret;
  joined = pair.joined.secondary;
  await addSubscriber(mainPanel, 'first');
});

afterAll(async () => {
  await pair.testbed.dispose();
});

async function leave(promoteDatabase: boolean): Promise<Left> {
  const panel = await other.panel().signIn();
  return panel.expectOk(panel.post<Left>('/api/cluster/leave', { promote_database: promoteDatabase }));
}

async function waitForRows(server: TestServer, rows: string[]): Promise<void> {
  await waitFor(() => subscribersOf(server), { describe: rows.join(), until: (seen) => seen.join() === rows.join() });
}

async function expectLeft(): Promise<void> {
  const status = await readStatus(await other.panel().signIn());
  expect(status.cluster).toBeNull();
  expect(status.server.role).toBe('standalone');
  expect(status.notices.map(({ code }) => code)).toContain('membership_ended');
  const file = readNodeFile(other);
  expect(file.membership).toBeNull();
  expect(JSON.stringify(file)).not.toContain(secret);
  expect(String(await other.redis.command('INFO', 'replication'))).toContain('role:master');
}

test('main does not leave, and leaving asks what becomes of the database', async () => {
  const reply = await mainPanel.post('/api/cluster/leave', { promote_database: true });
  expectRefusal(reply, 'NOT_SECONDARY', 'disband');
  const panel = await other.panel().signIn();
  expectRefusal(await panel.post('/api/cluster/leave', {}), 'INVALID_REQUEST', 'promote_database');
  expect(configuredRole(readNodeFile(other).membership)).toBe('secondary');
});

test('leaving read-only: main is told and forgets the node, the data stay as they were', async () => {
  await waitForRows(other, ['first']);
  const left = await leave(false);
  expect(left.told_main).toBe(true);
  expect(left.sentence).toMatch(/stays read-only.*pg_promote.*Main was told/);
  expect(await slotsOf(main)).toEqual([]);
  expect(await replicationLinesOf(main)).toBe(0);
  // Main has no other server any more, so its PostgreSQL must come up writable after a restart (docs/safety.md#fail-safe).
  expect(existsSync(join(main.postgres.dataDirectory, 'standby.signal'))).toBe(false);
  const { nodes, events } = await readStatus(mainPanel);
  expect(nodes.map(({ display_name: name }) => name)).toEqual(['DC1 Primary']);
  expect(events.map(({ type }) => type)).toContain('node_left');
  await expectLeft();
  expect(await other.postgres.isInRecovery()).toBe(true);
  await addSubscriber(mainPanel, 'second');
  expect(await subscribersOf(other)).toEqual(['first']);
  expect(await subscribersOf(main)).toEqual(['first', 'second']);
});

test('what it knew opens nothing: not the secret for an unauthenticated client, not its logins, not its sessions', async () => {
  const panel = await other.panel().signIn();
  const body = { main_address: main.url, cluster_secret: secret };
  const again = await afterSlowDown(() => panel.post('/api/cluster/setup-secondary', body));
  expectRefusal(again, 'SECRET_MISMATCH');
  expect(await openLoginsOf(main, joined.nodeId)).toEqual([]);
  const headers = { authorization: `Bearer ${panel.token ?? ''}` };
  expect((await main.panel().get('/api/auth/me', { headers })).status).toBe(401);
  // The server that left can still sign in to its own PostgreSQL.
  expect((await openLoginsOf(other, joined.nodeId)).length).toBeGreaterThan(0);
});

test('leaving once more is harmless and says that there is nothing to leave', async () => {
  const panel = await other.panel().signIn();
  const again = await panel.post('/api/cluster/leave', { promote_database: true });
  expectRefusal(again, 'NOT_CONFIGURED', 'belongs to no cluster');
  expect(await other.postgres.isInRecovery()).toBe(true);
});

test('an admin who runs the command of the page has a server that takes writes, and is not asked again', async () => {
  const panel = await other.panel().signIn();
  const { verdict } = await readStatus(panel);
  expect(verdict).toMatchObject({ code: 'membership_ended', act: { code: 'copy_command' } });
  expect(verdict.params['command']).toContain('pg_promote()');
  await other.postgres.query('SELECT pg_promote()');
  const now = await waitForStatus(panel, 'the page to see it', ({ writes }) => writes.allowed);
  expect(now.verdict).toMatchObject({
    code: 'membership_ended',
    act: null,
    consequence: 'It takes writes on its own now.',
  });
  expect(now.actions).toMatchObject({ setup_main: { allowed: true }, join: { allowed: true } });
});

test('leaving with the database promoted: it accepts writes at once, and only its own', async () => {
  secret = await renewClusterSecret(main);
  joined = await joinSecondary(main, other, secret, 'DC2 Standby');
  await waitForRows(other, ['first', 'second']);
  const left = await leave(true);
  expect(left).toMatchObject({ told_main: true, sentence: expect.stringContaining('accepts writes') as string });
  await expectLeft();
  await waitForRole(other, 'standalone');
  expect(await other.postgres.isInRecovery()).toBe(false);
  const panel = await other.panel().signIn();
  await addSubscriber(panel, 'only-here');
  await waitForRows(other, ['first', 'only-here', 'second']);
  expect(await subscribersOf(main)).toEqual(['first', 'second']);
  expect(await slotsOf(main)).toEqual([]);
  // This server still has the rows of the old cluster. They must not prevent an admin from making it main of a new cluster.
  const { actions } = await readStatus(panel);
  expect(actions.setup_main.allowed).toBe(true);
});

test('leaving a dead main works too, and main removes the node when it is back', async () => {
  secret = await renewClusterSecret(main);
  joined = await joinSecondary(main, other, secret, 'DC2 Standby');
  await waitForRows(other, ['first', 'second']);
  await main.kill();
  const left = await leave(true);
  expect(left.told_main).toBe(false);
  expect(left.sentence).toMatch(/accepts writes.*Main could not be told.*remove this server there/);
  await expectLeft();
  await addSubscriber(await other.panel().signIn(), 'saved');

  await main.start();
  mainPanel = await main.panel().signIn();
  // The only secondary has left, so no server can say that this is still main (docs/safety.md#terms). An admin says it.
  await waitForStatus(mainPanel, 'main to wait', ({ actions }) => actions.claim_main.allowed);
  await mainPanel.expectOk(mainPanel.post('/api/cluster/claim-main', { confirm: 'DC1 Primary' }));
  await waitForStatus(mainPanel, 'main to take writes', ({ writes }) => writes.allowed);
  await waitForStatus(mainPanel, 'main to see that it is gone', ({ nodes }) =>
    nodes.some(({ id, status }) => id === joined.nodeId && status !== 'online'),
  );
  expect(await slotsOf(main)).toEqual([joined.slotName]);
  await mainPanel.expectOk(mainPanel.delete(`/api/cluster/nodes/${String(joined.nodeId)}`));
  expect(await slotsOf(main)).toEqual([]);
  expect(await subscribersOf(main)).toEqual(['first', 'second']);
  expect(await subscribersOf(other)).toEqual(['first', 'saved', 'second']);
});
