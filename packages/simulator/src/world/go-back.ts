/** An admin decides that the diverged old main stays (docs/failover.md#going-back). */
import type { ClusterContext } from '@proxpanel/cluster/loops/cluster-context';
import { findParting } from '@proxpanel/cluster/replication/lost-rows/find-parting';
import { goBack } from '@proxpanel/cluster/switchover/go-back/go-back';
import { Fault } from '@proxpanel/contracts/fault';
import { ADMIN } from './admin.ts';

const LOOK_MS = 500;
/** So often the admin looks for the old main's list, and tries again after a refusal. */
const LOOKS = 20;

export async function goBackWhenOffered(context: ClusterContext): Promise<void> {
  for (let looks = 1; looks <= LOOKS; looks += 1) {
    const parting = findParting(context);
    const list = parting?.lists.find(({ node_id: id }) => id === parting.other_node_id);
    try {
      if (list !== undefined) return void (await goBack(context, list.id, { confirm: list.node_name }, ADMIN));
    } catch (error) {
      if (!(error instanceof Fault) || looks === LOOKS) throw error;
    }
    await context.clock.sleep(LOOK_MS, context.ending);
  }
}
