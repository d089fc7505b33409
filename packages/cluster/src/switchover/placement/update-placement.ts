/** How the placement follows the cluster (docs/failover.md#when-the-role-returns). */
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { SHUTDOWN_REASON, type Placement } from '@proxpanel/contracts/cluster/placement';

export type Move = Pick<Operation, 'kind' | 'reason' | 'from_node_id' | 'started_at'>;

/** The reasons that packaging/debian/update.sh gives. An older main would refuse a request with a field for this. */
const UNATTENDED_UPDATE = "Debian's unattended updates";
const MANUAL_UPDATE = /^(Update to \d\S*|Debian's updates)$/;
const REPEATED_WITHIN_MS = 3_600_000;

/** @param move what made the new main. null: it was promoted outside the panel. */
export function afterMove(placement: Placement, move: Move | null): Placement {
  const next = {
    ...placement,
    return_node_id: returnAfter(placement, move),
    scheduled: null,
    attempt: null,
    failure: null,
  };
  if (move?.reason === SHUTDOWN_REASON && move.from_node_id !== null)
    return { ...next, shutdown: { at: move.started_at, node_id: move.from_node_id, is_away: true } };
  return placement.shutdown === undefined ? next : { ...next, shutdown: { ...placement.shutdown, is_away: false } };
}

function returnAfter(placement: Placement, move: Move | null): number | null {
  if (move === null) return null;
  const home = placement.preferred_node_id ?? placement.return_node_id;
  if (move.kind !== 'switchover' || MANUAL_UPDATE.test(move.reason ?? '')) return home;
  const returns =
    move.reason === UNATTENDED_UPDATE || (move.reason === SHUTDOWN_REASON && !isRepeated(placement, move));
  return returns ? (home ?? move.from_node_id) : null;
}

/** Somebody is working on the servers, or one keeps rebooting. */
function isRepeated({ shutdown }: Placement, { started_at: at }: Move): boolean {
  return shutdown !== undefined && Math.abs(Date.parse(at) - Date.parse(shutdown.at)) < REPEATED_WITHIN_MS;
}

/** Drops servers that have left, and a return that is done or forbidden. */
export function forMembers(placement: Placement, nodeIds: readonly number[], mainNodeId: number): Placement {
  const { scheduled, return_node_id: due, manual_only_node_ids: manual } = placement;
  return {
    ...placement,
    preferred_node_id: nodeIds.find((id) => id === placement.preferred_node_id) ?? null,
    return_node_id: nodeIds.find((id) => id === due && id !== mainNodeId && !manual.includes(id)) ?? null,
    manual_only_node_ids: manual.filter((id) => nodeIds.includes(id)),
    scheduled: scheduled !== null && nodeIds.includes(scheduled.node_id) ? scheduled : null,
  };
}
