/**
 * Continues a switchover after a restart of main's or the candidate's panel. node.json says whether main has
 * given the grant (its permission to be promoted).
 */
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { inTurn, say } from '@proxpanel/contracts/messages/say';
import type { SwitchoverContext } from './context.ts';
import { oldMainsRun } from './go-back/accept-go-back.ts';
import { cancelGoBack, goBackRun } from './go-back/go-back-main.ts';
import { handOverRun } from './hand-over.ts';
import {
  currentHandover,
  discardHandover,
  endHandover,
  handoverOf,
  isOpenHandover,
  remainingGrantMs,
} from '../state/handover.ts';
import { configuredRole, requireMembership } from '../state/membership.ts';
import { endOperation, phaseOf, startOperation } from '../operations/operation-record.ts';
import { undoPreparation, giveUpCandidacy } from './prepare-for-promotion.ts';
import { runPlan, rollBack, type PlanRun } from '../operations/run-plan.ts';
import { candidateRun, fenceThisServer } from './switchover-candidate.ts';
import { switchoverRun } from './switchover-main.ts';

const interrupted = say('It was interrupted in the middle.');
/** After a restart, the candidate does not use a grant that ends sooner than this. */
const MIN_GRANT_LEFT_MS = 1_000;

export function isMainsHalf(operation: Operation): boolean {
  return phaseOf(operation, 'await_grant') !== undefined;
}

export function isCandidatesHalf(operation: Operation): boolean {
  return phaseOf(operation, 'ask_grant') !== undefined;
}

/**
 * Returns whether main may have stopped its own database for a planned change that a restart interrupted. Only the operation
 * itself starts this database again. So the caller must not wait for the database before it continues the operation. Looks
 * at the interrupted operations, too: the handover (the state of the change in node.json) ends before the old main starts
 * its database again.
 */
export function mayHaveShutItsDatabase(
  { nodeFile }: Pick<SwitchoverContext, 'nodeFile'>,
  cutOff: readonly Operation[],
): boolean {
  const handover = nodeFile.get().membership?.handover ?? null;
  return (isOpenHandover(handover) && handover.side === 'main') || cutOff.some(isMainsHalf);
}

/**
 * Continues main's operation if main has given the grant, or if another server is main already. Otherwise rolls the change
 * back, even while PostgreSQL is still stopped.
 */
export async function resumeMainsHalf(context: SwitchoverContext, operation: Operation): Promise<void> {
  const membership = requireMembership(context.nodeFile.get());
  const handover = handoverOf(context, 'main', operation.id);
  if (handover === null && phaseOf(operation, 'shut_gate')?.state === 'pending') {
    if (operation.goes_back === true) await cancelGoBack(context, operation);
    await endOperation(context, operation, 'failed', inTurn(interrupted, say('Nothing had been changed.')));
    return;
  }
  const candidateNodeId = handover?.candidate_node_id ?? membership.main_node_id;
  // Equivalent mutant (LogicalOperator 1): Only the step `shut_gate` reads this way, and it never runs after a restart.
  const way = handover?.way ?? 'demote';
  const plannedRun = operation.goes_back === true ? goBackRun : switchoverRun;
  const run = operation.kind === 'hand_over' ? handOverRun(candidateNodeId) : plannedRun({ candidateNodeId, way });
  if (handover?.state === 'granted' || configuredRole(membership) === 'secondary') {
    return goOn(context, run, upTo({ ...operation, granted: true }, 'await_new_main'));
  }
  await startOperation(
    context,
    say('the rollback of a switchover'),
    () => Promise.resolve(operation),
    (begun) => rollBack(context, run, begun, { step: 'restart', reason: interrupted }),
  );
}

/**
 * Continues the candidate's operation. If the database has left recovery, it was promoted while the grant was valid. If the
 * database is in recovery, promotes it only while the grant is valid.
 */
export async function resumeCandidatesHalf(context: SwitchoverContext, operation: Operation): Promise<void> {
  const handover = handoverOf(context, 'candidate', operation.id);
  const { state } = await context.database.look();
  // Equivalent mutant (BooleanLiteral 2): Without a last LSN, nobody reads this field.
  const run = (operation.goes_back === true ? oldMainsRun : candidateRun)({ lastLsn: null, lastIsCheckpoint: false });
  const isMain = configuredRole(context.nodeFile.get().membership) === 'main';
  if (isMain || (state === 'writable' && handover?.state === 'granted')) {
    return goOn(context, run, upTo(operation, 'record_promotion'));
  }
  const wasPromoting = phaseOf(operation, 'promote_database')?.state === 'running';
  if (handover?.state === 'granted' && remainingGrantMs(context, handover) > MIN_GRANT_LEFT_MS) {
    // If this server took the lease before the restart, the repeated step `take_lease` fails, and this server gives the
    // lease back.
    return goOn(context, run, upTo(operation, wasPromoting ? 'promote_database' : 'take_lease'));
  }
  // PostgreSQL may still be executing pg_promote, so fence this server (keep it read-only).
  if (wasPromoting) await fenceThisServer(context, operation.id, interrupted.sentence);
  await discardHandover(context, operation.id);
  const outcome = inTurn(interrupted, say('Main was told that it is not used.'));
  const ended = await endOperation(context, operation, 'failed', outcome);
  await giveUpCandidacy(context, ended, { step: 'restart', reason: interrupted });
}

/**
 * Ends a handover (the state of a switchover in node.json) whose operation has ended already. This happens if the panel
 * died after it had written the operation's file, and before it wrote node.json. Also undoes the preparation of a candidate
 * that was not promoted.
 */
export async function settleAbandonedHandover(context: SwitchoverContext): Promise<void> {
  const handover = currentHandover(context);
  const { state } = context.database.view();
  const operation = handover === null ? null : await context.operationFiles.read(handover.operation_id);
  const isLeft = isOpenHandover(handover) && operation?.state !== 'running';
  // Equivalent mutant (ConditionalExpression 4): `endHandover` changes only a handover of main.
  if (isLeft && handover.side === 'main' && handover.state !== 'granted') {
    await endHandover(context, handover.operation_id);
  }
  // Equivalent mutant (ConditionalExpression 4): `discardHandover` changes only a handover of a candidate.
  if (isLeft && handover.side === 'candidate' && state === 'recovery') {
    await discardHandover(context, handover.operation_id);
  }
  const isSecondary = configuredRole(context.nodeFile.get().membership) === 'secondary';
  // Equivalent mutant (ConditionalExpression 4): `undoPreparation` checks the state of the database too.
  if (isSecondary && state === 'recovery' && context.lock.running() === null) await undoPreparation(context, '');
}

async function goOn(context: SwitchoverContext, run: PlanRun<SwitchoverContext>, operation: Operation): Promise<void> {
  await startOperation(
    context,
    say('a switchover'),
    () => Promise.resolve(operation),
    (begun) => runPlan(context, run, begun),
  );
}

/**
 * Marks every phase before `name` as completed, even if the panel died before it recorded the end of the phase. The
 * operation then continues with `name`.
 */
function upTo(operation: Operation, name: string): Operation {
  const index = operation.phases.findIndex((phase) => phase.name === name);
  const phases = operation.phases.map((phase, place) => {
    if (place >= index || phase.state === 'skipped') return phase;
    return { ...phase, state: 'completed' as const, finished_at: phase.finished_at ?? phase.started_at };
  });
  return { ...operation, phases };
}
