/**
 * Main starts a switchover for an admin, or refuses it with reasons before it changes anything. If the admin
 * asks on a secondary, the secondary passes the request on to main (docs/failover.md#switchover).
 */
import type { Operation, PromoteBody } from '@proxpanel/contracts/cluster/operations';
import type { Peer } from '@proxpanel/contracts/cluster/peer';
import { isSameName } from '@proxpanel/contracts/messages/names';
import type { Reason } from '@proxpanel/contracts/primitives';
import { stepNames } from '@proxpanel/failover/operations/plans';
import { SCHEDULED_REASON, SHUTDOWN_REASON } from '@proxpanel/contracts/cluster/placement';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';
import { askToPrepare } from './ask-candidate.ts';
import { evaluateSwitchover, type SwitchoverEvaluation } from './choose-candidate.ts';
import type { SwitchoverContext } from './context.ts';
import { checkForShutdown, wayToShut } from './check-for-shutdown.ts';
import { observeReplication } from '../observing/observe-replication.ts';
import { beginOperation, requireNoOperation, startOperation } from '../operations/operation-record.ts';
import type { ShutdownChecks } from '../ports/postgres-ports.ts';
import { probePeers } from '../peers/probe-peers.ts';
import { recordEvent } from '../state/record-event.ts';
import { requireMembership } from '../state/membership.ts';
import { runPlan } from '../operations/run-plan.ts';
import { switchoverRun, type SwitchoverPlan } from './switchover-main.ts';

/** A little longer than one probe may take. */
const PROBE_LIMIT_MS = 4_000;
const REHEARSE_TIMEOUT_MS = 15_000;

export interface SwitchoverChecks {
  readonly evaluation: SwitchoverEvaluation;
  /** Null if other reasons already forbid the change: then PostgreSQL is not checked. */
  readonly shutdown: ShutdownChecks | null;
  readonly candidateReasons: readonly string[] | null;
  readonly blockers: readonly Reason[];
}

interface SwitchoverRequest {
  readonly nodeId: number | undefined;
  readonly actor: string;
  readonly reason: string | null;
}

/** Runs all checks that are possible while main takes writes, with fresh facts from every server. Changes nothing. */
export async function checkSwitchover(
  context: SwitchoverContext,
  request: SwitchoverRequest,
): Promise<SwitchoverChecks> {
  let evaluation = await probeAndEvaluate(context, request);
  if (evaluation.candidate !== null && evaluation.mayBeStale) {
    // A rehearsal makes the candidate poll now. Its reply has no codes, so read them from its next status.
    await askToRehearse(context, request, evaluation.candidate.node_id, PROBE_LIMIT_MS);
    evaluation = await probeAndEvaluate(context, request);
  }
  // Equivalent mutant (ConditionalExpression 3): Without a candidate, there is always a blocker. The code is there for
  // the compiler.
  if (evaluation.candidate === null || evaluation.blockers.length > 0) {
    return { evaluation, shutdown: null, candidateReasons: null, blockers: evaluation.blockers };
  }
  const [shutdown, candidateReasons] = await Promise.all([
    checkForShutdown(context),
    askToRehearse(context, request, evaluation.candidate.node_id, REHEARSE_TIMEOUT_MS),
  ]);
  const said = candidateReasons.map((sentence) => ({ code: 'candidate_not_ready', sentence }));
  return { evaluation, shutdown, candidateReasons, blockers: [...shutdown.refusals, ...said] };
}

async function probeAndEvaluate(
  context: SwitchoverContext,
  { nodeId }: SwitchoverRequest,
): Promise<SwitchoverEvaluation> {
  await Promise.all([context.database.look(), probePeers(context, context.clock.timeout(PROBE_LIMIT_MS))]);
  await observeReplication(context);
  return evaluateSwitchover(context, nodeId);
}

/** Returns the candidate's reasons against the change. */
function askToRehearse(
  context: SwitchoverContext,
  { actor, reason }: SwitchoverRequest,
  candidateId: number,
  timeoutMs: number,
): Promise<readonly string[]> {
  const order = { stage: 'rehearse', kind: 'switchover', last_lsn: null, last_is_checkpoint: false } as const;
  const question = { id: context.random.uuid(), actor, reason };
  return askToPrepare(context, question, candidateId, order, { timeoutMs }).catch((error: unknown) => {
    if (!(error instanceof Fault)) throw error;
    return [`The candidate does not answer: ${messageOf(error)}`];
  });
}

/**
 * Starts a switchover. Resolves once the operation is on disk and running.
 *
 * @param beforeBegin runs after the checks, with the operation lock. If it throws, nothing begins.
 * @throws Fault BLOCKED or CONFIRMATION_NEEDED with reasons; BUSY when another operation runs.
 */
export async function switchOver(
  context: SwitchoverContext,
  body: PromoteBody,
  actor: string,
  beforeBegin?: () => Promise<unknown>,
): Promise<Operation> {
  requireNoOperation(context);
  const request = { nodeId: body.node_id, actor, reason: body.reason ?? null };
  const { evaluation, blockers } = await checkSwitchover(context, request);
  const [blocker] = blockers;
  const { candidate } = evaluation;
  if (blocker !== undefined) throw new Fault('BLOCKED', blocker.sentence, { reasons: [...blockers] });
  // Equivalent mutant (CallExpression 1, ConditionalExpression 2): Without a candidate, there is always a blocker. The
  // code is there for the compiler.
  if (candidate === null) throw new Fault('BLOCKED', 'There is no other server that could become main.');
  if (evaluation.warnings.length > 0 && !isSameName(body.confirm, candidate.display_name)) {
    const sentence = `Type the name of the candidate, "${candidate.display_name}", to promote it although a check warns.`;
    throw new Fault('CONFIRMATION_NEEDED', sentence, { reasons: [...evaluation.warnings], field: 'confirm' });
  }
  return beginSwitchover(context, candidate, request, { beforeBegin });
}

interface Beginning extends Pick<SwitchoverPlan, 'shutBefore'> {
  readonly beforeBegin: (() => unknown) | undefined;
}

/**
 * Starts a switchover whose checks have passed.
 *
 * @throws Fault BUSY when another operation runs.
 */
export function beginSwitchover(
  context: SwitchoverContext,
  candidate: Peer,
  request: SwitchoverRequest,
  { beforeBegin, shutBefore }: Beginning,
): Promise<Operation> {
  const { actor } = request;
  const plan: SwitchoverPlan = { candidateNodeId: candidate.node_id, way: wayToShut(context), shutBefore };
  const begin = async (): Promise<Operation> => {
    await beforeBegin?.();
    const operation = await beginOperation(context, {
      kind: 'switchover',
      actor,
      reason: request.reason,
      phases: stepNames('switchover_main'),
      between: [requireMembership(context.nodeFile.get()).node_id, candidate.node_id],
    });
    await recordEvent(context, {
      type: 'promote_requested',
      message: sayRequest(request, candidate.display_name),
      actor,
      nodeId: candidate.node_id,
      details: { operation_id: operation.id, reason: operation.reason, way: plan.way },
    });
    return operation;
  };
  return startOperation(context, say('a switchover'), begin, (operation) =>
    runPlan(context, switchoverRun(plan), operation),
  );
}

function sayRequest({ actor, reason }: SwitchoverRequest, name: string): Sentence {
  if (reason === SHUTDOWN_REASON) return say('Main is shutting down, and hands over to "{name}" first.', { name });
  return reason === SCHEDULED_REASON
    ? say('The switchover to "{name}" that {actor} scheduled is due.', { actor, name })
    : say('{actor} asked to make "{name}" the main server.', { actor, name });
}
