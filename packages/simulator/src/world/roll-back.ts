/** A virtual machine that somebody sets back to an earlier moment: its disk is old, and its panel and PostgreSQL know nothing newer. */
import { hasRecord } from '../postgres/wal.ts';
import { boot, cutPower } from './power.ts';
import { membershipOf, nodeIdOf } from './read-membership.ts';
import type { Server, World } from './world.ts';

/** So much may be missing because a record never got its end (docs/safety.md#fresh). */
const HALF_RECORD_BYTES = 32 * 1024;

/** Takes a snapshot of this server now, and sets it back to it after this time. */
export function setBack(world: World, server: Server, afterMs: number): void {
  // It would start writable on its old timeline, and write other records there (docs/safety.md#fail-safe).
  if (!server.postgres.standbySignal || membershipOf(server)?.awaits_copy !== false) return;
  const putBack = takeSnapshot(world, server);
  const secrets = secretsOf(server);
  const { timeline } = server.postgres.end;
  const wasMember = isMember(server);
  world.time.after(afterMs, () => {
    // If it loses its own promotion and is promoted again, PostgreSQL of its followers cannot tell the two timelines apart.
    if (server.postgres.end.timeline !== timeline) return;
    // With an old secret it would have to join again.
    if (server.machine.state === 'off' || secretsOf(server) !== secrets) return;
    // This server would forget that it has left. But main has removed it, and writes without a lease (docs/safety.md#leavers).
    if (wasMember && !isMember(server)) return;
    cutPower(world, server, 0);
    putBack();
    boot(world, server);
  });
}

function isMember(server: Server): boolean {
  return membershipOf(server)?.is_active === true;
}

/** Main begins to use the next secret as soon as this server has it. */
function secretsOf(server: Server): string {
  const membership = membershipOf(server);
  return [membership?.secret, membership?.next_secret].join();
}

/** Keeps what is on this server's disk now. Returns what puts it back. Call that while the machine is off. */
function takeSnapshot(world: World, server: Server): () => void {
  const { disk, postgres, isPromotedByHand, isDiverged } = server;
  const { nodeFile } = disk;
  const operations = [...disk.operations];
  const lists = [...disk.lostRowLists];
  const { end, standbySignal, source, syncNodeIds } = postgres;
  const slots = [...postgres.slots];
  return () => {
    disk.nodeFile = nodeFile;
    disk.operations.clear();
    for (const [id, text] of operations) disk.operations.set(id, text);
    disk.lostRowLists.splice(0, Infinity, ...lists);
    Object.assign(postgres, { end, standbySignal, source, syncNodeIds });
    postgres.slots.clear();
    for (const name of slots) postgres.slots.add(name);
    Object.assign(server, { isPromotedByHand, isDiverged, wasSetBack: true, disturbedMs: world.time.nowMs });
    if (!isLossUnknown(world, server)) return;
    world.forgivenRecord = world.protectedRecord;
    world.protectedRecord = null;
  };
}

/**
 * Returns true if no panel can find out that this server has lost acknowledged writes. Either no other server has them, or main's
 * last record in the arbiter is older than the snapshot.
 */
function isLossUnknown({ protectedRecord: kept, servers, arbiter }: World, server: Server): boolean {
  const { postgres } = server;
  if (kept === null || hasRecord(postgres.end, kept)) return false;
  if (!servers.some((each) => hasRecord(each.postgres.end, kept))) return true;
  const acknowledged = arbiter?.view.end?.acknowledged.find(({ nodeId }) => nodeId === nodeIdOf(server));
  return (
    arbiter !== null && (acknowledged === undefined || acknowledged.lsn <= BigInt(postgres.end.lsn + HALF_RECORD_BYTES))
  );
}
