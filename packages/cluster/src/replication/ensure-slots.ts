/**
 * Keeps replication slots where they are needed, and drops all others. A slot that nobody reads keeps WAL for ever
 * (docs/safety.md#slots).
 */
import type { ReplicationContext } from './context.ts';
import { isAttached, isOwnSlot, otherPeers, peerById, slotNameOf } from '../state/membership.ts';
import type { Membership } from '../ports/node-file.ts';
import { receiverStreams } from '../observing/observe-replication.ts';
import { bootMs } from '../state/peer-contact.ts';

/**
 * How long an unused slot stays. In a role change, the candidate makes slots for the other members before main's writes
 * are stopped. The time from then until the grant (main's permission to be promoted) is shorter than this limit.
 */
const GRACE_MS = 120_000;

type SlotKeeping = Pick<ReplicationContext, 'clock' | 'lock' | 'memory' | 'replication'>;

/** On main: makes a slot for every other member. So a member finds its slot when it comes back, or after a rejoin. */
export async function ensureSlotsOfMembers(context: ReplicationContext, membership: Membership): Promise<void> {
  const { slots } = await context.replication.positions();
  const known = new Set(slots.map((slot) => slot.name));
  for (const peer of otherPeers(membership)) {
    const name = slotNameOf(peer.node_id);
    // A removal drops the slot before it locks the member's logins. A new slot would replicate that lock to the member.
    if (context.lock.running() !== null) return;
    if (known.has(name) || !isMember(context, peer.node_id)) continue;
    await trackChange(context, context.replication.createSlot(name));
    // The member may have gone meanwhile, and nobody else would drop this slot.
    if (!isMember(context, peer.node_id)) await context.replication.dropSlot(name);
  }
}

/** Lets an operation wait for this call before it does the opposite. */
function trackChange({ memory }: SlotKeeping, change: Promise<void>): Promise<void> {
  // The caller reports a failure; the operation only needs the call to have ended.
  memory.slotChange = change.catch(() => undefined);
  return change;
}

function isMember(context: ReplicationContext, nodeId: number): boolean {
  const { membership } = context.nodeFile.get();
  return membership !== null && peerById(membership, nodeId) !== null;
}

/**
 * On the candidate: makes a slot for every other member, while main still takes writes. A slot may still exist from a time
 * when this server was main. This function then keeps that slot, and restarts its idle time. Without this restart,
 * `dropIdleSlots` could drop the slot a moment later, and this server would keep no WAL for the old main.
 */
export async function makeSlotsOfOthers(context: SlotKeeping, membership: Membership): Promise<void> {
  const names = otherPeers(membership).map((peer) => slotNameOf(peer.node_id));
  for (const name of names) context.memory.idleSlots.set(name, bootMs(context));
  await context.memory.slotChange;
  for (const name of names) await context.replication.createSlot(name);
}

/**
 * On a secondary: drops the slots that it kept as main, or made as a candidate and never used. Drops nothing while this
 * server does not follow main (fenced or diverged), because it may become main again. Drops nothing while a role change
 * runs.
 */
export async function dropIdleSlots(context: SlotKeeping, membership: Membership): Promise<void> {
  const { memory } = context;
  const isOpen = ['shutting', 'asked', 'granted'].includes(membership.handover?.state ?? '');
  if (!isAttached(membership) || isOpen || !receiverStreams(memory.positions)) return;
  const { slots } = await context.replication.positions();
  const idle = slots.filter((slot) => isOwnSlot(slot.name) && !slot.active);
  for (const name of memory.idleSlots.keys()) {
    if (!idle.some((slot) => slot.name === name)) memory.idleSlots.delete(name);
  }
  const nowMs = bootMs(context);
  for (const { name } of idle) {
    const sinceMs = memory.idleSlots.get(name) ?? nowMs;
    memory.idleSlots.set(name, sinceMs);
    if (nowMs - sinceMs < GRACE_MS || context.lock.running() !== null) continue;
    memory.idleSlots.delete(name);
    await trackChange(context, context.replication.dropSlot(name));
  }
}

/**
 * Called when this server attaches to a main. All its slots are older than that, so `dropIdleSlots` may drop them at once.
 */
export async function markSlotsOfFormerReign(context: SlotKeeping): Promise<void> {
  const { slots } = await context.replication.positions();
  for (const { name } of slots) if (isOwnSlot(name)) context.memory.idleSlots.set(name, -Infinity);
}
