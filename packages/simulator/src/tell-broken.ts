/** Prints the run of a seed that breaks a promise, with as few faults as possible. */
import { leaveOut } from './leave-out.ts';
import { replayCommand, type Options } from './read-options.ts';
import { makeSchedule } from './schedule/make-schedule.ts';
import { simulate } from './simulate.ts';
import { createTranscript, sayConfig } from './write-transcript.ts';

/**
 * Leaves out every fault without which a promise is still broken. This may be another promise: each shorter run is worth to be
 * read. Returns a transcript for people.
 */
export async function tellBroken(seed: number, { mutant, scenario }: Options): Promise<string> {
  const { config, faults } = makeSchedule(seed, scenario);
  const isBroken = async (only: readonly number[]): Promise<boolean> =>
    (await simulate(seed, { scenario, only })).violation !== null;
  const only = await leaveOut([...faults.keys()], isBroken);
  const { lines, trace } = createTranscript(0);
  const { violation } = await simulate(seed, { scenario, only, trace });
  return [
    `Seed ${String(seed)} with ${String(only.length)} of its ${String(faults.length)} faults:`,
    sayConfig(config),
    ...lines,
    `BROKEN: ${violation ?? 'nothing'}`,
    `Repeat it: ${replayCommand(seed, only, { mutant, scenario })}`,
    'Add --save NAME to keep it as a test.',
    '',
  ].join('\n');
}
