/** Whether main's replies wait for a secondary, and for which one (docs/safety.md#confirmed-writes). */
import type { Membership } from '../ports/node-file.ts';
import type { FlushPositions } from '../ports/postgres-ports.ts';
import { applicationNameOf, configuredRole, otherPeers } from '../state/membership.ts';

/** With `sync`, PostgreSQL's commit waits instead. */
export function needsCopy(membership: Membership | null): membership is Membership {
  if (membership?.is_active !== true || membership.settings.durability === 'sync') return false;
  return configuredRole(membership) === 'secondary' || otherPeers(membership).length > 0;
}

/**
 * Returns how far a streaming member has flushed main's WAL. A member that only an admin may promote counts only if no other
 * streams, because a failover would not go to it. null: no member streams.
 */
export function copiedLsn(membership: Membership, senders: FlushPositions['senders']): bigint | null {
  const streaming = otherPeers(membership).flatMap(({ node_id: nodeId }) => {
    const isManual = membership.placement?.manual_only_node_ids.includes(nodeId) === true;
    return senders
      .filter(({ applicationName, state }) => applicationName === applicationNameOf(nodeId) && state === 'streaming')
      .map(({ flushLsn }) => ({ lsn: flushLsn ?? 0n, isManual }));
  });
  const automatic = streaming.filter(({ isManual }) => !isManual);
  const lsns = (automatic.length > 0 ? automatic : streaming).map(({ lsn }) => lsn);
  return lsns.length === 0 ? null : lsns.reduce((highest, lsn) => (lsn > highest ? lsn : highest));
}
