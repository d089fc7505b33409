/** An admin has a server repaired that has left main's history (docs/failover.md#the-old-main-returns). */
import type { ClusterContext } from '@proxpanel/cluster/loops/cluster-context';
import { isWalRemoved } from '@proxpanel/cluster/observing/watch-receiver';
import { compareSides } from '@proxpanel/cluster/replication/lost-rows/compare-sides';
import { findParting } from '@proxpanel/cluster/replication/lost-rows/find-parting';
import { rejoinNode } from '@proxpanel/cluster/replication/rejoin-node';
import { standbySourceOf } from '@proxpanel/cluster/state/membership';
import { Fault } from '@proxpanel/contracts/fault';
import { checkRowsAreKept } from '../panel/lost-rows-ports.ts';
import { copyMain } from '../postgres/copy-main.ts';
import { ask } from './admin.ts';
import { membershipOf, nodeIdOf } from './read-membership.ts';
import type { Server, World } from './world.ts';

/** Returns whether this server has diverged, or needs WAL that main has removed. */
export function needsRepair(server: Server): boolean {
  const lacksWal = server.panel !== null && isWalRemoved(server.panel.context.memory);
  return server.postgres.process === 'up' && (lacksWal || membershipOf(server)?.divergence != null);
}

/** Here the script copies main's whole database. */
export function repair(world: World, server: Server): void {
  ask(world, server, 'a repair', async (context) => {
    if (world.config.isAdminCareful) await rejoinWithList(world, server, context);
    else await rejoinNode(context, { without_list: true });
    const { membership } = context.nodeFile.get();
    // With RUN_SCRIPTS, the panel has begun the script itself.
    if (membership !== null && !context.own.runScripts) copyMain(world, server, standbySourceOf(membership));
  });
}

/** If the panel begins this repair without a question, and the list names no gap, no row may be lost. */
async function rejoinWithList(world: World, server: Server, context: ClusterContext): Promise<void> {
  try {
    await rejoinNode(context, { without_list: false });
    // The page shows what a list lacks, and the admin has to confirm that.
    const list = server.disk.lostRowLists.find(({ node_id: id }) => id === nodeIdOf(server));
    if (list === undefined || list.gaps.length === 0) checkRowsAreKept(world, server);
  } catch (error) {
    if (!(error instanceof Fault) || error.code !== 'CONFIRMATION_NEEDED') throw error;
    await rejoinNode(context, { without_list: true });
  }
}

/** An admin opens the page *Repair* on this server, and asks for the rows of both sides if the page offers that. */
export function compare(world: World, server: Server): void {
  ask(world, server, 'a comparison', async (context) => {
    const before = findParting(context);
    if (before === null) return;
    await compareSides(context);
    const after = findParting(context);
    if (after?.fork_lsn !== before.fork_lsn || after.other_node_id !== before.other_node_id) return;
    if (after.lists.length === 0) world.violation ??= `${server.name} has compared both sides, and shows no list.`;
  });
}
