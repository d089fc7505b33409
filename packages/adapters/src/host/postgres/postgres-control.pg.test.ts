import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, readFile, rename, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import pg from 'pg';
import { expect, test } from 'vitest';
import { parseLsn } from '@proxpanel/failover/replication/lsn';
import { startPostgres, type PostgresServer } from '@proxpanel/testbed/postgres-server';
import { readProcess } from '@proxpanel/testbed/processes';
import { waitFor } from '@proxpanel/testbed/wait-for';
import type { PostgresControlPort } from '@proxpanel/cluster/ports/postgres-ports';
import { stopFromInside } from '../../postgres/fencing/stop-from-inside.ts';
import { connect } from '../../postgres/testing/test-database.ts';
import { crc32c } from '../../postgres/formats/control-file.ts';
import { readLatestCheckpoint } from './control-file.ts';
import { createPostgresControl } from './postgres-control.ts';
import { findPostmaster } from './postgres-processes.ts';

const { signal } = new AbortController();

function controlOf(server: PostgresServer): PostgresControlPort {
  return createPostgresControl({
    method: () => ({ kind: 'pg_ctl', dataDirectory: server.dataDirectory }),
    runScripts: true,
    stopFromInside: () => Promise.reject(new Error('not this way')),
  });
}

async function answers(server: PostgresServer): Promise<void> {
  await waitFor(() => server.query('SELECT 1', [], { database: 'postgres' }), {
    describe: 'PostgreSQL to answer',
    deadlineMs: 60_000,
  });
}

test('safety.md#stop: pg_ctl stops with clients connected and starts it again, into recovery, beside us and not below us', async () => {
  await using server = await startPostgres();
  const control = controlOf(server);
  expect(await control.livingProcesses()).toBeGreaterThan(3);
  await expect(control.latestCheckpoint(signal)).rejects.toMatchObject({ code: 'HOST_FAULT' });
  expect(await readLatestCheckpoint(server.dataDirectory)).toBeNull();
  const client = new pg.Client({ connectionString: server.url() });
  client.on('error', () => undefined);
  await client.connect();
  await client.query('BEGIN; CREATE TABLE uncommitted ()');
  await server.query("COPY (SELECT 1) TO PROGRAM 'cat > standby.signal'");
  await control.stop(signal);
  await client.end();
  expect(server.isRunning()).toBe(false);
  // Its pid file goes last of all, and the process a moment later.
  await waitFor(() => control.livingProcesses(), { describe: 'no process to be left', until: (count) => count === 0 });
  const said = await server.runProgram('pg_controldata', ['-D', server.dataDirectory]);
  const location = /^Latest checkpoint location: +(\S+)$/m.exec(said)?.[1] ?? '';
  const [high = '', low = ''] = location.split('/');
  const latest = (BigInt(`0x${high}`) << 32n) + BigInt(`0x${low}`);
  expect(await control.latestCheckpoint(signal)).toBe(latest);
  expect(await readLatestCheckpoint(server.dataDirectory)).toBe(latest);
  // Stopped already: nothing to do.
  await control.stop(signal);

  await control.start(signal);
  await answers(server);
  expect(await server.isInRecovery()).toBe(true);
  const postmaster = await findPostmaster(server.dataDirectory);
  const started = readProcess(postmaster ?? 0);
  expect(started?.parentPid).not.toBe(process.pid);
  expect(started?.terminal).toBe(0);
  // Its log goes on where it was.
  expect(server.readLog().match(/listening on IPv4/g)?.length).toBeGreaterThan(1);
  await control.start(signal);
  expect(await findPostmaster(server.dataDirectory)).toBe(postmaster);
});

test('a control file that is damaged, or of another layout, is left to pg_controldata', async () => {
  // The check value of CRC-32C.
  expect(crc32c(Buffer.from('123456789'))).toBe(0xe3069283);
  await using server = await startPostgres();
  await server.stop();
  const path = join(server.dataDirectory, 'global/pg_control');
  const whole = await readFile(path);
  expect(await readLatestCheckpoint(server.dataDirectory)).not.toBeNull();
  for (const place of [8, 16, 35]) {
    const damaged = Buffer.from(whole);
    damaged[place] = (damaged[place] ?? 0) ^ 1;
    await writeFile(path, damaged);
    expect(await readLatestCheckpoint(server.dataDirectory), `byte ${String(place)}`).toBeNull();
  }
  await rm(path);
  expect(await readLatestCheckpoint(server.dataDirectory)).toBeNull();
});

test('a start keeps the options of the command line of before, and one that fails says where the reason is', async () => {
  await using server = await startPostgres();
  await server.stop();
  const options = `-c work_mem=5MB -c "application_name=it's so"`;
  await server.runProgram('pg_ctl', ['start', '-w', '-D', server.dataDirectory, '-l', server.logPath, '-o', options]);
  const control = controlOf(server);
  await control.stop(signal);
  await control.start(signal);
  await answers(server);
  expect(await server.query("SELECT current_setting('work_mem') AS value")).toEqual([{ value: '5MB' }]);
  await control.stop(signal);
  const away = join(server.dataDirectory, 'away');
  await mkdir(away);
  await rename(join(server.dataDirectory, 'global'), join(away, 'global'));
  await expect(control.start(signal)).rejects.toMatchObject({ code: 'HOST_FAULT' });
  await rename(join(away, 'global'), join(server.dataDirectory, 'global'));
});

