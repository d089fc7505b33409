/** Retention and the session index on a real pair. The last tests part the two servers (docs/safety.md#retention). */
import pg from 'pg';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { FoundRow } from '@proxpanel/contracts/cluster/lost-rows';
import { byKind, RETENTION_KINDS, type RetentionPeriods } from '@proxpanel/contracts/panel/retention';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { createLostRows } from '../lost-rows/lost-rows.ts';
import { prepareDatabase } from '../panel-store/panel-role.ts';
import { lsnOf, promoteSecondary, startPair, type Node, type Pair } from '../testing/standby.ts';
import { createRetentionPort } from './delete-batches.ts';
import { countExpiredRows, readTableSizes } from './measure-tables.ts';
import { changeRetentionSettings } from '../panel-store/change-retention.ts';
import { readRetentionSettings } from './retention-settings.ts';
import { createSessionIndex } from './session-index.ts';

const noLimit = new AbortController().signal;
const NINETY = byKind(() => 90);
const NO_GAP = { vanished: 0, removedTables: 0, structure: 0, leftOut: 0, mayBeginEarlier: false, unreadable: null };

let pair: Pair;
let main: Node;

beforeAll(async () => {
  pair = await startPair();
  ({ main } = pair);
  const { connections } = main;
  await prepareDatabase({ connections, nodeFile: connections.nodeFile, log: connections.log, radius: null });
}, 120_000);
afterAll(() => pair[Symbol.asyncDispose]());

const ago = (days: number | null): string => (days === null ? 'NULL' : `now() - interval '${String(days)} days'`);
const sessions = (name: string, stoppedDays: number | null, receivedDays: number | null, count = 1): string => `
  INSERT INTO radacct (acctsessionid, acctuniqueid, username, nasipaddress, acctstarttime, acctstoptime, received_at, class)
  SELECT '${name}', '${name}' || n, 'anna', '10.0.0.1', ${ago(900)}, ${ago(stoppedDays)}, ${ago(receivedDays)}, repeat('x', 1000)
    FROM generate_series(1, ${String(count)}) AS n;`;
const audited = (name: string, days: number, entity = 'subscriber'): string => `
  INSERT INTO audit_log (at, actor, action, entity, entity_id, changes) VALUES (${ago(days)}, 'a', 'change', '${entity}', '${name}', '{}');`;
const event = (name: string, days: number, server: string): string => `
  INSERT INTO cluster_events (id, at, type, actor, severity, message, details)
  VALUES (gen_random_uuid(), ${ago(days)}, 'backup_done', 'a', 'info', '${name}', '{"server": "${server}"}');`;
const counter = (days: number): string => `INSERT INTO fup_counters VALUES (1, ${ago(days)}, ${String(days)}, 0);`;

const valuesOf = async (sql: string, { server } = main): Promise<unknown[]> =>
  (await server.query<Record<string, unknown>>(sql)).flatMap((row) => Object.values(row));

async function change(periods: Partial<RetentionPeriods>, confirmedRows: number) {
  const { row_version: version } = await readRetentionSettings(main.connections.panel);
  const body = { keep_days: periods, row_version: version, confirmed_rows: confirmedRows };
  return changeRetentionSettings(main.connections, body, 'admin');
}

/** Returns the rows of each batch that deleted any. */
async function deleteAll({ connections } = main): Promise<number[]> {
  const batches: number[] = [];
  for (const kind of RETENTION_KINDS) {
    for (let page: number | null = 0; page !== null;) {
      const { rows, nextPage } = await createRetentionPort(connections.cluster).deleteBatch(kind, page);
      if (rows > 0) batches.push(rows);
      page = nextPage;
    }
  }
  return batches;
}

/** Opens a transaction like that of a backup. */
async function takeSnapshot({ server }: Node, name = 'reader'): Promise<pg.Client> {
  const client = new pg.Client({ connectionString: server.url(), application_name: name });
  await client.connect();
  await client.query('BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT count(*) FROM radacct');
  return client;
}

function waitForBuilds(phases: string[], node = main): Promise<unknown> {
  return waitFor(() => valuesOf('SELECT phase FROM pg_stat_progress_create_index', node), {
    describe: 'the build',
    until: (found) => found.join() === phases.join(),
  });
}

/** Lists what `node` has written since `fork`, with the other server's versions. */
async function listSince(fork: bigint, node: Node, other: Node) {
  const found: FoundRow[] = [];
  let nextXid = 0;
  const take = async (rows: readonly FoundRow[], next: number): Promise<void> => {
    found.push(...rows);
    nextXid = next;
  };
  const options = { fork, end: await lsnOf(node), hide: String, take, signal: noLimit };
  const { missing } = await createLostRows(node.connections.cluster).read(options);
  const versions = await createLostRows(other.connections.cluster).compare(found, { nextXid, hide: String });
  return { rows: found.map(({ table }, index) => `${String(versions[index]?.act)} ${table}`).toSorted(), missing };
}

