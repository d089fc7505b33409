import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from 'vitest';
import {
  exportEventsQuerySchema,
  groupOfEvent,
  matchesFilters,
  type ClusterEvent,
} from '@proxpanel/contracts/cluster/events';
import { eventTypeSchema, severitySchema } from '@proxpanel/contracts/roles';
import { startPostgres, type PostgresServer } from '@proxpanel/testbed/postgres-server';
import type { ClusterRowsPort } from '@proxpanel/cluster/ports/ports';
import { prepareDatabase } from '../panel-store/panel-role.ts';
import { connect, recordingLog, type TestConnections } from '../testing/test-database.ts';
import { createClusterRows } from './cluster-rows.ts';

let server: PostgresServer;
let connections: TestConnections;
let rows: ClusterRowsPort;

const actors = ['admin', 'karim', 'automatic failover', '=cmd()'];
const texts = ['DC2 took over.', '100 % of it', 'a_b', 'aXb', 'back\\slash', 'it\'s "quoted"', 'ÉCOLE'];

/** One event of each type, an hour apart, with all kinds of servers, people and texts. */
const events: readonly ClusterEvent[] = eventTypeSchema.options.map((type, index) => ({
  id: randomUUID(),
  at: new Date(Date.UTC(2026, 0, 1, index)).toISOString(),
  type,
  node_id: [1, 2, null][index % 3] ?? null,
  actor: actors[index % actors.length] ?? '',
  severity: severitySchema.options[index % 3] ?? 'info',
  message: texts[index % texts.length] ?? '',
  rule: null,
  details: {},
}));

beforeAll(async () => {
  server = await startPostgres();
  connections = connect(server);
  await prepareDatabase({ connections, nodeFile: connections.nodeFile, log: recordingLog(), radius: null });
  rows = createClusterRows(connections.cluster);
  await rows.appendEvents(events);
});
afterAll(async () => {
  await connections.close();
  await server.dispose();
});

test.each([
  {},
  { type: 'node_left' },
  { type: 'main_went_on_alone' },
  { type: 'durability_degraded' },
  { group: 'change_of_main' },
  { group: 'trouble', severity: 'critical' },
  { node: '2' },
  { actor: 'karim' },
  { actor: 'KARIM' },
  { from: '2026-01-01T05:00:00Z', to: '2026-01-01T12:00:00+02:00' },
  { q: 'dc2' },
  { q: '\u200fdc٢' },
  { q: '%' },
  { q: 'a_b' },
  { q: 'k\\s' },
  { q: "'; DROP TABLE cluster_events; --" },
  { q: 'FAILOVER', group: 'members' },
  { q: '   ' },
])('the database and the journal give the same events for %j', async (query) => {
  const filters = exportEventsQuerySchema.parse(query);
  const expected = events.filter((event) => matchesFilters(event, filters)).toReversed();
  const page = await rows.listEvents({ ...filters, limit: 200 });
  expect(page.events.map(({ id }) => id)).toEqual(expected.map(({ id }) => id));
});

test('stores the events about going on alone under types that older members know', async () => {
  const written = events.filter(({ type }) => type.endsWith('_alone'));
  const ids = written.map(({ id }) => id);
  const stored = await server.query('SELECT type FROM cluster_events WHERE id = ANY ($1) ORDER BY at', [ids]);
  expect(stored).toEqual([{ type: 'durability_degraded' }, { type: 'durability_restored' }]);
  const { events: read } = await rows.listEvents({ limit: 200 });
  expect(read.filter(({ id }) => ids.includes(id))).toEqual(written.toReversed());
});

test('each group has events, and a filtered list goes on page by page', async () => {
  const trouble = events.filter(({ type }) => groupOfEvent[type] === 'trouble').toReversed();
  const first = await rows.listEvents({ group: 'trouble', limit: 5 });
  const rest = await rows.listEvents({ group: 'trouble', limit: 200, before: first.next_before ?? '' });
  expect([...first.events, ...rest.events].map(({ id }) => id)).toEqual(trouble.map(({ id }) => id));
});

test('a time that PostgreSQL does not take is the fault of the caller', async () => {
  const { from } = exportEventsQuerySchema.parse({ from: '2026-01-01T00:00:00+18:00' });
  await expect(rows.listEvents({ from, limit: 1 })).rejects.toMatchObject({ code: 'INVALID_REQUEST' });
});

test('an event is stored whatever its texts hold, so that it holds up no other event', async () => {
  const [first] = events;
  const odd = {
    ...first,
    id: randomUUID(),
    message: 'a\u0000b',
    details: { reason: ['\ud83d', '😀'] },
  } as ClusterEvent;
  await rows.appendEvents([odd]);
  const { events: found } = await rows.listEvents({ q: 'ab', limit: 1 });
  expect(found).toEqual([{ ...odd, message: 'ab', details: { reason: ['\ufffd', '😀'] } }]);
});
