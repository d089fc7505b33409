/**
 * Makes sure that only one process at a time uses a STATE_DIR. So only one process writes node.json, and two processes never
 * run the same operation (docs/architecture.md#nodejson).
 */
import { spawn } from 'node:child_process';
import { closeSync, constants, ftruncateSync, openSync, readFileSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { openPrivateDirectory } from './state-directory.ts';

const NAME = 'lock';
const LOCK_LIMIT_MS = 10_000;
/** The exit code of the program flock when another process has the lock. */
const HELD = 1;

const holderSchema = z.object({ program: z.string(), pid: z.int(), since: z.string() });
export type StateLockHolder = z.infer<typeof holderSchema>;

export type StateLock =
  | { readonly taken: true; release(): void }
  /** `holder` says which process has the lock. It is null for a short time, until that process has written its name. */
  | { readonly taken: false; readonly holder: StateLockHolder | null };

/**
 * Tries once to take the lock, and does not wait. It is a lock of the kernel (flock) on an open file of this process. So the
 * kernel releases it when the process ends, even after a crash. It also works between containers that share the directory. A
 * lock file with a process id would not work there.
 *
 * @param program the name of this program ("the panel"). Other processes show it when they find the lock taken.
 * @throws Fault HOST_FAULT when the directory or the program flock cannot be used.
 */
export async function takeStateLock(stateDir: string, program: string): Promise<StateLock> {
  await openPrivateDirectory(stateDir);
  const path = join(stateDir, NAME);
  const file = openLockFile(path);
  let taken = false;
  try {
    taken = await flock(file);
    if (!taken) return { taken, holder: readHolder(path) };
    ftruncateSync(file);
    writeSync(file, `${JSON.stringify({ program, pid: process.pid, since: new Date().toISOString() })}\n`, 0);
    return { taken, release: () => closeSync(file) };
  } finally {
    // Use a plain number for the open file, not a FileHandle. Node closes a FileHandle when no variable refers to it any
    // more, and the lock would be lost.
    if (!taken) closeSync(file);
  }
}

/** Returns the fault BUSY, for a process that could not take the lock. */
export function stateLockFault(stateDir: string, holder: StateLockHolder | null): Fault {
  const who =
    holder === null ? 'another process' : `${holder.program} (process ${String(holder.pid)}, since ${holder.since})`;
  return new Fault('BUSY', `STATE_DIR ${stateDir} is in use by ${who}; one process at a time may use it.`);
}

function openLockFile(path: string): number {
  try {
    return openSync(path, constants.O_RDWR | constants.O_CREAT | constants.O_NOFOLLOW, 0o600);
  } catch (error) {
    throw new Fault('HOST_FAULT', `${path} cannot be opened: ${messageOf(error)}.`, { cause: error });
  }
}

/**
 * Node.js has no function for this kind of lock. So the program flock locks the open file, which it shares with this
 * process. The lock remains when that program has ended.
 */
async function flock(file: number): Promise<boolean> {
  const child = spawn('flock', ['-n', '3'], {
    stdio: ['ignore', 'ignore', 'ignore', file],
    // A session of its own, without root's terminal: another process of the panel's user could type commands into it.
    detached: true,
    timeout: LOCK_LIMIT_MS,
    env: { PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin' },
  });
  const { promise, resolve, reject } = Promise.withResolvers<number | null>();
  child.once('error', reject);
  child.once('exit', resolve);
  let code: number | null;
  try {
    code = await promise;
  } catch (error) {
    throw new Fault('HOST_FAULT', `flock (package util-linux) cannot be run: ${messageOf(error)}.`, { cause: error });
  }
  if (code === 0 || code === HELD) return code === 0;
  throw new Fault('HOST_FAULT', `STATE_DIR cannot be locked: flock ended with ${String(code)}.`);
}

function readHolder(path: string): StateLockHolder | null {
  try {
    return holderSchema.parse(JSON.parse(readFileSync(path, 'utf8')));
  } catch {
    // The other process has the lock, but has not written its name yet. So the caller learns only that the lock is taken.
    return null;
  }
}
