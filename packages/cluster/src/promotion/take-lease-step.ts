/**
 * Gives a candidate the right to be main. With an arbiter, the candidate takes the lease (main's right to take writes).
 * Without an arbiter, it takes a new term. If the arbiter does not answer, an admin's decision can replace the lease.
 */
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { absenceWaitMs } from '@proxpanel/failover/decision/lease';
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import type { PromotionContext } from './context.ts';
import { withGrant } from '../state/handover.ts';
import { takeLease } from '../lease/hold-lease.ts';
import { promisedUntilMs } from '../observing/observe-for-decision.ts';
import { candidateView } from '../observing/what-blocks-here.ts';
import { requireMembership } from '../state/membership.ts';
import { bootMs } from '../state/peer-contact.ts';
import { waitBeforeRetry, type RunStep, type StepResult } from '../operations/run-plan.ts';
import type { LeaseRequest } from '../ports/arbiter-ports.ts';
import type { LeaseContext } from '../lease/context.ts';
import { changeMembership, withArbiterOverridden } from '../state/change-membership.ts';
import { withNextTermClaimed } from '../state/who-may-write.ts';
import { hasNewerMain } from './promote-database.ts';
import { hasMainChanged, mainChanged } from './replaced-main.ts';
import type { PeersContext } from '../peers/context.ts';

const POLL_MS = 200;

/**
 * @throws Fault LEASE_HELD; ARBITER_AWAY, which an admin may override; BLOCKED while this server has promised main not to be
 * promoted.
 */
export const takeLeaseStep: RunStep<PromotionContext> = async (context, operation, signal) => {
  refuseWhilePromised(context);
  if (!context.arbiter.configured) return withoutArbiter(context, operation);
  if (operation.without_arbiter) {
    await claimTerm(context, operation);
    await overrideArbiter(context);
    return { detail: say('An admin promotes without the arbiter.'), skipped: true };
  }
  const { handover, main_node_id: mainNodeId } = withGrant(context, requireMembership(context.nodeFile.get()));
  const isGranted = handover?.side === 'candidate' && handover.state === 'granted';
  const from = isGranted ? { nodeId: mainNodeId, term: handover.term } : null;
  // An admin's promotion waits until the lease of a silent main has run out. An automatic failover begins only after the
  // lease has run out, so it need not wait here.
  const waits = operation.kind === 'emergency_promotion';
  const term = waits ? await takeUntilFree(context, from, signal) : await takeAsChecked(context, from, operation);
  return { detail: say("The lease of term {term} is this server's.", { term }) };
};

async function withoutArbiter(context: PromotionContext, operation: Operation): Promise<StepResult> {
  // An admin's promotion has already taken its term, in the step `fence_main`.
  if (operation.kind === 'emergency_promotion') return { detail: say('There is no arbiter.'), skipped: true };
  return { detail: say('There is no arbiter; term {term} is claimed.', { term: await claimTerm(context, operation) }) };
}

function refuseWhilePromised(context: PromotionContext): void {
  const untilMs = promisedUntilMs(context, requireMembership(context.nodeFile.get())) ?? 0;
  const leftMs = untilMs - bootMs(context);
  if (leftMs <= 0) return;
  const seconds = Math.ceil(leftMs / 1_000);
  throw new Fault(
    'BLOCKED',
    say('This server promised main not to be promoted for another {duration_ms}.', { duration_ms: seconds * 1_000 }),
  );
}

/**
 * Returns for how long a main may still take writes although the arbiter shows no lease: nobody saw the lease end, or the
 * arbiter has lost its data (docs/safety.md#lease). The decision for an automatic failover includes this wait.
 */
function unseenLeaseMs(context: PromotionContext): number {
  const { nowMs, arbiter, memory, policy } = candidateView(context, requireMembership(context.nodeFile.get()));
  // Equivalent mutant (ConditionalExpression 2): Without an arbiter, the step has ended before. The line is there for
  // the compiler.
  if (arbiter === null) return 0;
  // After a restart of the panel, this step may run before the panel has looked for a lease. Then the wait begins now.
  const leaseAbsentMs = memory.leaseAbsentMs ?? (arbiter.lease === null ? nowMs : null);
  return absenceWaitMs(nowMs, arbiter, { ...memory, leaseAbsentMs }, policy);
}

/** Returns for how long another main may still take writes by a lease that the arbiter has forgotten (docs/safety.md#lease). */
export function forgottenLeaseMs(context: PromotionContext): number {
  const { nowMs, arbiter, memory, policy } = candidateView(context, requireMembership(context.nodeFile.get()));
  // Equivalent mutant (ConditionalExpression 2): Only a server with an arbiter calls this. The condition is there for
  // the compiler.
  return arbiter === null ? 0 : absenceWaitMs(nowMs, arbiter, { ...memory, leaseAbsentMs: null }, policy);
}

