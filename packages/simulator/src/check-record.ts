/** Checks that a panel could continue its operation after a crash (docs/safety.md#promotion). */
import type { NodeFile } from '@proxpanel/cluster/ports/node-file';
import type { Server, World } from './world/world.ts';

/**
 * Called when node.json has changed. If it says that main hands over, the record of this operation must be on the disk already.
 * Otherwise a crash leaves a shut main, and no steps to continue or to roll back.
 */
export function checkRecord(world: World, server: Server, { membership }: NodeFile): void {
  const handover = membership?.handover;
  if (handover?.side !== 'main' || server.disk.operations.has(handover.operation_id)) return;
  world.violation ??= `${server.name} begins to hand over, although the record of this operation is not on its disk.`;
}
