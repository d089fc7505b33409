/** PostgreSQL's processes that have outlived their postmaster (docs/safety.md#database-down). */
import { readFile } from 'node:fs/promises';
import { setTimeout as delay } from 'node:timers/promises';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { isFileError } from '../state/state-directory.ts';
import { ifVisible, listPostgresProcesses, readPidFile } from './postgres-processes.ts';

const END_LIMIT_MS = 5_000;
const POLL_MS = 20;

interface LivingProcess {
  readonly pid: number;
  readonly parent: number;
  /** Tells it from a later process with the same id. */
  readonly startTicks: string | undefined;
}

/** Returns the fields after the program's name. The first is the state. */
async function readStat(pid: number): Promise<string[] | undefined> {
  const text = await ifVisible(readFile(`/proc/${pid}/stat`, 'utf8'));
  return text?.slice(text.lastIndexOf(')') + 2).split(' ');
}

async function readProcess(pid: number): Promise<LivingProcess | null> {
  const fields = await readStat(pid);
  return fields === undefined || fields[0] === 'Z' ? null : { pid, parent: Number(fields[1]), startTicks: fields[19] };
}

export async function findOrphans(dataDirectory: string): Promise<LivingProcess[]> {
  const pids = (await listPostgresProcesses(dataDirectory)) ?? [];
  const orphans: LivingProcess[] = [];
  for (const pid of pids) {
    const found = await readProcess(pid);
    if (found === null || pids.includes(found.parent)) continue;
    // Only a postmaster's children have such a title: neither a new postmaster, nor an admin's `postgres --single`.
    const title = await ifVisible(readFile(`/proc/${pid}/cmdline`, 'utf8'));
    if (title?.startsWith('postgres: ') === true) orphans.push(found);
  }
  return orphans;
}

async function isAlive({ pid, startTicks }: LivingProcess): Promise<boolean> {
  return (await readProcess(pid))?.startTicks === startTicks;
}

/** Resolves when they have ended, and their postmaster has been reaped. Throws HOST_FAULT after 5 s. */
export async function endOrphans(dataDirectory: string, signal: AbortSignal): Promise<void> {
  const orphans = await findOrphans(dataDirectory);
  for (const orphan of orphans) if (await isAlive(orphan)) kill(orphan.pid);
  const deadlineMs = performance.now() + END_LIMIT_MS;
  const waitWhile = async (holds: () => Promise<boolean>, complaint: string): Promise<void> => {
    while (await holds()) {
      signal.throwIfAborted();
      if (performance.now() > deadlineMs) throw new Fault('HOST_FAULT', complaint);
      await delay(POLL_MS);
    }
  };
  for (const orphan of orphans) {
    await waitWhile(() => isAlive(orphan), `PostgreSQL's process ${orphan.pid} does not end.`);
  }
  // PostgreSQL takes a zombie for a running postmaster, and refuses to start. Some inits need seconds to reap one.
  const postmaster = await readPidFile(dataDirectory);
  if (postmaster === null) return;
  await waitWhile(
    async () => (await readStat(postmaster.pid))?.[0] === 'Z',
    `PostgreSQL's process ${postmaster.pid} has ended, but its parent does not reap it. In a container, run an init as process 1.`,
  );
}

function kill(pid: number): void {
  try {
    process.kill(pid, 'SIGKILL');
  } catch (error) {
    if (!isFileError(error, 'ESRCH')) throw new Fault('HOST_FAULT', `PostgreSQL cannot be ended: ${messageOf(error)}.`);
  }
}
