/**
 * `npm run bench:failover` (root): measures role changes and joins on real servers. Each server runs
 * on its own virtual host. Clients write all the time, and the results come from the acknowledgements that they get. Prints
 * one table at the end. All scenarios together take long, so you can choose some:
 *
 *   npm run bench:failover -- --only link-cut --only power-cut
 *   npm run bench:failover -- --list
 */
import { cpus, loadavg, totalmem } from 'node:os';
import { Command, InvalidArgumentError } from 'commander';
import { medianOf } from '../bench-report.ts';
import type { Figures, Scenario } from '../ha/scenario.ts';
import { scenarios } from '../ha/scenarios/all.ts';
import { formatBenchTable, type BenchRow } from './bench-table.ts';
import { abortOnSignals, formatDuration, formatTable } from './steps.ts';

const options = new Command('bench:failover')
  .option('--only <name>', 'that scenario alone; may be given several times', collect, [])
  .option('--rounds <count>', 'how often each is repeated', wholeNumber, 5)
  .option('--list', 'print the names and what each must reach')
  .parse()
  .opts<{ only: string[]; rounds: number; list?: true }>();

const signal = abortOnSignals();
const say = (line: string) => process.stderr.write(`${line}\n`);
process.exitCode = options.list ? list() : await measure();

function list(): number {
  const rows = scenarios.flatMap(({ name, measures }) =>
    Object.values(measures).map((measure) => [name, measure.what, measure.goal]),
  );
  process.stdout.write(`${formatTable([['scenario', 'measured', 'goal'], ...rows])}\n`);
  return 0;
}

async function measure(): Promise<number> {
  const unknown = options.only.filter((name) => !scenarios.some((scenario) => scenario.name === name));
  if (unknown.length > 0) {
    say(`unknown: ${unknown.join(', ')}; --list prints the names`);
    return 2;
  }
  const chosen = scenarios.filter(({ name }) => options.only.length === 0 || options.only.includes(name));
  const started = performance.now();
  const rows: BenchRow[] = [];
  const failures: string[] = [];
  const loadBefore = describeLoad();
  for (const scenario of chosen) {
    if (signal.aborted) break;
    const { samples, failure } = await runScenario(scenario);
    rows.push(...sumUp(scenario, samples));
    if (failure !== undefined) failures.push(`${scenario.name}: ${failure}`);
  }
  const machine = `${cpus().length} cores, ${Math.round(totalmem() / 2 ** 30)} GB; load ${loadBefore} before, ${describeLoad()} after`;
  process.stdout.write(`\n${formatTable(formatBenchTable(rows))}\n\n${machine}; `);
  process.stdout.write(`${options.rounds} rounds; ${formatDuration(performance.now() - started)}\n`);
  for (const failure of failures) process.stdout.write(`failed: ${failure}\n`);
  return failures.length === 0 && !signal.aborted && rows.every(({ ok }) => ok) ? 0 : 1;
}

interface Outcome {
  samples: ReadonlyMap<string, number[]>;
  failure?: string;
}

/** Runs one scenario. If it fails, keeps its measurements, so that the other scenarios can still run. */
async function runScenario({ name, run }: Scenario): Promise<Outcome> {
  say(`\n=== ${name}`);
  const samples = new Map<string, number[]>();
  const record = (measured: string, value: number) => {
    samples.set(measured, [...(samples.get(measured) ?? []), value]);
  };
  try {
    await run({ rounds: options.rounds, say, record, signal });
    return { samples };
  } catch (thrown) {
    // If the clean-up failed too, report the first error, because it is the cause.
    const error: unknown = thrown instanceof SuppressedError ? thrown.suppressed : thrown;
    const failure = error instanceof Error ? error.message : String(error);
    say(`failed: ${failure}`);
    return { samples, failure };
  }
}

function sumUp({ measures }: Scenario, samples: ReadonlyMap<string, number[]>): BenchRow[] {
  return Object.entries(measures).flatMap(([key, { what, unit, goal, isMet, baseline }]) => {
    const values = samples.get(key) ?? [];
    const figures = figuresOf(values);
    if (figures === undefined) return [];
    const rounds = values.length < options.rounds ? `, ${values.length} of ${options.rounds} rounds` : '';
    const bare = baseline && figuresOf(samples.get(baseline.recordedAs) ?? []);
    const row = { what: `${what}${rounds}`, unit, ...figures, goal, ok: isMet(figures, bare) };
    if (baseline === undefined || bare === undefined) return [row];
    return [{ ...row, baseline: { what: baseline.what, median: bare.median }, ratio: figures.median / bare.median }];
  });
}

function figuresOf(samples: readonly number[]): Figures | undefined {
  if (samples.length === 0) return undefined;
  return { median: medianOf(samples), min: Math.min(...samples), max: Math.max(...samples) };
}

function describeLoad(): string {
  return loadavg()[0]?.toFixed(1) ?? '';
}

function collect(name: string, before: string[]): string[] {
  return [...before, name];
}

function wholeNumber(text: string): number {
  const value = Number(text);
  if (!Number.isInteger(value) || value < 1) throw new InvalidArgumentError('a whole number, at least 1');
  return value;
}
