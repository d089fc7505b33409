/** The order of the tests. It changes no result, but a test need not try what an earlier one has noticed. */
import { dirname, resolve } from 'node:path';
import type { Reach } from './run-with-mutants.ts';

/** The shares of the tests beside the mutated files after which a round ends. */
const ROUND_ENDS = [0.5, 0.8, 0.95];

export function fileOfTest(id: string): string {
  return id.slice(0, id.indexOf('#'));
}

/**
 * Returns the ids of the tests, in groups. Those beside the mutated files notice most, so they come first, the smallest at the
 * front. Their size is how much mutated code they run: durations say little on a busy machine.
 */
export function inRounds(reach: Reach, mutatedFiles: readonly string[]): string[][] {
  const directories = new Set(mutatedFiles.map((file) => dirname(resolve(file))));
  const tests = Object.entries(reach)
    .map(([id, hits = {}]) => ({ id, size: Object.values(hits).reduce((sum, count) => sum + count, 0) }))
    .sort((one, other) => one.size - other.size)
    .map(({ id }) => id);
  const { near = [], far = [] } = Object.groupBy(tests, (id) =>
    directories.has(dirname(resolve(fileOfTest(id)))) ? 'near' : 'far',
  );
  const ends = ROUND_ENDS.map((share) => Math.ceil(share * near.length));
  return [0, ...ends].map((start, round) => [...near, ...far].slice(start, ends[round]));
}