test('deletes expired revocations without a period', async () => {
  await main.server.query(`INSERT INTO revoked_tokens VALUES ('expired', ${ago(2)}), ('living', ${ago(-1)})`);
  await createRetentionPort(main.connections.cluster).deleteBatch('revocations', 0);
  expect(await valuesOf('SELECT jti FROM revoked_tokens')).toEqual(['living']);
});

test('by default nothing expires, and each table has a size', async () => {
  await main.server.query(`
    INSERT INTO subscribers (username) VALUES ('anna');
    ${sessions('expired', 100, 100, 2_500)} ${sessions('from before the column', 100, null)} ${sessions('open', null, 800)}
    ${sessions('recent', 89, 89)} ${sessions('clock of the router', 800, 1)}
    ${[0, 31, 89, 92].map(counter).join('')}
    ${audited('expired', 92)} ${audited('recent', 89)} ${audited('retention', 500, 'settings')}
    ${event('expired', 300, 'a')} ${event('last of a', 200, 'a')} ${event('last of b', 400, 'b')}
    ANALYZE radacct`);
  expect(await readRetentionSettings(main.connections.panel)).toEqual({
    keep_days: byKind(() => null),
    row_version: 0,
  });
  expect(await deleteAll()).toEqual([]);
  const sizes = await readTableSizes(main.connections.panel);
  expect(sizes.sessions.rows).toBe(2_504);
  expect(sizes.sessions.bytes).toBeGreaterThan(2_500_000);
  expect(sizes.events.bytes).toBeGreaterThan(0);
});

test('a period needs the confirmed count, and is audited', async () => {
  expect(await countExpiredRows(main.connections, NINETY)).toEqual({
    rows: { sessions: 2_501, daily_counters: 1, audit_log: 1, events: 1 },
    total: 2_504,
    is_estimate: false,
  });
  const sampled = await countExpiredRows(main.connections, NINETY, 200);
  expect(sampled.is_estimate).toBe(true);
  expect(sampled.total / 2_504).toBeCloseTo(1, 0.5);
  await expect(change(NINETY, 2_503)).rejects.toMatchObject({ code: 'CONFIRMATION_NEEDED' });
  await expect(main.server.query('UPDATE retention_settings SET events_days = 89')).rejects.toThrow('check constraint');
  expect(await change({ sessions: 90 }, 2_501)).toMatchObject({ keep_days: { sessions: 90, events: null } });
  expect(await valuesOf(`SELECT changes FROM audit_log WHERE actor = 'admin'`)).toEqual([
    { sessions_days: [null, 90], rows_to_delete: 2_501 },
  ]);
  const outdated = { keep_days: {}, row_version: 0, confirmed_rows: 0 };
  await expect(changeRetentionSettings(main.connections, outdated, 'a')).rejects.toMatchObject({ code: 'ROW_CHANGED' });
});

test('small batches delete what was counted, and leave what is in use', async () => {
  await change(NINETY, 2_504);
  const batches = await deleteAll();
  expect([Math.max(...batches), batches.reduce((sum, rows) => sum + rows)]).toEqual([1_000, 2_504]);
  expect(await valuesOf('SELECT acctsessionid FROM radacct ORDER BY 1')).toEqual([
    'clock of the router',
    'open',
    'recent',
  ]);
  expect(await valuesOf('SELECT open_sessions FROM subscribers')).toEqual([1]);
  expect(await valuesOf('SELECT download_bytes::int FROM fup_counters ORDER BY 1')).toEqual([0, 31, 89]);
  expect(await valuesOf(`SELECT entity_id FROM audit_log WHERE actor = 'a' ORDER BY 1`)).toEqual([
    'recent',
    'retention',
  ]);
  expect(await valuesOf('SELECT message FROM cluster_events ORDER BY 1')).toEqual(['last of a', 'last of b']);
});

test('a batch without expired rows writes nothing, and none waits for a locked row', async () => {
  await main.server.query(sessions('locked', 100, 100));
  const marks = () => valuesOf('SELECT xmin::text FROM cluster_housekeeping');
  const before = await marks();
  const other = await takeSnapshot(main);
  await other.query('SELECT FROM radacct FOR UPDATE');
  expect([await deleteAll(), await marks()]).toEqual([[], before]);
  await other.end();
  await expect.poll(() => deleteAll()).toEqual([1]);
});

