/** Main begins only those switchovers by itself that an admin has asked for, and forgets none (docs/failover.md#planning-the-main-role). */
import type { Membership } from '@proxpanel/cluster/ports/node-file';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { membershipOf } from './world/read-membership.ts';
import type { Server, World } from './world/world.ts';

const RETURN = 'Return of the main role';
const SCHEDULED = 'Scheduled switchover';
/** A later switchover is not waited for: main's clock has jumped back. */
const SOON_MS = 60_000;

/** Called when an operation begins on this server. */
export function checkPlacedSwitchover(world: World, server: Server, operation: Operation): void {
  const membership = server.panel?.context.nodeFile.get().membership ?? null;
  if (membership?.node_id !== operation.from_node_id || operation.kind !== 'switchover') return;
  if (operation.reason !== RETURN && operation.reason !== SCHEDULED) return;
  const why = whyForbidden(world, server, membership, operation);
  if (why !== null) world.violation ??= `${server.name} begins a switchover by itself, although ${why}.`;
}

function whyForbidden(world: World, server: Server, membership: Membership, operation: Operation): string | null {
  const { preferredNodeIds, schedules, cancelledOn } = world.placementRequests;
  const nodeId = operation.to_node_id ?? 0;
  const nowMs = server.machine.wallMs();
  if (cancelledOn.has(server.id)) return 'an admin has cancelled it';
  if (Date.parse(membership.hold?.until ?? '') > nowMs) return 'automatic failover is paused';
  if (operation.reason === RETURN) {
    if (membership.placement?.manual_only_node_ids.includes(nodeId) === true)
      return 'that server is never promoted automatically';
    return preferredNodeIds.has(nodeId) ? null : 'nobody has preferred that server';
  }
  const index = schedules.findIndex((each) => each.nodeId === nodeId && each.wallMs <= nowMs);
  if (index === -1) return 'none is due';
  schedules.splice(index, 1);
  return null;
}

/** Returns whether this main still owes a switchover, or the report of its failure. */
export function owesSwitchover(main: Server): boolean {
  const { placement } = membershipOf(main) ?? {};
  if (placement === undefined) return false;
  const { scheduled, attempt, failure, return_node_id: returnId } = placement;
  if (scheduled !== null) return Date.parse(scheduled.at) < main.machine.wallMs() + SOON_MS;
  // After a shutdown, the default healthy time is longer than a run.
  const isSoon = placement.healthy_for_ms < SOON_MS;
  return attempt?.is_open === true || (returnId !== null && failure === null && isSoon);
}
