import type { Sentence } from '@proxpanel/contracts/messages/say';
import { readHealth } from '../status/status-verdict.ts';
import { reconcilePlacement } from '../switchover/placement/reconcile-placement.ts';
import type { ClusterContext } from './cluster-context.ts';
import { ignoringFaults } from './cluster-loops.ts';
import { createTicker, type Service } from './service.ts';

const INTERVAL_MS = 5_000;

export function createPlacementLoop(context: ClusterContext, isRebootPending: () => boolean): Service {
  const faultOf = (nodeId: number): Sentence | null =>
    readHealth(context).conditions?.find(
      ({ node_id: id, severity, code }) => id === nodeId && (severity === 'critical' || code === 'not_ready'),
    ) ?? null;
  return createTicker(context, {
    name: 'placement',
    intervalMs: () => Math.min(INTERVAL_MS, context.nodeFile.get().membership?.settings.probe_interval_ms ?? Infinity),
    tick: () => {
      context.memory.placement.isRebootPending = isRebootPending();
      return ignoringFaults(context, () => reconcilePlacement(context, faultOf));
    },
  });
}
