/** Clones main without the panel: the baseline of a join. */
import { appendFile, chown, mkdir, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { say } from '../bench-report.ts';
import type { PostgresServer } from '../postgres-server.ts';
import { readPostmasterFile } from '../postmaster.ts';
import type { TestServer } from '../server.ts';
import type { Testbed } from '../testbed.ts';
import { waitFor } from '../wait-for.ts';

const LIMIT_MS = 300_000;
const BARE_ROLE = 'bare_clone';

/** Allows a clone by hand without a password. So the time by hand contains no sign-in, and only the script pays for one. */
export async function letBareClonesIn(postgres: PostgresServer): Promise<void> {
  await postgres.query(`CREATE ROLE ${BARE_ROLE} REPLICATION LOGIN`);
  await appendFile(join(postgres.dataDirectory, 'pg_hba.conf'), `host replication ${BARE_ROLE} samenet trust\n`);
  await postgres.query('SELECT pg_reload_conf()');
}

/**
 * Clones main with the commands that an expert would type, and returns the seconds until the clone streams. Does nothing
 * else that the script does: no checks, no stop of PostgreSQL, and no move of the old data.
 */
export async function cloneByHand(testbed: Testbed, main: TestServer, secondary: TestServer): Promise<number> {
  const { postgres } = secondary;
  const directory = join(secondary.directory, 'by-hand');
  const data = join(directory, 'data');
  const { uid, gid } = await stat(postgres.socketDirectory);
  await mkdir(directory);
  await chown(directory, uid, gid);
  const source = `host=${main.address} port=${String(main.postgres.port)} user=${BARE_ROLE} application_name=by_hand`;
  const started = performance.now();
  const clone = [`--pgdata=${data}`, `--dbname=${source}`, '-X', 'stream', '-c', 'fast', '--write-recovery-conf'];
  await postgres.runProgram('pg_basebackup', clone, LIMIT_MS);
  const clonedAfter = (performance.now() - started) / 1_000;
  // This standby accepts connections only over its Unix socket, because the other standby uses the port.
  const settings = `listen_addresses = ''\nunix_socket_directories = '${directory}'\n`;
  await appendFile(join(data, 'postgresql.auto.conf'), settings);
  const control = (action: string[]) =>
    postgres.runProgram('pg_ctl', [...action, `--pgdata=${data}`, '--wait'], LIMIT_MS);
  await control(['start', `--log=${join(directory, 'log')}`]);
  testbed.workspace.recordProcess(readPostmasterFile(data)?.pid);
  const startedAfter = (performance.now() - started) / 1_000;
  await waitForStandby(main, 'by_hand');
  const streamingAfter = (performance.now() - started) / 1_000;
  say(`by hand ${streamingAfter.toFixed(2)} s  (cloned ${clonedAfter.toFixed(2)}, started ${startedAfter.toFixed(2)})`);
  await control(['stop', '--mode=immediate']);
  await rm(directory, { recursive: true });
  return streamingAfter;
}

/** Waits until main streams to the standby with this `application_name`. */
export async function waitForStandby({ postgres }: TestServer, name: string): Promise<void> {
  await waitFor(() => postgres.query('SELECT state FROM pg_stat_replication WHERE application_name = $1', [name]), {
    describe: `${name} to stream`,
    until: ([row]) => row?.['state'] === 'streaming',
    intervalMs: 25,
    deadlineMs: LIMIT_MS,
  });
}
