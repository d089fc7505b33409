import { answerPeerStatus } from '../peers/answer-peer-status.ts';
import type { Membership } from '../ports/node-file.ts';
import { isAutoRejoining } from '../replication/auto-rejoin.ts';
import { isScriptUnderway } from '../state/script-progress.ts';
import type { ClusterContext } from './cluster-context.ts';

/**
 * Returns a text that changes when other members should hear of it at once. Leave out whatever moves all the time: positions,
 * ages, and sentences that contain them.
 */
export function stateDigest(context: ClusterContext, membership: Membership): string {
  const { memory, nodeFile } = context;
  const { join_script: script } = nodeFile.get();
  const status = answerPeerStatus(context);
  return JSON.stringify([
    membership.cluster_id,
    membership.settings,
    membership.peers,
    membership.placement,
    memory.placement.isRebootPending,
    status.term,
    status.main_node_id,
    status.database_state,
    status.gate_open,
    status.standing,
    status.is_staying_up,
    status.confirmed_writes_safe,
    status.hold,
    status.last_failover,
    status.blocks?.automatic.map(({ code }) => code),
    status.sees?.redis,
    status.isolation,
    [status.headline?.code, status.headline?.level, status.headline?.node_id, status.headline?.subject],
    status.missing_rows,
    // Main shows the old main's headline, which repeats this count.
    status.headline?.params['missing_rows'],
    status.followed_lists ?? [],
    // A removed server notices only that main refuses its probes. The heartbeat that follows tells it why.
    status.sees?.members.map(({ node_id: id, wal }) => [wal, memory.probes.get(id)?.lastFailedAtMs === null]),
    status.receiver_error !== undefined,
    status.recovery_settings,
    status.damage,
    status.foreign_slots?.map(({ name }) => name),
    { ...status.parity, switchover_obstacle: status.parity?.switchover_obstacle !== undefined },
    script !== null && isScriptUnderway(script),
    isAutoRejoining(context),
    memory.resources.subscriberCount,
  ]);
}
