import { delimiter, join } from 'node:path';
import { execa } from 'execa';
import { root } from '../paths.ts';
import { searchPath } from '../setup/find-programs.ts';

/**
 * Returns the environment for the project's tools. Its PATH begins with the project's own programs, such as Node 26 and
 * pnpm.
 */
export function toolEnvironment(): Record<string, string> {
  const own = ['node_modules/.bin', '.tools/node_modules/.bin'].map((path) => join(root, path));
  return { PATH: [...own, ...searchPath].join(delimiter), TURBO_TELEMETRY_DISABLED: '1' };
}

export interface ToolRun {
  ok: boolean;
  /**
   * Everything that the tool wrote to standard output and standard error, in order. Empty if the output went to the
   * terminal.
   */
  output: string;
  durationMs: number;
}

export interface RunToolOptions {
  /** `show`: print the output at once. `keep`: return it in `output`. */
  output: 'show' | 'keep';
  /** Text before each line that is shown. Default: none. */
  prefix?: string;
  environment?: Record<string, string>;
  cwd?: string;
  /** Default: one hour. */
  timeoutMs?: number;
  signal?: AbortSignal;
}

/** Runs one of the project's tools until it ends. Does not throw if the tool fails. */
export async function runTool(command: readonly string[], options: RunToolOptions): Promise<ToolRun> {
  const started = performance.now();
  const [file = '', ...args] = command;
  const result = await execa(file, args, {
    cwd: options.cwd ?? root,
    env: { ...toolEnvironment(), ...options.environment },
    reject: false,
    all: true,
    stdin: 'ignore',
    ...(options.output === 'show' ? shownStreams(options.prefix) : {}),
    timeout: options.timeoutMs ?? 60 * 60_000,
    forceKillAfterDelay: 10_000,
    ...(options.signal ? { cancelSignal: options.signal } : {}),
  });
  const why = result.exitCode === undefined ? `\n${result.shortMessage ?? 'it did not run'}` : '';
  return { ok: result.exitCode === 0, output: `${result.all ?? ''}${why}`, durationMs: performance.now() - started };
}

function shownStreams(prefix = '') {
  const withPrefix = function* (line: unknown): Generator<string, void, void> {
    yield `${prefix}${String(line)}`;
  };
  const stream = prefix === '' ? ('inherit' as const) : ([withPrefix, 'inherit'] as const);
  return { stdout: stream, stderr: stream };
}

/** Runs the work for all items in their order, two at a time. */
export async function twoAtATime<Item>(items: readonly Item[], work: (item: Item) => Promise<void>): Promise<void> {
  const waiting = items.values();
  const worker = async (): Promise<void> => {
    for (const item of waiting) await work(item);
  };
  await Promise.all([worker(), worker()]);
}

/** Formats a duration: `1.2 s`, `3 min 4 s`. */
export function formatDuration(ms: number): string {
  if (ms < 60_000) return `${(ms / 1000).toFixed(1)} s`;
  const seconds = Math.round(ms / 1000);
  return `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
}

/** Formats rows as text with aligned columns. The first row is the heading. */
export function formatTable(rows: readonly (readonly string[])[]): string {
  const widths = (rows[0] ?? []).map((_, column) => Math.max(...rows.map((row) => (row[column] ?? '').length)));
  return rows
    .map((row) =>
      row
        .map((cell, column) => cell.padEnd(widths[column] ?? 0))
        .join('  ')
        .trimEnd(),
    )
    .join('\n');
}

/**
 * Returns a signal that aborts when this process gets SIGINT, SIGTERM or SIGHUP. If such a signal comes again, the process
 * ends at once.
 */
export function abortOnSignals(): AbortSignal {
  const controller = new AbortController();
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
    process.on(signal, () => {
      if (controller.signal.aborted) process.exit(130);
      controller.abort(new Error(`stopped by ${signal}`));
    });
  }
  return controller.signal;
}
