/**
 * Without an arbiter, an old main rejoins by itself if it has only RADIUS' rows (docs/failover.md#automatic-rejoin). With a business
 * row it waits, and "Add all" takes its renewals (docs/failover.md#add-a-row-to-main). The two servers take turns as main.
 */
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import pg from 'pg';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createRetentionPort } from '@proxpanel/adapters/postgres/retention/delete-batches';
import { createSessionIndex } from '@proxpanel/adapters/postgres/retention/session-index';
import { connect } from '@proxpanel/adapters/postgres/testing/test-database';
import { summarizeList } from '@proxpanel/contracts/cluster/lost-row-kinds';
import type { AddAllResult } from '@proxpanel/contracts/cluster/lost-rows';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { makePair, panelOf, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { linesOf, listAfterReturn, loseWrites, record } from '../support/lost-writes.ts';
import { readNodeFile, waitForStatus } from '../support/panel-status.ts';
import { eventTypesOf } from '../support/promotions.ts';

let pair: Pair;

beforeAll(async () => {
  pair = await makePair({ environment: { AUTO_FAILOVER: 'true' }, control: true });
  await pair.one.postgres.query(`
    INSERT INTO subscribers (username) SELECT unnest('{anna,omar,lina,sami,nour,gone}'::text[]);
    INSERT INTO invoices (subscriber_id, subscriber_name, amount_minor) SELECT id, username, 1 FROM subscribers WHERE username = 'gone'`);
  await waitUntilSettled(pair);
}, 180_000);

afterAll(() => pair.testbed.dispose());

async function waitForRejoins(main: TestServer, count: number): Promise<void> {
  await waitFor(() => eventTypesOf(main), {
    describe: 'the rejoin',
    deadlineMs: 90_000,
    until: (types) => types.filter((type) => type === 'rejoin_completed').length === count,
  });
  await waitUntilSettled(pair);
}

/** Sessions and audit rows of 200 days ago. */
const EXPIRED = `
  INSERT INTO radacct (acctsessionid, acctuniqueid, nasipaddress, acctstoptime, received_at)
  SELECT 'expired', 'expired ' || n, '10.0.0.9', at, at FROM generate_series(1, 20) AS n, (SELECT now() - interval '200 days') AS old (at);
  INSERT INTO audit_log (at, actor, action, entity, entity_id, changes) VALUES (now() - interval '200 days', 'expired', '', '', '', '{}');`;
const EXPIRED_LEFT = `SELECT (SELECT count(*) FROM radacct WHERE acctsessionid = 'expired'), count(*) AS audited FROM audit_log WHERE actor = 'expired'`;

test('retention deletes the confirmed rows, but not while the secondary is behind', async () => {
  const { one: main, other: secondary } = pair;
  const panel = panelOf(pair, main);
  const path = '/api/settings/retention';
  expect(
    await linesOf(secondary, `SELECT indisvalid FROM pg_index WHERE indexrelid = to_regclass('radacct_of_user')`),
  ).toEqual(['true']);
  await secondary.postgres.query('SELECT pg_wal_replay_pause()');
  await main.postgres.query(`${EXPIRED} SELECT pg_logical_emit_message(true, 'lag', repeat('x', 1500000))`);
  const body = { row_version: 0, keep_days: { sessions: 90, audit_log: 90 } };
  expect(await panel.patch(path, { ...body, keep_days: { sessions: 89 } })).toMatchObject({ status: 400 });
  expect(await panel.patch(path, body)).toMatchObject({ status: 409, body: { code: 'CONFIRMATION_NEEDED' } });
  expect(await panel.expectOk(panel.get(`${path}/preview?sessions=90&audit_log=90`))).toMatchObject({ total: 21 });
  await panel.expectOk(panel.patch(path, { ...body, confirmed_rows: 21 }));
  expect(await panel.expectOk(panel.get(path))).toMatchObject({
    waiting: { sentence: expect.stringContaining('caught up') },
  });
  expect(await linesOf(main, EXPIRED_LEFT)).toEqual(['20 1']);
  await secondary.postgres.query('SELECT pg_wal_replay_resume()');
  await waitFor(() => linesOf(main, EXPIRED_LEFT), { describe: 'the deletion', until: ([left]) => left === '0 0' });
  await panel.expectOk(panel.patch(path, { row_version: 1, keep_days: { sessions: null, audit_log: null } }));
});

/** What main may do in the moment before it notices that its secondary is gone. More than 16 MiB of WAL stand for a large index. */
async function doHousekeeping(main: TestServer): Promise<void> {
  await using connections = connect(main.postgres);
  for (const kind of ['sessions', 'audit_log'] as const)
    await createRetentionPort(connections.cluster).deleteBatch(kind, 0);
  const index = createSessionIndex(connections.cluster);
  await index.dropInvalid(new AbortController().signal);
  await index.build(new AbortController().signal);
  await main.postgres.query(`SELECT pg_logical_emit_message(true, 'index', repeat('x', 17000000))`);
  expect(await linesOf(main, EXPIRED_LEFT)).toEqual(['0 0']);
}

test('an idle main dies and returns: it rejoins by itself, during the pause after the failover', async () => {
  const { one: old, other: main } = pair;
  await old.kill();
  await waitForStatus(panelOf(pair, main), 'the failover', ({ writes }) => writes.allowed, 90_000);
  // An idle main diverges only if it dies just after a write of its own, such as a heartbeat.
  await rm(join(old.postgres.dataDirectory, 'standby.signal'), { force: true });
  await old.postgres.start();
  await old.postgres.query('UPDATE cluster_nodes SET last_heartbeat_at = now(); ANALYZE');
  expect(await listAfterReturn(pair, old, main)).toMatchObject({ tables: [], gaps: [] });
  await waitForRejoins(main, 1);
  expect(readNodeFile(old).membership?.last_failover).toMatchObject({ acknowledged: false });
}, 240_000);

test('RADIUS rows are merged before the rejoin: no counter falls, no session reopens, and housekeeping is no loss', async () => {
  const { other: old, one: main } = pair;
  // By SQL, so that the old main's own loop sleeps on and leaves the rows for `doHousekeeping`.
  await old.postgres.query(`${EXPIRED} UPDATE retention_settings SET sessions_days = 90, audit_log_days = 90;
    ${['ahead', 'behind', 'stopped', 'stale', 'purged'].map((id) => record(id, 'anna', 10, 100)).join('')}
    INSERT INTO nasreload VALUES ('10.0.0.2', '2026-01-01Z'), ('10.0.0.3', '2026-01-01Z');
    INSERT INTO radpostauth (username, authdate) VALUES ('expired', now() - interval '91 days')`);
  await loseWrites(pair, old, main, async () => {
    await old.postgres.query(`
      ${record('ahead', 'anna', 30, 300)} ${record('behind', 'anna', 20, 200)} ${record('stopped', 'anna', 20, 200, 'User-Request')}
      ${record('new', 'omar', 5, 50)} ${record('on both', 'lina', 5, 50)}
      UPDATE radacct SET acctstoptime = acctupdatetime, acctterminatecause = 'Stale-Session' WHERE acctuniqueid = 'stale';
      DELETE FROM radacct WHERE acctuniqueid = 'purged';
      UPDATE nasreload SET reloadtime = '2026-01-03Z'; INSERT INTO nasreload VALUES ('10.0.0.4', '2026-01-03Z');
      INSERT INTO radpostauth (username) VALUES ('omar')`);
    await old.panel().signIn();
    await doHousekeeping(old);
  });
  await main.postgres.query(`
    ${record('ahead', 'anna', 20, 200, 'Lost-Carrier')} ${record('behind', 'anna', 40, 400)} ${record('on both', 'lina', 9, 90)}
    UPDATE nasreload SET reloadtime = '2026-01-05Z' WHERE nasipaddress = '10.0.0.3';
    UPDATE subscribers SET note = 'renewed on main' WHERE username = 'omar';
    INSERT INTO radpostauth (username) VALUES ('lina')`);
  const list = await listAfterReturn(pair, old, main);
  expect(summarizeList(list)).toMatchObject({ isHarmless: true, counts: { sign_in: 1 } });
  expect(list.tables.find(({ name }) => name === 'radacct')).toMatchObject({ created: 2, deleted: 1 });
  await waitForRejoins(main, 2);
  expect(
    await linesOf(
      main,
      `SELECT acctuniqueid, acctoutputoctets, acctterminatecause FROM radacct WHERE acctsessionid <> 'expired' ORDER BY 1`,
    ),
  ).toEqual([
    'ahead 300 Lost-Carrier',
    'behind 400 null',
    'new 50 null',
    'on both 90 null',
    'purged 100 null',
    'stale 100 null',
    'stopped 200 User-Request',
  ]);
  const counted =
    'SELECT username, open_sessions, download_bytes FROM subscribers JOIN fup_counters ON subscriber_id = id ORDER BY 1';
  expect(await linesOf(main, counted)).toEqual(['anna 3 1100', 'lina 1 90', 'omar 1 50']);
  expect(await linesOf(main, 'SELECT username FROM radpostauth ORDER BY 1')).toEqual(['lina', 'omar']);
  const days = `SELECT extract(day FROM reloadtime AT TIME ZONE 'UTC') FROM nasreload ORDER BY nasipaddress`;
  expect(await linesOf(main, days)).toEqual(['3', '5', '3']);
}, 240_000);

test('with a business row it waits; if the journal begins after the fork, Add all repeats only the changes that main has not touched', async () => {
  const { one: old, other: main } = pair;
  const panel = panelOf(pair, main);
  await panelOf(pair, old).expectOk(panelOf(pair, old).patch('/api/cluster/settings', { auto_rejoin: 'always' }));
  await loseWrites(pair, old, main, () =>
    old.postgres.query(`
      UPDATE subscribers SET expires_at = '2040-01-01Z' WHERE username IN ('anna', 'omar', 'lina', 'sami', 'nour');
      DELETE FROM subscribers WHERE username = 'gone'`),
  );
  await main.postgres.query(`
    UPDATE cluster_journal_state SET pruned_lsn = pg_current_wal_lsn();
    ${record('online', 'omar', 1, 1)}
    UPDATE subscribers SET is_active = false WHERE username = 'lina';
    SET session_replication_role = replica; UPDATE subscribers SET is_active = false WHERE username = 'nour'; RESET session_replication_role`);
  const path = `/api/cluster/lost-rows/${(await listAfterReturn(pair, old, main)).id}`;
  expect(await panel.expectOk(panel.get(`${path}/added`))).toMatchObject({ added: [], offers_changes: true });
  const addAll = (body: object) => panel.expectOk(panel.post<AddAllResult>(`${path}/add-all`, body));
  const skippedIn = ({ skipped }: AddAllResult) =>
    skipped.map(({ name, reason }) => `${String(name)} ${reason.code}`).toSorted();
  expect(await addAll({})).toMatchObject({ added: {}, skipped: [] });
  const preview = await addAll({ preview: true, with_changes: true });
  expect(preview.changed).toEqual({ subscribers: 3 });
  expect(skippedIn(preview)).toEqual(['gone NOT_AVAILABLE', 'lina ROW_CHANGED', 'nour ROW_CHANGED']);

  // Somebody edits a subscriber at the same moment.
  const editor = new pg.Client({ connectionString: main.postgres.url() });
  await editor.connect();
  await editor.query(`BEGIN; UPDATE subscribers SET is_active = false WHERE username = 'sami'`);
  const adding = addAll({ with_changes: true });
  const waiting = () => linesOf(main, `SELECT pid FROM pg_stat_activity WHERE wait_event = 'transactionid'`);
  await waitFor(waiting, { describe: 'Add all to wait for the row', until: ({ length }) => length > 0 });
  await editor.query('COMMIT');
  await editor.end();
  expect(skippedIn(await adding)).toContain('sami ROW_CHANGED');
  const renewed = 'SELECT username, open_sessions FROM subscribers WHERE expires_at IS NOT NULL ORDER BY 1';
  expect(await linesOf(main, renewed)).toEqual(['anna 3', 'omar 2']);
  expect(
    await linesOf(main, 'SELECT username FROM invoices JOIN subscribers ON subscribers.id = subscriber_id'),
  ).toEqual(['gone']);
  await waitFor(() => old.bff.readLog(), {
    describe: 'its decision',
    until: (log) => log.includes('it had rows of its own'),
  });
  expect(readNodeFile(old).membership?.divergence).not.toBeNull();
}, 240_000);
