/** How a secondary learns that its cluster has ended (docs/safety.md#end-of-a-membership). */
import { Fault } from '@proxpanel/contracts/fault';
import { inTurn, say } from '@proxpanel/contracts/messages/say';
import type { Membership } from '../ports/node-file.ts';
import { withDisbandedCluster } from '../state/begin-and-end.ts';
import type { PeersContext } from './context.ts';

/**
 * Returns whether the row in `cluster_config` says that the cluster was disbanded. This server reads the row in its own copy
 * of main's database. Main may already belong to another cluster with another secret, and refuse this server's heartbeats.
 * Then only this row still shows that the old cluster has ended (docs/joining.md#leaving).
 */
export async function isDisbandedByRow(context: PeersContext, membership: Membership): Promise<boolean> {
  if (context.database.view().state !== 'recovery') return false;
  try {
    const config = await context.rows.readConfig();
    if (config === null) return false;
    // The row may name another cluster. If the clone is finished, this row came from main by replication. Then an admin has
    // disbanded this cluster on main, and has set up a new one there. Before the clone is finished, the row is an old one of
    // this server itself, and says nothing about main.
    const cloned = context.nodeFile.get().join_script?.finished === true;
    return config.cluster_id === membership.cluster_id ? !config.is_active : cloned;
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    return false;
  }
}

export async function markDisbanded(context: PeersContext): Promise<void> {
  const sentence = inTurn(
    say('The cluster was disbanded.'),
    say('This server still copies the former main, and takes no writes. Press Leave Cluster to end this.'),
  );
  await context.nodeFile.update((file) => withDisbandedCluster(file, context.clock.nowMs(), sentence));
}
