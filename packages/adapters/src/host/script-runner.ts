/** Writes and runs the generated scripts (docs/api.md, docs/joining.md#the-script). */
import { spawn } from 'node:child_process';
import { hash } from 'node:crypto';
import { lstat, mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { LogPort } from '@proxpanel/cluster/ports/ports';
import { errorFields } from '@proxpanel/contracts/defect';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { writeFileAtomically } from './state/atomic-file.ts';
import { readPlainFile } from './state/plain-file.ts';
import { minimalEnvironment } from './run-program.ts';
import { isFileError, orNull } from './state/state-directory.ts';

/**
 * If an aborted script has not ended after this time, it is killed. The time is long, because the script first restores the
 * old data directory. A large directory may have to be copied to another disk.
 */
const KILL_AFTER_MS = 120_000;
const MAX_LOGGED_LINE = 2_000;
/** New files in a directory with this bit get the group of the directory. */
const SETGID = 0o2000;
const WRITABLE_BY_ALL = 0o002;
/** Ten times the longest script. */
const SCRIPT_LIMIT_BYTES = 1024 * 1024;

/**
 * Writes the script to `directory`/`name`, and returns its path. Only its owner may read it. If the directory has the bit SETGID,
 * the group of the directory may read it too.
 *
 * Root runs the script. So no other user may write into the directory, and the directory must not be a link. If there is a link
 * with the script's name, the new file replaces it.
 *
 * @throws Fault HOST_FAULT.
 */
export async function writeScript(directory: string, name: string, text: string): Promise<string> {
  if (!/^[a-z0-9_-]+\.sh$/.test(name)) throw new Fault('HOST_FAULT', `"${name}" is no name of a script.`);
  const path = join(directory, name);
  try {
    const kind = await orNull(lstat(directory), 'ENOENT');
    if (kind === null) await mkdir(directory, { recursive: true, mode: 0o700 });
    else if (kind.isSymbolicLink()) throw new Error('the directory is a symbolic link; set SCRIPT_DIR to its target');
    else if (!kind.isDirectory()) throw new Error('SCRIPT_DIR is not a directory');
    else if ((kind.mode & WRITABLE_BY_ALL) !== 0) {
      throw new Error(
        'every user may write into this directory; remove SCRIPT_DIR from the environment, or name another one',
      );
    }
    // With the Debian package, the scripts run as PostgreSQL's own user. The directory then passes its group on to its files.
    const isShared = ((kind?.mode ?? 0) & SETGID) !== 0;
    await writeFileAtomically(path, text, isShared ? 0o750 : 0o700);
  } catch (error) {
    throw new Fault('HOST_FAULT', `The script ${path} cannot be written: ${messageOf(error)}.`, { cause: error });
  }
  return path;
}

/** Returns the script's text; null if the file is not the one that `writeScript` wrote. */
export async function readScript(path: string, sha256: string): Promise<string | null> {
  const bytes = await readPlainFile(path, SCRIPT_LIMIT_BYTES);
  return bytes !== null && hash('sha256', bytes) === sha256 ? bytes.toString('utf8') : null;
}

export interface RunOptions {
  /** The program that gets the script's path as its first argument. */
  readonly runner: string;
  readonly args: readonly string[];
  readonly signal: AbortSignal;
  readonly log: LogPort;
}

/**
 * Runs the script in its own process group. So Ctrl-C in the panel's terminal does not reach the script, and an
 * abort reaches all processes that the script has started. The script's output goes to the log.
 *
 * After an abort, sends SIGTERM and waits for the end, because the script first undoes its changes. Resolves with the exit
 * code. If signal n ended the script, this is 128 + n.
 *
 * @throws Fault HOST_FAULT when the script cannot be started.
 */
export async function runScript(path: string, options: RunOptions): Promise<number> {
  const { runner, args, signal, log } = options;
  signal.throwIfAborted();
  const child = spawn(runner, [path, ...args], {
    detached: true,
    stdio: ['ignore', 'pipe', 'pipe'],
    env: minimalEnvironment,
    cwd: '/',
  });
  logLines(child.stdout, (line) => {
    log.info({ script: path }, line);
  });
  logLines(child.stderr, (line) => {
    log.warn({ script: path }, line);
  });
  const { promise, resolve, reject } = Promise.withResolvers<number>();
  let kill: NodeJS.Timeout | undefined;
  const onAbort = () => {
    signalGroup(child.pid, 'SIGTERM', log);
    kill = setTimeout(() => {
      signalGroup(child.pid, 'SIGKILL', log);
    }, KILL_AFTER_MS);
  };
  signal.addEventListener('abort', onAbort, { once: true });
  child.once('error', (error) => {
    reject(new Fault('HOST_FAULT', `The script ${path} cannot be run: ${messageOf(error)}.`, { cause: error }));
  });
  // Wait for the event 'exit' and not for 'close'. A server that the script has started may keep the output open for years.
  child.once('exit', (code, ended) => {
    resolve(code ?? 128 + (ended === 'SIGKILL' ? 9 : 15));
  });
  try {
    return await promise;
  } finally {
    clearTimeout(kill);
    signal.removeEventListener('abort', onAbort);
  }
}

function signalGroup(pid: number | undefined, name: 'SIGTERM' | 'SIGKILL', log: LogPort): void {
  if (pid === undefined) return;
  try {
    process.kill(-pid, name);
  } catch (error) {
    // ESRCH: the script has just ended by itself, and the 'exit' event reports it.
    if (!isFileError(error, 'ESRCH')) log.error(errorFields(error), `${name} could not be sent to a script`);
  }
}

function logLines(stream: NodeJS.ReadableStream, onLine: (line: string) => void): void {
  let rest = '';
  stream.setEncoding('utf8');
  stream.on('data', (text: string) => {
    const lines = (rest + text).split('\n');
    rest = (lines.pop() ?? '').slice(0, MAX_LOGGED_LINE);
    for (const line of lines) onLine(line.slice(0, MAX_LOGGED_LINE));
  });
  stream.on('end', () => {
    if (rest !== '') onLine(rest);
  });
}