/**
 * Takes the lease only if the arbiter still says what it had said in the step `check`. Since then, the disk may have hung for
 * seconds, and main may have acknowledged writes without this server (docs/safety.md#lease).
 */
function takeAsChecked(
  context: PromotionContext,
  from: LeaseRequest['takeOverFrom'],
  { id }: Operation,
): Promise<number> {
  const { checkedOn } = context.memory;
  return takeLease(context, from, {
    decidedOn: checkedOn.operationId === id ? checkedOn.view : null,
    tellsGuard: true,
  });
}

/** A single lost answer does not end a promotion. After this time, the admin learns that the arbiter is away. */
const AWAY_AFTER_MS = 5_000;

/**
 * Tries again until the lease is free. If an answer was lost, this server may have the lease already, and waits for its end.
 *
 * @throws Fault BLOCKED if another server has become main since this one claimed its term. The admin did not ask to replace that one.
 */
async function takeUntilFree(
  context: PromotionContext,
  from: LeaseRequest['takeOverFrom'],
  waitUntil: AbortSignal,
): Promise<number> {
  const claimed = requireMembership(context.nodeFile.get());
  let unansweredSinceMs: number | null = null;
  // These waits must not end at the step's time limit: LEASE_TTL_MS may be longer, and there would be two mains.
  await waitBeforeRetry(context, unseenLeaseMs(context));
  for (;;) {
    // The arbiter may lose its data while this server waits.
    while (forgottenLeaseMs(context) > 0) await waitBeforeRetry(context, forgottenLeaseMs(context));
    if (hasNewerMain(requireMembership(context.nodeFile.get()), claimed)) throw mainChanged();
    const askedMs = bootMs(context);
    try {
      return await takeLease(context, from, { tellsGuard: true });
    } catch (error) {
      if (waitUntil.aborted || !(error instanceof Fault)) throw error;
      if (error.code === 'LEASE_HELD') unansweredSinceMs = null;
      else if (error.code === 'ARBITER_AWAY') unansweredSinceMs ??= askedMs;
      else throw error;
      if (unansweredSinceMs !== null && bootMs(context) - unansweredSinceMs >= AWAY_AFTER_MS) throw error;
      await context.clock.sleep(POLL_MS, waitUntil);
    }
  }
}

/**
 * An admin lets a server be main although the arbiter does not answer (the option "without the arbiter"). The admin's
 * decision then replaces the lease (docs/safety.md#arbiter-away).
 *
 * Writes the admin's decision to node.json, before the database is promoted. The decision is valid for the present term. It
 * ends when main takes a lease again, after the arbiter is back.
 *
 * @throws Fault BLOCKED when the arbiter answers: then the lease decides, not an admin.
 */
export async function overrideArbiter(context: LeaseContext): Promise<void> {
  await requireArbiterAway(context);
  // A guard may still run from an earlier lease. The guard is a small process beside PostgreSQL that stops the writes at a
  // deadline. Nobody extends this deadline any more. So stop the guard, or it would stop the writes of the new main.
  await context.guard.stop();
  await changeMembership(context, withArbiterOverridden);
}

/** @throws Fault BLOCKED when the arbiter answers. */
export async function requireArbiterAway(context: LeaseContext): Promise<void> {
  if (!(await answers(context, requireMembership(context.nodeFile.get()).cluster_id))) return;
  throw new Fault(
    'BLOCKED',
    say('The arbiter answers, so nothing has to be done without it; ask again without that option.'),
  );
}

async function answers(context: LeaseContext, clusterId: string): Promise<boolean> {
  try {
    await context.arbiter.read(clusterId);
    return true;
  } catch (error) {
    if (error instanceof Fault && error.code === 'ARBITER_AWAY') return false;
    throw error;
  }
}

/**
 * Raises the term by 1 and returns it. Writes the term to node.json before another server learns of it, so this server never
 * uses one term twice. Does not raise the term if this server is main already.
 *
 * Used without an arbiter, and in every emergency promotion before it shuts main. In all other cases, the term comes with
 * the lease (docs/safety.md#terms).
 *
 * @throws Fault BLOCKED if another server has become main since the operation began.
 */
export async function claimTerm(context: PeersContext, operation: Pick<Operation, 'from_node_id'>): Promise<number> {
  await changeMembership(context, (now) => {
    // Check inside the change: an earlier change that names another main may not be written yet.
    if (hasMainChanged(now, operation.from_node_id)) throw mainChanged();
    return now.main_node_id === now.node_id ? now : withNextTermClaimed(withGrant(context, now));
  });
  return requireMembership(context.nodeFile.get()).term;
}
