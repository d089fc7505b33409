/** Mutants of what main does by itself: the release of slots, returns and scheduled switchovers. */
import { cluster, failover, type Mutant } from './mutant.ts';

export const MUTANTS_OF_UPKEEP: Readonly<Record<string, Mutant>> = {
  slot_never_released: {
    what: "safety.md#absent-members: main keeps an absent member's WAL until its disk is full",
    scenario: 'slotFillsDisk',
    edits: [cluster('replication/release-slots.ts', 'if (disk === undefined) return;', 'return;')],
  },
  slot_released_early: {
    what: "safety.md#absent-members: main gives up an absent member's WAL although it has enough space",
    scenario: 'slotFillsDisk',
    edits: [
      failover(
        'replication/release-slots.ts',
        'if (leftBytes >= reserveBytes(disk) + facts.burstBytes) return [];',
        'return facts.slots.map(({ name }) => name);',
      ),
    ],
  },
  cancelled_switchover: {
    what: 'failover.md#scheduled-switchover: a switchover begins although an admin has cancelled it during its checks',
    scenario: 'switchoverIsDue',
    edits: [cluster('switchover/placement/reconcile-placement.ts', 'isDeepStrictEqual(now, placement)', 'true')],
  },
  manual_only_promoted: {
    what: 'failover.md#never-promote-automatically: a member takes over although an admin has forbidden that',
    scenario: 'manualOnlyMember',
    edits: [
      cluster(
        'observing/observe-for-decision.ts',
        'membership.placement?.manual_only_node_ids.includes(membership.node_id)',
        'false',
      ),
    ],
  },
};
