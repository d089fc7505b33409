/** Mutants with which the cluster stops a main that would have gone on alone, or replaces the wrong one. */
import { cluster, failover, type Mutant } from './mutant.ts';

export const MUTANTS_OF_LIFECYCLE: Readonly<Record<string, Mutant>> = {
  memory_survives: {
    what: 'safety.md#end-of-a-membership: what a server heard in its last cluster counts in the next',
    scenario: 'configuredAgain',
    edits: [cluster('loops/membership-scope.ts', 'Object.assign(memory, createClusterMemory(), kept);', '')],
  },
  promises_end_early: {
    what: 'safety.md#arbiter-away: main asks for no promise while it waits for the lease of an arbiter that answers',
    scenario: 'arbiterStartsLast',
    edits: [failover('decision/reconcile-transitions.ts', ' || awaitsLease(view)', '')],
  },
  fence_before_promises: {
    what: 'safety.md#lease: a main whose arbiter was rebuilt is fenced before it has asked for promises',
    scenario: 'arbiterIsRebuilt',
    edits: [
      cluster('lease/hold-lease.ts', 'await askPromises(context, policyOf(context, membership).leaseTtlMs);', ''),
    ],
  },
  newcomer_must_promise: {
    what: 'safety.md#newcomers: main needs the promise of a server whose join has failed',
    scenario: 'joinFailsHalfWay',
    edits: [cluster('lease/promises.ts', 'assumePromises(context, durationMs);', '')],
  },
  promise_always_assumed: {
    what: 'safety.md#newcomers: main still assumes the promise of a server that can take the lease',
    scenario: 'newcomerOutlastsMain',
    edits: [
      cluster('lease/newcomers.ts', 'if (!isUnheardNewcomer(context, nodeId)) continue;', ''),
      cluster('lease/newcomers.ts', 'newcomers.delete(nodeId);', ';'),
      cluster('lease/read-arbiter.ts', ' && !memory.newcomers.has(id)', ''),
    ],
  },
  other_main_replaced: {
    what: 'safety.md#promotion: a promotion goes on although another server has become main',
    scenario: 'chosenDuringFailover',
    edits: [cluster('promotion/replaced-main.ts', 'return replacedNodeId !== null &&', 'return false &&')],
  },
};
