/** Tests the list of events and its files on a running server, also while PostgreSQL is down (docs/api.md#events). */
import type { ClusterEvent, EventListReply } from '@proxpanel/contracts/cluster/events';
import { configureMain } from '@proxpanel/testbed/join-servers';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import { createTestbed, type Testbed } from '@proxpanel/testbed/testbed';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectRefusal, waitForStatus } from '../support/panel-status.ts';

const list = '/api/cluster/events';

let testbed: Testbed;
let server: TestServer;
let panel: PanelClient;

beforeAll(async () => {
  testbed = await createTestbed();
  server = await testbed.addServer('main');
  await configureMain(server, 'DC1, "Beirut"');
  panel = await server.panel().signIn();
  await panel.expectOk(panel.patch('/api/cluster/settings', { auto_failover: false, failover_after_ms: 150_000 }));
}, 120_000);

afterAll(() => testbed.dispose());

async function typesOf(query: string): Promise<string[]> {
  const { events } = await panel.expectOk(panel.get<EventListReply>(`${list}?${query}`));
  return events.map(({ type }) => type);
}

test('the filters of the address choose events, and the sentence of a change of settings has no code in it', async () => {
  expect(await typesOf('')).toEqual(['settings_changed', 'main_configured']);
  expect(await typesOf('group=settings&actor=admin')).toEqual(['settings_changed']);
  expect(await typesOf('q=beirut&node=1')).toEqual(['main_configured']);
  const { events } = await panel.expectOk(panel.get<EventListReply>(`${list}?group=settings`));
  expect(events[0]?.message).toBe('admin changed the failover timeout to 2 min 30 s and automatic failover to off.');
});

test.each([
  'severity=bad',
  'group=all',
  'node=x',
  'node=99999999999',
  'from=yesterday',
  'to=0000-00-00T00:00:00Z',
  `q=${'x'.repeat(101)}`,
  'q=a%00b',
  'q=a&q=b',
  'before=1',
  'limit=201',
])('%s is refused as a bad request', async (query) => {
  expectRefusal(await panel.get(`${list}?${query}`), 'INVALID_REQUEST');
});

test('the files have what matches, and none is sent that would lack the database’s events', async () => {
  const csv = await panel.get<string>(`${list}.csv?group=members`);
  expect(csv.headers['content-disposition']).toMatch(/^attachment; filename="cluster-events-.*\.csv"$/);
  expect(csv.body.split('\r\n')).toHaveLength(3);
  expect(csv.body).toContain(',info,main_configured,"DC1, ""Beirut""",admin,');
  const json = await panel.expectOk(panel.get<ClusterEvent[]>(`${list}.json?group=members`));
  expect(json.map(({ type }) => type)).toEqual(['main_configured']);

  await server.postgres.stop();
  await waitForStatus(panel, 'the page to say that PostgreSQL is down', ({ database }) => database.state === 'down');
  expect(await panel.expectOk(panel.get(list))).toMatchObject({ complete: false });
  for (const format of ['csv', 'json']) expectRefusal(await panel.get(`${list}.${format}`), 'DATABASE_DOWN');
});
