/** Mutants of the isolation checks (see mutants.ts). */
import { cluster, failover, type Mutant } from './mutant.ts';

export const MUTANTS_OF_ISOLATION: Readonly<Record<string, Mutant>> = {
  no_witness: {
    what: 'safety.md#isolation: a secondary that reaches no witness takes over',
    scenario: 'secondaryIsUnplugged',
    edits: [failover('blockers/isolation-blockers.ts', 'return when(matters,', 'return when(matters && false,')],
  },
  counted_anew: {
    what: "safety.md#isolation: main's silence is not counted anew when the network returns",
    scenario: 'secondaryIsUnplugged',
    edits: [failover('decision/witnesses.ts', 'isLong ? nowMs :', 'isLong && false ? nowMs :')],
  },
  calls_of_main: {
    what: 'safety.md#isolation: a secondary takes over from a main that calls it',
    scenario: 'mainIsUnreachable',
    edits: [cluster('peers/hear-mains-calls.ts', '|| !isServing)', '|| true)')],
  },
  other_path: {
    what: 'safety.md#isolation: a secondary takes over from a main that answers at another address',
    scenario: 'onlyLinkIsCut',
    edits: [
      failover('blockers/isolation-blockers.ts', 'address === null ||', 'address !== "" ||'),
      failover('decision/silence.ts', ', isolation?.mainHeardElsewhereMs]', ']'),
    ],
  },
};
