/** The checklist after a failover in a real PostgreSQL, and which routers have sent accounting. */
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { checklistSchema, type Checklist } from '@proxpanel/contracts/cluster/checklist';
import type { ClusterRowsPort } from '@proxpanel/cluster/ports/ports';
import { startPostgres, type PostgresServer } from '@proxpanel/testbed/postgres-server';
import { listHeardRouters } from '../panel-store/heard-routers.ts';
import { prepareDatabase } from '../panel-store/panel-role.ts';
import { connect, recordingLog, type TestConnections } from '../testing/test-database.ts';
import { createClusterRows } from './cluster-rows.ts';

let server: PostgresServer;
let connections: TestConnections;
let rows: ClusterRowsPort;

beforeAll(async () => {
  server = await startPostgres();
  connections = connect(server);
  rows = createClusterRows(connections.cluster);
});
afterAll(async () => {
  await connections.close();
  await server.dispose();
});

async function aList(openedAt: string): Promise<Checklist> {
  const promotion = {
    promotion_id: randomUUID(),
    term: 2,
    timeline: 2,
    fork_lsn: '0/3000148',
    node_id: 2,
    at: openedAt,
  };
  await rows.insertPromotion(promotion);
  return {
    promotion_id: promotion.promotion_id,
    opened_at: openedAt,
    closed_at: null,
    panel_name: null,
    takeover: {
      kind: 'automatic_failover',
      actor: 'automatic failover',
      reason: `'"\\`,
      to_node_id: 2,
      to_name: 'Tripoli',
      from_node_id: 1,
      from_name: 'Beirut',
      heard_at: null,
      decided_at: openedAt,
      writing_at: openedAt,
      lost_bytes: null,
      lost_known_at: null,
    },
    lines: [
      {
        key: 'tell',
        kind: 'tell',
        name: null,
        code: 'by_hand',
        params: { at: null },
        sentence: `'"\\ $1`,
        command: null,
        by_hand: true,
        state: 'open',
        settled: null,
      },
    ],
  };
}

test('a database of an older panel has no list, and that is no fault', async () => {
  expect(await rows.newestChecklist()).toBeNull();
  expect(await rows.findChecklist(randomUUID())).toBeNull();
  await prepareDatabase({ connections, nodeFile: connections.nodeFile, log: recordingLog(), radius: null });
  expect(await rows.newestChecklist()).toBeNull();
});

test('a list comes back as it was saved, the newest first, and goes with its cluster', async () => {
  const [old, next] = [await aList('2026-11-27T01:00:00.000Z'), await aList('2026-11-28T01:00:00.000Z')];
  await rows.saveChecklist(next);
  await rows.saveChecklist(old);
  expect(checklistSchema.parse(await rows.newestChecklist())).toEqual(next);
  const changed: Checklist = {
    ...next,
    closed_at: '2026-11-28T02:00:00.000Z',
    panel_name: 'panel.example.net',
    lines: [],
  };
  await rows.transaction((inside) => inside.saveChecklist(changed));
  expect(await rows.findChecklist(next.promotion_id)).toEqual(changed);
  await expect(rows.saveChecklist({ ...next, promotion_id: randomUUID() })).rejects.toThrow();
  const odd = { ...next, takeover: { ...next.takeover, reason: '\u0000\ud83d' } };
  await rows.saveChecklist(odd);
  expect((await rows.findChecklist(next.promotion_id))?.takeover.reason).toBe('\ufffd');
  // An older panel ends a cluster with these rows alone.
  await server.query('DELETE FROM cluster_promotions');
  expect(await rows.newestChecklist()).toBeNull();
});

test('a router has the time of its newest open session, also if it is a whole network', async () => {
  await server.query(`INSERT INTO nas_devices (name, address, type, secret_sealed)
    VALUES ('Edge', '10.1.0.1', 'mikrotik', ''), ('Field', '10.2.0.0/16', 'cisco', ''), ('Quiet', '10.3.0.1', 'other', '')`);
  const session = (id: number, address: string, minute: number, stop: string) =>
    `('s${String(id)}', 'u${String(id)}', '${address}', '2026-11-28T01:${String(minute)}:00Z', ${stop})`;
  await server.query(`INSERT INTO radacct (acctsessionid, acctuniqueid, nasipaddress, acctupdatetime, acctstoptime) VALUES
    ${[session(1, '10.1.0.1', 10, 'NULL'), session(2, '10.1.0.1', 20, 'NULL'), session(3, '10.1.0.1', 30, 'now()')].join()},
    ${[session(4, '10.2.7.7', 40, 'NULL'), session(5, '10.9.0.1', 50, 'NULL')].join()}`);
  const heard = await listHeardRouters(connections.panel);
  expect(heard.map(({ name, type, newestAt }) => [name, type, newestAt])).toEqual([
    ['Edge', 'mikrotik', '2026-11-28T01:20:00.000Z'],
    ['Field', 'cisco', '2026-11-28T01:40:00.000Z'],
    ['Quiet', 'other', null],
  ]);
});
