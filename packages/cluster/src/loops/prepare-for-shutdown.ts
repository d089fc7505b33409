/** What a member's panel does before it ends, if its machine shuts down (docs/safety.md#shutdown). */
import { errorFields } from '@proxpanel/contracts/defect';
import { inTurn, say } from '@proxpanel/contracts/messages/say';
import { waitBeforeRetry } from '../operations/run-plan.ts';
import { waitAtMost } from '../ports/shared/wait-at-most.ts';
import { withCatchUpDue } from '../state/absences.ts';
import { changeMembership } from '../state/change-membership.ts';
import type { Shutdown } from '../state/context.ts';
import { configuredRole, otherPeers } from '../state/membership.ts';
import { recordEvent } from '../state/record-event.ts';
import { handOverAtShutdown } from '../switchover/hand-over-at-shutdown.ts';
import { PLACEMENT_ACTOR } from '../switchover/placement/save-placement.ts';
import type { ClusterContext } from './cluster-context.ts';
import { faultOf } from './placement-loop.ts';

/** The panel is killed after 30 s (packaging/debian/stop-at-shutdown.sh). */
const PREPARE_LIMIT_MS = 27_000;
/** Leaves the rest of that time to the demotion and the promotion. */
const SHUT_WITHIN_MS = 20_000;
const HEARD_WITHIN_MS = 3_000;
const POLL_MS = 50;

/** Resolves when the panel may end, which it then must. Never rejects. */
export function prepareForShutdown(context: ClusterContext): Promise<void> {
  const { memory, clock, log } = context;
  const shutdown: Shutdown = { isDeparting: false, heardBy: new Set() };
  memory.shutdown = shutdown;
  log.info({}, 'this machine is shutting down');
  const work = prepare(context, shutdown).catch((error: unknown) => {
    log.warn(errorFields(error), 'preparing for the shutdown failed; the shutdown continues');
  });
  return waitAtMost(clock, PREPARE_LIMIT_MS, work);
}

async function prepare(context: ClusterContext, shutdown: Shutdown): Promise<void> {
  const shutBefore = context.clock.timeout(SHUT_WITHIN_MS);
  // A UPS stops both servers, so this one may be the candidate of the other's hand-over.
  await untilRoleIsSettled(context);
  const { membership } = context.nodeFile.get();
  if (membership?.is_active !== true || !membership.settings.hand_over_on_shutdown) return;
  if (configuredRole(membership) === 'secondary') {
    // Main may be stopped a moment later, and boot last. Without an arbiter, nothing would tell of its last writes.
    if (context.arbiter.configured || membership.settings.durability !== 'async') return;
    await changeMembership(context, withCatchUpDue);
    return untilMainHasHeard(context, shutdown, membership.main_node_id);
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

/** Otherwise main would warn that its silent secondary may take over. The exchange loop makes it ask. */
async function untilMainHasHeard(context: ClusterContext, { heardBy }: Shutdown, mainId: number): Promise<void> {
  const limit = context.clock.timeout(HEARD_WITHIN_MS);
  heardBy.clear();
  while (!heardBy.has(mainId) && !limit.aborted) await context.clock.sleep(POLL_MS, limit);
}

async function untilRoleIsSettled(context: ClusterContext): Promise<void> {
  const { lock, memory } = context;
  while (lock.running() !== null && memory.operation?.state === 'running' && memory.operation.kind !== 'rejoin')
    await waitBeforeRetry(context, POLL_MS);
}
