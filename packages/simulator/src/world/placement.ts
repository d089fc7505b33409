/** An admin says which server should be main, and when (docs/failover.md#planning-the-main-role). */
import { changePlacement } from '@proxpanel/cluster/switchover/placement/change-placement';
import type { PlacementPatch } from '@proxpanel/contracts/cluster/placement';
import type { PlacementFault } from '../schedule/placement-fault.ts';
import { ADMIN, ask, mainOf } from './admin.ts';
import { nodeIdOf } from './read-membership.ts';
import { serverOf, type World } from './world.ts';

export function changePlacementOnMain(world: World, fault: PlacementFault): void {
  const main = mainOf(world);
  if (main === undefined) return;
  const { preferredNodeIds, schedules, cancelledOn } = world.placementRequests;
  const nodeId = nodeIdOf(serverOf(world, fault.to));
  const wallMs = Math.floor(main.machine.wallMs()) + fault.afterMs;
  const patches: Record<PlacementFault['choice'], PlacementPatch> = {
    prefer: { preferred_node_id: nodeId, healthy_for_ms: fault.afterMs },
    schedule: { scheduled: { node_id: nodeId, at: new Date(wallMs).toISOString() } },
    never_promote: { auto_promote: { node_id: nodeId, allowed: false } },
    cancel: { preferred_node_id: null, scheduled: null },
  };
  // A request that fails may have reached the disk.
  if (fault.choice === 'prefer') preferredNodeIds.add(nodeId);
  if (fault.choice === 'schedule') schedules.push({ nodeId, wallMs });
  cancelledOn.clear();
  const requests = (): number => preferredNodeIds.size + schedules.length;
  const before = requests();
  ask(world, main, 'a change of the placement', async (context) => {
    await changePlacement(context, patches[fault.choice], ADMIN);
    if (fault.choice === 'cancel' && requests() === before) cancelledOn.add(main.id);
    else if (fault.choice !== 'never_promote') cancelledOn.clear();
  });
}
