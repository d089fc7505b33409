/**
 * Somebody starts a copy of a running virtual machine at another address (docs/safety.md#copies). The copy lives only until its panel has
 * asked who answers at the member's address. It has no clients, and no server calls it.
 */
import { leaveIfCopied } from '@proxpanel/cluster/peers/end-membership';
import { createPanel } from '../panel/start-panel.ts';
import { ask } from './admin.ts';
import { createServer } from './create-world.ts';
import { membershipOf } from './read-membership.ts';
import { undisturbedSinceMs, type Server, type World } from './world.ts';

/** Makes a copy only if the original's panel answers. Otherwise the copy would look like a server that has moved. */
export function copyServer(world: World, original: Server): void {
  const { id, panel, postgres, machine } = original;
  if (machine.state !== 'running' || panel?.process.state !== 'running' || panel.context.memory.isListOld) return;
  const file = panel.context.nodeFile.get();
  if (file.membership?.is_active !== true) return;
  const made = createServer(world, { id, drift: 0, file, first: postgres.end });
  const copy: Server = {
    ...made,
    endedClusters: original.endedClusters,
    isDiverged: original.isDiverged,
    name: 'copy',
    address: `10.0.1.${String(id)}`,
  };
  for (const [operationId, text] of original.disk.operations) copy.disk.operations.set(operationId, text);
  copy.postgres.isInRecovery = postgres.isInRecovery;
  copy.postgres.syncNodeIds = postgres.syncNodeIds;
  copy.panel = createPanel(world, copy).panel;
  const beganMs = world.time.nowMs;
  ask(world, copy, 'its start', async (context) => {
    await context.database.look();
    const isFound = await leaveIfCopied(context);
    // A late message or a new secret may hide the original. So only a calm world can demand that it is found.
    const mustBeFound = world.config.isCalm && undisturbedSinceMs(world, original) < beganMs;
    if ((isFound || mustBeFound) && !isHarmless(copy, context.nodeFile.get().server_id !== file.server_id)) {
      world.violation ??= `A copy of ${original.name} is still a member, takes writes, or has the id of its original.`;
    }
  });
}

function isHarmless(copy: Server, hasNewId: boolean): boolean {
  return hasNewId && membershipOf(copy) === null && copy.postgres.state !== 'writable';
}
