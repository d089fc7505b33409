import { renewalIntervalMs } from './lease.ts';
import { hasLostWalAndWaitsForAdmin, isWhole, waitsReadOnly } from '../replication/lost-wal.ts';
import { mayTakeLease } from './main-transitions.ts';
import { say } from '@proxpanel/contracts/messages/say';
import { mayWrite, type Transition, type View } from './transition.ts';

/**
 * How long commits may wait for a lost standby. Writes must go on within 5 s (docs/safety.md#durability). Main needs the
 * remaining time to write the arbiter's record and to reload PostgreSQL's settings.
 */
const STALL_LIMIT_MS = 2_500;

const serves = ({ database, self, peers }: View): boolean =>
  database.state === 'writable' && !self.fenced && peers.length > 0;

/**
 * Returns true after main has given the grant (its permission for the candidate to be promoted). From then on, the steps of
 * the change give the lease to the candidate, so main does not renew it. Before the grant, main must keep its lease.
 */
const givesLeaseAway = ({ self }: View): boolean => self.handover?.side === 'main' && self.handover.state === 'granted';

const sinceRenewalMs = ({ self, nowMs }: View): number =>
  self.lease === null ? Infinity : nowMs - self.lease.renewedMs;

/**
 * Returns false if PostgreSQL takes writes and its guard (a loop beside it) is dead. In this case nothing could stop the
 * writes in time, so main does not renew its lease (docs/safety.md#guard).
 */
const guarded = ({ database }: View): boolean => database.state !== 'writable' || database.guardAlive !== false;

const arbiterHears = ({ arbiter, nowMs, policy }: View): boolean =>
  arbiter !== null &&
  !arbiter.silent &&
  arbiter.heardMs !== null &&
  nowMs - arbiter.heardMs <= 2 * renewalIntervalMs(policy);

/**
 * Main takes writes, or is about to, and an arbiter that answers gives it no lease for that. For example, a new arbiter makes it
 * wait for one TTL. A main that cannot write needs no promises: they would only keep the others from taking over.
 */
function awaitsLease(view: View): boolean {
  const { self, arbiter, database, nowMs, policy } = view;
  // After a restart of the panel, the arbiter may show main's lease and leave each renewal unanswered.
  const isShown = self.lease === null && arbiter?.lease?.nodeId === self.nodeId && self.overridden !== true;
  const isUnrecovered = isShown && nowMs - self.startedMs >= renewalIntervalMs(policy);
  if (isUnrecovered && database.state === 'writable' && guarded(view)) return true;
  const hasNone = self.lease === null && arbiter?.heardMs != null && arbiter.lease?.nodeId !== self.nodeId;
  if (!hasNone && !(self.isRenewalUnanswered === true && guarded(view))) return false;
  return database.state === 'writable' || (waitsReadOnly(view) && isWhole(view) && mayWrite(view));
}

/** Something that protects against a second main is in place, and could stop this one. */
const hasProtection = ({ database, self }: View): boolean =>
  database.standbySignal === true ||
  database.guardAlive === true ||
  self.lease !== null ||
  (database.synchronous?.nodeIds.length ?? 0) > 0;

