/** What a member does between the announcement of its machine's shutdown and the shutdown itself (docs/safety.md#shutdown). */
import { errorFields } from '@proxpanel/contracts/defect';
import { inTurn, say } from '@proxpanel/contracts/messages/say';
import { waitBeforeRetry } from '../operations/run-plan.ts';
import { startDatabase } from '../peers/start-after-crash.ts';
import { waitAtMost } from '../ports/shared/wait-at-most.ts';
import { withCatchUpDue } from '../state/absences.ts';
import { changeMembership } from '../state/change-membership.ts';
import type { Shutdown } from '../state/context.ts';
import { isDeparting } from '../state/handover.ts';
import { configuredRole, otherPeers } from '../state/membership.ts';
import { recordEvent } from '../state/record-event.ts';
import { handOverAtShutdown } from '../switchover/hand-over-at-shutdown.ts';
import { PLACEMENT_ACTOR } from '../switchover/placement/save-placement.ts';
import type { ClusterContext } from './cluster-context.ts';
import { faultOf } from './placement-loop.ts';

/** The machine waits for 30 s at most. */
const PREPARE_LIMIT_MS = 27_000;
/** Leaves the rest of that time to the stop of PostgreSQL and the promotion. */
const SHUT_WITHIN_MS = 20_000;
/** A panel that still runs after this time has missed the end of a shutdown that failed. */
const EXPIRES_AFTER_MS = 120_000;
const POLL_MS = 50;

/** Resolves when the shutdown may go on. Never rejects, and may be repeated. */
export function prepareForShutdown(context: ClusterContext): Promise<void> {
  const { memory, clock, log } = context;
  if (memory.shutdown !== null) return memory.shutdown.prepared;
  const { promise: prepared, resolve } = Promise.withResolvers<void>();
  const shutdown = { isDeparting: false, prepared };
  memory.shutdown = shutdown;
  log.info({}, 'this machine is shutting down');
  const work = prepare(context, shutdown).catch((error: unknown) => {
    log.warn(errorFields(error), 'preparing for the shutdown failed; the shutdown continues');
  });
  resolve(waitAtMost(clock, PREPARE_LIMIT_MS, work));
  void expire(context, shutdown);
  return prepared;
}

async function prepare(context: ClusterContext, shutdown: Shutdown): Promise<void> {
  const shutBefore = context.clock.timeout(SHUT_WITHIN_MS);
  // A UPS stops both servers, so this one may be the candidate of the other's hand-over.
  await untilRoleIsSettled(context);
  const { membership } = context.nodeFile.get();
  if (membership?.is_active !== true || !membership.settings.hand_over_on_shutdown) return;
  if (configuredRole(membership) === 'secondary') {
    // Main may be stopped a moment later, and boot last. Without an arbiter, nothing would tell of its last writes.
    if (!context.arbiter.configured && membership.settings.durability === 'async')
      await changeMembership(context, withCatchUpDue);
    return;
  }
  if (otherPeers(membership).length === 0) return;
  const obstacle = await handOverAtShutdown(context, shutdown, (nodeId) => faultOf(context, nodeId), shutBefore);
  if (obstacle === null) return untilRoleIsSettled(context);
  await recordEvent(context, {
    type: 'switchover_failed',
    actor: PLACEMENT_ACTOR,
    severity: 'warning',
    nodeId: membership.node_id,
    message: inTurn(say('"{name}" shuts down without a hand-over.', { name: membership.display_name }), obstacle),
  });
}

async function untilRoleIsSettled(context: ClusterContext): Promise<void> {
  const { lock, memory } = context;
  while (lock.running() !== null && memory.operation?.state === 'running' && memory.operation.kind !== 'rejoin')
    await waitBeforeRetry(context, POLL_MS);
}

async function expire(context: ClusterContext, shutdown: Shutdown): Promise<void> {
  await context.clock.sleep(EXPIRES_AFTER_MS, context.ending);
  if (!context.ending.aborted && context.memory.shutdown === shutdown) await cancelShutdown(context);
}

/** The machine stays up after all. Starts the PostgreSQL that a hand-over has stopped. Never rejects. */
export async function cancelShutdown(context: ClusterContext): Promise<void> {
  const { memory, log, database } = context;
  if (memory.shutdown === null) return;
  const wasDeparting = isDeparting(context);
  memory.shutdown = null;
  log.info({}, 'the shutdown of this machine was cancelled');
  if (!wasDeparting) return;
  try {
    await untilRoleIsSettled(context);
    if ((await database.look()).state === 'down') await startDatabase(context);
  } catch (error) {
    log.warn(errorFields(error), 'PostgreSQL could not be started');
  }
}
