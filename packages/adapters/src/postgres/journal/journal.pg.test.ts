/** What the journal's triggers write, and when the journal counts as complete. */
import pg from 'pg';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { runChecked } from '@proxpanel/testbed/command';
import { startPostgres, type PostgresServer } from '@proxpanel/testbed/postgres-server';
import { prepareDatabase } from '../panel-store/panel-role.ts';
import { createRetentionPort } from '../retention/delete-batches.ts';
import { connect, recordingLog, type TestConnections } from '../testing/test-database.ts';
import { ensureJournal, readPruningMark } from './journal-state.ts';

let server: PostgresServer;
let database: TestConnections;

const sql = (text: string) => server.query(text);
const entries = () =>
  sql('SELECT row_id::int AS id, old_values AS old, new_values AS new FROM cluster_journal ORDER BY lsn');

beforeAll(async () => {
  server = await startPostgres();
  database = connect(server);
  await prepareDatabase({ connections: database, nodeFile: database.nodeFile, log: recordingLog(), radius: null });
});
afterAll(async () => {
  await database.close();
  await server.dispose();
});
beforeEach(() =>
  sql(`TRUNCATE subscribers RESTART IDENTITY CASCADE; INSERT INTO subscribers (username, password_sealed) VALUES ('anna', 'first'), ('omar', NULL);
       TRUNCATE cluster_journal`),
);

test('records plain SQL in UTC, by a role that may not touch the journal, also as a replica', async () => {
  const asBilling = "SET session_replication_role = replica; SET ROLE billing; SET TimeZone = 'Asia/Beirut';";
  await sql(`CREATE ROLE billing; GRANT ALL ON subscribers TO billing; ${asBilling}
    UPDATE subscribers SET expires_at = '2040-01-01 02:00' WHERE id = 1; INSERT INTO subscribers (username) VALUES ('lina');
    DELETE FROM subscribers WHERE id = 2`);
  expect(await entries()).toEqual([
    { id: 1, old: { expires_at: null }, new: { expires_at: '2040-01-01T00:00:00+00:00' } },
    { id: 3, old: null, new: expect.objectContaining({ username: 'lina' }) },
    { id: 2, old: expect.objectContaining({ username: 'omar' }), new: null },
  ]);
  await expect(sql(`${asBilling} TABLE cluster_journal`)).rejects.toThrow('permission denied');
});

test('records no session, no update without a change, and no rollback', async () => {
  await sql(`INSERT INTO radacct (acctsessionid, acctuniqueid, username, nasipaddress) VALUES ('a', 'a', 'anna', '10.0.0.1');
    UPDATE subscribers SET note = note`);
  await sql('BEGIN; DELETE FROM subscribers; ROLLBACK');
  expect(await sql('SELECT open_sessions FROM subscribers WHERE id = 1')).toEqual([{ open_sessions: 1 }]);
  expect(await entries()).toEqual([]);
});

test("keeps no secret but a subscriber's replaced or deleted password", async () => {
  await sql(`INSERT INTO nas_devices (name, address, type, secret_sealed) VALUES ('r', '10.0.0.1', 'other', 'one');
    UPDATE nas_devices SET secret_sealed = 'two'; DELETE FROM nas_devices;
    INSERT INTO subscribers (username, password_sealed) VALUES ('lina', 'one');
    UPDATE subscribers SET password_sealed = 'z' WHERE id = 3; DELETE FROM subscribers WHERE id = 3`);
  expect(JSON.stringify(await entries()).match(/(?<=_sealed":)"[^"]*"/g)).toEqual([
    '"changed"',
    '"changed"',
    String.raw`"\\x6f6e65"`,
    '"changed"',
    String.raw`"\\x7a"`,
  ]);
});

test('records a new key and TRUNCATE as deletions and inserts', async () => {
  await sql('UPDATE subscribers SET id = DEFAULT WHERE id = 1; TRUNCATE subscribers CASCADE');
  expect(await entries()).toMatchObject([
    { id: 1, new: null },
    { id: 3, old: null },
    { id: 2, new: null },
    { id: 3, new: null },
  ]);
});

test('orders the entries of a row by their commits, whichever transaction began first', async () => {
  const early = new pg.Client({ connectionString: server.url() });
  await early.connect();
  await early.query('BEGIN; SELECT pg_current_xact_id()');
  await sql("UPDATE subscribers SET note = 'first' WHERE id = 1");
  await early.query("UPDATE subscribers SET note = 'second' WHERE id = 1; COMMIT");
  await early.end();
  expect(await entries()).toMatchObject([{ new: { note: 'first' } }, { new: { note: 'second' } }]);
});

test("prunes after 30 days by retention's clock, with retention off, and moves the mark", async () => {
  const port = createRetentionPort(database.cluster);
  await sql(`UPDATE subscribers SET note = 'x'; UPDATE cluster_journal SET at = now() - (35 - 3 * row_id) * interval '1 day';
    UPDATE retention_settings SET confirmed_at = now() - interval '10 days'`);
  const oldest = await sql('SELECT lsn::text FROM cluster_journal WHERE row_id = 1');
  expect(await port.deleteBatch('journal', 0)).toEqual({ rows: 0, nextPage: null });
  await port.advanceTime(20 * 86_400_000);
  expect(await port.deleteBatch('journal', 0)).toEqual({ rows: 1, nextPage: null });
  expect(await entries()).toMatchObject([{ id: 2 }]);
  expect([{ lsn: await readPruningMark(database.cluster) }]).toEqual(oldest);
});

test('is incomplete after a trigger was off, until a new one begins', async () => {
  await sql("UPDATE subscribers SET note = 'x'");
  await sql('VACUUM (FULL, FREEZE) pg_trigger');
  expect(await ensureJournal(database.cluster)).toBe('complete');
  await sql('ALTER TABLE invoices DISABLE TRIGGER ALL');
  expect(await ensureJournal(database.cluster)).toBe('off');
  expect(await entries()).toHaveLength(2);
  await sql('ALTER TABLE invoices ENABLE TRIGGER ALL');
  expect(await readPruningMark(database.cluster)).toBeNull();
  expect(await ensureJournal(database.cluster)).toBe('restarted');
  expect(await entries()).toEqual([]);
});

test('begins anew after a restore', async () => {
  await sql("UPDATE subscribers SET note = 'x'");
  await using restored = await startPostgres();
  const dump = await runChecked([`${server.binDirectory}/pg_dump`, '--no-acl', '--no-owner', server.url()]);
  await runChecked([`${server.binDirectory}/psql`, '-Xq', '-v', 'ON_ERROR_STOP=1', restored.url()], {
    input: dump.stdout,
  });
  await using connections = connect(restored);
  expect(await readPruningMark(connections.cluster)).toBeNull();
  expect(await ensureJournal(connections.cluster)).toBe('restarted');
  expect(await restored.query('TABLE cluster_journal')).toEqual([]);
});
