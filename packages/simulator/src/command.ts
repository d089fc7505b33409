/** `pnpm sim`: runs the product in many simulated worlds, or repeats one and prints everything that happens in it. */
import { writeFileSync } from 'node:fs';
import inspector from 'node:inspector';
import { readRecordedRun, writeRecordedRun } from './recorded-runs.ts';
import { applyMutant } from './shell-files.ts';
import { readOptions, USAGE, type Options } from './read-options.ts';
import type { ManyResult } from './simulate-many.ts';
import { simulateOnCores } from './simulate-on-cores.ts';
import { MUTANTS } from './mutants.ts';

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}

function trace(atMs: number, who: string, what: string): void {
  print(`${(atMs / 1_000).toFixed(2).padStart(7)} ${who.padEnd(8)} ${what}`);
}

async function replayRecorded(name: string): Promise<number> {
  const { runSchedule } = await import('./simulate.ts');
  const recorded = readRecordedRun(name);
  const { violation } = await runSchedule(recorded.timing, recorded, trace);
  print(`${name}: ${violation ?? 'nothing broken'}`);
  return violation === null ? 0 : 1;
}

async function replay(seed: number, { scenario, faults, inspect, save }: Options): Promise<number> {
  const { runSchedule, scheduleOf } = await import('./simulate.ts');
  const schedule = scheduleOf(seed, { scenario, only: faults });
  if (inspect) {
    inspector.open(process.debugPort, '127.0.0.1', true);
    // eslint-disable-next-line no-debugger -- The product is loaded now. Set your breakpoints, then go on.
    debugger;
  }
  const { violation, lastedMs } = await runSchedule(seed, schedule, trace);
  const lasted = `${String(Math.round(lastedMs / 1_000))} s of its time`;
  print(`seed ${String(seed)}: ${violation ?? 'nothing broken'} (${lasted})`);
  if (save !== undefined)
    print(`Stored in ${writeRecordedRun(save, { broke: violation ?? 'nothing', timing: seed, ...schedule })}`);
  return violation === null ? 0 : 1;
}

/** So many schedules run between two lines that tell how far it is. */
const TELLS_EACH = 5_000;

async function runMany(options: Options): Promise<number> {
  const { from, seeds, scenario, cores, mutant, reach } = options;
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
  // A mutant and the count of lines exist only in this thread.
  if (mutant === null && !reach) await simulateOnCores({ from, seeds, scenario }, { cores }, add);
  else add(await runHere(options));
  tell();
  if (brokenSeeds.length === 0) return 0;
  const { tellBroken } = await import('./tell-broken.ts');
  print(await tellBroken(Math.min(...brokenSeeds), options));
  return 1;
}

async function runHere({ from, seeds, mutant, scenario }: Options): Promise<ManyResult> {
  const { simulateMany } = await import('./simulate-many.ts');
  // With a mutant, the first broken seed is all that is wanted.
  return simulateMany(from, ({ count, broken }) => count >= seeds || (mutant !== null && broken.length > 0), scenario);
}

async function tryAllMutants({ from, seeds }: Options): Promise<number> {
  const { tryMutants } = await import('./try-mutants.ts');
  return (await tryMutants(from, seeds, print)) === 0 ? 0 : 1;
}

async function writeExamples(): Promise<number> {
  const { EXAMPLES } = await import('./schedule/examples.ts');
  const { writeTranscript } = await import('./write-transcript.ts');
  for (const example of EXAMPLES) {
    const file = new URL(`../scenarios/${example.name}.txt`, import.meta.url);
    writeFileSync(file, await writeTranscript(example));
  }
  print(`${String(EXAMPLES.length)} transcripts written.`);
  return 0;
}

const FILES_SHOWN = 6;

async function measureReach(options: Options): Promise<number> {
  const { beginCount } = await import('./measure-reach.ts');
  const { end } = await beginCount();
  const status = await runMany(options);
  print('| module | lines of code | run | most lines that did not run |\n| --- | --- | --- | --- |');
  for (const { module, lines, reached, missed } of await end()) {
    const most = missed.filter(([, count]) => count > 0).slice(0, FILES_SHOWN);
    const files = most.map(([file, count]) => `${file} ${String(count)}`).join(', ');
    print(`| ${module} | ${String(lines)} | ${((100 * reached) / lines).toFixed(0)} % | ${files} |`);
  }
  return status;
}

async function run(options: Options): Promise<number> {
  if (options.help) {
    print(USAGE);
    return 0;
  }
  const mutant = MUTANTS[options.mutant ?? ''];
  if (mutant !== undefined) applyMutant(mutant);
  if (options.recorded !== undefined) return replayRecorded(options.recorded);
  if (options.scenarios) return writeExamples();
  if (options.allMutants) return tryAllMutants(options);
  if (options.reach) return measureReach(options);
  return options.replay === null ? runMany(options) : replay(options.replay, options);
}

async function main(): Promise<number> {
  let options: Options;
  try {
    options = readOptions(process.argv.slice(2));
  } catch (error) {
    process.stderr.write(`${(error as Error).message}\nSee: pnpm sim --help\n`);
    return 2;
  }
  return run(options);
}

process.exitCode = await main();
