import type { Checklist } from '@proxpanel/contracts/cluster/checklist';
import type { ChecklistContext } from './context.ts';

/**
 * Returns whether another server has become main since the list's failover. Its tasks would then send DNS and routers to the
 * wrong server. A restart of the same main is a promotion too, but changes nothing. After going back, the history lacks the other
 * server's promotion, and only the skipped term shows it.
 */
export async function isObsolete(context: ChecklistContext, list: Checklist): Promise<boolean> {
  const { to_node_id: nodeId } = list.takeover;
  if (context.nodeFile.get().membership?.main_node_id !== nodeId) return true;
  const promotions = await context.rows.listPromotions();
  const own = promotions.find(({ promotion_id: id }) => id === list.promotion_id);
  if (own === undefined) return true;
  const later = promotions.filter((each) => each.timeline > own.timeline);
  const terms = new Set([own, ...later].map(({ term }) => term));
  return later.some((each) => each.node_id !== nodeId || (each.term > own.term && !terms.has(each.term - 1)));
}
