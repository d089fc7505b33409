import { Migrator } from 'kysely/migration';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startPostgres, type PostgresServer } from '@proxpanel/testbed/postgres-server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { prepareDatabase } from '../panel-store/panel-role.ts';
import { createRadiusSettingsStore } from '../panel-store/radius-settings.ts';
import { createResellerStore } from '../panel-store/users.ts';
import { differencesForOlderPanel, readSchema } from '../testing/schema-differences.ts';
import { connect, recordingLog, type TestConnections } from '../testing/test-database.ts';
import { migrate, migrations } from './migrations.ts';

/**
 * What a migration takes away from the version before it, on purpose. The version before must not use it any more: first
 * release a version that does without it.
 */
const declared: Readonly<Record<string, readonly string[]>> = {};

let server: PostgresServer;

beforeAll(async () => {
  server = await startPostgres();
});
afterAll(() => server.dispose());

const migrateTo = async (connections: TestConnections, name: string) => {
  const provider = { getMigrations: () => Promise.resolve(migrations) };
  const { error } = await new Migrator({ db: connections.cluster.db, provider }).migrateTo(name);
  expect(error).toBeUndefined();
};

test('each migration only adds to what the version before uses', async () => {
  await using connections = connect(server);
  const read = () => readSchema((text) => server.query(text));
  const found: Record<string, readonly string[]> = {};
  let before = await read();
  for (const name of Object.keys(migrations)) {
    await migrateTo(connections, name);
    const after = await read();
    const differences = differencesForOlderPanel(before, after);
    if (differences.length > 0) found[name] = differences;
    before = after;
  }
  expect(found).toEqual(declared);

  await server.query(`
    ALTER TABLE services DROP COLUMN pool CASCADE;
    ALTER TABLE users RENAME COLUMN display_name TO shown_name;
    ALTER TABLE invoices ALTER COLUMN due_at SET NOT NULL;
    ALTER TABLE audit_log ALTER COLUMN entity_id TYPE varchar(9);
    ALTER TABLE subscribers ADD COLUMN street text NOT NULL, ADD CHECK (note <> 'x');
    CREATE UNIQUE INDEX ON nas_devices (type);
    CREATE UNIQUE INDEX ON services (lower(name));
    DROP FUNCTION panel_open CASCADE`);
  const refused = differencesForOlderPanel(before, await read());
  expect(refused).toEqual(
    expect.arrayContaining([
      'a new rule: nas_devices: CREATE UNIQUE INDEX nas_devices_type_idx ON public.nas_devices USING btree (type)',
      'a new rule: services: CREATE UNIQUE INDEX services_lower_idx ON public.services USING btree (lower(name))',
      "a new rule: subscribers: CHECK ((note <> 'x'::text))",
      'another type: audit_log.entity_id was text',
      'gone: panel_open(bytea) text',
      'gone: services.pool',
      'gone: users.display_name',
      'must have a value now: invoices.due_at',
      'must have a value now: subscribers.street',
    ]),
  );
});

test('a panel that is newer than its tables says so', async () => {
  await using old = await startPostgres();
  await using connections = connect(old);
  await migrateTo(connections, '0003_business');
  await expect(createResellerStore(connections.cluster).list()).rejects.toMatchObject({
    code: 'VERSION_MISMATCH',
    message: expect.stringContaining('tables of another version'),
  });
});

test('a migration does not keep RADIUS waiting behind a backup', async () => {
  await using old = await startPostgres();
  await using connections = connect(old);
  await migrateTo(connections, '0014_added_rows');
  await connections.cluster.session(async (backup) => {
    await backup.query('BEGIN');
    await backup.query('LOCK TABLE radacct IN ACCESS SHARE MODE');
    await expect(migrate(connections, recordingLog())).rejects.toMatchObject({ code: 'BUSY' });
    await backup.query('COMMIT');
  });
  expect(await migrate(connections, recordingLog())).toBe('migrated');
});

