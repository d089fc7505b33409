/** Runs other programs for a limited time, and returns their output and exit code. */
import { spawn } from 'node:child_process';
import { homedir } from 'node:os';
import { Fault, messageOf } from '@proxpanel/contracts/fault';

const MAX_OUTPUT = 64_000;

/** All that other programs get of our environment: they need no DATABASE_URL or other secrets. */
export const minimalEnvironment = {
  PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
  HOME: homedir(),
  LANG: 'C.UTF-8',
} as const;

export interface ProgramRun {
  readonly exitCode: number;
  /** Standard output and standard error together, in the order of their arrival. Only the first 64 kB. */
  readonly output: string;
}

export interface ProgramOptions {
  readonly timeoutMs: number;
  readonly signal: AbortSignal;
}

/**
 * Runs `command` without a shell, in its own session. So a server that it starts belongs neither to our process group nor to
 * our terminal.
 *
 * Resolves when the program itself has ended, even if another process still uses its output. If a signal ended the program,
 * the exit code is 128 + 15 or 128 + 9.
 *
 * @throws Fault HOST_FAULT when the program cannot be started or takes longer than `timeoutMs`. If the caller aborts, throws
 *   the reason of the abort. In both cases the program gets SIGTERM. Other processes may still continue work that the
 *   program has asked them to do.
 */
export async function runProgram(command: readonly string[], options: ProgramOptions): Promise<ProgramRun> {
  options.signal.throwIfAborted();
  const [program = '', ...args] = command;
  const child = spawn(program, args, {
    detached: true,
    stdio: ['ignore', 'pipe', 'pipe'],
    cwd: '/',
    env: { ...minimalEnvironment, LC_ALL: 'C.UTF-8' },
  });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding('utf8');
    stream.on('data', (text: string) => {
      output = (output + text).slice(0, MAX_OUTPUT);
    });
  }
  const { promise, resolve, reject } = Promise.withResolvers<number>();
  child.once('error', (error) => {
    reject(new Fault('HOST_FAULT', `${program} cannot be run: ${messageOf(error)}.`, { cause: error }));
  });
  // The program's last output may arrive after the event 'exit', so wait for one more turn of the event loop. Do not wait
  // for the event 'close'. It may never come, because a server that the program started may keep the output open.
  child.once('exit', (code, ended) => setImmediate(() => resolve(code ?? (ended === 'SIGKILL' ? 137 : 143))));
  const give = (reason: Error): void => {
    child.kill('SIGTERM');
    reject(reason);
  };
  const onAbort = (): void => give(options.signal.reason as Error);
  options.signal.addEventListener('abort', onAbort, { once: true });
  const limit = setTimeout(() => {
    const seconds = Math.round(options.timeoutMs / 1_000);
    give(new Fault('HOST_FAULT', `${program} ${args[0] ?? ''} did not end within ${seconds} s.`));
  }, options.timeoutMs);
  try {
    return { exitCode: await promise, output };
  } finally {
    clearTimeout(limit);
    options.signal.removeEventListener('abort', onAbort);
    child.stdout.destroy();
    child.stderr.destroy();
  }
}

/**
 * Like `runProgram`, but an exit code other than 0 is an error. Returns the program's output.
 *
 * @throws Fault HOST_FAULT with the end of the output, and the errors of `runProgram`.
 */
export async function runChecked(command: readonly string[], options: ProgramOptions): Promise<string> {
  const { exitCode, output } = await runProgram(command, options);
  if (exitCode === 0) return output;
  throw new Fault('HOST_FAULT', `${command[0] ?? ''} ended with ${exitCode}: ${endOf(output)}`);
}

/** Returns the last lines of a program's output, in one line. */
export function endOf(output: string): string {
  return output.trim().split('\n').slice(-5).join(' ').slice(-500);
}
