/**
 * After a restart of the panel, continues each operation that the restart interrupted, or marks it as failed
 * (docs/safety.md#grant).
 */
import { Fault } from '@proxpanel/contracts/fault';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { say } from '@proxpanel/contracts/messages/say';
import type { TickContext } from './context.ts';
import { endOperation, phaseOf, startOperation } from '../operations/operation-record.ts';
import { promotionRun } from '../promotion/fail-over.ts';
import {
  isCandidatesHalf,
  isMainsHalf,
  resumeCandidatesHalf,
  resumeMainsHalf,
  settleAbandonedHandover,
} from '../switchover/resume-switchover.ts';
import { runPlan, waitBeforeRetry } from '../operations/run-plan.ts';
import { holdUntilListIsNew } from '../peers/hear-who-left.ts';
import { probePeers } from '../peers/probe-peers.ts';
import { configuredRole } from '../state/membership.ts';

/** A little longer than one probe may take. */
const PROBE_LIMIT_MS = 4_000;
const BUSY_PAUSE_MS = 200;

/** Lists the operations that the restart interrupted. Call this before the new process starts any operation itself. */
export async function listInterruptedOperations({
  operationFiles,
}: Pick<TickContext, 'operationFiles'>): Promise<Operation[]> {
  return (await operationFiles.list()).filter(({ state }) => state === 'running');
}

/**
 * Continues the interrupted operations. Called once after a start, when the state of the database is known. Skips operations
 * that have ended since they were listed.
 */
export async function resumeOperations(context: TickContext, cutOff: readonly Operation[]): Promise<void> {
  for (const { id } of cutOff) {
    while (!(await resumeUnlessBusy(context, id))) await waitBeforeRetry(context, BUSY_PAUSE_MS);
  }
  await settleAbandonedHandover(context);
}

/**
 * Returns false if another operation runs. Since the start, the panel's loop may have begun to promote a read-only main again. The
 * caller then tries again later: otherwise the interrupted operation would never end.
 */
async function resumeUnlessBusy(context: TickContext, id: string): Promise<boolean> {
  if (context.lock.running() !== null) return false;
  const operation = await context.operationFiles.read(id);
  if (operation?.state !== 'running') return true;
  context.log.warn(
    { operation_id: operation.id, kind: operation.kind },
    'found an interrupted operation; recovering it',
  );
  try {
    await resumeOne(context, operation);
    return true;
  } catch (error) {
    if (error instanceof Fault && error.code === 'BUSY') return false;
    throw error;
  }
}

async function resumeOne(context: TickContext, operation: Operation): Promise<void> {
  if (isMainsHalf(operation)) return resumeMainsHalf(context, operation);
  if (isCandidatesHalf(operation)) return resumeCandidatesHalf(context, operation);
  switch (operation.kind) {
    case 'emergency_promotion':
    case 'automatic_failover':
      return resumePromotion(context, operation);
    default:
      await endOperation(context, operation, 'failed', say('It was interrupted in the middle.'));
  }
}

async function resumePromotion(context: TickContext, operation: Operation): Promise<void> {
  // Another server is main now, or an admin has to choose between the two. To continue would take a new term, and that term
  // would shut the other main without an admin's decision.
  if (isShutSince(context, operation)) {
    const sentence = say(
      'The writes of this server were shut after the promotion had begun, so the promotion was not continued.',
    );
    await endOperation(context, operation, 'failed', sentence);
    return;
  }
  if (await hasOtherMain(context)) {
    const sentence = say('Another server has become main in the meantime, so the promotion was not continued.');
    await endOperation(context, operation, 'failed', sentence);
    return;
  }
  const promoted = phaseOf(operation, 'promote_database')?.state;
  if (promoted !== 'running' && promoted !== 'completed') {
    // End the operation without undoing its steps: a new promotion repeats all of them.
    const sentence = say('It was interrupted before the database was promoted. Promote again.');
    await endOperation(context, operation, 'failed', sentence);
    return;
  }
  const isWritable = context.database.view().state === 'writable';
  const isMain = configuredRole(context.nodeFile.get().membership) === 'main';
  if (!isWritable && (operation.kind === 'automatic_failover' || isMain)) {
    // Main may be back, or another server may have more WAL than this server. Or this server had become main already, and the old
    // main, which has not heard of that, takes writes again. So end the operation, and let the panel's loop decide again with
    // fresh facts.
    const sentence = say('It was interrupted, and the database is read-only, so the panel decides again who is main.');
    await endOperation(context, operation, 'failed', sentence);
    return;
  }
  const again = isWritable ? operation : askedAgain(operation);
  await startOperation(
    context,
    say('a promotion'),
    () => Promise.resolve(again),
    (begun) => runPlan(context, promotionRun(begun), begun),
  );
}

/** Returns whether the writes of this server were shut after the operation had begun (docs/safety.md#terms). */
function isShutSince({ nodeFile }: TickContext, { started_at: startedAt }: Operation): boolean {
  const fence = nodeFile.get().membership?.fence ?? null;
  return fence !== null && Date.parse(fence.at) >= Date.parse(startedAt);
}

/**
 * Returns whether another server is main now, of this server's term or a newer one. It became main while this server was
 * away, so this server may lack its newest rows. A secondary has no fence that tells this. So ask the others.
 */
async function hasOtherMain(context: TickContext): Promise<boolean> {
  await holdUntilListIsNew(context);
  await probePeers(context, context.clock.timeout(PROBE_LIMIT_MS));
  const term = context.nodeFile.get().membership?.term ?? 0;
  return [...context.memory.probes.values()].some(
    ({ lastFailedAtMs, reply }) =>
      lastFailedAtMs === null && reply?.role === 'main' && reply.database_state === 'writable' && reply.term >= term,
  );
}

/**
 * Makes the steps before pg_promote run again. Used if the database is still in recovery after the restart. Hours may have
 * passed, and main may be back. So this server must contact main and end its writes once more.
 */
function askedAgain(operation: Operation): Operation {
  const repeated = ['fence_main', 'take_lease', 'prepare_candidate', 'promote_database'];
  const phases = operation.phases.map((phase) =>
    repeated.includes(phase.name) ? { ...phase, state: 'pending' as const, finished_at: null } : phase,
  );
  return { ...operation, phases };
}
