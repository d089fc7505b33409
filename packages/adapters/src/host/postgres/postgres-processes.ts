/** Reads facts about PostgreSQL's processes and files on this machine, from /proc and from the data directory. */
import { readdir, readlink, realpath, stat } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { isStopping, parseLastStart, STATUS_LINE, type LastStart } from '../../postgres/formats/postmaster-files.ts';
import { readPlainFile } from '../state/plain-file.ts';
import { orNull } from '../state/state-directory.ts';

/** Returns the result of `work`. null: the file does not exist, or this process may not see it. */
export const ifVisible = <Result>(work: Promise<Result>): Promise<Result | null> =>
  orNull(work, 'ENOENT', 'ENOTDIR', 'EACCES', 'EPERM', 'ESRCH');

/**
 * Returns the process id of the postmaster (PostgreSQL's main process) that runs in this directory. null when none runs.
 * After a crash, postmaster.pid may contain an old id. So this function also checks the process itself.
 */
export async function findPostmaster(dataDirectory: string): Promise<number | null> {
  return (await readPostmaster(dataDirectory))?.pid ?? null;
}

/**
 * Like `findPostmaster`, but returns only a postmaster that is stopping. A stopping postmaster accepts no more connections.
 * It writes its state into postmaster.pid.
 */
export async function findStoppingPostmaster(dataDirectory: string): Promise<number | null> {
  const found = await readPostmaster(dataDirectory);
  return found !== null && isStopping(found.status) ? found.pid : null;
}

/** The directory belongs to PostgreSQL's user, and the panel may be root. So this reads nothing but a small normal file. */
async function readState(dataDirectory: string, name: string): Promise<string | null> {
  const bytes = await ifVisible(readPlainFile(join(dataDirectory, name), 64 * 1024));
  return bytes?.toString('utf8') ?? null;
}

/** Reads postmaster.pid, which a crash leaves behind. */
export async function readPidFile(dataDirectory: string): Promise<{ pid: number; status: string } | null> {
  const lines = (await readState(dataDirectory, 'postmaster.pid'))?.split('\n') ?? [];
  const pid = Number(lines[0]);
  if (!Number.isInteger(pid) || pid <= 0) return null;
  return { pid, status: lines[STATUS_LINE - 1] ?? '' };
}

async function readPostmaster(dataDirectory: string): Promise<{ pid: number; status: string } | null> {
  const file = await readPidFile(dataDirectory);
  if (file === null) return null;
  const directory = await ifVisible(realpath(dataDirectory));
  return directory !== null && (await isPostgresIn(directory, file.pid)) ? file : null;
}

/**
 * Counts PostgreSQL's processes that run in this directory: the postmaster, and other processes that still run after its
 * death. The guard (a shell process beside PostgreSQL) does not count.
 *
 * null: the number cannot be known. Either the directory is not visible, or it belongs to another user and the panel does
 * not run as root.
 */
export async function countPostgresProcesses(dataDirectory: string): Promise<number | null> {
  return (await listPostgresProcesses(dataDirectory))?.length ?? null;
}

/** Returns the ids of the processes that `countPostgresProcesses` counts. */
export async function listPostgresProcesses(dataDirectory: string): Promise<number[] | null> {
  const owner = await ownerOf(dataDirectory);
  const directory = await ifVisible(realpath(dataDirectory));
  if (owner === null || directory === null || ![0, owner.uid].includes(process.getuid?.() ?? -1)) return null;
  const pids = (await readdir('/proc')).filter((entry) => /^\d+$/.test(entry)).map(Number);
  const found = await Promise.all(pids.map((pid) => isPostgresIn(directory, pid)));
  return pids.filter((_, index) => found[index] === true);
}

async function isPostgresIn(directory: string, pid: number): Promise<boolean> {
  // A zombie process has neither cwd nor exe, so it does not count: it holds nothing and writes nothing.
  if ((await ifVisible(readlink(`/proc/${pid}/cwd`))) !== directory) return false;
  const program = await ifVisible(readlink(`/proc/${pid}/exe`));
  return program !== null && basename(program.replace(/ \(deleted\)$/, '')) === 'postgres';
}

export interface Owner {
  readonly uid: number;
  readonly gid: number;
}

export async function ownerOf(dataDirectory: string): Promise<Owner | null> {
  const stats = await ifVisible(stat(dataDirectory));
  return stats === null ? null : { uid: stats.uid, gid: stats.gid };
}

/** Returns the file to which PostgreSQL writes before its own log is open. null when its output does not go to a file. */
export async function findServerLog(postmaster: number): Promise<string | null> {
  const path = await ifVisible(readlink(`/proc/${postmaster}/fd/1`));
  const stats = path === null ? null : await ifVisible(stat(path));
  return stats?.isFile() === true ? path : null;
}

/**
 * Returns the command line with which PostgreSQL was last started. PostgreSQL keeps it in postmaster.opts, even after it has
 * stopped.
 */
export async function readLastStart(dataDirectory: string): Promise<LastStart | null> {
  const text = await readState(dataDirectory, 'postmaster.opts');
  return text === null ? null : parseLastStart(text);
}
