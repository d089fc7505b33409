/**
 * After a new term or a clone, PostgreSQL and Redis need some seconds to connect, and the last probe is from before. The status
 * calls this a change, not a fault (docs/architecture.md#state-exchange). No decision reads it.
 */
import type { PeerStatusReply } from '@proxpanel/contracts/cluster/peer';
import type { FailoverBlockerCode } from '@proxpanel/failover/decision/decision';
import { receiverStreams, senderOf } from '../observing/observe-replication.ts';
import type { Membership } from '../ports/node-file.ts';
import { configuredRole, otherPeers } from '../state/membership.ts';
import { bootMs } from '../state/peer-contact.ts';
import { isScriptUnderway } from '../state/script-progress.ts';
import type { PeersContext } from './context.ts';

type Context = Pick<PeersContext, 'clock' | 'memory' | 'nodeFile' | 'redis'>;

/** Redis alone waits 5 s before it sends its data to a new replica. */
const MAX_SETTLING_MS = 15_000;

/** These blockers end by themselves while a secondary attaches to its main. */
const TRANSIENT_BLOCKERS: ReadonlySet<string> = new Set<FailoverBlockerCode>([
  'not_in_recovery',
  'fenced',
  'unproved',
  'not_caught_up',
  'cloning',
  'operation_running',
  'grant_open',
  'version_unknown',
  'not_in_arbiter',
  'not_streaming',
]);

/** Returns whether replication between this server and `nodeId` is still being set up. Never true for a silent member. */
export function isSettling(context: Context, membership: Membership, nodeId: number): boolean {
  const { settling, probes } = context.memory;
  const nowMs = bootMs(context);
  const reign = `${String(membership.term)} ${String(membership.main_node_id)}`;
  if (settling.reign !== null && settling.reign !== reign) {
    for (const peer of otherPeers(membership)) settling.sinceMs.set(peer.node_id, nowMs);
  }
  settling.reign = reign;
  if (membership.main_node_id !== nodeId && membership.main_node_id !== membership.node_id) return false;
  if (isCloning(context, membership, nodeId)) settling.sinceMs.set(nodeId, nowMs);
  // Once both ends agree, the next fault is a real one.
  else if (isAttached(context, membership, nodeId) && isRedisLinked(context, membership, nodeId))
    settling.sinceMs.delete(nodeId);
  const isRecent = nowMs - (settling.sinceMs.get(nodeId) ?? -Infinity) < MAX_SETTLING_MS;
  return isRecent && probes.get(nodeId)?.lastFailedAtMs == null;
}

/** Like `isSettling`, for PostgreSQL alone. */
export function isAttaching(context: Context, membership: Membership, nodeId: number): boolean {
  return isSettling(context, membership, nodeId) && !isAttached(context, membership, nodeId);
}

function isCloning({ memory, nodeFile }: Context, membership: Membership, nodeId: number): boolean {
  if (configuredRole(membership) === 'main') return memory.heartbeats.get(nodeId)?.cloning === true;
  const { join_script: script } = nodeFile.get();
  return script !== null && isScriptUnderway(script);
}

/** Returns whether both ends say that WAL flows in this term. */
function isAttached({ memory }: Context, membership: Membership, nodeId: number): boolean {
  const { positions, decision } = memory;
  const reply = memory.probes.get(nodeId)?.reply;
  if (positions === null || reply?.term !== membership.term) return false;
  const isMain = configuredRole(membership) === 'main';
  const blockers = (isMain ? reply.blocks?.automatic : decision?.blockers) ?? [];
  if (blockers.some(({ code }) => TRANSIENT_BLOCKERS.has(code))) return false;
  return isMain
    ? senderOf(positions, nodeId)?.state === 'streaming' && reply.receiver_streaming
    : receiverStreams(positions) && sendsWal(reply, membership.node_id);
}

/** An older main does not say to whom it sends. */
function sendsWal({ sees, gate_open: isGateOpen }: PeerStatusReply, nodeId: number): boolean {
  return isGateOpen && (sees?.members.some((member) => member.node_id === nodeId && member.wal === true) ?? true);
}

/** Redis is promoted after PostgreSQL. Until then its link is up, but in the old direction. */
function isRedisLinked({ memory, redis }: Context, membership: Membership, nodeId: number): boolean {
  const own = redis.view();
  const other = memory.probes.get(nodeId)?.reply?.sees?.redis;
  if (other === undefined) return true;
  return configuredRole(membership) === 'main'
    ? own.state === 'main' && other.link_up === true
    : own.linkUp === true && other.state === 'main';
}
