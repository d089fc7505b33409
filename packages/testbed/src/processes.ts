import { readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { isSystemError } from './errors.ts';

/**
 * Identifies a process by its id and its start time. The kernel may give the same id to a later process, but not the same
 * start time.
 */
export interface ProcessIdentity {
  pid: number;
  /** Start time in clock ticks since boot (field 22 of /proc/<pid>/stat). A string, because it is only compared. */
  startTicks: string;
}

export interface ProcessInfo extends ProcessIdentity {
  parentPid: number;
  /** One letter for the state of the process, as the kernel reports it: R, S, D, T, Z, X… */
  state: string;
  /** Number of threads that still exist. */
  threads: number;
  /** Number of the terminal to which the process belongs. 0: none. */
  terminal: number;
  /** False for a background job, and without a terminal. */
  isInForeground: boolean;
  /** CPU time so far, with that of the children that have ended. In steps of 10 ms. */
  cpuMs: number;
}

/** Reads a process's data from /proc. Returns undefined if it does not exist. */
export function readProcess(pid: number): ProcessInfo | undefined {
  const stat = readProc(() => readFileSync(`/proc/${pid}/stat`, 'utf8'));
  if (stat === undefined) return undefined;
  // The command's name is in brackets and may contain spaces and brackets. So the other fields begin after the last bracket.
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return {
    pid,
    state: fields[0] ?? '',
    parentPid: Number(fields[1]),
    terminal: Number(fields[4]),
    isInForeground: fields[2] === fields[5],
    cpuMs: fields.slice(11, 15).reduce((sum, ticks) => sum + Number(ticks) * 10, 0),
    threads: Number(fields[17]),
    startTicks: fields[19] ?? '',
  };
}

/** Returns all present processes of this machine. */
export function listProcesses(): ProcessInfo[] {
  const found: ProcessInfo[] = [];
  for (const entry of readdirSync('/proc')) {
    const info = /^\d+$/.test(entry) ? readProcess(Number(entry)) : undefined;
    if (info) found.push(info);
  }
  return found;
}

/** Returns a process's working directory. undefined: the process has ended, or this test has no permission to read it. */
export function workingDirectoryOf(pid: number): string | undefined {
  return readProc(() => readlinkSync(`/proc/${pid}/cwd`));
}

/** Returns a process's arguments, separated by spaces. undefined: it has ended. */
export function commandLineOf(pid: number): string | undefined {
  return readProc(() => readFileSync(`/proc/${pid}/cmdline`, 'utf8').replaceAll('\0', ' '));
}

/**
 * Says whether this process still runs. A zombie (a process that has ended but still has its id) does not run. But if a
 * zombie has remaining threads, it counts as running: its files and sockets stay open until the last thread ends.
 */
export function isAlive(identity: ProcessIdentity): boolean {
  const info = readProcess(identity.pid);
  if (info?.startTicks !== identity.startTicks || info.state === 'X') return false;
  return info.state !== 'Z' || info.threads > 1;
}

/** Sends a signal to this process. Returns false if it has already ended. */
export function signalProcess(identity: ProcessIdentity, signal: NodeJS.Signals): boolean {
  if (!isAlive(identity)) return false;
  try {
    process.kill(identity.pid, signal);
    return true;
  } catch (error) {
    if (isSystemError(error, 'ESRCH')) return false;
    throw error;
  }
}

/** Returns a process and all its descendants, parents first. */
export function withDescendants(root: ProcessIdentity): ProcessIdentity[] {
  const family: ProcessIdentity[] = [root];
  const all = listProcesses();
  // The loop also visits the elements that it adds, so it finds grandchildren too.
  for (const member of family) family.push(...all.filter((info) => info.parentPid === member.pid));
  return family;
}

function readProc(read: () => string): string | undefined {
  try {
    return read();
  } catch (error) {
    // The process has just ended, or this test has no permission to read its data.
    if (isSystemError(error, 'ENOENT', 'ESRCH', 'EACCES', 'EPERM')) return undefined;
    throw error;
  }
}
