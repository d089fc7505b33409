/** Checks each main that goes on without its synchronous standby (docs/safety.md#durability). */
import { configuredRole } from '@proxpanel/cluster/state/membership';
import { readDurability } from '@proxpanel/cluster/status/status-failover';
import { membershipOf, nodeIdOf } from './world/read-membership.ts';
import { serverOf, undisturbedSinceMs, type Server, type World } from './world/world.ts';

/** Main decides by what it has seen a moment before. So the standby must have been well for this time. */
const WELL_FOR_MS = 5_000;

/** Called when a panel asks the arbiter to record `async`. Without an admin, main must not do that while its standby keeps up. */
export function checkEndOfSync(world: World, main: Server): void {
  const { postgres } = main;
  const record = world.arbiter?.view.durability.record;
  const membership = membershipOf(main);
  if (record?.state !== 'sync' || membership?.settings.durability !== 'sync') return;
  // After the arbiter has lost data, main replaces the old record, and its commits go on waiting (docs/safety.md#lease).
  if (main.panel?.context.memory.arbiter.isRecordOld === true) return;
  const standby = record.nodeIds
    .filter((nodeId) => postgres.syncNodeIds.includes(nodeId))
    .map((nodeId) => serverOf(world, nodeId))
    .find((other) => {
      const isConnected = other.postgres.inFlight !== null && other.postgres.receiver?.fromNodeId === main.id;
      const keepsUpSinceMs = postgres.standbys.get(nodeIdOf(other))?.keepsUpSinceMs ?? Infinity;
      const wellSinceMs = Math.max(keepsUpSinceMs, postgres.promotedMs, undisturbedSinceMs(world, main, other));
      return isConnected && world.time.nowMs - wellSinceMs > WELL_FOR_MS;
    });
  if (standby === undefined) return;
  world.violation ??= `${main.name} goes on without a synchronous standby, although ${standby.name} keeps up.`;
}

/** While the checkpointer has not read the standbys' names, neither node.json nor main's page may say `sync`. */
export function checkClaimOfSync(world: World, main: Server): void {
  const { postgres, panel } = main;
  if (postgres.checkpointer.commitsWait || postgres.syncNodeIds.length === 0) return;
  const membership = membershipOf(main);
  if (membership === null || panel === null || configuredRole(membership) !== 'main') return;
  if (membership.durability?.state === 'sync' || readDurability(panel.context, membership).state === 'sync')
    world.violation ??= `${main.name} says "sync", although its commits wait for no standby.`;
}
