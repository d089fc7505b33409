/** `pnpm sim`: runs the product in many simulated worlds, or repeats one and prints everything that happens in it. */
import { writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import { makeSlip } from './shell-files.ts';
import { PLOTS, type PlotName } from './schedule/plots.ts';
import type { ManyResult } from './simulate-many.ts';
import { simulateOnCores } from './simulate-on-cores.ts';
import { SLIPS } from './slips.ts';

const USAGE = `pnpm sim --seeds 1000 [--from 1] [--cores 2] [--slip NAME] [--plot NAME]
pnpm sim --replay SEED [--slip NAME] [--faults 0,2]   with --faults, only these faults of the schedule happen
pnpm sim --scenarios              writes the transcripts again; read the difference before you commit it
pnpm sim --slips [--seeds 400]    whether each slip is noticed, and after how many schedules
pnpm sim --reach [--seeds 400]    which share of packages/cluster the schedules run
slips: ${Object.keys(SLIPS).join(', ')}
plots: ${Object.keys(PLOTS).join(', ')}`;

const { values } = parseArgs({
  options: {
    seeds: { type: 'string', default: '200' },
    from: { type: 'string', default: '1' },
    cores: { type: 'string', default: String(availableParallelism()) },
    replay: { type: 'string' },
    faults: { type: 'string' },
    slip: { type: 'string' },
    plot: { type: 'string' },
    slips: { type: 'boolean', default: false },
    scenarios: { type: 'boolean', default: false },
    reach: { type: 'boolean', default: false },
    help: { type: 'boolean', default: false },
  },
});

const slip = values.slip === undefined ? null : (SLIPS[values.slip] ?? null);
if (slip !== null) makeSlip(slip);
const plot = (values.plot as PlotName | undefined) ?? slip?.plot ?? null;

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}

async function replay(seed: number): Promise<number> {
  const { simulate } = await import('./simulate.ts');
  const trace = (atMs: number, who: string, what: string): void => {
    print(`${(atMs / 1_000).toFixed(2).padStart(7)} ${who.padEnd(8)} ${what}`);
  };
  const only = values.faults?.split(',').filter(Boolean).map(Number) ?? null;
  const { violation, lastedMs } = await simulate(seed, { trace, plot, only });
  const lasted = `${String(Math.round(lastedMs / 1_000))} s of its time`;
  print(`seed ${String(seed)}: ${violation ?? 'nothing broken'} (${lasted})`);
  return violation === null ? 0 : 1;
}

/** So many schedules run between two lines that tell how far it is. */
const TELLS_EACH = 5_000;

async function runMany(from: number, seeds: number): Promise<number> {
  const began = process.cpuUsage();
  const brokenSeeds: number[] = [];
  let [count, lastedMs] = [0, 0];
  const tell = (): void => {
    const { user, system } = process.cpuUsage(began);
    const seconds = (user + system) / 1_000_000;
    const each = `${(count / seconds).toFixed(1)} a second`;
    const hours = (lastedMs / 3_600_000).toFixed(1);
    print(
      `${String(count)} schedules (${hours} h of their time) in ${seconds.toFixed(1)} s of one core, ${each}; broken: ${String(brokenSeeds.length)}`,
    );
  };
  const add = (batch: ManyResult): void => {
    for (const { seed, violation } of batch.broken) print(`seed ${String(seed)}: ${violation}`);
    brokenSeeds.push(...batch.broken.map(({ seed }) => seed));
    count += batch.count;
    lastedMs += batch.lastedMs;
    if (count % TELLS_EACH === 0 && count < seeds) tell();
  };
  // A slip and the count of lines exist only in this thread.
  if (slip === null && !values.reach)
    await simulateOnCores({ from, seeds, plot }, { cores: Number(values.cores) }, add);
  else add(await runHere(from, seeds));
  tell();
  if (brokenSeeds.length === 0) return 0;
  const { tellBroken } = await import('./tell-broken.ts');
  if (slip === null) print(await tellBroken(Math.min(...brokenSeeds), plot));
  return 1;
}

async function runHere(from: number, seeds: number): Promise<ManyResult> {
  const { simulateMany } = await import('./simulate-many.ts');
  // With a slip, the first broken seed is all that is wanted.
  return simulateMany(from, ({ count, broken }) => count >= seeds || (slip !== null && broken.length > 0), plot);
}

async function tryAllSlips(from: number, seeds: number): Promise<number> {
  const { trySlips } = await import('./try-slips.ts');
  return (await trySlips(from, seeds, print)) === 0 ? 0 : 1;
}

async function writeScenarios(): Promise<number> {
  const { SCENARIOS } = await import('./schedule/scenarios.ts');
  const { writeTranscript } = await import('./write-transcript.ts');
  for (const scenario of SCENARIOS) {
    const file = new URL(`../scenarios/${scenario.name}.txt`, import.meta.url);
    writeFileSync(file, await writeTranscript(scenario));
  }
  print(`${String(SCENARIOS.length)} transcripts written.`);
  return 0;
}

const FILES_SHOWN = 6;

async function measureReach(from: number, seeds: number): Promise<number> {
  const { beginCount } = await import('./measure-reach.ts');
  const { end } = await beginCount();
  const status = await runMany(from, seeds);
  print('| room | lines of code | run | most lines that did not run |\n| --- | --- | --- | --- |');
  for (const { room, lines, reached, missed } of await end()) {
    const most = missed.filter(([, count]) => count > 0).slice(0, FILES_SHOWN);
    const files = most.map(([file, count]) => `${file} ${String(count)}`).join(', ');
    print(`| ${room} | ${String(lines)} | ${((100 * reached) / lines).toFixed(0)} % | ${files} |`);
  }
  return status;
}

async function run(): Promise<number> {
  const [from, seeds] = [Number(values.from), Number(values.seeds)];
  if (values.scenarios) return writeScenarios();
  if (values.slips) return tryAllSlips(from, seeds);
  if (values.reach) return measureReach(from, seeds);
  return values.replay === undefined ? runMany(from, seeds) : replay(Number(values.replay));
}

const isUnknown = (values.slip !== undefined && slip === null) || (plot !== null && !(plot in PLOTS));
const isCounted = [values.from, values.seeds, values.cores].every((text) => /^[1-9]\d*$/.test(text));
if (values.help || isUnknown || !isCounted) {
  print(USAGE);
  process.exitCode = values.help ? 0 : 2;
} else process.exitCode = await run();
