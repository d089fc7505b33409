/**
 * Finds the reasons why this server cannot become main. To do so, checks everything that this server knows now against the
 * table of blockers (docs/safety.md#becoming-main).
 */
import type { Reason } from '@proxpanel/contracts/primitives';
import type { PeerStatusReply } from '@proxpanel/contracts/cluster/peer';
import type { Asker, CandidateView } from '@proxpanel/failover/blockers/rule';
import { isSignOfLife, whatBlocks } from '@proxpanel/failover/blockers/find-blockers';
import { say } from '@proxpanel/contracts/messages/say';
import type { ObservingContext } from './context.ts';
import { configuredRole } from '../state/membership.ts';
import type { Membership } from '../ports/node-file.ts';
import { observeForDecision, policyOf } from './observe-for-decision.ts';

/**
 * Returns the reasons that keep this server from becoming main; empty when there are none. Set `ignoreLock` if the caller is
 * itself the running operation: then this operation does not count as a reason.
 */
export function whatBlocksHere(context: ObservingContext, asker: Asker, ignoreLock = false): Reason[] {
  const { membership, ended_membership: ended } = context.nodeFile.get();
  if (membership === null) {
    return ended === null
      ? [{ code: 'not_a_member', ...say('This server belongs to no cluster, so there is nothing to take over.') }]
      : [{ code: 'node_removed', ...say('This server no longer belongs to the cluster.') }];
  }
  if (!membership.is_active) return [{ code: 'cluster_inactive', ...say('The cluster was disbanded.') }];
  if (configuredRole(membership) !== 'secondary') {
    return [{ code: 'not_secondary', ...say('This server is main already.') }];
  }
  const view = candidateView(context, membership);
  const self = ignoreLock ? { ...view.self, operation: null } : view.self;
  return [...whatBlocks(asker, { ...view, self })];
}

/** Returns what this server knows now, for the table of blockers. */
export function candidateView(context: ObservingContext, membership: Membership): CandidateView {
  const { decisionMemory: memory } = context.memory;
  return { ...observeForDecision(context, membership), memory, policy: policyOf(context, membership) };
}

/**
 * Returns the reasons that keep this server from becoming main, for its replies to the other members. Returns undefined if
 * this server is not a secondary.
 *
 * - `automatic`: the reasons that would count if main were lost now.
 * - `hand_over`: the reasons that would count if only main's database were lost.
 * - `planned`: the reasons that would count if an admin asked for a role change now.
 */
export function blocksForOthers(context: ObservingContext): PeerStatusReply['blocks'] {
  if (configuredRole(context.nodeFile.get().membership) !== 'secondary') return undefined;
  return {
    // Leave out the reasons that only say that main is alive: the question is what happens once main is lost.
    automatic: whatBlocksHere(context, 'automatic').filter((reason) => !isSignOfLife(reason)),
    hand_over: whatBlocksHere(context, 'hand_over'),
    planned: whatBlocksHere(context, 'planned'),
  };
}
