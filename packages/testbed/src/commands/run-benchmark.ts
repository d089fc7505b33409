/** Runs one benchmark and reads the rows that it prints as lines of JSON. Also describes the machine. */
import { cpus, loadavg, totalmem } from 'node:os';
import { execa } from 'execa';
import { parseBenchRow, type BenchRow } from './bench-table.ts';
import { root } from '../paths.ts';
import { toolEnvironment } from './steps.ts';

export interface BenchmarkRun {
  readonly rows: BenchRow[];
  readonly ok: boolean;
}

/**
 * Runs a benchmark and returns its rows. Its other output is shown at once.
 *
 * @param program the benchmark's path in the repository, and its arguments.
 */
export async function runBenchmark(
  program: readonly string[],
  options: { readonly timeoutMs: number; readonly signal: AbortSignal },
): Promise<BenchmarkRun> {
  process.stderr.write(`\n=== ${program.join(' ')}\n`);
  const child = execa(process.execPath, [...program], {
    cwd: root,
    env: toolEnvironment(),
    reject: false,
    cancelSignal: options.signal,
    stdin: 'ignore',
    stdout: 'pipe',
    stderr: 'inherit',
    timeout: options.timeoutMs,
    forceKillAfterDelay: 10_000,
  } as const);
  const rows: BenchRow[] = [];
  for await (const line of child) {
    const row = parseBenchRow(line);
    if (row) rows.push(row);
    else process.stdout.write(`${line}\n`);
  }
  const result = await child;
  // If a signal ended the program, it printed no error itself.
  if (result.exitCode === undefined) process.stderr.write(`${result.shortMessage ?? 'it did not run'}\n`);
  return { rows, ok: result.exitCode === 0 };
}

export function describeMachine(): string {
  return `${cpus().length} cores, ${Math.round(totalmem() / 2 ** 30)} GB`;
}

/** Returns the machine's load average of the last minute and of the last five minutes. */
export function describeLoad(): string {
  const [lastMinute = 0, lastFive = 0] = loadavg();
  return `${lastMinute.toFixed(1)} (5 min: ${lastFive.toFixed(1)})`;
}
