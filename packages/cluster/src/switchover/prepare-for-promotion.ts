/**
 * Prepares a candidate while main still takes writes, so that the pause for writes is short. Also undoes this preparation,
 * when the candidate gives up.
 */
import { errorFields } from '@proxpanel/contracts/defect';
import { Fault } from '@proxpanel/contracts/fault';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { inTurn, say } from '@proxpanel/contracts/messages/say';
import type { SwitchoverContext } from './context.ts';
import { extendGuardDeadline, releaseLease } from '../lease/hold-lease.ts';
import { commitsAwaitRecord, makeSlotsAndHbaForOthers } from '../promotion/promotion-steps.ts';
import { restoreSource } from '../replication/attach-to-main.ts';
import { configuredRole, mainPeer, requireMembership, targetOf } from '../state/membership.ts';
import { bootMs } from '../state/peer-contact.ts';
import { discardHandover } from '../state/handover.ts';
import type { FailedRun } from '../operations/run-plan.ts';
import { recordEvent } from '../state/record-event.ts';

/**
 * How long a preparation is valid. If the candidate has not begun to take over by then, and main does not say that it still
 * runs the switchover, clients that read from the candidate may delay its replay again.
 */
export const PREPARED_FOR_MS = 120_000;

/**
 * Makes slots and pg_hba lines for the other servers, and ends queries that delay the replay (docs/safety.md#slots,
 * docs/safety.md#promotion). The caller may repeat the call.
 */
export async function prepareForPromotion(context: SwitchoverContext, operationId: string): Promise<void> {
  const live = context.memory.handover;
  live.preparedId = operationId;
  await makeSlotsAndHbaForOthers(context);
  await context.replication.prepareCandidate(commitsAwaitRecord(requireMembership(context.nodeFile.get())));
  // The guard (a process beside PostgreSQL) makes a main read-only at a deadline. Give it a first deadline now. The step
  // that takes the lease sets the real deadline before the promotion.
  if (context.arbiter.configured) await extendGuardDeadline(context, bootMs(context) + PREPARED_FOR_MS);
}

/**
 * Lets queries delay the replay again, and lets PostgreSQL follow main again. Does not drop the slots: the panel's regular loop
 * drops all idle slots later. Does not throw if the database fails.
 */
export async function undoPreparation(context: SwitchoverContext, operationId: string): Promise<void> {
  const live = context.memory.handover;
  if (live.reserved?.operationId === operationId) live.reserved = null;
  if (live.preparedId !== null && live.preparedId !== operationId) return;
  live.preparedId = null;
  if (context.database.view().state !== 'recovery') return;
  try {
    await context.replication.restoreDelays();
    await restoreSource(context);
  } catch (error) {
    // Continue: the end of the next promotion restores these settings, too. Until then PostgreSQL ends each query that
    // delays the replay.
    context.log.warn(errorFields(error), 'the preparation of a promotion could not be undone');
  }
}

const TELL_TIMEOUT_MS = 3_000;

/** Asks main whether its operation still runs. null: main does not answer. Never throws, because a timer calls it. */
export async function runsOnMain(context: SwitchoverContext, id: string, signal: AbortSignal): Promise<boolean | null> {
  const { membership } = context.nodeFile.get();
  const main = membership === null ? null : mainPeer(membership);
  if (membership === null || main === null) return false;
  try {
    const options = { timeoutMs: TELL_TIMEOUT_MS, signal, params: { id } };
    const { body } = await context.peers.call('operationPart', targetOf(membership, main), undefined, options);
    return body.operation?.state === 'running';
  } catch (error) {
    context.log.info(errorFields(error), 'asking main for the state of its operation failed');
    return null;
  }
}

/**
 * Called on the candidate if its operation fails before the promotion. The candidate writes to disk that it gives up, and
 * then tells main at once.
 */
export async function giveUpCandidacy(
  context: SwitchoverContext,
  operation: Operation,
  { step, reason }: Pick<FailedRun, 'step' | 'reason'>,
): Promise<void> {
  await discardHandover(context, operation.id);
  await tellMain(context, operation.id, reason.sentence);
  await undoPreparation(context, operation.id);
  await releaseLease(context).catch((error: unknown) => {
    // Continue: main can take the lease over from this server, or the lease runs out.
    context.log.warn(errorFields(error), 'releasing the lease failed');
  });
  await recordEvent(context, {
    type: 'switchover_failed',
    message: inTurn(say('This server did not become main.'), reason),
    actor: operation.actor,
    severity: 'warning',
    details: { operation_id: operation.id, step },
  });
}

/** Tells main that this server gives up. If the message does not arrive, main asks by itself. */
async function tellMain(context: SwitchoverContext, operationId: string, reason: string): Promise<void> {
  const { membership } = context.nodeFile.get();
  const main = membership === null ? null : mainPeer(membership);
  // Equivalent mutant (ConditionalExpression 4): Without a membership, there is no main either.
  if (membership === null || main === null || configuredRole(membership) === 'main') return;
  // Somebody has promoted this PostgreSQL by hand. Main must not take writes again before this panel has shut it.
  if ((await context.database.look()).state === 'writable') return;
  try {
    const target = targetOf(membership, main);
    const options = { timeoutMs: TELL_TIMEOUT_MS };
    const news = { operation_id: operationId, reason: reason.slice(0, 2_000) };
    await context.peers.call('discard', target, news, options).catch((error: unknown) => {
      if (!(error instanceof Fault) || error.code !== 'INVALID_REQUEST') throw error;
      // A main of an older version refuses a request with a reason, so send it again without one.
      return context.peers.call('discard', target, { operation_id: operationId }, options);
    });
  } catch (error) {
    context.log.info(errorFields(error), 'notifying main of the cancelled promotion failed');
  }
}
