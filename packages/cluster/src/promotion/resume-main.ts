/**
 * After every restart, PostgreSQL of main is read-only. This operation makes main take writes again
 * (docs/safety.md#fail-safe): if this server is still main, it promotes itself, with the same term and a new promotion id.
 * It also does this after an admin has said "I am the only main".
 */
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { survivedBackendCrash } from '@proxpanel/failover/decision/backend-crash';
import { survivorWaitMs } from '@proxpanel/failover/decision/survivor';
import { PLANS, stepNames } from '@proxpanel/failover/operations/plans';
import { Fault } from '@proxpanel/contracts/fault';
import { say, type Phrase } from '@proxpanel/contracts/messages/say';
import { askConfirmation } from '../lease/ask-confirmation.ts';
import { observeForDecision } from '../observing/observe-for-decision.ts';
import { observeReplication } from '../observing/observe-replication.ts';
import { formerMainOf } from '../state/absences.ts';
import type { PromotionContext } from './context.ts';
import { requireGuard } from '../lease/hold-lease.ts';
import { otherPeers, requireMembership } from '../state/membership.ts';
import { beginOperation, startOperation } from '../operations/operation-record.ts';
import { mayOtherWrite } from './probe-former-main.ts';
import { promotionSteps } from './promotion-steps.ts';
import { recordEvent } from '../state/record-event.ts';
import { runPlan, type PlanRun, type RunStep } from '../operations/run-plan.ts';
import { bootMs } from '../state/peer-contact.ts';

export interface ResumeCause {
  readonly actor: string;
  readonly reason: Phrase;
  /** True if an admin said "I am the only main". Then this server does not ask the other servers. */
  readonly claimed: boolean;
}

/**
 * Starts the promotion of a main that is read-only. Resolves once the operation is on disk and running.
 *
 * @throws Fault BUSY when another operation runs.
 */
export async function resumeMain(context: PromotionContext, cause: ResumeCause): Promise<Operation> {
  return startOperation(
    context,
    say('the resumption of main'),
    () =>
      beginOperation(context, {
        kind: 'resume_main',
        actor: cause.actor,
        reason: cause.reason,
        phases: stepNames('resume_main'),
      }),
    (operation) => runPlan(context, resumeRun(cause.claimed), operation),
  );
}

export function resumeRun(claimed: boolean): PlanRun<PromotionContext> {
  return {
    plan: PLANS.resume_main,
    steps: { ...promotionSteps, confirm_main: claimed ? claimedMain : confirmMain },
    outcome: () => say('This server takes writes again.'),
    async onFailed(context, operation, { step, reason }) {
      context.log.warn({ operation_id: operation.id, step, reason: reason.sentence }, 'main could not be resumed');
      // The panel's loop decides again and again to resume main, so the same failure may come every second. Record only one
      // event.
      if (context.memory.standingFaults.has('resume_main')) return;
      context.memory.standingFaults.set('resume_main', say('Main waits, read-only: {reason}', { reason }));
      await recordEvent(context, {
        type: 'failover_blocked',
        message: say('The main server stays read-only for now: {reason}', { reason }),
        actor: operation.actor,
        severity: 'warning',
        details: { operation_id: operation.id, step },
      });
    },
  };
}

const claimedMain: RunStep<PromotionContext> = (_context, operation) =>
  Promise.resolve({ detail: say('{actor} says that this is the only main.', { actor: operation.actor }) });

/**
 * Checks again, directly before pg_promote, that this server is still main. The panel's loop may have decided with answers
 * that were some seconds old.
 */
const confirmMain: RunStep<PromotionContext> = async (context) => {
  // A main without other members has no lease, also if there is an arbiter.
  if (otherPeers(requireMembership(context.nodeFile.get())).length === 0) {
    return { detail: say('There is no other server to ask.') };
  }
  if (context.arbiter.configured) {
    const deadlineMs = context.memory.decision?.deadlineMs ?? null;
    // Equivalent mutant (ConditionalExpression 3): In a comparison null counts as 0, and the boot clock is above 0.
    if (deadlineMs === null || deadlineMs <= bootMs(context)) {
      throw new Fault('LEASE_HELD', say('The lease does not last long enough any more.'));
    }
    // The guard ends when it has shut PostgreSQL. If the panel died during the promotion, nobody would stop the writes.
    await requireGuard(context, deadlineMs);
    return {
      detail: say('The lease is good for another {left} ms.', { left: Math.round(deadlineMs - bootMs(context)) }),
    };
  }
  const membership = requireMembership(context.nodeFile.get());
  const { settings } = membership;
  const [answers, mayHaveRival] = await Promise.all([
    askConfirmation(context),
    formerMainOf(membership)?.is_off === true && mayOtherWrite(context, membership),
  ]);
  if (answers.denied !== null) throw new Fault('BLOCKED', answers.denied);
  if (answers.confirmed.length > 0)
    return { detail: say('{names}: still main.', { names: answers.confirmed.join(', ') }) };
  if (!settings.auto_failover && settings.self_promote_after_ms !== null) {
    return { detail: say('Nobody answered; the setting self_promote_after_ms lets this server go on.') };
  }
  // The question may have taken seconds, so look at PostgreSQL again.
  await observeReplication(context);
  const observation = observeForDecision(context, requireMembership(context.nodeFile.get()));
  if (survivorWaitMs(observation) === 0) {
    if (mayHaveRival) throw new Fault('BLOCKED', say("The former main's PostgreSQL runs, and may take writes."));
    return { detail: say('The former main is known to be off, so this server resumes alone.') };
  }
  if (survivedBackendCrash(observation)) {
    return {
      detail: say('Nobody answered. Only one process of PostgreSQL crashed, a moment ago, so this server goes on.'),
    };
  }
  throw new Fault('BLOCKED', say('No other server answered, so nobody knows whether this one is still main.'));
};
