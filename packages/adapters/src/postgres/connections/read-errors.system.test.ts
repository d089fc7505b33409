/** Which of PostgreSQL's read errors count as damage (docs/safety.md#damage). Its messages are in German here. */
import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { listSubscribersQuerySchema } from '@proxpanel/contracts/panel/subscribers';
import { runChecked } from '@proxpanel/testbed/command';
import { DEBIAN_VERSION } from '@proxpanel/testbed/debian-cluster';
import { mountFailingDisk } from '@proxpanel/testbed/failing-disk';
import { startPostgres, type PostgresServer } from '@proxpanel/testbed/postgres-server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { openWorkspace, type Workspace } from '@proxpanel/testbed/workspace';
import { createPanelFacts } from '../panel-store/facts.ts';
import { prepareDatabase } from '../panel-store/panel-role.ts';
import { createSubscriberStore } from '../panel-store/subscribers.ts';
import { connect, type TestConnections } from '../testing/test-database.ts';
import { isCorruption, unusableFileOf } from './faults.ts';

const LOCALE = 'de_DE.utf8';
const IO_ERROR = { cause: { code: '58030', message: expect.stringContaining('konnte') as string } };

/** Also empties PostgreSQL's buffers. */
async function restartInGerman(server: PostgresServer, locales: string): Promise<void> {
  await cp('/usr/lib/locale/C.utf8', join(locales, LOCALE), { recursive: true });
  await server.stop();
  const start = ['start', '--wait', `--pgdata=${server.dataDirectory}`, `--log=${server.logPath}`];
  await server.runProgram('pg_ctl', [...start, `--options=-c lc_messages=${LOCALE}`], undefined, [
    `LOCPATH=${locales}`,
  ]);
}

let workspace: Workspace;
let connections: TestConnections;
let tablePath: string;

const prepare = (own: TestConnections): Promise<string> =>
  prepareDatabase({ connections: own, nodeFile: own.nodeFile, log: own.log, radius: null });

beforeAll(async () => {
  workspace = await openWorkspace();
  const server = await startPostgres({ version: DEBIAN_VERSION, workspace, settings: { autovacuum: 'off' } });
  const disk = await mountFailingDisk(join(workspace.makeDirectory('disks'), 'failing'));
  connections = connect(server);
  await prepare(connections);
  await server.query(`CREATE TABLESPACE failing LOCATION '${disk.directory}'`);
  await server.query(`
      INSERT INTO subscribers (username) VALUES ('rania');
      ALTER TABLE subscribers SET TABLESPACE failing;
      ALTER TABLE kysely_migration SET TABLESPACE failing;
      CREATE TABLE indexed AS SELECT generate_series(1, 10) AS id;
      CREATE INDEX ON indexed (id) TABLESPACE failing`);
  const [file] = await server.query<{ path: string }>("SELECT pg_relation_filepath('subscribers') AS path");
  tablePath = file?.path ?? '';
  await restartInGerman(server, workspace.makeDirectory('locales'));
  // This pool has one connection, so the session keeps its temporary data.
  await connections.diskProbe.query(`
      SET temp_tablespaces = failing; SET temp_buffers = 100; SET work_mem = 64;
      CREATE TEMPORARY TABLE scratch AS SELECT generate_series(1, 100000)`);
  await connections.diskProbe.query(
    'BEGIN; DECLARE spilled CURSOR FOR SELECT * FROM generate_series(1, 100000); MOVE spilled',
  );
  await disk.fail();
}, 120_000);

afterAll(async () => {
  await connections.close();
  await workspace.dispose();
});

const ignore = (): undefined => undefined;

/** Repeats `attempt` until it has led to damage, and returns PostgreSQL's message. */
async function damageAfter(attempt: () => Promise<unknown>): Promise<string | undefined> {
  const damage = await waitFor(
    () =>
      attempt()
        .then(ignore, ignore)
        .then(() => connections.damage.take()),
    {
      describe: 'damage',
      until: (found) => found !== null,
    },
  );
  return damage?.message;
}

test("a list's read error is damage when it repeats, and leaves the number of subscribers unknown", async () => {
  const { panel, damage } = connections;
  const list = () => createSubscriberStore(panel).list(listSubscribersQuerySchema.parse({}), null);
  await expect(list()).rejects.toMatchObject(IO_ERROR);
  expect(damage.take()).toBeNull();
  expect(await createPanelFacts(panel).subscriberCount()).toBeNull();
  expect(await damageAfter(list)).toContain(tablePath);
});

test("an index's read error is damage", async () => {
  expect(await damageAfter(() => connections.cluster.query('SELECT FROM indexed WHERE id = 1'))).toContain('konnte');
});

test("a migration's read error is damage", async () => {
  expect(await damageAfter(() => prepare(connections))).toContain('konnte');
});

test.for(["SELECT pg_read_binary_file('PATH')", "CREATE TEMPORARY TABLE lines (line text); COPY lines FROM 'PATH'"])(
  'the read error of %s is no damage',
  async (statement) => {
    const fault = await connections.cluster
      .query(statement.replace('PATH', tablePath))
      .catch((error: unknown) => error);
    expect(fault).toMatchObject(IO_ERROR);
    expect(unusableFileOf((fault as Error).cause)).toBeNull();
  },
);

test('the read errors of a temporary table and a temporary file are no damage', async () => {
  const errors = await connections.diskProbe.session(async (session) => [
    await session.query('MOVE ALL spilled').catch((error: unknown) => error),
    await session.query('ROLLBACK; SELECT count(*) FROM scratch').catch((error: unknown) => error),
  ]);
  expect(errors).toMatchObject([IO_ERROR.cause, IO_ERROR.cause]);
  expect(errors.filter((error) => isCorruption(error) || unusableFileOf(error) !== null)).toEqual([]);
});

// PostgreSQL reports an exceeded quota in the same way.
test('a limit on the size of files is a full disk, and no damage', async () => {
  const { cluster } = connections;
  await cluster.query('CREATE UNLOGGED TABLE growing (id int)');
  const fault = await cluster
    .session(
      async (session) => {
        await runChecked(['runuser', '-u', 'postgres', '--', 'prlimit', `--pid=${session.processId}`, '--fsize=8192']);
        await session.query('INSERT INTO growing SELECT generate_series(1, 1000)');
      },
      { discard: true },
    )
    .catch((error: unknown) => error);
  expect(fault).toMatchObject({ code: 'DISK_FULL', cause: { code: 'XX000', file: 'md.c' } });
  expect(unusableFileOf((fault as Error).cause)).toBeNull();
});
