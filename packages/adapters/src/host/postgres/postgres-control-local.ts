/** Starts and stops a PostgreSQL that runs directly on this machine, with pg_ctl or with Debian's pg_ctlcluster. */
import { readFile, realpath } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { latestCheckpointIn, shutdownRecordIn } from '../../postgres/formats/control-data.ts';
import { readLatestCheckpoint } from './control-file.ts';
import type { PostgresControlMethod } from './control-way.ts';
import {
  countPostgresProcesses,
  findPostmaster,
  findServerLog,
  findStoppingPostmaster,
  ownerOf,
  readLastStart,
} from './postgres-processes.ts';
import { homeOf } from '../account-files.ts';
import { endOf, runChecked, runProgram } from '../run-program.ts';
import { isFileError } from '../state/state-directory.ts';
import { endOrphans } from './orphans.ts';

const PROGRAM_LIMIT_MS = 70_000;
const STOP_LIMIT_MS = 300_000;
/** How long pg_ctl waits for the start. If PostgreSQL runs by then but is still recovering, it counts as started. */
const START_WAIT_SECONDS = 5;
const POLL_MS = 5;

/** Creates the functions for POSTGRES_CONTROL=pg_ctl:<data directory>. */
export function createPgCtlWay(dataDirectory: string): PostgresControlMethod {
  let log: string | null = null;
  return {
    async stop(signal) {
      const postmaster = await findPostmaster(dataDirectory);
      if (postmaster === null) return;
      log = (await findServerLog(postmaster)) ?? log;
      // Send the same signal as `pg_ctl stop -m fast`. Do not use pg_ctl, because it looks only ten times a second whether
      // PostgreSQL has ended.
      process.kill(postmaster, 'SIGINT');
      await untilStopped(dataDirectory, signal);
    },
    async start(signal) {
      if ((await findPostmaster(dataDirectory)) !== null) return;
      const last = await readLastStart(dataDirectory);
      const file = log ?? join(await realpath(dataDirectory), 'startup.log');
      const options = (last?.args ?? []).map((word) => `'${word.replaceAll("'", String.raw`'\''`)}'`).join(' ');
      const wait = ['-s', '-w', '-t', String(START_WAIT_SECONDS)];
      const start = ['start', ...wait, '-D', dataDirectory, '-l', file, ...(options === '' ? [] : ['-o', options])];
      const command = await asOwner(dataDirectory, ['pg_ctl', ...start]);
      const run = await runProgram(command, { timeoutMs: PROGRAM_LIMIT_MS, signal });
      if (run.exitCode === 0 || (await findPostmaster(dataDirectory)) !== null) return;
      throw new Fault('HOST_FAULT', `PostgreSQL did not start; ${file} says why: ${endOf(run.output)}`);
    },
    latestCheckpoint: (signal) => latestCheckpointAt(dataDirectory, signal),
    shutdownRecord: async (signal) => shutdownRecordIn(await readControlData(dataDirectory, signal)),
    ensureStandbySignal: (signal) => ensureStandbySignal(dataDirectory, signal),
    endStop: (signal) => endStop(dataDirectory, signal),
    endOrphans: (signal) => endOrphans(dataDirectory, signal),
    livingProcesses: () => countPostgresProcesses(dataDirectory),
  };
}

/**
 * Returns the data directory from the configuration of a Debian cluster (Debian's word for one PostgreSQL with its data).
 */
export async function locateDebianCluster(version: string, name: string, signal: AbortSignal): Promise<string> {
  const options = { timeoutMs: PROGRAM_LIMIT_MS, signal };
  return (await runChecked(['pg_conftool', '-s', version, name, 'show', 'data_directory'], options)).trim();
}

/**
 * Creates the functions for POSTGRES_CONTROL=pg_ctlcluster:<version>/<name>. They give pg_ctlcluster no further options.
 * With options, it would not use systemd.
 */
