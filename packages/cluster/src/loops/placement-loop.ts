import { isDeepStrictEqual } from 'node:util';
import type { Condition } from '@proxpanel/contracts/health/conditions';
import type { Sentence } from '@proxpanel/contracts/messages/say';
import { readHealth } from '../status/status-verdict.ts';
import { reconcilePlacement } from '../switchover/placement/reconcile-placement.ts';
import type { ClusterContext } from './cluster-context.ts';
import { ignoringFaults } from './cluster-loops.ts';

export function checkPlacement(context: ClusterContext): Promise<void> {
  const { memory, own, host } = context;
  memory.placement.isRebootPending = own.installation.installed_by === 'debian' && host.isRebootPending();
  return ignoringFaults(context, () => reconcilePlacement(context, (nodeId) => faultOf(context, nodeId)));
}

/** Returns a fault that keeps main from giving its role to this member without an admin. */
export function faultOf(context: ClusterContext, nodeId: number): Sentence | null {
  return readHealth(context).conditions.find((each) => each.node_id === nodeId && holdsBack(each)) ?? null;
}

/** A main serves without its Redis, so that check does not count (docs/safety.md#redis). */
function holdsBack({ severity, code, params: { checks } }: Condition): boolean {
  return severity === 'critical' || (code === 'not_ready' && !isDeepStrictEqual(checks, ['redis']));
}
