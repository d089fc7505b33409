import { defaultPlacement, placementStatusSchema, type PlacementStatus } from '@proxpanel/contracts/cluster/placement';
import type { ComponentFacts } from '@proxpanel/failover/health/component-facts';
import type { Membership } from '../ports/node-file.ts';
import { otherPeers } from '../state/membership.ts';
import type { StatusContext } from './context.ts';

export function readPlacement({ memory }: StatusContext, membership: Membership): PlacementStatus {
  const { placement = defaultPlacement, main_node_id: main, node_id: self } = membership;
  const waiting = main === self ? memory.placement.waiting : memory.probes.get(main)?.reply?.placement_waiting;
  return placementStatusSchema.parse({ ...placement, waiting: waiting ?? null });
}

export function placementFacts({ memory }: StatusContext, membership: Membership | null): ComponentFacts['placement'] {
  if (membership?.placement === undefined || !membership.is_active) return { failure: null, unaware: [] };
  const { failure, manual_only_node_ids: manual } = membership.placement;
  const knows = (id: number): boolean =>
    memory.probes.get(id)?.reply?.placement?.manual_only_node_ids.includes(id) === true;
  const unaware = otherPeers(membership)
    .filter(({ node_id: id }) => manual.includes(id) && id !== membership.main_node_id && !knows(id))
    .map((peer) => ({ nodeId: peer.node_id, name: peer.display_name }));
  return { failure, unaware };
}
