/**
 * How many mutants may survive. The counts are recorded by file, so that a change needs a run of its own files only. A module's
 * ceiling is their sum.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join, matchesGlob, relative, resolve } from 'node:path';
import { MODULES, moduleOf, patternsOf } from './modules.ts';

/** Survivors by file, relative to the repository. Files without any are left out. */
export type Counts = Readonly<Record<string, number>>;

const ROOT = join(import.meta.dirname, '../../..');
const FILE = join(import.meta.dirname, '../ceilings.json');

export function readCeilings(): Counts {
  return JSON.parse(readFileSync(FILE, 'utf8')) as Counts;
}

export function writeCeilings(ceilings: Counts): void {
  writeFileSync(FILE, `${JSON.stringify(ceilings, Object.keys(ceilings).sort(), 2)}\n`);
}

export function countByFile(survivors: readonly { readonly file: string }[]): Counts {
  return Object.fromEntries([...Map.groupBy(survivors, ({ file }) => file)].map(([file, all]) => [file, all.length]));
}

/** `FILE:FIRST-LAST` matches no file, because only whole files have a count. */
function isMeasured(file: string, mutate: readonly string[]): boolean {
  const matches = (pattern: string): boolean => matchesGlob(file, relative(ROOT, resolve(ROOT, pattern)));
  return mutate.some(matches) && !mutate.some((pattern) => pattern.startsWith('!') && matches(pattern.slice(1)));
}

/** @param mutate the files or patterns of a run. */
export function ceilingOf(ceilings: Counts, mutate: readonly string[]): number {
  return Object.entries(ceilings).reduce((sum, [file, count]) => sum + (isMeasured(file, mutate) ? count : 0), 0);
}

/** Replaces the counts of the files that a run has measured. */
export function withMeasured(ceilings: Counts, measured: Counts, mutate: readonly string[]): Counts {
  return Object.fromEntries([
    ...Object.entries(ceilings).filter(([file]) => !isMeasured(file, mutate)),
    ...Object.entries(measured).filter(([file]) => isMeasured(file, mutate)),
  ]);
}

/**
 * Returns what `--record` saves, and why it leaves out a module. Only a module's sum must not rise, so survivors may move between
 * its files. A file in no module is not saved.
 *
 * @param measured the result of `withMeasured`.
 */
export function lowerCeilings(recorded: Counts, measured: Counts): { ceilings: Counts; refusals: string[] } {
  const refusals: string[] = [];
  const entries = [...MODULES.keys()].flatMap((module) => {
    const [ceiling, survived] = [ceilingOf(recorded, patternsOf(module)), ceilingOf(measured, patternsOf(module))];
    const wouldRise = survived > ceiling;
    if (wouldRise) {
      refusals.push(
        `${module}: not recorded, because its ceiling would rise from ${ceiling} to ${survived}. ` +
          'Test the new survivors. If you have moved code, measure the whole module.',
      );
    }
    return Object.entries(wouldRise ? recorded : measured).filter(([file]) => moduleOf(file) === module);
  });
  return { ceilings: Object.fromEntries(entries), refusals };
}

/** Returns a line for each file whose count differs. */
export function describeChanges(recorded: Counts, measured: Counts): string {
  return Object.keys({ ...recorded, ...measured })
    .filter((file) => recorded[file] !== measured[file])
    .map((file) => `${file}: ${measured[file] ?? 0} survived, ${recorded[file] ?? 0} recorded\n`)
    .join('');
}
