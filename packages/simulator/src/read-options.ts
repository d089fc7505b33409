/** Reads the arguments of `pnpm sim`. */
import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import { listRecordedRuns } from './recorded-runs.ts';
import { SCENARIOS, type ScenarioName } from './schedule/scenarios.ts';
import { MUTANTS } from './mutants.ts';

export const USAGE = `pnpm sim --seeds 1000 [--from 1] [--cores 2] [--slip NAME] [--plot NAME]
pnpm sim --replay SEED [--slip NAME] [--plot NAME]
         --faults 0,2             only these faults of the schedule happen
         --inspect                waits for a debugger, and stops before the run begins
         --save NAME              stores this run in recorded/, where the tests repeat it
pnpm sim --recorded NAME [--slip NAME]
pnpm sim --scenarios              writes the transcripts again; read the difference before you commit it
pnpm sim --slips [--seeds 400]    whether each mutant is noticed, and after how many schedules
pnpm sim --reach [--seeds 400]    which share of packages/cluster the schedules run
mutants (--slip): ${Object.keys(MUTANTS).join(', ')}
scenarios (--plot): ${Object.keys(SCENARIOS).join(', ')}`;

const OPTIONS = {
  seeds: { type: 'string', default: '200' },
  from: { type: 'string', default: '1' },
  cores: { type: 'string', default: String(availableParallelism()) },
  replay: { type: 'string' },
  faults: { type: 'string' },
  save: { type: 'string' },
  recorded: { type: 'string' },
  inspect: { type: 'boolean', default: false },
  slip: { type: 'string' },
  plot: { type: 'string' },
  slips: { type: 'boolean', default: false },
  scenarios: { type: 'boolean', default: false },
  reach: { type: 'boolean', default: false },
  help: { type: 'boolean', default: false },
} as const;

export type Options = ReturnType<typeof readOptions>;

/**
 * Returns the checked options. Without `--plot`, a mutant brings its own scenario.
 *
 * @throws Error with one sentence, if an argument is wrong. A replay of another run would report "nothing broken".
 */
export function readOptions(args: readonly string[]) {
  const { values } = parseArgs({ args, options: OPTIONS });
  const { replay, faults, slip: mutant = null } = values;
  if (replay === undefined && (faults !== undefined || values.inspect)) {
    throw new Error('--faults and --inspect need --replay.');
  }
  if (values.save !== undefined && (replay === undefined || !/^[a-z\d-]+$/.test(values.save))) {
    throw new Error('--save needs --replay, and a name of small letters, digits and hyphens.');
  }
  if (values.recorded !== undefined && !listRecordedRuns().includes(values.recorded)) {
    throw new Error(`There is no recorded run "${values.recorded}".`);
  }
  if (mutant !== null && !Object.hasOwn(MUTANTS, mutant)) throw new Error(`There is no mutant "${mutant}".`);
  const scenario = values.plot ?? MUTANTS[mutant ?? '']?.scenario ?? null;
  if (scenario !== null && !isScenario(scenario)) throw new Error(`There is no scenario "${scenario}".`);
  return {
    ...values,
    seeds: readCount('--seeds', values.seeds),
    from: readCount('--from', values.from),
    cores: readCount('--cores', values.cores),
    replay: replay === undefined ? null : readCount('--replay', replay),
    faults: faults === undefined ? null : readFaults(faults),
    mutant,
    allMutants: values.slips,
    scenario,
  };
}

function isScenario(name: string): name is ScenarioName {
  return Object.hasOwn(SCENARIOS, name);
}

function readCount(option: string, text: string): number {
  if (!/^[1-9]\d*$/.test(text)) throw new Error(`${option} needs a whole number above 0, not "${text}".`);
  return Number(text);
}

function readFaults(text: string): number[] {
  if (text === 'none') return [];
  if (!/^\d+(,\d+)*$/.test(text)) throw new Error(`--faults needs numbers such as 0,2, or none, not "${text}".`);
  return text.split(',').map(Number);
}

/** Returns the command that repeats a run. The seed alone is not enough: a mutant and a scenario change the run too. */
export function replayCommand(
  seed: number,
  faults: readonly number[],
  { mutant, scenario }: Pick<Options, 'mutant' | 'scenario'>,
): string {
  return [
    `pnpm sim --replay ${String(seed)} --faults ${faults.length === 0 ? 'none' : faults.join(',')}`,
    ...(mutant === null ? [] : [`--slip ${mutant}`]),
    ...(scenario === null ? [] : [`--plot ${scenario}`]),
  ].join(' ');
}
