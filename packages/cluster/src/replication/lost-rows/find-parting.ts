/** Finds the server whose rows differ from this server's now, and where the two histories part. Reads only memory. */
import type { Promotion } from '@proxpanel/contracts/cluster/role-change';
import type { LostRowList, Parting } from '@proxpanel/contracts/cluster/lost-rows';
import type { Peer } from '@proxpanel/contracts/cluster/peer';
import { lsnDistanceBytes, parseLsn } from '@proxpanel/failover/replication/lsn';
import { divergingPromotion, ownPromotions } from '../../observing/promotions.ts';
import type { Membership } from '../../ports/node-file.ts';
import { isShutTwin } from '../../state/change-membership.ts';
import { mainPeer, otherPeers } from '../../state/membership.ts';
import type { ReplicationContext } from '../context.ts';
import { findPreview, isPreview } from './preview-list.ts';

interface Fork {
  readonly lsn: string;
  readonly other: Peer;
  /** The server that has diverged. It makes its list by itself. null: a split, in which an admin has not chosen yet. */
  readonly divergedNodeId: number | null;
}

/** null: no server differs, or it is not known where the two part. */
export function findFork(context: ReplicationContext, membership: Membership): Fork | null {
  const { divergence, node_id: ownId } = membership;
  if (membership.main_node_id === ownId) {
    const forks = otherPeers(membership).map((other) =>
      forkAt(replyOf(context, other)?.fork_lsn, other, other.node_id),
    );
    return forks.find((fork) => fork !== null) ?? null;
  }
  // After a split, each of the two servers regards the other one as main.
  const main = mainPeer(membership);
  if (main === null) return null;
  // The server that was shut first may have a divergence too. But it mostly has no list, because only a main takes one.
  if (isShutTwin(membership)) return forkAt(partingPromotion(context, main)?.fork_lsn, main, null);
  return forkAt(divergence?.fork_lsn, main, ownId);
}

function forkAt(lsn: string | null | undefined, other: Peer, divergedNodeId: number | null): Fork | null {
  return lsn == null ? null : { lsn, other, divergedNodeId };
}

/** Returns the last answer of a member to a probe. */
export function replyOf({ memory }: ReplicationContext, { node_id: nodeId }: Peer) {
  return memory.probes.get(nodeId)?.reply ?? null;
}

function partingPromotion(context: ReplicationContext, other: Peer) {
  const reply = replyOf(context, other);
  return reply === null ? null : divergingPromotion(ownPromotions(context), reply.promotions);
}

/** Returns what the page *Recovery* shows of both sides. */
export function findParting(context: ReplicationContext): Parting | null {
  const { membership } = context.nodeFile.get();
  const fork = membership === null ? null : findFork(context, membership);
  // Equivalent mutant (ConditionalExpression 3): Without a membership, there is no fork either.
  if (membership === null || fork === null) return null;
  const { lsn, other, divergedNodeId } = fork;
  const promotion = partingPromotion(context, other);
  const listOf = (nodeId: number): LostRowList | undefined =>
    (nodeId === divergedNodeId ? context.lostRowFiles : context.comparedRowFiles)
      .list()
      .find((list) => list.node_id === nodeId && list.fork_lsn === lsn && !isPreview(list));
  const preview =
    divergedNodeId !== null && listOf(divergedNodeId) === undefined
      ? findPreview(context, divergedNodeId, lsn)
      : undefined;
  const mainsEnd = mainsEndOf(context, fork);
  return {
    fork_lsn: lsn,
    at: promotion?.fork_lsn === lsn ? promotion.at : null,
    other_node_id: other.node_id,
    promoted: [
      ...lastTakeover(ownPromotions(context), membership.node_id),
      ...lastTakeover(replyOf(context, other)?.promotions ?? [], other.node_id),
    ],
    mains_bytes: mainsEnd === null ? null : lsnDistanceBytes(mainsEnd, parseLsn(lsn)),
    lists: [membership.node_id, other.node_id].flatMap((nodeId) => listOf(nodeId) ?? []),
    ...(preview === undefined ? {} : { preview }),
  };
}

/** Main is also promoted after each restart. Only the first promotion of a new term is a takeover. */
function lastTakeover(promotions: readonly Promotion[], nodeId: number): NonNullable<Parting['promoted']> {
  const own = promotions.filter((each) => each.node_id === nodeId && each.term > 1);
  const first = own.find(({ term }) => term === own.at(-1)?.term);
  return first === undefined ? [] : [{ node_id: nodeId, at: first.at }];
}

function mainsEndOf(context: ReplicationContext, { other, divergedNodeId }: Fork): bigint | null {
  if (divergedNodeId === null) return null;
  if (divergedNodeId === other.node_id) return context.memory.positions?.currentLsn ?? null;
  const lsn = replyOf(context, other)?.write_lsn ?? null;
  return lsn === null ? null : parseLsn(lsn);
}