test('what a killed postmaster left behind is counted, until the last one is gone', async () => {
  await using server = await startPostgres();
  const control = controlOf(server);
  const postmaster = await findPostmaster(server.dataDirectory);
  process.kill(postmaster ?? NaN, 'SIGKILL');
  await waitFor(() => control.livingProcesses(), {
    describe: 'all of PostgreSQL to be gone',
    until: (count) => count === 0,
    deadlineMs: 60_000,
  });
  expect(await findPostmaster(server.dataDirectory)).toBeNull();
});

test('safety.md#database-down: a start is prepared only once the killed postmaster has been reaped', async () => {
  await using server = await startPostgres();
  await server.stop();
  const control = controlOf(server);
  const { uid, gid } = await stat(server.dataDirectory);
  const postgres = [join(server.binDirectory, 'postgres'), '-D', server.dataDirectory];
  const parent = spawn('sh', ['-c', '"$@" & wait', 'sh', ...postgres], { uid, gid, cwd: '/', stdio: 'ignore' });
  await answers(server);
  const postmaster = (await findPostmaster(server.dataDirectory)) ?? NaN;
  // A running postmaster is not waited for.
  await control.endOrphans(signal);

  parent.kill('SIGSTOP');
  try {
    await waitFor(() => readProcess(parent.pid ?? NaN)?.state === 'T', { describe: 'its parent to pause' });
    process.kill(postmaster, 'SIGKILL');
    await waitFor(() => readProcess(postmaster)?.state === 'Z', { describe: 'a zombie' });
    await expect(control.endOrphans(signal)).rejects.toThrow(`${String(postmaster)} has ended, but its parent`);
  } finally {
    parent.kill('SIGCONT');
  }
  await control.endOrphans(signal);
  await control.start(signal);
  await answers(server);
});

test('safety.md#stop: supervised, PostgreSQL is asked to stop itself, and is seen to have ended also when it is back at once', async () => {
  await using server = await startPostgres();
  await using connections = connect(server);
  const { cluster } = connections;
  const first = await findPostmaster(server.dataDirectory);
  await stopFromInside(cluster, 60_000, signal);
  // Nobody listens any more; the process itself ends a moment later.
  await waitFor(() => !server.isRunning(), { describe: 'PostgreSQL to be gone' });
  await server.start();

  const supervisor = waitFor(async () => !server.isRunning() && (await server.start(), true), {
    describe: 'the supervisor to start it again',
    intervalMs: 1,
    deadlineMs: 60_000,
  });
  await stopFromInside(cluster, 60_000, signal);
  await supervisor;
  await answers(server);
  expect(await findPostmaster(server.dataDirectory)).not.toBe(first);
  await expect(stopFromInside(cluster, 60_000, AbortSignal.abort(new Error('called off')))).rejects.toThrow(
    'called off',
  );
});

test('safety.md#limits: a stop held up by its archiver is told from one that got nowhere, and is ended at once', async () => {
  await using server = await startPostgres({
    settings: { archive_mode: 'on', archive_command: 'touch archiving && sleep 1000' },
  });
  await using connections = connect(server);
  const control = controlOf(server);
  // Nobody stops it: it is left alone, and has no record of a shutdown.
  await control.endStop(signal);
  expect(await control.shutdownRecord(signal)).toBeNull();
  const [before] = await server.query<{ lsn: string; system: string }>(
    'SELECT pg_current_wal_lsn()::text AS lsn, system_identifier::text AS system FROM pg_control_system()',
  );
  // The archiver is busy before the stop begins: else it might have nothing left to do, and end in order.
  await server.query('SELECT pg_switch_wal()');
  await waitFor(() => existsSync(join(server.dataDirectory, 'archiving')), { describe: 'the archiver to hang' });
  await connections.close();

  const limit = new AbortController();
  const stopping = control.stop(limit.signal);
  const record = await waitFor(() => control.shutdownRecord(signal), {
    describe: 'the shutdown to be recorded',
    until: (found) => found !== null,
  });
  expect(record).toMatchObject({ timeline: 1, systemIdentifier: before?.system });
  expect(record?.lsn).toBeGreaterThanOrEqual(parseLsn(before?.lsn ?? ''));
  expect(server.isRunning()).toBe(true);
  limit.abort(new Error('too long'));
  await expect(stopping).rejects.toThrow('too long');
  await control.endStop(signal);
  expect(server.isRunning()).toBe(false);
  await control.endStop(signal);
  await control.start(signal);
  await answers(server);
  expect(await control.shutdownRecord(signal)).toBeNull();

  // The same where only PostgreSQL itself can be asked: what was started beside it ends it.
  await using others = connect(server);
  await stopFromInside(others.cluster, 1_000, signal);
  await waitFor(() => !server.isRunning(), { describe: 'PostgreSQL to be gone' });
});

test('safety.md#fail-safe: a main whose setting was lowered comes up as a standby all the same, with what its own WAL asks for', async () => {
  await using server = await startPostgres({ settings: { max_connections: 60 } });
  await server.query("COPY (SELECT 1) TO PROGRAM 'cat > standby.signal'");
  await server.query('ALTER SYSTEM SET max_connections = 50');
  await server.stop();
  await expect(server.start()).rejects.toThrow(/did not start/);
  await controlOf(server).start(signal);
  await answers(server);
  expect(await server.query('SHOW max_connections', [], { database: 'postgres' })).toEqual([{ max_connections: '60' }]);
  expect(await server.isInRecovery()).toBe(true);
});
