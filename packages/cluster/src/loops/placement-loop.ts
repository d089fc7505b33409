import type { Sentence } from '@proxpanel/contracts/messages/say';
import { faultIn } from '../status/hand-over-outlook.ts';
import { readHealth } from '../status/status-verdict.ts';
import { reconcilePlacement } from '../switchover/placement/reconcile-placement.ts';
import type { ClusterContext } from './cluster-context.ts';

export function checkPlacement(context: ClusterContext): Promise<void> {
  const { memory, own, host } = context;
  memory.placement.isRebootPending = own.installation.installed_by === 'debian' && host.isRebootPending();
  return reconcilePlacement(context, (nodeId) => faultOf(context, nodeId));
}

export function faultOf(context: ClusterContext, nodeId: number): Sentence | null {
  return faultIn(readHealth(context).conditions, nodeId);
}
