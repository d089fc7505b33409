/** Mutants of the room `tick` that no test can notice. */
import type { EqualMutant } from './equal-mutant.ts';

export const EQUAL_IN_TICK: readonly EqualMutant[] = [
  {
    file: 'tick/assert-cluster.ts',
    line: 'if (membership.is_active && membership.fence !== null) await enforceFence(context);',
    original: 'membership.fence !== null',
    replacement: 'true',
    why: '`enforceFence` does nothing without a fence.',
  },
  {
    file: 'tick/perform-decision.ts',
    line: 'if (pauseMs === undefined) return true;',
    original: 'pauseMs === undefined',
    replacement: 'false',
    why: 'No time is less than `undefined`, so the action is due.',
  },
  {
    file: 'tick/perform-decision.ts',
    line: "if (configuredRole(membership) === 'secondary') await markTookWrites(context);",
    original: "configuredRole(membership) === 'secondary'",
    replacement: 'true',
    why: '`withDoubt` changes nothing on a server that is not a secondary.',
  },
  {
    file: 'tick/perform-decision.ts',
    line: '} else if (lease !== null && lease.term > membership.term) {',
    original: 'lease.term > membership.term',
    replacement: 'true',
    why: '`handleTerm` ignores a lease whose term is not higher.',
  },
  {
    file: 'tick/perform-decision.ts',
    line: '} else if (lease !== null && lease.term > membership.term) {',
    original: 'lease.term > membership.term',
    replacement: 'lease.term >= membership.term',
    why: '`handleTerm` ignores a lease whose term is not higher.',
  },
];
