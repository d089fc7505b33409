/** Mutants of the survivor's resume (see mutants.ts). */
import { cluster, failover, type Mutant } from './mutant.ts';

export const MUTANTS_OF_REBOOTS: Readonly<Record<string, Mutant>> = {
  silence_is_off: {
    what: 'safety.md#survivor: the survivor resumes although the former main is only silent',
    scenario: 'survivorRestarts',
    edits: [failover('decision/survivor.ts', 'self.isFormerMainOff !== true', 'self.isFormerMainOff === undefined')],
  },
  survivor_without_witness: {
    what: 'safety.md#survivor: the survivor resumes although it reaches no witness',
    scenario: 'survivorRestarts',
    edits: [failover('decision/survivor.ts', 'isolation !== undefined &&', 'isolation === null &&')],
  },
  follows_while_counted_off: {
    what: 'safety.md#survivor: the former main follows while the survivor’s disk says that it is off',
    scenario: 'survivorRestarts',
    edits: [cluster('peers/answer-peer-status.ts', ' && formerMainOf(membership) === null', '')],
  },
  departed_takes_over: {
    what: 'safety.md#shutdown: a server that handed over at its shutdown takes over before it has caught up',
    scenario: 'survivorRestarts',
    edits: [failover('blockers/own-blockers.ts', 'self.mustCatchUp === true', 'false')],
  },
};
