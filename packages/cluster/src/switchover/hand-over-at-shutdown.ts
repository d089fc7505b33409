/** Main gives its role away before its machine shuts down, if an admin would do so without a warning (docs/safety.md#shutdown). */
import type { Peer } from '@proxpanel/contracts/cluster/peer';
import { SHUTDOWN_REASON } from '@proxpanel/contracts/cluster/placement';
import { inTurn, quoteServer, say, type Sentence } from '@proxpanel/contracts/messages/say';
import { findOffOrPaused } from '../observing/off-or-paused.ts';
import { isAvoidable } from '../ports/shared/evaluate-stop.ts';
import type { Shutdown } from '../state/context.ts';
import { otherPeers, requireMembership } from '../state/membership.ts';
import { evaluateSwitchover } from './choose-candidate.ts';
import type { SwitchoverContext } from './context.ts';
import type { FaultOf } from './placement/reconcile-placement.ts';
import { PLACEMENT_ACTOR } from './placement/save-placement.ts';
import { beginSwitchover, checkSwitchover, type SwitchoverChecks } from './switch-over.ts';

/**
 * Resolves once the switchover runs, or with the reason why there is none.
 *
 * @param shutBefore aborts when too little time is left to begin the pause of writes.
 * @throws Fault BUSY when another operation runs; the database's Fault.
 */
export async function handOverAtShutdown(
  context: SwitchoverContext,
  shutdown: Shutdown,
  faultOf: FaultOf,
  shutBefore: AbortSignal,
): Promise<Sentence | null> {
  const membership = requireMembership(context.nodeFile.get());
  if (membership.settings.durability === 'sync' && !context.arbiter.configured) {
    return say('With sync and no arbiter, only an admin lets one server write alone.');
  }
  const best = evaluateSwitchover(context).candidate?.node_id;
  const candidates = otherPeers(membership).toSorted(
    (one, other) => Number(other.node_id === best) - Number(one.node_id === best),
  );
  const obstacles: Sentence[] = [];
  for (const candidate of candidates) {
    const request = { nodeId: candidate.node_id, actor: PLACEMENT_ACTOR, reason: SHUTDOWN_REASON };
    const checks = await checkSwitchover(context, request);
    if (shutBefore.aborted) return say('The checks took too long.');
    const obstacle = firstFinding(checks) ?? whyNotArmed(context, candidate) ?? faultOf(candidate.node_id);
    if (obstacle === null) {
      const beforeBegin = (): void => {
        shutdown.isDeparting = true;
      };
      await beginSwitchover(context, candidate, request, { beforeBegin, shutBefore });
      return null;
    }
    obstacles.push(obstacle);
  }
  return inTurn(...obstacles);
}

function firstFinding({ blockers, evaluation, shutdown }: SwitchoverChecks): Sentence | undefined {
  return blockers[0] ?? evaluation.warnings[0] ?? shutdown?.warnings.find(isAvoidable);
}

function whyNotArmed({ nodeFile, memory, clock }: SwitchoverContext, candidate: Peer): Sentence | undefined {
  const { node_id: nodeId, display_name: name } = candidate;
  const reply = memory.probes.get(nodeId)?.reply;
  if (reply?.is_staying_up !== true) return say('"{name}" has not said that it is staying up.', { name });
  // The candidate may not have heard of these yet. The pause after a failover counts only if the candidate reports it.
  const membership = requireMembership(nodeFile.get());
  const offOrHeld = findOffOrPaused(membership, clock.nowMs()).find(({ code }) => code !== 'flapping');
  if (offOrHeld !== undefined) return offOrHeld;
  if (membership.placement?.manual_only_node_ids.includes(nodeId) === true)
    return say('Only an admin may promote {other}.', { other: name });
  const blocker = reply.blocks?.automatic[0];
  return blocker && quoteServer(name, blocker);
}
