/** Tests a real PostgreSQL whose data and WAL have a disk each, and one has no room (docs/safety.md#cannot-save). Needs root. */
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { run, runChecked } from '@proxpanel/testbed/command';
import { makePerishableDisk, type PowerLossDisk } from '@proxpanel/testbed/ha/perishable-disk';
import { startPostgres, type PostgresServer } from '@proxpanel/testbed/postgres-server';
import { openWorkspace, type Workspace } from '@proxpanel/testbed/workspace';
import { parseLsn } from '@proxpanel/failover/replication/lsn';
import { isOutOfRoom } from '../connections/faults.ts';
import { fence } from '../fencing/fence.ts';
import { connect, type TestConnections } from '../testing/test-database.ts';
import { databaseDiskUsage } from './disk-usage.ts';
import { endOfWal } from './end-of-wal.ts';
import { findFullDisk } from './probe-room.ts';

let workspace: Workspace;
let disk: PowerLossDisk;
let walDisk: PowerLossDisk;
let server: PostgresServer;
let connections: TestConnections;

const probe = () => findFullDisk(connections.cluster);
const inDisk = (script: string) => run(['sh', '-c', script], { cwd: disk.directory });
const leaveInodes = (count: number) =>
  `mkdir filler && cd filler && seq $(($(stat -f -c %d .) - ${count})) | xargs touch`;

async function readLsn() {
  const [row] = await connections.cluster.query<{ lsn: string }>('SELECT pg_current_wal_flush_lsn()::text AS lsn');
  return parseLsn(row?.lsn ?? '');
}

beforeAll(async () => {
  workspace = await openWorkspace();
  disk = await makePerishableDisk(workspace, 'full', 160);
  const hbaLines = ['host replication all 127.0.0.1/32 scram-sha-256'];
  // The testbed's shared memory would need room on this disk.
  const settings = { autovacuum: false, dynamic_shared_memory_type: 'posix' };
  server = await startPostgres({ workspace, name: 'full', hbaLines, settings });
  walDisk = await makePerishableDisk(workspace, 'wal', 100);
  await server.stop();
  await runChecked(['sh', '-c', 'mv pg_wal "$0" && ln -s "$0/pg_wal"', walDisk.directory], {
    cwd: server.dataDirectory,
  });
  await server.start();
  connections = connect(server);
});

afterAll(async () => {
  await connections.close();
  await server.stop('immediate');
  await workspace.dispose();
});

test('a probe finds room, takes no transaction id, and leaves no file', async () => {
  const nextXid = () => connections.cluster.query('SELECT pg_snapshot_xmax(pg_current_snapshot())::text');
  const before = await nextXid();
  expect([await probe(), await nextXid()]).toEqual([null, before]);
  expect((await runChecked(['find', disk.directory, '-name', 'proxpanel.room*'])).stdout).toBe('');
});

test.each([
  ["only root's reserve is left", 'fallocate -l $(($(df --output=avail -B1 . | tail -1) - 100000)) filler', {}],
  ['no inode is left', leaveInodes(0), { lacksInodes: true }],
  ['too few inodes for a promotion are left', leaveInodes(5), { lacksInodes: true }],
])('there is no room if %s', async (_what, fill, lack) => {
  await inDisk(fill);
  expect(await probe()).toEqual({ disk: 'data', temporaryBytes: 0, ...lack });
  await rm(join(disk.directory, 'filler'), { recursive: true });
  expect(await probe()).toBeNull();
});

test('PostgreSQL measures the inodes of each disk, also of a tablespace', async () => {
  expect((await databaseDiskUsage(connections.cluster)).tablespace).toBeUndefined();
  const { directory } = await makePerishableDisk(workspace, 'tablespace', 16);
  await runChecked(['chown', 'postgres:', directory]);
  await connections.cluster.query(`CREATE TABLESPACE other LOCATION '${directory}'`);
  await runChecked(['sh', '-c', leaveInodes(7)], { cwd: directory });
  const { data, wal, tablespace } = await databaseDiskUsage(connections.cluster);
  expect([data, wal, tablespace].map((usage) => usage?.inodes?.free === 7)).toEqual([false, false, true]);
  await connections.cluster.query('DROP TABLESPACE other');
});

test('a probe names the disk of the WAL if only that one is full', async () => {
  const filler = await walDisk.fillUp();
  expect(await probe()).toEqual({ disk: 'wal', temporaryBytes: 0 });
  await rm(filler);
});

test('the files of a parallel query count as temporary', async () => {
  const set = join(server.dataDirectory, 'base/pgsql_tmp/pgsql_tmp1.0.fileset');
  await runChecked(['sh', '-c', 'mkdir -p "$0" && truncate --size=1000 "$0/i1of2.p0.0"', set]);
  const filler = await disk.fillUp();
  expect(await probe()).toEqual({ disk: 'data', temporaryBytes: 1_000 });
  await Promise.all([rm(filler), rm(join(set, '..'), { recursive: true })]);
});

test("a probe names a query's temporary files, and a write says that the disk is full and keeps its session", async () => {
  await connections.cluster.query('CREATE TABLE sales (note text)');
  await connections.cluster.session(async (report) => {
    await report.query('DECLARE report CURSOR WITH HOLD FOR SELECT generate_series(1, 2000000)');
    const filler = await disk.fillUp();
    expect((await probe())?.temporaryBytes).toBeGreaterThan(16 * 1024 * 1024);
    const processIds = connections.cluster.processIds();
    await expect(connections.cluster.query("INSERT INTO sales VALUES ('one')")).rejects.toMatchObject({
      code: 'DISK_FULL',
    });
    const [after] = await connections.cluster.query<{ pid: number }>('SELECT pg_backend_pid() AS pid');
    expect(processIds).toContain(after?.pid);
    await rm(filler);
    await report.query('CLOSE report');
  });
});

test('a PostgreSQL that takes no session after its fence still proves that it is in recovery, and where its WAL ends', async () => {
  // The replay of CREATE DATABASE needs room.
  await connections.cluster.query('CHECKPOINT');
  await connections.cluster.query("INSERT INTO sales VALUES ('the last one')");
  const written = await readLsn();
  await disk.fillUp();
  const limit = AbortSignal.timeout(60_000);
  await fence(connections.cluster, () => 'psql', limit);
  expect(await endOfWal(connections.cluster, limit)).toBeGreaterThanOrEqual(written);
  const refusal = await connections.cluster.query('SELECT 1').catch((error: unknown) => error);
  expect([isOutOfRoom(refusal), refusal]).toMatchObject([true, { code: 'DATABASE_DOWN' }]);
});
