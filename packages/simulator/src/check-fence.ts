/**
 * The cluster never causes the outage: the only main of the highest term is not fenced unasked while its panel runs, and it has a
 * valid lease or every peer is ready to promise. Nor is a server that is alone.
 */
import type { Membership } from '@proxpanel/cluster/ports/node-file';
import { configuredRole, isFormerMain, otherPeers } from '@proxpanel/cluster/state/membership';
import { leaseMarginMs } from '@proxpanel/failover/decision/lease';
import { knowsSecretOf } from './exempt-unheard.ts';
import { ARBITER } from './world/network.ts';
import { membershipOf, storedMembershipOf } from './world/read-membership.ts';
import { serverOf, type Server, type World } from './world/world.ts';

/** Notes since when each of the two grounds has held without a break. Called many times a second. */
export function watchGrounds(world: World, server: Server): void {
  const { grounds } = server;
  const stored = storedMembershipOf(server);
  const isWell = isWorking(world, server) && server.postgres.state === 'writable' && !server.isPromotedByHand;
  // A main records some fences before it performs them.
  if (isWell && stored?.fence != null && stored.fence.kind !== 'ordered') return;
  const reign = configuredRole(membershipOf(server)) === 'main' || isFormerMain(stored) ? stored : null;
  const counts = isWell && reign !== null;
  const { nowMs } = world.time;
  grounds.reign = reign;
  if (!counts || !hasValidLease(world, server, reign)) grounds.leaseSinceMs = nowMs;
  if (!counts || !wouldAllPromise(world, server, reign)) grounds.promisesSinceMs = nowMs;
}

/** Called when the panel or the guard stops the writes of this server. */
export function checkFence(world: World, server: Server): void {
  const { reign, leaseSinceMs, promisesSinceMs } = server.grounds;
  const { leaseTtlMs } = world.config;
  // A renewal lasts so long. A ground that is younger may have come too late.
  const isProtected =
    world.time.nowMs - Math.min(leaseSinceMs, promisesSinceMs) >= leaseTtlMs - leaseMarginMs(leaseTtlMs);
  if (reign === null || isAsked(server) || hasRival(world, server, reign)) return;
  if (storedMembershipOf(server)?.fence?.kind === 'superseded') {
    world.violation ??= `${server.name} is fenced unasked, for a term that no server of its cluster has claimed.`;
  }
  if (!isProtected) return;
  const ground = leaseSinceMs < promisesSinceMs ? 'its lease is valid' : 'no peer would refuse a promise';
  world.violation ??= `${server.name} is fenced unasked, although it is the only main and ${ground}.`;
}

function isAsked(server: Server): boolean {
  const { fence, handover } = storedMembershipOf(server) ?? {};
  return fence?.kind === 'ordered' || (handover?.side === 'main' && handover.state !== 'rolled_back');
}

/** A term counts from its claim, also if the candidate gives it up later. */
export function noteClaim({ claimedTerms, heldNodeIds, panel }: Server, membership: Membership | null): void {
  if (membership === null) return;
  heldNodeIds.add(membership.node_id);
  const { cluster_id: clusterId, term, main_term: mainTerm } = membership;
  const isCandidate = term > mainTerm && panel?.context.memory.operation?.state === 'running';
  if (!isCandidate && membership.main_node_id !== membership.node_id) return;
  claimedTerms.set(clusterId, Math.max(term, claimedTerms.get(clusterId) ?? 0));
}

function hasRival({ servers }: World, main: Server, reign: Membership): boolean {
  return servers.some((other) => other !== main && (other.claimedTerms.get(reign.cluster_id) ?? 0) >= reign.term);
}

/** A panel that cannot write node.json neither renews nor promises (docs/safety.md#room). */
export function isWorking({ time }: World, { machine, panel, isDiskFull, diskHangsUntilMs }: Server): boolean {
  if (machine.state !== 'running' || panel?.process.state !== 'running') return false;
  return !isDiskFull && time.nowMs >= diskHangsUntilMs;
}

export function hasValidLease({ etcd, network }: World, { id }: Server, reign: Membership): boolean {
  return etcd.isUp && etcd.view.main?.nodeId === reign.node_id && network.isSteady(id, ARBITER);
}

function wouldAllPromise(world: World, main: Server, reign: Membership): boolean {
  if (!reign.is_active) return true;
  const peers = otherPeers(reign).map(({ node_id: nodeId }) => nodeId);
  // A server that only the arbiter lists may take the lease, and is not asked (docs/safety.md#arbiter-away).
  const listed = peers.length === 0 ? [] : world.etcd.view.memberNodeIds;
  if (listed.some((nodeId) => nodeId !== reign.node_id && !peers.includes(nodeId))) return false;
  return peers.every((nodeId) => {
    const peer = serverOf(world, nodeId);
    // Its join has failed half-way. Main can rely on that once it has seen the arbiter's list (docs/safety.md#newcomers).
    if (!peer.heldNodeIds.has(nodeId)) return main.panel?.context.memory.arbiter.view != null;
    const its = membershipOf(peer);
    if (its?.is_active !== true || its.node_id !== nodeId || its.main_node_id !== reign.node_id) return false;
    if (!isWorking(world, peer) || !world.network.isSteady(main.id, peer.id) || !knowsSecretOf(peer, main))
      return false;
    const { memory } = peer.panel?.context ?? {};
    const isCandidate =
      memory?.operation?.state === 'running' ||
      (its.handover?.side === 'candidate' && its.handover.state !== 'discarded');
    return !isCandidate && memory?.isListOld === false && (peer.postgres.state !== 'writable' || its.awaits_copy);
  });
}