export function createPgCtlClusterWay(version: string, name: string): PostgresControlMethod {
  const locate = (signal: AbortSignal): Promise<string> => locateDebianCluster(version, name, signal);
  /** Found before the stop, because pg_conftool is slow and nobody can write after it. */
  let stoppedDirectory: string | null = null;
  return {
    async stop(signal) {
      const dataDirectory = await locate(signal);
      stoppedDirectory = dataDirectory;
      if ((await findPostmaster(dataDirectory)) === null) return;
      const run = await runProgram(['pg_ctlcluster', version, name, 'stop'], { timeoutMs: PROGRAM_LIMIT_MS, signal });
      // pg_ctlcluster waits only one minute for the end, while PostgreSQL continues to stop. So its message about this
      // time-out is no failure. After any other error, PostgreSQL was not told to stop.
      if (run.exitCode === 0 || (await findPostmaster(dataDirectory)) === null) return;
      if (!/timed out|did not shut down|still running/i.test(run.output)) {
        throw new Fault('HOST_FAULT', `pg_ctlcluster could not stop PostgreSQL: ${endOf(run.output)}`);
      }
      await untilStopped(dataDirectory, signal);
    },
    async start(signal) {
      const dataDirectory = await locate(signal);
      const run = await runProgram(['pg_ctlcluster', version, name, 'start'], { timeoutMs: PROGRAM_LIMIT_MS, signal });
      if (run.exitCode === 0 || (await findPostmaster(dataDirectory)) !== null) return;
      throw new Fault('HOST_FAULT', `PostgreSQL did not start: ${endOf(run.output)}`);
    },
    latestCheckpoint: async (signal) => latestCheckpointAt(stoppedDirectory ?? (await locate(signal)), signal),
    shutdownRecord: async (signal) => shutdownRecordIn(await readControlData(await locate(signal), signal)),
    ensureStandbySignal: async (signal) => ensureStandbySignal(await locate(signal), signal),
    endStop: async (signal) => endStop(await locate(signal), signal),
    endOrphans: async (signal) => endOrphans(await locate(signal), signal),
    livingProcesses: async () => countPostgresProcesses(await locate(new AbortController().signal)),
  };
}

/** Waits until PostgreSQL has ended. PostgreSQL removes postmaster.pid only after all its processes have ended. */
async function untilStopped(dataDirectory: string, signal: AbortSignal): Promise<void> {
  const deadlineMs = performance.now() + STOP_LIMIT_MS;
  while ((await findPostmaster(dataDirectory)) !== null) {
    signal.throwIfAborted();
    if (performance.now() > deadlineMs) {
      throw new Fault('HOST_FAULT', 'PostgreSQL has been stopping for 300 s and has not ended.');
    }
    // If the signal aborts during this pause, the beginning of the loop throws the reason.
    await delay(POLL_MS, undefined, { signal }).catch(() => undefined);
  }
}

/**
 * Ends a stop that takes too long: PostgreSQL then stops immediately, without a checkpoint. The program that began the stop
 * continues to wait for its end.
 */
async function endStop(dataDirectory: string, signal: AbortSignal): Promise<void> {
  const postmaster = await findStoppingPostmaster(dataDirectory);
  if (postmaster === null) return;
  try {
    process.kill(postmaster, 'SIGQUIT');
  } catch (error) {
    // ESRCH: PostgreSQL has just ended by itself.
    if (!isFileError(error, 'ESRCH')) throw new Fault('HOST_FAULT', `PostgreSQL cannot be ended: ${messageOf(error)}.`);
  }
  await untilStopped(dataDirectory, signal);
}

async function ensureStandbySignal(dataDirectory: string, signal: AbortSignal): Promise<void> {
  const command = [...(await ownerPrefix(dataDirectory)), 'touch', join(dataDirectory, 'standby.signal')];
  await runChecked(command, { timeoutMs: PROGRAM_LIMIT_MS, signal });
}

async function latestCheckpointAt(dataDirectory: string, signal: AbortSignal): Promise<bigint> {
  return (
    (await readLatestCheckpoint(dataDirectory)) ?? latestCheckpointIn(await readControlData(dataDirectory, signal))
  );
}

async function readControlData(dataDirectory: string, signal: AbortSignal): Promise<string> {
  const command = await asOwner(dataDirectory, ['pg_controldata', '-D', dataDirectory]);
  return runChecked(command, { timeoutMs: PROGRAM_LIMIT_MS, signal });
}

/**
 * Returns the command line that runs one of PostgreSQL's own programs. The program runs as the owner of the data, because
 * PostgreSQL refuses to run as root.
 */
export async function asOwner(dataDirectory: string, [program = '', ...args]: readonly string[]): Promise<string[]> {
  return [...(await ownerPrefix(dataDirectory)), join(await binDirectoryOf(dataDirectory), program), ...args];
}

async function ownerPrefix(dataDirectory: string): Promise<string[]> {
  const owner = await ownerOf(dataDirectory);
  if (owner === null) throw new Fault('HOST_FAULT', `There is no data directory ${dataDirectory} that can be seen.`);
  // The WAL receiver looks for certificates in HOME, and fails if it may not.
  const withHome = ['env', `HOME=${await homeOf(owner)}`];
  if (process.getuid?.() !== 0) return withHome;
  return ['setpriv', `--reuid=${owner.uid}`, `--regid=${owner.gid}`, '--init-groups', '--', ...withHome];
}

async function binDirectoryOf(dataDirectory: string): Promise<string> {
  const last = await readLastStart(dataDirectory);
  if (last !== null) return last.binDirectory;
  // PostgreSQL has never been started here. So use Debian's directory for the version that created the data.
  const version = await readFile(join(dataDirectory, 'PG_VERSION'), 'utf8').catch((error: unknown) => {
    throw new Fault('HOST_FAULT', `${dataDirectory} is not a data directory of PostgreSQL.`, { cause: error });
  });
  return `/usr/lib/postgresql/${version.trim()}/bin`;
}
