import { TestbedError } from './errors.ts';
import { searchPath } from './setup/find-programs.ts';

export interface RunOptions {
  cwd?: string;
  /** All environment variables of the program. It inherits none from the test. Default: `plainEnvironment`. */
  environment?: Record<string, string>;
  /** After this time, `run` kills the program. Default 60 000 ms. */
  timeoutMs?: number;
  /** Text for the program's standard input. */
  input?: string;
  signal?: AbortSignal;
}

export interface CommandResult {
  exitCode: number;
  stdout: string;
  stderr: string;
}

/** The environment variables of a service on a normal Debian server. Programs that are installed elsewhere come last. */
export const plainEnvironment: Readonly<Record<string, string>> = {
  PATH: ['/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin', ...searchPath].join(':'),
  LANG: 'C.UTF-8',
};

/**
 * Runs a program until it ends. Returns its exit code and its output, even if the exit code is not 0.
 *
 * @throws TestbedError `COMMAND_TIMED_OUT`; `MISSING_PROGRAM`; `COMMAND_FAILED` when a signal ended the program.
 */
export async function run(command: readonly string[], options: RunOptions = {}): Promise<CommandResult> {
  const [file, ...args] = command;
  if (file === undefined) throw new TestbedError('MISUSE', 'run() needs a program');
  const timeoutMs = options.timeoutMs ?? 60_000;
  // Each workspace's reaper imports this file, and seldom runs a program. Loading execa would be half of its work.
  const { execa } = await import('execa');
  const result = await execa(file, args, {
    reject: false,
    extendEnv: false,
    env: options.environment ?? plainEnvironment,
    timeout: timeoutMs,
    forceKillAfterDelay: 2_000,
    ...(options.cwd === undefined ? {} : { cwd: options.cwd }),
    ...(options.signal === undefined ? {} : { cancelSignal: options.signal }),
    ...(options.input === undefined ? { stdin: 'ignore' } : { input: options.input }),
  });
  if (options.signal?.aborted) throw options.signal.reason;
  if (result.timedOut) {
    throw new TestbedError('COMMAND_TIMED_OUT', `${file} did not end within ${timeoutMs} ms`);
  }
  if (result.code === 'ENOENT') throw new TestbedError('MISSING_PROGRAM', `there is no program "${file}" here`);
  if (result.exitCode === undefined) {
    throw new TestbedError(
      'COMMAND_FAILED',
      `${file} died: ${result.shortMessage ?? result.signal ?? 'no reason given'}`,
    );
  }
  return { exitCode: result.exitCode, stdout: result.stdout, stderr: result.stderr };
}

/**
 * Like `run`, but an exit code other than 0 is an error.
 *
 * @throws TestbedError `COMMAND_FAILED` with the end of the output, and the errors of `run`.
 */
export async function runChecked(command: readonly string[], options: RunOptions = {}): Promise<CommandResult> {
  const result = await run(command, options);
  if (result.exitCode !== 0) {
    const said = `${result.stderr}\n${result.stdout}`.trim().split('\n').slice(-15).join('\n');
    throw new TestbedError('COMMAND_FAILED', `${command.join(' ')} ended with ${result.exitCode}:\n${said}`);
  }
  return result;
}
