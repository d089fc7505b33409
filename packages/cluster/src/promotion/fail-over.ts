/**
 * Starts the promotion of this secondary when main is lost: an automatic failover, or an emergency promotion for an admin.
 * The panel's regular loop (`tick/`) starts an automatic failover when no rule forbids it (docs/safety.md#becoming-main).
 * The promotion runs in steps. After a restart of the panel, `tick/resume-operations.ts` decides whether the promotion
 * continues (docs/failover.md, docs/safety.md#promotion).
 */
import { PLANS, stepNames } from '@proxpanel/failover/operations/plans';
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import type { Operation, PromoteBody } from '@proxpanel/contracts/cluster/operations';
import { isSameName } from '@proxpanel/contracts/messages/names';
import { Fault, sentenceOf } from '@proxpanel/contracts/fault';
import type { PromotionContext } from './context.ts';
import { requireMembership } from '../state/membership.ts';
import { beginOperation, startOperation, requireNoOperation } from '../operations/operation-record.ts';
import { describeReplacedMain, evaluateOwnPromotion } from './evaluate-promotion.ts';
import { recordEvent } from '../state/record-event.ts';
import { runPlan, type PlanRun } from '../operations/run-plan.ts';
import { releaseLease } from '../lease/hold-lease.ts';
import { requireArbiterAway } from './take-lease-step.ts';
import { readArbiter } from '../lease/read-arbiter.ts';
import { observeReplication } from '../observing/observe-replication.ts';
import { probeMainPort, probePeers } from '../peers/probe-peers.ts';
import { isNewTakeover, noteFailedTakeover } from '../readiness/failing-takeover.ts';
import { promotionSteps } from './promotion-steps.ts';
import { hasMainChanged, mainChanged } from './replaced-main.ts';

export const AUTOMATIC_ACTOR = 'automatic failover';

/**
 * Starts an automatic failover. Resolves once the operation is on disk and running.
 *
 * @param why the reason for this failover.
 * @param rule the number of the rule that led to this decision.
 * @throws Fault BUSY when another operation runs.
 */
export async function failOver(context: PromotionContext, why: Sentence, rule: number): Promise<void> {
  const membership = requireMembership(context.nodeFile.get());
  await startOperation(
    context,
    say('an automatic failover'),
    async () => {
      const operation = await beginOperation(context, {
        kind: 'automatic_failover',
        actor: AUTOMATIC_ACTOR,
        reason: why,
        phases: stepNames('automatic_failover'),
        replaces: describeReplacedMain(context),
        between: [membership.main_node_id, membership.node_id],
      });
      if (!isNewTakeover(context)) return operation;
      await recordEvent(context, {
        type: 'failover_started',
        message: inTurn(say('"{name}" takes over:', { name: membership.display_name }), why),
        actor: AUTOMATIC_ACTOR,
        nodeId: membership.node_id,
        severity: 'critical',
        rule,
        details: { operation_id: operation.id },
      });
      return operation;
    },
    (operation) => runPlan(context, promotionRun(operation), operation),
  ).catch((error: unknown) => {
    // If the operation cannot be written, nothing else records the attempt.
    if (!(error instanceof Fault) || error.code !== 'BUSY') noteFailedTakeover(context, sentenceOf(error));
    throw error;
  });
}

/** A little longer than one probe may take. */
const PROBE_LIMIT_MS = 4_000;

/**
 * Starts an emergency promotion. Resolves once the operation is on disk and running.
 *
 * @throws Fault BLOCKED or CONFIRMATION_NEEDED with reasons; NOT_SECONDARY; BUSY when another operation runs.
 */
