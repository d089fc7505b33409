/**
 * Keeps in node.json how far main has written its WAL, as far as this secondary knows (docs/safety.md#fresh). After a power
 * cut of both servers, the secondary uses this record to decide whether it may take over. It writes rarely, because each
 * write waits for the disk (fsync).
 */
import { formatLsn, parseLsn } from '@proxpanel/failover/replication/lsn';
import {
  endToSave,
  markUndated,
  noteAbsence,
  restoreEnd,
  unknownEnd,
} from '@proxpanel/failover/replication/end-of-wal';
import type { BootMs } from '../ports/clocks.ts';
import type { ObservingContext } from './context.ts';
import { configuredRole } from '../state/membership.ts';
import type { KeptEnd } from '../ports/node-file.ts';
import { mainsEndOf, reignsOf } from './note-mains-end.ts';
import { bootMs } from '../state/peer-contact.ts';
import { changeMembership } from '../state/change-membership.ts';
import { withMainsEnd } from '../state/saved-facts.ts';

/**
 * Writes to node.json how far main has written its WAL, as far as this secondary knows. Returns false if there was nothing
 * to write.
 *
 * @param isOrderly true: this panel was told to end, and ends now. So the next absence of this server does not begin with a
 * crash or a power cut.
 * @throws Fault HOST_FAULT when node.json cannot be written.
 */
export async function saveMainsEnd(context: ObservingContext, isOrderly = false): Promise<boolean> {
  const { memory, nodeFile, clock } = context;
  if (configuredRole(nodeFile.get().membership) !== 'secondary') return false;
  const end = mainsEndOf(context);
  // When the machine shuts down, PostgreSQL may end before this panel. Then use the last known position of PostgreSQL.
  const heldLsn = memory.positions?.receiveLsn ?? memory.ownEnd?.lsn ?? 0n;
  const kept = end === null ? null : endToSave(end, heldLsn);
  if (kept === null) return false;
  const { reign, lsn, behindMs, unheardMs } = kept;
  const { view, kept: before, seenEnd } = memory.arbiter;
  const arbiter = seenEnd?.isTrue === false ? before : (view ?? before);
  const mainsEnd: KeptEnd = {
    reign,
    lsn: formatLsn(lsn),
    behind_ms: behindMs,
    unheard_ms: unheardMs,
    at: new Date(clock.nowMs()).toISOString(),
    boot: { boot_id: clock.bootId(), boot_ms: bootMs(context) },
    arbiter: arbiter === null ? null : { arbiter_id: arbiter.arbiterId, revision: arbiter.revision },
    orderly: isOrderly,
  };
  await changeMembership(context, (now) => withMainsEnd(now, mainsEnd));
  return true;
}

/**
 * Restores from node.json what this server knew about main's WAL. Called once, when the panel starts. Since the last save,
 * main may have written more, and this server does not know it. So this time counts as an absence, until this server gets a
 * new position from main.
 */
export function restoreMainsEnd(context: ObservingContext): void {
  const { membership } = context.nodeFile.get();
  if (membership === null) return;
  const { mains_end: kept, lease } = membership;
  if (configuredRole(membership) !== 'secondary') {
    if (lease?.arbiter_id !== undefined) context.memory.arbiter.kept = { arbiterId: lease.arbiter_id, revision: 0 };
    return;
  }
  const endedMs = bootMs(context);
  if (kept === null) {
    // An older version of the panel saved nothing, or this panel ended before its first save. So nobody knows for how long
    // this server was away.
    const absence = { forMs: null, wasOrderly: false, endedMs };
    context.memory.mainsEnd = unknownEnd(reignsOf(membership), absence);
    return;
  }
  const absence = { forMs: awayMs(context, kept), wasOrderly: kept.orderly, endedMs };
  const end = { reign: kept.reign, lsn: parseLsn(kept.lsn), behindMs: kept.behind_ms, unheardMs: kept.unheard_ms };
  // The record may have been saved long after main was last heard.
  context.memory.mainsEnd = markUndated(restoreEnd(end, absence), null);
  const { arbiter } = kept;
  context.memory.arbiter.kept = arbiter === null ? null : { arbiterId: arbiter.arbiter_id, revision: arbiter.revision };
}

/**
 * Returns for how long this server was away, ms. Uses the boot clock if the machine was not restarted, and the wall clock if
 * it was. null: the wall clock was set back during the absence.
 */
function awayMs(context: ObservingContext, { at, boot }: KeptEnd): number | null {
  if (boot.boot_id === context.clock.bootId()) return bootMs(context) - boot.boot_ms;
  const forMs = context.clock.nowMs() - Date.parse(at);
  return forMs < 0 ? null : forMs;
}

/**
 * Records that this server's PostgreSQL was down from `sinceMs` (boot clock) until now. While it was down, main's panel
 * could still report positions. So only the time after main's last known position counts as an absence.
 *
 * The absence counts as orderly (like one after a normal shutdown): this machine kept running, so there was no power cut
 * that may have stopped main too.
 */
export function noteDatabaseWasAway(context: ObservingContext, sinceMs: BootMs): void {
  const end = mainsEndOf(context);
  const endedMs = bootMs(context);
  const forMs = endedMs - Math.max(sinceMs, end?.askedMs ?? 0);
  if (end === null || forMs <= 0) return;
  context.memory.mainsEnd = noteAbsence(end, { forMs, wasOrderly: true, endedMs });
}