test('a migration lets a running record end, and waits for no reader of the subscribers', async () => {
  await using old = await startPostgres();
  await using connections = connect(old);
  await migrateTo(connections, '0026_coa');
  await connections.cluster.session(
    async (record) => {
      await record.query('BEGIN; SELECT FROM subscribers; SAVEPOINT record; LOCK TABLE radacct IN ROW EXCLUSIVE MODE');
      const migrated = migrate(connections, recordingLog());
      await record.query(`
      DO $$ BEGIN WHILE NOT EXISTS (SELECT FROM pg_locks WHERE NOT granted) LOOP PERFORM pg_sleep(0.01); END LOOP; END $$;
      LOCK TABLE subscribers IN ROW EXCLUSIVE MODE NOWAIT; ROLLBACK TO record`);
      expect(await migrated).toBe('migrated');
      await record.query('COMMIT');
    },
    { timeoutMs: 30_000 },
  );
});

test('an update from 2.2.0 lets a running sign-in end', async () => {
  await using old = await startPostgres();
  await using connections = connect(old);
  await migrateTo(connections, '0033_audit_indexes');
  await connections.cluster.session(
    async (signIn) => {
      await signIn.query('BEGIN; SELECT FROM radgroupreply');
      const migrated = migrate(connections, recordingLog());
      await signIn.query(`
      DO $$ BEGIN WHILE NOT EXISTS (SELECT FROM pg_locks WHERE NOT granted) LOOP PERFORM pg_sleep(0.01); END LOOP; END $$;
      LOCK TABLE radius_settings IN ACCESS SHARE MODE NOWAIT; COMMIT`);
      expect(await migrated).toBe('migrated');
    },
    { timeoutMs: 30_000 },
  );
});

test('a time zone that was chosen before the migration counts as chosen', async () => {
  await using old = await startPostgres();
  await using connections = connect(old);
  await migrateTo(connections, '0035_ambiguous_dates');
  const store = createRadiusSettingsStore(connections.cluster);
  await store.update({ row_version: 0, time_zone: 'Asia/Baghdad' }, 'admin');
  await store.update({ row_version: 1, time_zone: 'UTC' }, 'admin');
  await migrate(connections, recordingLog());
  expect(await store.read()).toMatchObject({ settings: { time_zone: 'UTC' }, needs_time_zone: false });
});

const LARGE_TABLES = `
  INSERT INTO subscribers (username, note) SELECT n, repeat('x', 500) FROM generate_series(1, 2500) AS n;
  INSERT INTO invoices (subscriber_name, amount_minor) SELECT note, 1 FROM subscribers;
  INSERT INTO audit_log (actor, action, entity, entity_id, changes) SELECT 'a', note, 'b', 'c', '{}' FROM subscribers`;

test('large tables are indexed without a lock that blocks a sign-in or the table of accounting', async () => {
  await using old = await startPostgres();
  await using connections = connect(old);
  await migrateTo(connections, '0014_added_rows');
  await old.query(`${LARGE_TABLES};
    CREATE TABLE held (built text, locked text[]);
    CREATE FUNCTION note_locks() RETURNS event_trigger LANGUAGE plpgsql AS $$ BEGIN
      INSERT INTO held SELECT object_identity, ARRAY(
        SELECT relname FROM pg_locks JOIN pg_class ON oid = relation
         WHERE pid = pg_backend_pid() AND (mode = 'AccessExclusiveLock' AND relkind <> 'i' OR relname = 'radacct'))
        FROM pg_event_trigger_ddl_commands();
    END $$;
    CREATE EVENT TRIGGER note_locks ON ddl_command_end WHEN TAG IN ('CREATE INDEX') EXECUTE FUNCTION note_locks()`);
  await migrate(connections, recordingLog());
  const held = await old.query("SELECT locked FROM held WHERE built ~ 'by_note|invoices_by|audit_log_by'");
  expect(held).toEqual(Array.from({ length: 9 }, () => ({ locked: [] })));
});

