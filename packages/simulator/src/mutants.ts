/** Mutants in the product: each takes one safety rule (docs/safety.md) out of the code, and the simulator must notice it. */
import { cluster, failover, model, type Mutant } from './mutant.ts';
import { MUTANTS_OF_CUT_OFF } from './mutants-of-cut-off.ts';
import { MUTANTS_OF_GOING_BACK } from './mutants-of-going-back.ts';
import { MUTANTS_OF_HISTORIES } from './mutants-of-histories.ts';
import { MUTANTS_OF_LIFECYCLE } from './mutants-of-lifecycle.ts';
import { MUTANTS_OF_LOST_ROWS } from './mutants-of-lost-rows.ts';
import { MUTANTS_OF_ISOLATION } from './mutants-of-isolation.ts';
import { MUTANTS_OF_REBOOTS } from './mutants-of-reboots.ts';
import { MUTANTS_OF_NEWS } from './mutants-of-news.ts';
import { MUTANTS_OF_REDIS } from './mutants-of-redis.ts';
import { MUTANTS_OF_ROOM } from './mutants-of-room.ts';
import { MUTANTS_OF_SALES } from './mutants-of-sales.ts';
import { MUTANTS_OF_UPKEEP } from './mutants-of-upkeep.ts';
import { MUTANTS_OF_ARBITER } from './mutants-of-arbiter.ts';
import { MUTANTS_OF_CANDIDATES } from './mutants-of-candidates.ts';

