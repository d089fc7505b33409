import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { appendFile, chown, mkdir, readdir, rename, stat, writeFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { plainEnvironment, run, runChecked } from '@proxpanel/testbed/command';
import { DEBIAN_VERSION } from '@proxpanel/testbed/debian-cluster';
import { reservePort } from '@proxpanel/testbed/free-port';
import type { PostgresServer } from '@proxpanel/testbed/postgres-server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { hostCommands } from '../ports/host-commands.ts';
import { mountOver } from './testing/mount-over.ts';
import { CONTAINER_NAME, installStandInDocker } from './testing/stand-in-docker.ts';
import { openJoinFixture, startOwnServer, subscribersOf, type JoinFixture } from './testing/join-fixture.ts';

// pg_basebackup waits until its data are on the disk, and other programs use this disk too.
vi.setConfig({ testTimeout: 300_000 });

// Tests the kinds of POSTGRES_CONTROL that need root (docs/joining.md#the-script): Debian's clusters, a data directory that
// is a mount point, and a script that the wrong user runs.

async function joinedWithin(fixture: JoinFixture, own: Pick<PostgresServer, 'query'>): Promise<void> {
  await fixture.main.query(`INSERT INTO subscribers VALUES ('written later on main')`);
  await waitFor(async () => (await subscribersOf(own)).length === 2, { describe: 'the row to arrive' });
}

/** Returns the entries of a data directory that the script created. */
async function leftovers(directory: string): Promise<string[]> {
  return (await readdir(directory)).filter((name) => /^\.(join|before-join|replica)-/.test(name));
}

test('docker, data on a mount point: joins by moving the contents, and --rollback --force brings them back', async () => {
  await using fixture = await openJoinFixture();
  const own = await startOwnServer(fixture.workspace);
  await own.stop();
  await using _mount = await mountOver(own.dataDirectory);
  await own.start();
  const docker = await installStandInDocker(fixture.workspace.directory, own);
  const environment = { PATH: `${docker.directory}:${plainEnvironment['PATH'] ?? ''}` };
  const control = { kind: 'docker', container: CONTAINER_NAME } as const;
  const { in_postgres: inPostgres } = hostCommands({
    installed_by: 'hand',
    postgres_control: `docker:${CONTAINER_NAME}`,
    postgres_port: 5432,
  });
  const script = await fixture.write(control, { dataDirectory: own.dataDirectory, inPostgres });

  const joined = await fixture.run(script, { environment: { ...environment, PROXPANEL_COMPRESS: 'zstd' } });
  expect(joined.output).toContain('main compressed it with zstd');
  expect(joined.output).toContain('[done]');
  expect(joined.output).toContain(`docker exec -it ${CONTAINER_NAME} rm -rf ${own.dataDirectory}/.before-join-`);
  expect(joined.exitCode).toBe(0);
  await joinedWithin(fixture, own);
  const inside = await leftovers(own.dataDirectory);
  expect(inside).toEqual([expect.stringMatching(/^\.before-join-/), '.join-state']);
  const calls = await docker.calls();
  const clone = calls.find((call) => call.includes('pg_basebackup'));
  expect(clone?.slice(0, 7)).toEqual(['run', '--rm', '-i', '--name', 'proxpanel-clone-node_2', '--network', 'bridge']);
  expect(JSON.stringify(calls)).not.toContain('p:w');
  const stopped = calls.findIndex(([command]) => command === 'stop');
  expect(calls.findIndex((call) => call.includes('move_aside'))).toBeGreaterThan(stopped);

  expect((await fixture.run(script, { environment })).output).toContain('nothing to do');
  const back = await fixture.run(script, { environment, args: ['--rollback', '--force'] });
  expect(back.output).toContain('The clone is kept in');
  expect(back.exitCode).toBe(0);
  expect(await subscribersOf(own)).toEqual(['before the join']);
  expect(await leftovers(own.dataDirectory)).toEqual([expect.stringMatching(/^\.replica-/)]);
  await own.stop();
});

test.for(['SIGTERM', 'SIGKILL'] as const)(
  'docker, %s in the middle of the clone: the old data are restored',
  { tags: 'long' },
  async (signal) => {
    await using fixture = await openJoinFixture();
    const own = await startOwnServer(fixture.workspace);
    await own.stop();
    await using _mount = await mountOver(own.dataDirectory);
    await own.start();
    const docker = await installStandInDocker(fixture.workspace.directory, own);
    const environment = { PATH: `${docker.directory}:${plainEnvironment['PATH'] ?? ''}` };
    const script = await fixture.write({ kind: 'docker', container: CONTAINER_NAME });

    const running = await fixture.startSlowClone(script, { environment });
    running.process.kill(signal);
    if (signal === 'SIGKILL') {
      const rollback = await fixture.run(script, { environment, args: ['--rollback'] });
      expect(rollback.output).toContain('The old database is back');
      expect(rollback.exitCode).toBe(0);
    } else {
      expect((await running.ended).exitCode).toBe(143);
    }
    expect(fixture.panel.said.at(-1)).toBe('rolled_back:completed');
    await fixture.waitUntilMainIsAlone();
    expect(await subscribersOf(own)).toEqual(['before the join']);
    expect(await leftovers(own.dataDirectory)).toEqual([]);
    await own.stop();
  },
);

test('docker: a container that is not there is refused', async () => {
  await using fixture = await openJoinFixture();
  const docker = await installStandInDocker(fixture.workspace.directory, fixture.main);
  const environment = { PATH: `${docker.directory}:${plainEnvironment['PATH'] ?? ''}` };
  const result = await fixture.run(await fixture.write({ kind: 'docker', container: 'elsewhere' }), { environment });
  expect(result.output).toContain('There is no container "elsewhere" on this server');
  expect(result.exitCode).toBe(2);
});

/** Creates one of Debian's PostgreSQL clusters. Its configuration is in /etc, its data and log are in the workspace. */
async function createDebianCluster(fixture: JoinFixture) {
  const name = `proxpanel_${randomBytes(4).toString('hex')}`;
  const port = await reservePort();
  fixture.workspace.recordReservation(port);
  const directory = join(fixture.workspace.directory, 'debian');
  await mkdir(directory);
  const { uid, gid } = await stat(fixture.main.dataDirectory);
  await chown(directory, uid, gid);
  const data = join(directory, 'data');
  const drop = () => run(['pg_dropcluster', '--stop', DEBIAN_VERSION, name]);
  try {
    await runChecked([
      ...['pg_createcluster', DEBIAN_VERSION, name, '--port', String(port.value), '--datadir', data],
      ...['--logfile', join(directory, 'postgres.log'), '--socketdir', directory, '--locale', 'C.UTF-8'],
    ]);
    await runChecked(['pg_ctlcluster', DEBIAN_VERSION, name, 'start']);
  } catch (error) {
    await drop();
    throw error;
  }
  const psql = ['setpriv', '--reuid=postgres', '--regid=postgres', '--clear-groups', 'psql', '-XAtq'];
  return {
    name,
    directory,
    port: port.value,
    /** Runs a query with one column as the user postgres, by peer authentication as on Debian. Returns the rows. */
    async rows(sql: string, database = 'proxpanel'): Promise<string[]> {
      const address = ['-h', directory, '-p', String(port.value), '-d', database];
      const { stdout } = await runChecked([...psql, ...address, '-c', sql], { cwd: '/' });
      return stdout.split('\n').filter((line) => line !== '');
    },
    [Symbol.asyncDispose]: async () => void (await drop()),
  };
}

test("pg_ctlcluster: Debian's cluster joins, keeps its configuration in /etc, and has nothing to do the second time", async () => {
  await using fixture = await openJoinFixture(DEBIAN_VERSION);
  await using cluster = await createDebianCluster(fixture);
  // The clone brings main's postgresql.auto.conf with main's port. The Debian server must keep its own port.
  await fixture.main.query(`ALTER SYSTEM SET port = ${String(fixture.main.port)}`);
  const script = await fixture.write({ kind: 'pg_ctlcluster', version: DEBIAN_VERSION, name: cluster.name });

  const joined = await fixture.run(script);
  expect(joined.output).toContain('[done]');
  expect(joined.exitCode).toBe(0);
  await fixture.main.query(`INSERT INTO subscribers VALUES ('written later on main')`);
  const seen = () => cluster.rows('SELECT name FROM subscribers');
  await waitFor(async () => (await seen()).length === 2, { describe: 'the row to arrive' });
  expect(await cluster.rows('SHOW config_file')).toEqual([
    `/etc/postgresql/${DEBIAN_VERSION}/${cluster.name}/postgresql.conf`,
  ]);
  expect((await fixture.run(script)).output).toContain('nothing to do');
});

test(
  'pg_ctlcluster, SIGKILL in the middle of the clone: --rollback brings the old data back',
  { tags: 'long' },
  async () => {
    await using fixture = await openJoinFixture(DEBIAN_VERSION);
    await using cluster = await createDebianCluster(fixture);
    await cluster.rows('CREATE TABLE old (name text)', 'postgres');
    const script = await fixture.write({ kind: 'pg_ctlcluster', version: DEBIAN_VERSION, name: cluster.name });
    const running = await fixture.startSlowClone(script);
    running.process.kill('SIGKILL');
    await running.ended;

    const rollback = await fixture.run(script, { args: ['--rollback'] });
    expect(rollback.output).toContain('The old database is back');
    expect(rollback.exitCode).toBe(0);
    expect(await cluster.rows(`SELECT to_regclass('old')`, 'postgres')).toEqual(['old']);
    expect((await readdir(cluster.directory)).filter((name) => name.startsWith('data'))).toEqual(['data']);
  },
);

test(
  'pg_ctlcluster: if a stopped PostgreSQL does not start on the clone, the page shows why',
  { tags: 'long' },
  async () => {
    await using fixture = await openJoinFixture(DEBIAN_VERSION);
    await using cluster = await createDebianCluster(fixture);
    await runChecked(['pg_ctlcluster', DEBIAN_VERSION, cluster.name, 'stop']);
    const other = createServer().listen(cluster.port, '127.0.0.1');
    await once(other, 'listening');
    const script = await fixture.write({ kind: 'pg_ctlcluster', version: DEBIAN_VERSION, name: cluster.name });
    const result = await fixture.run(script);
    other.close();
    expect(result.exitCode).toBe(1);
    const failed = fixture.panel.phases.find(({ phase, state }) => phase === 'start' && state === 'failed');
    expect(failed?.detail).toMatch(
      /^PostgreSQL did not start on the clone; see the end of .*\n[^]*Address already in use/,
    );
  },
);

test('pg_ctlcluster: a cluster that is not there is refused', async () => {
  await using fixture = await openJoinFixture();
  const result = await fixture.run(
    await fixture.write({ kind: 'pg_ctlcluster', version: DEBIAN_VERSION, name: 'elsewhere' }),
  );
  expect(result.output).toContain(`There is no PostgreSQL cluster ${DEBIAN_VERSION}/elsewhere on this server`);
  expect(result.exitCode).toBe(2);
});

test('the wrong user is told who may run it, and nothing is changed; the owner may', async () => {
  await using fixture = await openJoinFixture();
  const own = await startOwnServer(fixture.workspace);
  const script = await fixture.write({ kind: 'pg_ctl', dataDirectory: own.dataDirectory });
  const nobody = ['setpriv', '--reuid=nobody', '--regid=nogroup', '--clear-groups'];

  const refused = await fixture.run(script, { as: nobody });
  expect(refused.output).toContain('must be run as root or as "postgres"');
  expect(refused.output).toContain('you are "nobody"');
  expect(refused.output).toContain(`Run this as root: bash ${script}`);
  expect(refused.exitCode).toBe(2);
  expect(await subscribersOf(own)).toEqual(['before the join']);

  const owner = ['setpriv', '--reuid=postgres', '--regid=postgres', '--clear-groups'];
  const joined = await fixture.run(script, { as: owner });
  expect(joined.output).toContain('[done]');
  await joinedWithin(fixture, own);
});

test(
  'a configuration in folders of the data directory is kept, and the clone starts with it',
  { tags: 'long' },
  async () => {
    await using fixture = await openJoinFixture();
    const own = await startOwnServer(fixture.workspace);
    await own.stop();
    const { uid, gid } = await stat(own.dataDirectory);
    for (const name of ['access', 'own']) await mkdir(join(own.dataDirectory, name));
    await rename(join(own.dataDirectory, 'pg_hba.conf'), join(own.dataDirectory, 'access/hba.conf'));
    await writeFile(
      join(own.dataDirectory, 'own/memory.conf'),
      `work_mem = '7MB'\nhba_file = '${own.dataDirectory}/access/hba.conf'\n`,
    );
    await appendFile(join(own.dataDirectory, 'postgresql.conf'), `include_dir = 'own'\n`);
    await runChecked(['chown', '-R', `${String(uid)}:${String(gid)}`, own.dataDirectory]);
    await own.start();

    const joined = await fixture.run(await fixture.write({ kind: 'pg_ctl', dataDirectory: own.dataDirectory }));
    expect(joined.output).toContain('[done]');
    expect(joined.exitCode).toBe(0);
    expect(await own.query('SHOW work_mem')).toEqual([{ work_mem: '7MB' }]);
    await joinedWithin(fixture, own);
  },
);