export async function promoteSecondary(
  context: PromotionContext,
  body: PromoteBody,
  actor: string,
): Promise<Operation> {
  const membership = requireMembership(context.nodeFile.get());
  if (body.node_id !== undefined && body.node_id !== membership.node_id) {
    throw new Fault('NOT_SECONDARY', 'An emergency promotion is asked for on the server that is to become main.');
  }
  requireNoOperation(context);
  await lookAfresh(context);
  if (body.without_arbiter === true && context.arbiter.configured) await requireArbiterAway(context);
  const replacedNodeId = body.replaces_node_id ?? membership.main_node_id;
  if (hasMainChanged(requireMembership(context.nodeFile.get()), replacedNodeId)) throw mainChanged();
  refuse(context, body);
  const input = {
    kind: 'emergency_promotion',
    actor,
    reason: body.reason ?? null,
    phases: stepNames('emergency_promotion'),
    withoutArbiter: body.without_arbiter === true,
    replaces: describeReplacedMain(context),
    between: [replacedNodeId, membership.node_id],
  } as const;
  const begin = async (): Promise<Operation> => {
    const operation = await beginOperation(context, input);
    await recordRequest(context, operation);
    return operation;
  };
  return startOperation(context, say('a promotion'), begin, (operation) =>
    runPlan(context, promotionRun(operation), operation),
  );
}

/**
 * Looks at the database and the arbiter and probes all members, so that the decision uses fresh facts. It probes all members,
 * not only main, because the new term must be higher than every member's term. Only the ports of main can show that main is
 * off, and not only cut off.
 */
async function lookAfresh(context: PromotionContext): Promise<void> {
  const signal = context.clock.timeout(PROBE_LIMIT_MS);
  await Promise.all([
    context.database.look(),
    probePeers(context, signal),
    probeMainPort(context),
    readArbiter(context, signal),
  ]);
  // Read this server's own position last. Otherwise, while WAL arrives, another secondary would seem to have more.
  await observeReplication(context);
}

function refuse(context: PromotionContext, body: PromoteBody): void {
  const { confirm, without_arbiter: withoutArbiter } = body;
  const evaluation = evaluateOwnPromotion(context);
  const blockers = evaluation.blockers.filter(({ code }) => withoutArbiter !== true || code !== 'arbiter_away');
  const [blocker] = blockers;
  if (blocker !== undefined) throw new Fault('BLOCKED', blocker.sentence, { reasons: blockers });
  const { confirmName: name, nameToType, earlierName } = evaluation;
  if (name === null || isSameName(confirm, name)) return;
  if (earlierName !== null && isSameName(confirm, earlierName)) return;
  const sentence =
    nameToType === 'main'
      ? say('Type the name of main, "{name}", to confirm that it is off.', { name })
      : say('Type the name of this server, "{name}", to promote it although a check warns.', { name });
  throw new Fault('CONFIRMATION_NEEDED', sentence, { reasons: evaluation.warnings, field: 'confirm' });
}

/** Records which admin asked for the promotion, before the promotion changes anything. */
async function recordRequest(context: PromotionContext, operation: Operation): Promise<void> {
  const membership = requireMembership(context.nodeFile.get());
  await recordEvent(context, {
    type: 'promote_requested',
    message: say('{actor} asked to promote "{name}".', { actor: operation.actor, name: membership.display_name }),
    actor: operation.actor,
    nodeId: membership.node_id,
    details: { operation_id: operation.id, reason: operation.reason },
  });
}

/** Returns the plan and the steps for an admin's promotion or an automatic failover. */
export function promotionRun({ kind }: Pick<Operation, 'kind'>): PlanRun<PromotionContext> {
  return {
    plan: PLANS[kind === 'automatic_failover' ? 'automatic_failover' : 'emergency_promotion'],
    steps: promotionSteps,
    outcome: (context) =>
      say('"{name}" is the main server.', { name: requireMembership(context.nodeFile.get()).display_name }),
    async onFailed(context, operation, { step, reason }) {
      const isRepeat = kind === 'automatic_failover' && !isNewTakeover(context, reason);
      if (kind === 'automatic_failover' && step !== 'check') noteFailedTakeover(context, reason);
      // Give the lease back: otherwise no other server could become main until the lease has ended.
      if (context.database.view().state !== 'writable') await releaseLease(context);
      // The check has found the cluster disbanded, and the page says so.
      if (context.nodeFile.get().membership?.is_active !== true) return;
      if (isRepeat) return;
      await recordEvent(context, {
        type: 'failover_blocked',
        message: inTurn(
          say('The promotion of "{name}" failed:', { name: requireMembership(context.nodeFile.get()).display_name }),
          reason,
        ),
        actor: operation.actor,
        severity: 'critical',
        details: { operation_id: operation.id, step },
      });
    },
  };
}
