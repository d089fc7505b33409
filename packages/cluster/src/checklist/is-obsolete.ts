import type { Checklist } from '@proxpanel/contracts/cluster/checklist';
import type { ChecklistContext } from './context.ts';

/**
 * Returns whether another server has become main since the list's failover. Its tasks would then send DNS and routers to the
 * wrong server. A restart of the same main is a promotion too, but changes nothing.
 */
export async function isObsolete(context: ChecklistContext, list: Checklist): Promise<boolean> {
  const { to_node_id: nodeId } = list.takeover;
  if (context.nodeFile.get().membership?.main_node_id !== nodeId) return true;
  const promotions = await context.rows.listPromotions();
  const own = promotions.find(({ promotion_id: id }) => id === list.promotion_id);
  return own === undefined || promotions.some((each) => each.timeline > own.timeline && each.node_id !== nodeId);
}
