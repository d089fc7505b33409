/**
 * `npm run bench`: runs all benchmarks one after the other and prints one table. A benchmark is a program that prints its
 * rows as lines of JSON (`BenchRow`). Its other output is shown at once.
 *
 *   npm run bench -- join    only benchmarks whose path contains this word
 */
import { glob } from 'node:fs/promises';
import { parseArgs } from 'node:util';
import { describeLoad, describeMachine, runBenchmark } from './run-benchmark.ts';
import { formatBenchTable, type BenchRow } from './bench-table.ts';
import { root } from '../paths.ts';
import { abortOnSignals, formatDuration, formatTable } from './steps.ts';

const { positionals: filters } = parseArgs({ allowPositionals: true });
const signal = abortOnSignals();
const rows: BenchRow[] = [];
const failures: string[] = [];
const started = performance.now();
const loadBefore = describeLoad();

for (const path of await benchmarks()) {
  const run = await runBenchmark([path], { timeoutMs: 15 * 60_000, signal });
  rows.push(...run.rows);
  if (!run.ok) failures.push(path);
}

const table = formatBenchTable(rows);
const machine = `${describeMachine()}; load ${loadBefore} before, ${describeLoad()} after`;
process.stdout.write(`\n${formatTable(table)}\n\n${machine}; ${formatDuration(performance.now() - started)}\n`);
for (const path of failures) process.stdout.write(`failed: ${path}\n`);
if (rows.length === 0) process.stdout.write('no benchmark has printed a row\n');
process.exitCode = failures.length === 0 && rows.length > 0 && rows.every(({ ok }) => ok) ? 0 : 1;

async function benchmarks(): Promise<string[]> {
  const found: string[] = [];
  const patterns = ['apps/*/bench/*.bench.ts', 'packages/*/bench/*.bench.ts', 'e2e/bench/*.bench.ts'];
  for await (const path of glob(patterns, { cwd: root })) {
    if (filters.every((word) => path.includes(word))) found.push(path);
  }
  return found.sort();
}
