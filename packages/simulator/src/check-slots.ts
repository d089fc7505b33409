/** Main gives up an absent member's WAL before its disk is full, and not long before (docs/safety.md#absent-members). */
import { configuredRole } from '@proxpanel/cluster/state/membership';
import { isWorking } from './check-fence.ts';
import { membershipOf } from './world/read-membership.ts';
import type { Server, World } from './world/world.ts';

/** The least reserve. The slots then keep far more than is left. */
const SHORT_BYTES = 256_000_000;
/** More than the reserve of a small disk, and the WAL of 30 s. */
const PLENTY_BYTES = 650_000_000;
/** One round of the loop, and the pauses of a busy panel. */
const RELEASE_WITHIN_MS = 15_000;

/** Called before the panel releases a slot. */
export function checkRelease(world: World, { name, postgres: { walDisk } }: Server, slot: string): void {
  const keepsWal = (walDisk.restartLsn(slot) ?? -1) >= walDisk.oldestLsn && !walDisk.isActive(slot);
  if (keepsWal && walDisk.usage().freeBytes > PLENTY_BYTES) {
    world.violation ??= `${name} releases the slot ${slot}, although its disk has enough space.`;
  }
}

/** Called many times a second. */
export function watchWalDisk(world: World, server: Server): void {
  const { nowMs } = world.time;
  server.postgres.walDisk.advance();
  if (!mustRelease(world, server)) server.mustReleaseSinceMs = nowMs;
  if (nowMs - server.mustReleaseSinceMs > RELEASE_WITHIN_MS) {
    world.violation ??= `${server.name} lets the WAL of an absent member fill its disk.`;
  }
}

function mustRelease(world: World, server: Server): boolean {
  const { walDisk, slots, end, state } = server.postgres;
  if (walDisk.usage().freeBytes >= SHORT_BYTES || state !== 'writable') return false;
  if (configuredRole(membershipOf(server)) !== 'main') return false;
  if (!isWorking(world, server) || server.panel?.context.lock.running() !== null) return false;
  // A standby that is connected keeps its slot, however far it is behind.
  return [...slots].every(
    (name) => !walDisk.isActive(name) || end.lsn - (walDisk.restartLsn(name) ?? 0) < SHORT_BYTES / 2,
  );
}
