/**
 * Makes the members exchange their state right after a change (docs/architecture.md#state-exchange). It only brings the regular
 * probe and heartbeat forward, so a lost notification costs time and nothing else.
 */
import { Fault } from '@proxpanel/contracts/fault';
import { isSettling } from '../peers/settling.ts';
import type { Membership } from '../ports/node-file.ts';
import { waitAtMost } from '../ports/shared/wait-at-most.ts';
import { otherPeers, targetOf } from '../state/membership.ts';
import { bootMs, contactWith } from '../state/peer-contact.ts';
import type { ClusterContext } from './cluster-context.ts';
import type { Task } from './service.ts';
import { stateDigest } from './state-digest.ts';

/** A member that does not answer must not delay the next tick. */
const NOTIFY_WAIT_MS = 500;
const NOTIFY_TIMEOUT_MS = 3_000;
const SETTLING_PROBE_MS = 1_000;

/** @param exchange starts a probe and a heartbeat. */
export function createExchangeTask(context: ClusterContext, exchange: () => void): Task {
  const { memory } = context;
  // null outside a cluster. So a disbanding is a change, and a restart after it is none.
  let lastDigest: string | null = null;
  return {
    async tick(signal) {
      const { membership } = context.nodeFile.get();
      if (membership === null || memory.isListOld) return;
      // Also during an operation: the new main may need the old one's heartbeat, with its address, before that one can follow.
      if (memory.hasPeerChanged) exchange();
      memory.hasPeerChanged = false;
      // More calls during a switchover would lengthen the pause of writes.
      if (context.lock.running() !== null) return;
      const digest = membership.is_active ? stateDigest(context, membership) : null;
      const hasChanged = digest !== lastDigest;
      lastDigest = digest;
      if (awaitsNews(context, membership) || hasChanged) exchange();
      if (hasChanged) await waitAtMost(context.clock, NOTIFY_WAIT_MS, notifyPeers(context, membership, signal));
    },
  };
}

/** Returns whether the last probe of a member is outdated. An older panel sends no notification that would say so. */
function awaitsNews(context: ClusterContext, membership: Membership): boolean {
  const { heartbeats, probes } = context.memory;
  return otherPeers(membership).some(({ node_id: nodeId }) => {
    const isBack = (heartbeats.get(nodeId)?.atWallMs ?? 0) > (probes.get(nodeId)?.lastFailedAtMs ?? Infinity);
    const ageMs = bootMs(context) - (contactWith(context, nodeId).probedMs ?? 0);
    const probe = probes.get(nodeId);
    const isWaitingMain =
      nodeId === membership.main_node_id &&
      probe?.lastFailedAtMs === null &&
      probe.reply?.database_state === 'recovery';
    return ((isWaitingMain || isSettling(context, membership, nodeId)) && ageMs >= SETTLING_PROBE_MS) || isBack;
  });
}

async function notifyPeers(context: ClusterContext, membership: Membership, signal: AbortSignal): Promise<void> {
  const options = { timeoutMs: NOTIFY_TIMEOUT_MS, signal };
  await Promise.all(
    otherPeers(membership).map((peer) =>
      context.peers.call('noteChange', targetOf(membership, peer), undefined, options).catch((error: unknown) => {
        // The member is away, or its older panel does not know this route.
        if (!(error instanceof Fault)) throw error;
      }),
    ),
  );
}
