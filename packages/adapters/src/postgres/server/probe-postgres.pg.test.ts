import { appendFile, chmod, mkdir, readFile, rmdir, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { startPostgres, type PostgresServer } from '@proxpanel/testbed/postgres-server';
import { connect, memoryNodeFile, type TestConnections } from '../testing/test-database.ts';
import { createPostgresProber } from './probe-postgres.ts';

let server: PostgresServer;
let connections: TestConnections;

beforeAll(async () => {
  server = await startPostgres({ settings: { max_replication_slots: 1, max_wal_senders: 1 } });
  await server.query("CREATE ROLE panel LOGIN PASSWORD 'secret'");
  connections = connect(server, {
    nodeFile: memoryNodeFile({ panel_database: { user: 'panel', password: 'secret' } }),
  });
}, 120_000);

afterAll(async () => {
  await connections.close();
  await server.dispose();
});

const probe = (slots = ['replica_1']) => createPostgresProber(connections)(slots);
const pathOf = (name: string): string => join(server.dataDirectory, name);

async function append(name: string, line: string): Promise<void> {
  const before = await readFile(pathOf(name));
  onTestFinished(() => writeFile(pathOf(name), before));
  await appendFile(pathOf(name), `\n${line}\n`);
}

test('finds nothing on a good server, even with a setting that waits for a restart', async () => {
  await append('postgresql.auto.conf', 'max_connections = 77');
  expect(await probe()).toEqual({
    panelLoginError: null,
    needs: {
      fileErrors: [],
      lockedSettings: [],
      unwritablePaths: [],
      missingPrograms: [],
      missingSlots: 0,
      missingSenders: 0,
      isReadOnlyByDefault: false,
      unwritableGuardPaths: [],
      sharesBootClock: true,
    },
  });
});

test.each([
  ['postgresql.conf', 'work_mem = = 4'],
  ['postgresql.conf', 'wrok_mem = 4MB'],
  ['postgresql.auto.conf', "work_mem = '4MB"],
  ['pg_hba.conf', 'host all all 10.0.0.0/8 hunter2'],
])('names the place of an error in %s before any reload: %s', async (name, line) => {
  await append(name, line);
  const found = await probe();
  expect(found).toMatchObject({ needs: { fileErrors: [expect.stringContaining(`${pathOf(name)}:`)] } });
  expect(JSON.stringify(found)).not.toContain('hunter2');
});

test('sees a read-only default that its own connection overrides', async () => {
  await append('postgresql.conf', 'Default_Transaction_Read_Only = TRUE');
  expect(await probe()).toMatchObject({ needs: { isReadOnlyByDefault: true } });
});

test('names each path that PostgreSQL or the guard cannot write', async () => {
  const paths = ['pg_replslot', 'postgresql.auto.conf', 'pg_hba.conf'].map(pathOf);
  for (const path of paths) {
    const { mode } = await stat(path);
    onTestFinished(() => chmod(path, mode));
    await chmod(path, 0o500);
  }
  await mkdir(pathOf('proxpanel.deadline'));
  onTestFinished(() => rmdir(pathOf('proxpanel.deadline')));
  expect(await probe()).toMatchObject({
    needs: { unwritablePaths: paths, unwritableGuardPaths: [pathOf('proxpanel.deadline')] },
  });
});

test("a lasting fault does not fill PostgreSQL's log, and its end is seen", async () => {
  const prober = createPostgresProber(connections);
  const errors = () => server.readLog().match(/ERROR: +program/g)?.length;
  await chmod(pathOf('pg_replslot'), 0o500);
  await prober([]);
  const before = errors();
  expect(before).toBeGreaterThan(0);
  expect(await prober([])).toMatchObject({ needs: { unwritablePaths: [pathOf('pg_replslot')] } });
  expect(errors()).toBe(before);
  await chmod(pathOf('pg_replslot'), 0o700);
  expect(await prober([])).toMatchObject({ needs: { unwritablePaths: [] } });
});

test("counts a member's own slot as free, and no other", async () => {
  await server.query("SELECT pg_create_physical_replication_slot('replica_1')");
  expect(await probe()).toMatchObject({ needs: { missingSlots: 0 } });
  expect(await probe(['replica_2', 'replica_3'])).toMatchObject({ needs: { missingSlots: 2, missingSenders: 1 } });
});

test('finds a login that is no superuser, and does not take a connection limit for a time-out', async () => {
  const url = Object.assign(new URL(server.url()), { username: 'panel', password: 'secret' });
  await using plain = connect(server, { databaseUrl: url.href });
  expect(await createPostgresProber(plain)([])).toMatchObject({ needs: null });
  await server.query('ALTER ROLE panel CONNECTION LIMIT 0');
  expect(await createPostgresProber(plain)([])).toMatchObject({ isTimeout: false });
  await server.query('ALTER ROLE panel CONNECTION LIMIT -1');
});

test('finds an expired login while the pool still works', async () => {
  await connections.panel.query('SELECT');
  await server.query("ALTER ROLE panel VALID UNTIL '2001-01-01'");
  await connections.panel.query('SELECT');
  expect(JSON.stringify(await probe())).toContain('password authentication failed');
});
