/** PostgreSQL's processes that have outlived their postmaster (docs/safety.md#database-down). */
import { readFile } from 'node:fs/promises';
import { setTimeout as delay } from 'node:timers/promises';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { isFileError } from '../state/state-directory.ts';
import { ifVisible, listPostgresProcesses } from './postgres-processes.ts';

const END_LIMIT_MS = 5_000;
const POLL_MS = 20;

interface LivingProcess {
  readonly pid: number;
  readonly parent: number;
  /** Tells it from a later process with the same id. */
  readonly startTicks: string | undefined;
}

async function readProcess(pid: number): Promise<LivingProcess | null> {
  const text = await ifVisible(readFile(`/proc/${pid}/stat`, 'utf8'));
  const fields = text?.slice(text.lastIndexOf(')') + 2).split(' ');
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

/** Resolves when they have ended. Throws HOST_FAULT after 5 s. */
export async function endOrphans(dataDirectory: string, signal: AbortSignal): Promise<void> {
  const orphans = await findOrphans(dataDirectory);
  for (const orphan of orphans) if (await isAlive(orphan)) kill(orphan.pid);
  const deadlineMs = performance.now() + END_LIMIT_MS;
  for (const orphan of orphans) {
    while (await isAlive(orphan)) {
      signal.throwIfAborted();
      if (performance.now() > deadlineMs)
        throw new Fault('HOST_FAULT', `PostgreSQL's process ${orphan.pid} does not end.`);
      await delay(POLL_MS);
    }
  }
}

function kill(pid: number): void {
  try {
    process.kill(pid, 'SIGKILL');
  } catch (error) {
    if (!isFileError(error, 'ESRCH')) throw new Fault('HOST_FAULT', `PostgreSQL cannot be ended: ${messageOf(error)}.`);
  }
}
