import type { Brief } from '@proxpanel/contracts/cluster/notification-ledger';
import { inTurn, type Sentence } from '@proxpanel/contracts/messages/say';

/** Returns the field `brief` with more details. Nothing, if an older panel has reported the condition. */
export function extendBrief(brief: Brief | undefined, details: Sentence | null, nodeId?: number): { brief?: Brief } {
  if (brief === undefined) return {};
  return { brief: { ...brief, text: inTurn(brief.text, details), ...(nodeId !== undefined && { node_id: nodeId }) } };
}
