/** Mutants of the room `lease` that no test can notice. */
import type { EqualMutant } from './equal-mutant.ts';

export const EQUAL_IN_LEASE: readonly EqualMutant[] = [
  {
    file: 'lease/read-arbiter.ts',
    line: 'if (wanted.join() === listed.join()) return;',
    replacement: 'false',
    why: 'The last line of this function compares the two lists again.',
  },
];
