/** Mutants of the room `operations` that no test can notice. */
import type { EqualMutant } from './equal-mutant.ts';

export const EQUAL_IN_OPERATIONS: readonly EqualMutant[] = [
  {
    file: 'operations/operation-record.ts',
    line: "const begun = name === null ? passed : withPhase(context, passed, name, 'running', null);",
    original: 'name === null',
    replacement: 'false',
    why: 'No step has the name null, so nothing is changed.',
  },
  {
    file: 'operations/operation-record.ts',
    line: "const ended = state !== 'running' && state !== 'pending';",
    original: "state !== 'pending'",
    replacement: 'true',
    why: 'Nobody sets a step back to `pending`.',
  },
];
