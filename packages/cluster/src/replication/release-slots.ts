/** On main: gives up the WAL of absent members before it fills the disk (docs/safety.md#absent-members). */
import { slotsToRelease } from '@proxpanel/failover/replication/release-slots';
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import { configuredRole, otherPeers, slotNameOf } from '../state/membership.ts';
import { bootMs } from '../state/peer-contact.ts';
import { recordEvent } from '../state/record-event.ts';
import type { ReplicationContext } from './context.ts';

/** The time until the next measurement of the disk, and for a checkpoint. */
const BURST_MS = 30_000;

/** Call it directly after the disks were measured. Changes neither durability nor any setting. */
export async function releaseSlotsOfAbsent(context: ReplicationContext): Promise<void> {
  const { memory, replication } = context;
  const { membership } = context.nodeFile.get();
  if (membership === null || configuredRole(membership) !== 'main') {
    memory.releasedSlots = [];
    return;
  }
  if (context.database.view().state !== 'writable' || context.lock.running() !== null) return;
  const members = new Map(otherPeers(membership).map((peer) => [slotNameOf(peer.node_id), peer]));
  const { slots } = await replication.positions();
  const absent = slots.filter(({ name, active }) => members.has(name) && !active);
  if (absent.length === 0) {
    memory.releasedSlots = [];
    return;
  }
  const retention = await replication.walRetention();
  // A member that returns too late moves its slot back to WAL that is gone. The slot would keep all new WAL in vain.
  const lost = absent.filter(({ restartLsn }) => restartLsn === null || restartLsn < retention.oldestLsn);
  for (const { name } of lost) await replication.releaseSlot(name);
  memory.releasedSlots = lost.map(({ name }) => name);
  const disk = memory.disks.find(({ name }) => name === 'wal');
  if (disk === undefined) return;
  const keeping = slots.flatMap((slot) => {
    const { name, restartLsn } = slot;
    return restartLsn === null || lost.includes(slot) ? [] : [{ name, restartLsn, isAbsent: absent.includes(slot) }];
  });
  for (const name of slotsToRelease({ ...retention, disk, burstBytes: recentWalBytes(context), slots: keeping })) {
    const peer = members.get(name);
    // If the oldest slot stays, the release of the others frees nothing.
    if (peer === undefined || !(await replication.releaseSlot(name))) return;
    memory.releasedSlots = [...memory.releasedSlots, name];
    await recordEvent(context, {
      // A type that older panels can read.
      type: 'node_offline',
      actor: 'system',
      severity: 'critical',
      nodeId: peer.node_id,
      message: inTurn(say("Main's disk was nearly full."), sayReleased(peer.display_name)),
      details: { released_slot: name, free_bytes: disk.freeBytes },
    });
    // PostgreSQL removes WAL only at a checkpoint.
    await replication.checkpoint();
  }
}

export function sayReleased(name: string): Sentence {
  return say(
    'Main no longer keeps WAL for "{name}". When it is back, press Rejoin there to copy main again. If its panel is older, update it first.',
    { name },
  );
}

function recentWalBytes(context: ReplicationContext): number {
  const recent = context.memory.lsnHistory.filter(({ atMs }) => bootMs(context) - atMs <= BURST_MS);
  return Number((recent.at(-1)?.lsn ?? 0n) - (recent[0]?.lsn ?? 0n));
}
