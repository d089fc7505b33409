/** Mutants in what the servers believe after the arbiter has lost data (see mutants.ts). */
import { cluster, failover, type Mutant } from './mutant.ts';

export const MUTANTS_OF_ARBITER: Readonly<Record<string, Mutant>> = {
  wait_one_ttl: {
    what: 'safety.md#lease: an arbiter that forgot is believed at once',
    scenario: 'leaseIsLong',
    edits: [failover('decision/lease.ts', 'Math.max(0, Math.max(unseenEndMs, forgottenEndMs) - nowMs)', '0')],
  },
  vouching: {
    what: 'safety.md#terms: an arbiter that forgot is set up again without asking the others',
    scenario: 'arbiterForgetsTheNewMain',
    edits: [
      failover(
        'decision/main-transitions.ts',
        "return database.state === 'writable' || isVouchedFor(view);",
        'return true;',
      ),
    ],
  },
  restored_term: {
    what: 'safety.md#lease: an old main takes its lease from a restored arbiter without asking the others',
    scenario: 'oldMainFindsOldArbiter',
    edits: [failover('decision/main-transitions.ts', ' || arbiter.isOld === true', '')],
  },
  restored_record: {
    what: 'safety.md#lease: what a restored arbiter says of durability is believed before main has written it again',
    scenario: 'arbiterIsRestored',
    edits: [
      cluster('observing/observe-for-decision.ts', 'isOld: seenEnd?.isTrue === false', 'isOld: void seenEnd ?? false'),
    ],
  },
};