test('after a jump of the clock, only the time that has really passed counts', async () => {
  const port = createRetentionPort(main.connections.cluster);
  // As if the clock had jumped 1000 days ahead since the confirmation.
  await main.server.query(
    `UPDATE retention_settings SET confirmed_at = ${ago(1_000)}; ${sessions('jump', 1_085, 1_085)}`,
  );
  const day = 86_400_000;
  await port.advanceTime(day);
  expect(await deleteAll()).toEqual([]);
  await port.advanceTime(10 * day);
  expect(await deleteAll()).toEqual([1]);
  expect([await port.advanceTime(5_000 * day)]).toEqual(await valuesOf('SELECT current_date::text'));
  // And as if it had jumped back.
  await main.server.query(`UPDATE cluster_housekeeping SET trusted_time = ${ago(-1_000)}`);
  await port.advanceTime(day);
  expect(await deleteAll()).toEqual([]);
  expect(await valuesOf(`SELECT trusted_time > ${ago(-999)} FROM cluster_housekeeping`)).toEqual([true]);
});

test('a build that waits for a backup blocks nobody, and an abort leaves an invalid index', async () => {
  const index = createSessionIndex(main.connections.cluster);
  expect(await index.inspect()).toMatchObject({ state: 'missing', isBusy: false });
  const backup = await takeSnapshot(main, 'pg_dump');
  expect(await index.inspect()).toMatchObject({ isBusy: true });
  const before = await lsnOf(main);
  const stop = new AbortController();
  const build = index.build(stop.signal).catch((error: unknown) => error);
  await waitForBuilds(['waiting for old snapshots']);
  await main.server.query(sessions('during the build', null, 0));
  stop.abort();
  expect(await build).toMatchObject({ code: 'DATABASE_DOWN' });
  await waitForBuilds([]);
  await backup.end();
  expect(await index.inspect()).toMatchObject({ state: 'invalid' });
  expect(await listSince(before, main, main)).toMatchObject({
    rows: [expect.stringContaining('radacct')],
    missing: NO_GAP,
  });
});

test('the build gives way to an import that would deadlock with it', async () => {
  const index = createSessionIndex(main.connections.cluster);
  await index.dropInvalid(noLimit);
  const writer = await takeSnapshot(main);
  await writer.query(`SET deadlock_timeout = '20s'; ${sessions('imported', 1, 1)}`);
  const build = index.build(noLimit).catch((error: unknown) => error);
  await waitForBuilds(['waiting for writers before build']);
  await writer.query('ANALYZE radacct; COMMIT');
  await writer.end();
  expect(await build).toMatchObject({ code: 'DATABASE_DOWN' });
  expect(await index.inspect()).toMatchObject({ state: 'invalid' });
});

test('after a split, neither side lists its deletions or its build, and really lost rows are listed', async () => {
  const { secondary } = pair;
  await main.server.query(`${sessions('expired', 100, 100, 50)} ${counter(200)} ${audited('expired', 200)}`);
  const fork = await promoteSecondary(pair);
  await main.server.query(`${counter(300)} INSERT INTO subscribers (username) VALUES ('lost')`);
  await main.server.query(`DELETE FROM audit_log WHERE entity_id = 'recent'`);
  for (const node of [main, secondary]) {
    const index = createSessionIndex(node.connections.cluster);
    await index.dropInvalid(noLimit);
    await index.build(noLimit);
    expect(await index.inspect()).toMatchObject({ state: 'valid' });
    expect(await deleteAll(node)).toEqual([50, node === main ? 2 : 1, 1]);
  }
  const lost = { rows: ['created subscribers', 'deleted audit_log'], missing: NO_GAP };
  expect(await listSince(fork, main, secondary)).toMatchObject(lost);
  expect(await listSince(fork, secondary, main)).toMatchObject({ rows: [], missing: NO_GAP });
});

test('a build that began before the fork is no gap, but any other index is', async () => {
  const index = createSessionIndex(main.connections.cluster);
  await index.dropInvalid(noLimit);
  const backup = await takeSnapshot(main);
  const build = index.build(noLimit);
  await waitForBuilds(['waiting for old snapshots']);
  const fork = await lsnOf(main);
  await backup.end();
  await build;
  expect(await listSince(fork, main, main)).toMatchObject({ rows: [], missing: NO_GAP });
  await main.server.query('CREATE INDEX own ON radacct (username)');
  expect((await listSince(fork, main, main)).missing.structure).toBeGreaterThan(0);
  await main.server.query('DROP INDEX radacct_of_user');
  expect((await listSince(fork, main, main)).missing.removedTables).toBe(1);
  expect(await index.inspect()).toMatchObject({ state: 'valid' });
});
