/** Mutants in the reasons against a promotion, and in what an admin can do where no server takes writes (see mutants.ts). */
import { cluster, failover, model, type Mutant } from './mutant.ts';

export const MUTANTS_OF_CANDIDATES: Readonly<Record<string, Mutant>> = {
  switched_off: {
    what: 'safety.md#becoming-main: a server takes over although automatic failover is switched off',
    scenario: null,
    edits: [failover('blockers/own-blockers.ts', "offOrPausedRow('switched_off'),", '')],
  },
  hold: {
    what: 'safety.md#becoming-main: a server takes over during a hold',
    scenario: null,
    edits: [
      failover(
        'blockers/off-or-paused.ts',
        'hold !== null && hold.wallUntilMs > wallMs',
        'hold !== null && wallMs < 0',
      ),
    ],
  },
  flapping: {
    what: 'safety.md#becoming-main: a second failover does not wait for an admin',
    scenario: null,
    edits: [failover('blockers/off-or-paused.ts', 'FLAP_WINDOW_MS = 3_600_000', 'FLAP_WINDOW_MS = 0')],
  },
  other_version: {
    what: 'safety.md#becoming-main: a server takes over from a main of an incompatible version',
    scenario: 'otherVersion',
    edits: [
      failover(
        'blockers/main-blockers.ts',
        'areCompatible(version, view.self.version)',
        'areCompatible(version, version)',
      ),
    ],
  },
  waits_for_arbiter: {
    what: 'safety.md#durability: a promotion does not end while the arbiter is away',
    scenario: null,
    edits: [
      cluster(
        'replication/first-standbys.ts',
        'if (await couldRecordAsync(context)) return [];',
        'if (await couldRecordAsync(context)) return []; throw new Fault("ARBITER_AWAY", "It is away.");',
      ),
    ],
  },
  just_started: {
    what: 'safety.md#arbiter-away: a server takes over directly after its panel has started',
    scenario: 'promiserRestarts',
    edits: [failover('blockers/main-blockers.ts', 'when(nowMs - self.startedMs < policy.leaseTtlMs,', 'when(false,')],
  },
  member_key: {
    what: 'safety.md#lease: a server takes the lease although the arbiter does not list it as a member',
    scenario: 'removedUnheard',
    edits: [
      cluster('observing/observe-for-decision.ts', 'view?.memberNodeIds.includes(membership.node_id) ?? false', 'true'),
      model('world/arbiter.ts', 'if (!members.includes(nodeId))', 'if (false)'),
    ],
  },
  stale_by_contact: {
    what: "safety.md#fresh: a server that has heard of main's WAL counts as one that has this WAL",
    scenario: 'receiverIsDead',
    edits: [
      failover(
        'blockers/data-blockers.ts',
        'evaluateFreshness(database.mainsEnd, database.heldLsn ?? null, policy)',
        'evaluateFreshness(database.mainsEnd, database.mainsEnd?.history.at(-1)?.lsn ?? null, policy)',
      ),
    ],
  },
  arbiter_lsn_ignored: {
    what: 'safety.md#position: nobody looks at the position that main writes beside its lease',
    scenario: 'linkCutForLong',
    edits: [
      cluster(
        'observing/note-mains-end.ts',
        '  if (end === null) return;\n  if (!isTrue) {',
        '  return;\n  if (!isTrue) {',
      ),
    ],
  },
  hand_over_unchecked: {
    what: 'safety.md#becoming-main: a main whose database is dead hands over to any server that follows it',
    scenario: 'receiverIsDead',
    edits: [
      cluster('observing/what-blocks-here.ts', "hand_over: whatBlocksHere(context, 'hand_over'),", 'hand_over: [],'),
      cluster(
        'switchover/accept-prepare.ts',
        "whatBlocksHere(context, body.kind === 'switchover' ? 'planned' : 'hand_over')",
        "body.kind === 'switchover' ? whatBlocksHere(context, 'planned') : []",
      ),
    ],
  },
};
