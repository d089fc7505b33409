/** The ways in which a relation's file can be unusable (docs/safety.md#damage). Each test ends by dropping its table. */
import { chmod, mkdir, rm, symlink, truncate } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { startPostgres, type PostgresServer } from '@proxpanel/testbed/postgres-server';
import { clock, connect, type TestConnections } from '../testing/test-database.ts';
import { createDatabaseWatch } from './database-watch.ts';

const TABLE = "'sales'";
const INDEX = "'sales_pkey'";
const TOAST = "(SELECT reltoastrelid FROM pg_class WHERE relname = 'sales')";
const SEQUENCE = "'sales_id_seq'";

describe.each([
  ['the default version', {}],
  ['PostgreSQL 18', { version: '18' }],
])('%s', (_name, options) => {
  let server: PostgresServer;
  let connections: TestConnections;
  let skippedMs = 0;
  const changed: string[] = [];

  /** One round of the panel's loop, which comes 5 s after the last. */
  async function inspect(): Promise<string | null> {
    skippedMs += 5_000;
    const watch = createDatabaseWatch({ connections, clock, log: connections.log });
    await watch.inspectFiles();
    await watch.close();
    return watch.takeCorruption()?.message ?? null;
  }

  async function pathOf(relation: string): Promise<string> {
    const [row] = await server.query<{ path: string }>(`SELECT pg_relation_filepath(${relation}) AS path`);
    return row?.path ?? '';
  }

  /** The restart empties PostgreSQL's buffers, and closes its files. */
  async function changeFile(relation: string, change: (file: string) => Promise<void>, fork = ''): Promise<string> {
    const path = (await pathOf(relation)) + fork;
    changed.push(join(server.dataDirectory, path));
    await server.stop();
    await change(join(server.dataDirectory, path));
    await server.start();
    return path;
  }

  beforeAll(async () => {
    server = await startPostgres({ ...options, settings: { autovacuum: false } });
  });

  beforeEach(async () => {
    await server.query(`
      CREATE TABLE sales (id serial PRIMARY KEY, note text);
      INSERT INTO sales (note) SELECT 'paid' FROM generate_series(1, 1000)`);
    connections = connect(server, { clock: { ...clock, steadyMs: () => clock.steadyMs() + skippedMs } });
  });

  afterEach(async () => {
    await connections.close();
    // PostgreSQL panics if it drops a table whose file it cannot open.
    for (const file of changed.splice(0)) await rm(file, { recursive: true, force: true });
    await server.query('DROP TABLE IF EXISTS sales');
  });

  afterAll(() => server.dispose());

  test('sound files, a view and an empty table are no damage', async () => {
    await server.query('CREATE VIEW numbers AS SELECT 1; CREATE TABLE empty ()');
    expect([await inspect(), await inspect()]).toEqual([null, null]);
  });

  test.each<[string, string, (file: string) => Promise<void>]>([
    ['a missing table', TABLE, rm],
    ['a missing index', INDEX, rm],
    ['a missing TOAST table', TOAST, rm],
    ['a missing sequence', SEQUENCE, rm],
    ['a file without permissions', TABLE, (file) => chmod(file, 0)],
    ['a directory in its place', TABLE, (file) => rm(file).then(() => mkdir(file))],
    ['a loop of links', TABLE, (file) => rm(file).then(() => symlink(file, file))],
  ])('%s is damage, although no query uses it', async (_what, relation, change) => {
    const path = await changeFile(relation, change);
    expect([await inspect(), await inspect()]).toEqual([null, expect.stringContaining(path)]);
  });

  test('a file that is only readable is damage when the error of a query repeats', async () => {
    const path = await changeFile(TABLE, (file) => chmod(file, 0o400));
    const read = () =>
      expect(connections.cluster.query('TABLE sales')).rejects.toMatchObject({ cause: { code: '42501' } });
    await read();
    await read();
    expect(await inspect()).toBeNull();
    await read();
    expect(await inspect()).toContain(path);
  });

  test('the panel itself repeats the failed read of a file that it does not try regularly', async () => {
    await server.query('VACUUM sales');
    const path = await changeFile(TABLE, (file) => chmod(file, 0), '_vm');
    await expect(connections.cluster.query('DELETE FROM sales')).rejects.toThrow('Permission denied');
    expect(await inspect()).toContain(path);
  });

  test('a truncated table is damage when an index leads into its missing part', async () => {
    const path = await changeFile(TABLE, (file) => truncate(file, 8_192));
    const lookUp = 'SET enable_seqscan = off; SELECT note FROM sales WHERE id = 1000';
    await expect(connections.cluster.query(lookUp)).rejects.toMatchObject({ cause: { code: 'XX001' } });
    expect(await inspect()).toContain(path);
  });

  test.each(['DROP TABLE sales', 'TRUNCATE sales'])('a missing file is no damage after %s', async (statement) => {
    await changeFile(TABLE, rm);
    await expect(connections.cluster.query('TABLE sales')).rejects.toMatchObject({ cause: { code: '58P01' } });
    await server.query(statement);
    expect([await inspect(), await inspect()]).toEqual([null, null]);
  });

  test('an error that does not repeat is no damage', async () => {
    const path = await changeFile(TABLE, (file) => chmod(file, 0));
    await expect(connections.cluster.query('TABLE sales')).rejects.toThrow('Permission denied');
    await chmod(join(server.dataDirectory, path), 0o600);
    expect([await inspect(), await inspect()]).toEqual([null, null]);
  });
});