export const MUTANTS: Readonly<Record<string, Mutant>> = {
  ...MUTANTS_OF_ARBITER,
  ...MUTANTS_OF_NEWS,
  ...MUTANTS_OF_REDIS,
  ...MUTANTS_OF_ISOLATION,
  ...MUTANTS_OF_REBOOTS,
  ...MUTANTS_OF_LIFECYCLE,
  ...MUTANTS_OF_UPKEEP,
  ...MUTANTS_OF_ROOM,
  ...MUTANTS_OF_SALES,
  ...MUTANTS_OF_CUT_OFF,
  ...MUTANTS_OF_LOST_ROWS,
  ...MUTANTS_OF_GOING_BACK,
  hand_out_waits: {
    what: 'safety.md#leavers: main stops handing out a new secret while its node.json hangs',
    scenario: 'secretIsMissed',
    edits: [cluster('membership/rotation/watch-rotation.ts', 'CONFIRM_LIMIT_MS = 500', 'CONFIRM_LIMIT_MS = Infinity')],
  },
  ...MUTANTS_OF_CANDIDATES,
  lease_margin: {
    what: 'safety.md#lease: main goes on to the very end of its lease',
    scenario: 'panelHangs',
    edits: [
      failover('decision/lease.ts', 'return Math.max(1_000, Math.floor(leaseTtlMs / 10));', 'return leaseTtlMs * 0;'),
    ],
  },
  promise: {
    what: 'safety.md#arbiter-away: a secondary forgets its promise at once',
    scenario: 'arbiterAwayForMain',
    edits: [
      cluster(
        'lease/promises.ts',
        'withPromise(now, { ...until, to_node_id: body.node_id, term: body.term })',
        '(void until, now)',
      ),
    ],
  },
  grant: {
    what: 'safety.md#grant: main takes writes again although its candidate did not say "discarded"',
    scenario: 'grantInTheDark',
    edits: [
      cluster(
        'switchover/await-new-main.ts',
        'if (!hasArbiter && discardedTerm !== null) await goBack',
        'if (!hasArbiter) await goBack',
      ),
    ],
  },
  durability_revision: {
    what: 'safety.md#lease: the lease is taken by what the arbiter says now, not by what the decision was based on',
    scenario: 'decidedLongAgo',
    edits: [
      cluster(
        'lease/hold-lease.ts',
        'decidedOn ?? memory.arbiter.view ?? (await arbiter.read(clusterId))',
        'await arbiter.read(clusterId)',
      ),
    ],
  },
  decided_long_ago: {
    what: 'safety.md#lease: the lease is taken by what the arbiter said after the check, while the disk hung',
    scenario: 'decidedLongAgo',
    edits: [
      cluster(
        'promotion/take-lease-step.ts',
        'decidedOn: checkedOn.operationId === id ? checkedOn.view : null',
        'decidedOn: null',
      ),
    ],
  },
  guard: {
    what: 'safety.md#guard: there is none',
    scenario: 'panelHangs',
    edits: [cluster('lease/hold-lease.ts', 'await context.guard.keep(deadlineMs)', 'true')],
  },
  guard_late: {
    what: 'safety.md#guard: a writer takes its lease before there is a guard beside it',
    scenario: 'panelDiesAtStart',
    edits: [cluster('lease/hold-lease.ts', 'await guardFirst(context, membership, ttlMsAsked);', 'void guardFirst;')],
  },
  ...MUTANTS_OF_HISTORIES,
  returned_unasked: {
    what: 'safety.md#returned-main: a main whose machine was started anew does not ask what the others hold',
    scenario: 'diskHadLied',
    edits: [
      failover(
        'decision/returned-main.ts',
        'if (self.machineRestarted !== true || end === undefined || peers.length === 0) return whole;',
        'return whole;',
      ),
    ],
  },
  standby_signal: {
    what: "safety.md#fail-safe: no standby.signal lies in main's data directory",
    scenario: 'crashesThenLosesPower',
    edits: [
      cluster('promotion/record-promotion.ts', 'await context.replication.writeStandbySignal();', ''),
      cluster('tick/perform-decision.ts', 'await context.replication.writeStandbySignal();', ''),
      cluster(
        'tick/perform-decision.ts',
        'context.memory.standbySignal = await context.replication.standbySignal();',
        'context.memory.standbySignal = true;',
      ),
      model(
        'panel/replication-port.ts',
        'postgres.standbySignal = true;\n        return { timeline',
        'return { timeline',
      ),
      model('world/guard.ts', 'postgres.standbySignal = true;', ''),
    ],
  },
  lost_wal: {
    what: 'safety.md#fresh: a standby that has lost acknowledged writes is evaluated by the limits for a lag',
    scenario: 'standbyIsSetBack',
    edits: [failover('blockers/data-blockers.ts', 'if (bytes === 0)', 'if (bytes >= 0)')],
  },
  freshness: {
    what: 'safety.md#fresh: nobody looks at how long main has written unheard',
    scenario: 'linkCutForLong',
    edits: [
      failover(
        'blockers/data-blockers.ts',
        'return evaluateFreshness(database.mainsEnd, database.heldLsn ?? null, policy);',
        'return evaluateFreshness === null ? null : null;',
      ),
    ],
  },
  own_absence: {
    what: 'safety.md#fresh: a server that was away for long counts as one that was there',
    scenario: 'secondaryWasOff',
    edits: [
      cluster(
        'observing/save-mains-end.ts',
        'export function restoreMainsEnd(context: ObservingContext): void {',
        'export function restoreMainsEnd(context: ObservingContext): void {\n  if (context !== null) return;',
      ),
    ],
  },
  names_before_record: {
    what: 'safety.md#durability: the record names a standby only after commits wait for it',
    scenario: 'namesAreWidened',
    edits: [
      cluster(
        'replication/change-durability.ts',
        'else if (added.length > 0) await',
        'else if (added.length < 0) await',
      ),
    ],
  },
  sync_unproved: {
    what: 'safety.md#durability: sync is recorded before a commit was seen to wait',
    scenario: null,
    edits: [cluster('replication/change-durability.ts', 'if (!isProved) return null;', '')],
  },
  busy_is_lost: {
    what: 'safety.md#durability: a standby that is a moment behind a busy main counts as lost',
    scenario: null,
    edits: [cluster('replication/change-durability.ts', 'memory.synchronous?.currentLsn ?? null', 'null')],
  },
  promise_in_emergency: {
    what: 'safety.md#arbiter-away: nobody looks at a running promise before a lease or a term is taken',
    scenario: 'arbiterAwayForMain',
    edits: [
      cluster('promotion/take-lease-step.ts', 'refuseWhilePromised(context);\n  if', 'if'),
      failover(
        'blockers/own-blockers.ts',
        'if (promisedUntilMs === null || promisedUntilMs <= nowMs) return [];',
        'if (nowMs > 0) return [];',
      ),
    ],
  },
  promise_from_answer: {
    what: 'safety.md#arbiter-away: a promise counts from its answer, and not from before the question',
    scenario: 'promisesAreSlow',
    edits: [
      cluster('lease/promises.ts', 'contact.promiseAskedMs = askedMs;', 'contact.promiseAskedMs = bootMs(context);'),
    ],
  },
  late_promotion: {
    what: 'safety.md#grant: a promotion counts although it ended after the grant had run out',
    scenario: 'candidateSleeps',
    edits: [
      cluster(
        'switchover/switchover-candidate.ts',
        'if (remainingGrantMs(context, handover) <= 0)\n',
        'if (remainingGrantMs(context, handover) < -Infinity)\n',
      ),
    ],
  },
  back_unasked: {
    what: 'safety.md#terms: a main that took no writes for long goes back although nobody answers',
    scenario: 'takesBackTooLate',
    edits: [
      cluster('switchover/rollback-steps.ts', 'return isFresh || isAnswered;', 'return isFresh || isAnswered || true;'),
    ],
  },
  outvoted: {
    what: 'safety.md#terms: the "no" of one server counts less than the "yes" of another',
    scenario: 'oneHasNotHeard',
    edits: [
      cluster(
        'promotion/resume-main.ts',
        "if (answers.denied !== null) throw new Fault('BLOCKED', answers.denied);",
        '',
      ),
      failover('decision/main-transitions.ts', 'if (!denied && peers.some', 'if (peers.some'),
    ],
  },
  record_later: {
    what: 'safety.md#promotion: an operation begins before its record is on disk',
    scenario: null,
    edits: [
      cluster(
        'operations/operation-record.ts',
        '  await written;\n  return operation;',
        '  void written;\n  return operation;',
      ),
    ],
  },
  source_kept: {
    what: 'safety.md#histories: PostgreSQL of a secondary that was promoted by hand follows main without a comparison',
    scenario: 'promotedByHand',
    edits: [cluster('peers/fence-database.ts', 'await forgetSource(context);', 'void forgetSource;')],
  },
  resume_unguarded: {
    what: 'safety.md#guard: a main promotes itself again without a guard',
    scenario: 'guardHasEnded',
    edits: [cluster('promotion/resume-main.ts', 'await requireGuard(context, deadlineMs);', 'void requireGuard;')],
  },
  removed_late: {
    what: 'safety.md#leavers: a member is removed, and the arbiter still lets it become main',
    scenario: 'removedUnheard',
    edits: [
      cluster(
        'membership/remove-node.ts',
        'withoutInArbiter(context, nodeId, () => takeOut(context, row, event))',
        'takeOut(context, row, event)',
      ),
    ],
  },
  absence_forgotten: {
    what: 'safety.md#fresh: what main wrote while this server was away counts as new',
    scenario: 'secondaryWasOff',
    edits: [
      failover(
        'replication/end-of-wal.ts',
        'const sinceMs = end.absence !== null ?',
        'const sinceMs = covers && end.absence !== null ?',
      ),
    ],
  },
  disk_of_old_main: {
    what: 'safety.md#terms: an old main whose disk hangs goes on taking writes beside the new one',
    scenario: 'oneHasNotHeard',
    edits: [
      cluster('peers/meet-term.ts', '  await fenceWithoutRecord(context, recorded);', 'void fenceWithoutRecord;'),
    ],
  },
  promoted_again: {
    what: 'safety.md#lease: a server whose guard ended its promotion begins another one without a lease',
    scenario: 'promotionIsInterrupted',
    edits: [cluster('promotion/promote-database.ts', '  requireLeaveToWrite(context);', 'void requireLeaveToWrite;')],
  },
  promoted_beside: {
    what: 'safety.md#terms: a promotion that a crash has ended begins again beside a newer main',
    scenario: 'secondChoice',
    edits: [
      cluster(
        'promotion/promote-database.ts',
        '  requireNoNewerMain(context, claimed);\n  requireLeaveToWrite',
        '  requireLeaveToWrite',
      ),
    ],
  },
};
