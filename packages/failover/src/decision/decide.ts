import type { Action, Decision } from './decision.ts';
import { writeDeadlineMs } from './lease.ts';
import { MAIN_TRANSITIONS } from './main-transitions.ts';
import type { ArbiterFacts, Memory, Observation, Policy } from './observation.ts';
import { isOnlyWaitingForSilence, key, SECONDARY_TRANSITIONS } from './secondary-transitions.ts';
import { silenceOf } from './silence.ts';
import type { Transition, View } from './transition.ts';
import { CANDIDATE_UPKEEP_TRANSITIONS, UPKEEP_TRANSITIONS } from './reconcile-transitions.ts';
import { whatBlocks } from '../blockers/find-blockers.ts';

/** All transitions of the four tables, in the order of each table. */
export const ALL_TRANSITIONS: readonly Transition[] = [
  ...MAIN_TRANSITIONS,
  ...UPKEEP_TRANSITIONS,
  ...SECONDARY_TRANSITIONS,
  ...CANDIDATE_UPKEEP_TRANSITIONS,
];

/**
 * Decides what this server does in one tick (one round of the panel's loop), and why (docs/decisions.md#pure-decisions). The
 * same observation, memory and policy always give the same decision.
 *
 * Each role has two tables of transitions:
 *
 * - In the first table, the server performs only the first transition whose `when` returns true.
 * - The second table is upkeep: regular work, such as renewing the lease. The server performs every transition whose `when`
 *   returns true. A main that fences itself (stops its own writes) performs none of them.
 */
export function decide(observation: Observation, memory: Memory, policy: Policy): Decision {
  const remembered = remember(observation, memory);
  return observation.self.role === 'main'
    ? decideAsMain(observation, remembered, policy)
    : decideAsSecondary(observation, remembered, policy);
}

function decideAsMain(observation: Observation, memory: Memory, policy: Policy): Decision {
  const deadlineMs = observation.arbiter === null ? null : writeDeadlineMs(observation, policy);
  const view: View = { ...observation, memory, policy, deadlineMs, blockers: [] };
  const first = firstTrue(MAIN_TRANSITIONS, view);
  const upkeep = UPKEEP_TRANSITIONS.filter((row) => row.when(view));
  const fences = first.actions(view).some(({ kind }) => kind === 'fence');
  // A main that fences itself does no upkeep. Otherwise it could renew its lease. Then no other server could become main,
  // although this server takes no writes.
  const rows = fences ? [first] : [first, ...upkeep];
  return {
    actions: onceEach(rows.flatMap((row) => row.actions(view))),
    memory: { ...memory, toldBlockers: '' },
    rules: rows.map(({ rule }) => rule),
    blockers: [],
    countdownMs: null,
    deadlineMs,
    ...first.sentence(view),
  };
}

function decideAsSecondary(observation: Observation, memory: Memory, policy: Policy): Decision {
  const blockers = whatBlocks('automatic', { ...observation, memory, policy });
  const deadlineMs = promotionDeadlineMs(observation, policy);
  const view: View = { ...observation, memory, policy, deadlineMs, blockers };
  const row = firstTrue(SECONDARY_TRANSITIONS, view);
  const upkeep = CANDIDATE_UPKEEP_TRANSITIONS.filter((candidate) => candidate.when(view));
  const rows = [row, ...upkeep];
  const actions = onceEach(rows.flatMap((each) => each.actions(view)));
  const told = actions.some(({ kind }) => kind === 'tell_blocked');
  // Main is back. Forget which blockers were reported, so that the next loss of main is reported again.
  const isOver = row.mainIsNotLost === true && observation.self.operation === null;
  const toldBlockers = told ? key(view) : isOver ? '' : memory.toldBlockers;
  return {
    actions,
    memory: { ...memory, toldBlockers },
    rules: rows.map(({ rule }) => rule),
    blockers,
    countdownMs: isOnlyWaitingForSilence(view) ? silenceOf(view, policy).leftMs : null,
    deadlineMs,
    ...row.sentence(view),
  };
}

/**
 * Returns the latest time at which a candidate with a lease may begin to take writes. This time lies before the end of its
 * lease. In a planned change, the grant (main's permission to promote) must also still be valid at this time.
 */
function promotionDeadlineMs({ self, arbiter }: Observation, policy: Policy): number | null {
  const { lease, operation, handover } = self;
  if (arbiter === null || operation === null || lease === null || lease.lost) return null;
  const byLeaseMs = lease.renewedMs + lease.ttlMs - policy.leaseMarginMs;
  // Equivalent mutant (ConditionalExpression 4): A discarded change has no `goodUntilMs`, so the lease decides there
  // too.
  if (handover?.side !== 'candidate' || handover.state === 'discarded') return byLeaseMs;
  return Math.min(byLeaseMs, handover.goodUntilMs ?? byLeaseMs);
}

/** Returns the memory for the next ticks, with everything that the arbiter's last answer has shown (see `Memory`). */
function remember({ arbiter, nowMs }: Observation, before: Memory): Memory {
  if (arbiter === null) return { ...before, leaseAbsentMs: null, leaseSeen: false };
  const memory = { ...before, ownLsnInArbiter: later(before.ownLsnInArbiter, arbiter) };
  if (arbiter.silent || arbiter.heardMs === null) {
    // The arbiter did not answer, so use its last answer. If that answer showed a lease, the lease may still exist.
    return arbiter.lease === null ? memory : { ...memory, leaseAbsentMs: null };
  }
  if (arbiter.lease !== null) return { ...memory, leaseAbsentMs: null, leaseSeen: true };
  return { ...memory, leaseAbsentMs: memory.leaseAbsentMs ?? nowMs };
}

/** Returns the higher of the known LSN and the arbiter's LSN. Ignores the LSN of an arbiter that has lost its data. */
function later(known: bigint | null, { ownLsn = null, forgotMs }: ArbiterFacts): bigint | null {
  // Equivalent mutant (ConditionalExpression 3): In a comparison null counts as 0, and each LSN is above 0.
  if (ownLsn === null || forgotMs !== null) return known;
  // Equivalent mutant (ConditionalExpression 3): In a comparison null counts as 0, and each LSN is above 0.
  // Equivalent mutant (EqualityOperator 2): Of two equal LSNs, it does not matter which one is taken.
  return known === null || ownLsn > known ? ownLsn : known;
}

function firstTrue(table: readonly Transition[], view: View): Transition {
  const row = table.find((candidate) => candidate.when(view));
  // Equivalent mutant (CallExpression 1): The last row of the table is always true.
  // Equivalent mutant (ConditionalExpression 2): The last transition of each table holds always.
  if (row === undefined) throw new RangeError('The last transition of each table holds always.');
  return row;
}

function onceEach(actions: readonly Action[]): readonly Action[] {
  // Equivalent mutant (ConditionalExpression 1, MethodExpression 1): No two rows that can be true together have the
  // same action.
  return actions.filter((action, index) => actions.findIndex(({ kind }) => kind === action.kind) === index);
}