/** Regular work of main, in addition to its decision. In each tick, every row whose `when` returns true is used. */
export const UPKEEP_TRANSITIONS: readonly Transition[] = [
  {
    rule: 40,
    // A role change may wait for minutes, and somebody may promote main's PostgreSQL by hand in that time.
    when: (view) =>
      serves(view) &&
      view.database.standbySignal === false &&
      (view.self.operation === null || view.self.handover?.state === 'shutting'),
    actions: () => [{ kind: 'keep_standby_signal' }],
    sentence: () => say('standby.signal is put back, so that a restart comes up read-only.'),
  },
  {
    rule: 41,
    when: (view) =>
      // Equivalent mutant (ConditionalExpression 5): Without an arbiter there is no deadline. In a comparison null
      // counts as 0, which has passed.
      view.arbiter !== null && serves(view) && view.database.guardAlive !== true && (view.deadlineMs ?? 0) > view.nowMs,
    actions: () => [{ kind: 'keep_guard' }],
    sentence: () => say('The guard beside PostgreSQL is started.'),
  },
  {
    rule: 42,
    when: (view) =>
      view.arbiter !== null &&
      view.self.lease !== null &&
      !view.self.lease.lost &&
      !view.self.fenced &&
      // Main takes its first lease during a join, before it lists the other server.
      (view.peers.length > 0 || view.self.operation !== null) &&
      guarded(view) &&
      !givesLeaseAway(view) &&
      !hasLostWalAndWaitsForAdmin(view) &&
      (sinceRenewalMs(view) >= renewalIntervalMs(view.policy) ||
        view.self.lease.renewedMs <= (view.self.renewalWantedMs ?? -Infinity)),
    actions: () => [{ kind: 'renew_lease' }],
    sentence: () => say('The lease is renewed.'),
  },
  {
    rule: 43,
    when: (view) =>
      serves(view) && (view.self.lease === null || view.self.lease.lost) && !givesLeaseAway(view) && mayTakeLease(view),
    actions: () => [{ kind: 'take_lease' }],
    sentence: () => say('No lease exists; main takes it.'),
  },
  {
    rule: 44,
    when: (view) =>
      view.arbiter !== null &&
      !view.self.fenced &&
      view.peers.length > 0 &&
      !givesLeaseAway(view) &&
      !hasLostWalAndWaitsForAdmin(view) &&
      (view.arbiter.silent || view.self.lease?.lost === true || awaitsLease(view)) &&
      sinceRenewalMs(view) >= 2 * renewalIntervalMs(view.policy),
    actions: () => [{ kind: 'ask_promises' }],
    sentence: () => say('The lease is not renewed: every secondary is asked to promise that it will not be promoted.'),
  },
  {
    rule: 45,
    when: (view) =>
      serves(view) &&
      view.policy.durability === 'sync' &&
      arbiterHears(view) &&
      view.self.lease?.lost === false &&
      view.database.synchronous !== null &&
      // Commits begin to wait before the record says so.
      (view.arbiter?.durability?.state === 'sync' || view.database.synchronous.nodeIds.length > 0) &&
      view.database.synchronous.stalledSinceMs !== null &&
      view.nowMs - view.database.synchronous.stalledSinceMs >= STALL_LIMIT_MS,
    actions: () => [{ kind: 'degrade_durability' }],
    sentence: () => say('The synchronous standby is lost: that is recorded with the arbiter, and then writes go on.'),
  },
  {
    rule: 46,
    when: (view) => serves(view) && view.self.operation === null && wantsOtherDurability(view),
    actions: () => [{ kind: 'restore_durability' }],
    sentence: ({ policy }) =>
      say(
        policy.durability === 'sync'
          ? 'A standby has caught up: commits wait for it again.'
          : 'Commits wait for no standby, as it is set.',
      ),
  },
  {
    rule: 47,
    when: (view) =>
      view.peers.length === 0 &&
      view.database.state === 'writable' &&
      view.self.operation === null &&
      hasProtection(view),
    actions: () => [{ kind: 'end_protection' }],
    sentence: () => say('No other server is left: a restart of the only one must come up writable.'),
  },
];

/**
 * Regular work of a candidate, from the moment when it has the lease until it is main. Replay may take longer than the
 * lease. So the candidate renews the lease during replay. Otherwise another server could take it.
 */
export const CANDIDATE_UPKEEP_TRANSITIONS: readonly Transition[] = [
  {
    rule: 66,
    when: (view) =>
      view.self.lease?.lost === false &&
      view.self.operation !== null &&
      sinceRenewalMs(view) >= renewalIntervalMs(view.policy),
    actions: () => [{ kind: 'renew_lease' }],
    sentence: () => say('The lease that was taken for the promotion is renewed.'),
  },
];

function wantsOtherDurability(view: View): boolean {
  const { policy, arbiter, database, peers } = view;
  const names = database.synchronous?.nodeIds ?? [];
  if (policy.durability === 'async') {
    const recorded = arbiterHears(view) && arbiter?.durability?.state === 'sync';
    return names.length > 0 || recorded;
  }
  // An admin has let main write alone while the arbiter was away. Its record still names standbys.
  const isRecordWrong = database.synchronous?.nodeIds.length === 0 && arbiter?.durability?.state === 'sync';
  if (isRecordWrong && arbiterHears(view) && view.self.lease?.lost === false) return true;
  const following = peers.filter(({ following, walFlows }) => following && walFlows).map(({ nodeId }) => nodeId);
  if (following.length === 0 || database.synchronous === null) return false;
  if (arbiter !== null && (!arbiterHears(view) || view.self.lease?.lost !== false)) return false;
  if (arbiter !== null && arbiter.durability?.state !== 'sync') return true;
  const lists = [names, database.synchronous.recordedNodeIds, arbiter?.durability?.nodeIds ?? names];
  return lists.some((nodeIds) => nodeIds.length !== following.length || nodeIds.some((id) => !following.includes(id)));
}