test('a command leaves slow migrations to the panel, which has its rights meanwhile', async () => {
  await using old = await startPostgres();
  await using connections = connect(old);
  await migrateTo(connections, '0014_added_rows');
  await old.query(LARGE_TABLES);
  const options = { connections, nodeFile: connections.nodeFile, log: recordingLog(), radius: null };
  expect(await prepareDatabase(options)).toBe('postponed');
  expect(await old.query('SELECT max(name) FROM kysely_migration')).toEqual([{ max: '0030_invoice_service' }]);
  expect(await createResellerStore(connections.panel).list()).toEqual([]);
  expect(await prepareDatabase({ ...options, allowSlowMigration: () => new AbortController().signal })).toBe(
    'prepared',
  );
});

test('an aborted slow migration ends in PostgreSQL too', async () => {
  await using old = await startPostgres();
  await using connections = connect(old);
  await migrateTo(connections, '0030_invoice_service');
  // The fault: a build that outlasts the test, unless it is ended.
  await old.query(`${LARGE_TABLES};
    CREATE FUNCTION linger() RETURNS event_trigger LANGUAGE plpgsql AS $$ BEGIN PERFORM pg_sleep(250); END $$;
    CREATE EVENT TRIGGER linger ON ddl_command_end WHEN TAG IN ('CREATE INDEX') EXECUTE FUNCTION linger()`);
  const countBuilds = async () => (await old.query("SELECT FROM pg_stat_activity WHERE wait_event = 'PgSleep'")).length;
  const stopping = new AbortController();
  const migrated = migrate(connections, recordingLog(), () => Promise.resolve(stopping.signal));
  await waitFor(countBuilds, { describe: 'the build' });
  stopping.abort();
  expect(await migrated).toBe('postponed');
  expect(await countBuilds()).toBe(0);
});

test('texts that are too long for an index do not stop the migration', async () => {
  await using old = await startPostgres();
  await using connections = connect(old);
  await migrateTo(connections, '0030_invoice_service');
  const long = "(SELECT string_agg(md5(n::text), '') FROM generate_series(1, 400) AS n)";
  await old.query(`
    INSERT INTO subscribers (username, note) VALUES ('a', ${long});
    INSERT INTO invoices (subscriber_name, amount_minor) VALUES (${long}, 1);
    INSERT INTO audit_log (actor, action, entity, entity_id, changes)
    VALUES ('a', 'create', 'lost_row', ${long}, jsonb_build_object('name', ${long}))`);
  expect(await migrate(connections, recordingLog())).toBe('migrated');
});

/** Brings a database up to date, and checks that it counts the subscribers of before and of after. */
async function expectPresentTables(old: PostgresServer, connections: TestConnections): Promise<void> {
  await old.query(`
    INSERT INTO users (username, role, password_hash) VALUES ('rob', 'reseller', 'x'), ('new', 'reseller', 'x');
    INSERT INTO subscribers (username, reseller_id) SELECT 'old-' || n, 1 FROM generate_series(1, 50) AS n`);
  const options = { connections, nodeFile: connections.nodeFile, log: recordingLog(), radius: null };
  expect(await prepareDatabase(options)).toBe('prepared');
  await old.query("INSERT INTO subscribers (username, reseller_id) VALUES ('young', 1)");
  const resellers = await createResellerStore(connections.panel).list();
  expect(resellers.map(({ username, subscriber_count: count }) => [username, count])).toEqual([
    ['new', 0],
    ['rob', 51],
  ]);
}

// With and without the resellers' counts. tests/compatibility has the database of each release.
test.each([
  ['commit 8b26606', '0003_business'],
  ['version 2.0.0', '0011_second_factor'],
])('a database of %s gets the present tables', async (_, last) => {
  await using old = await startPostgres();
  await using connections = connect(old);
  await migrateTo(connections, last);
  await expectPresentTables(old, connections);
});

test('a database in which 0003 did the work of 0007 gets the present tables', async () => {
  await using old = await startPostgres();
  await using connections = connect(old);
  await migrateTo(connections, '0007_reseller_counts');
  await old.query("DELETE FROM kysely_migration WHERE name = '0007_reseller_counts'");
  await expectPresentTables(old, connections);
});
