/**
 * Keeps the price of long reports on a secondary small. While a report reads there, main keeps the old rows that the report may
 * still need (docs/safety.md#reports).
 */
import type { ReplicationContext } from './context.ts';
import { otherPeers, slotNameOf } from '../state/membership.ts';
import type { Membership } from '../ports/node-file.ts';
import { bootMs } from '../state/peer-contact.ts';

/** The page and docs/safety.md#reports say this limit too. */
const REPORT_LIMIT_MS = 2 * 3_600_000;
/** A report survives a cut link for this long. */
const ABSENT_LIMIT_MS = 300_000;

/** On a secondary: ends reports that have run for two hours. One of them may be a transaction that somebody has forgotten. */
export async function endLongReports({ replication, log }: ReplicationContext): Promise<void> {
  const count = await replication.endLongReports(REPORT_LIMIT_MS);
  if (count > 0) log.warn({ count }, 'terminated database sessions that held a snapshot for two hours');
}

/** On main: keeps no old rows for the reports of a secondary that has been away for five minutes. */
export async function releaseRowsOfAbsent(context: ReplicationContext, membership: Membership): Promise<void> {
  const { unreadSlots } = context.memory;
  const { slots } = await context.replication.positions();
  const nowMs = bootMs(context);
  for (const name of otherPeers(membership).map((peer) => slotNameOf(peer.node_id))) {
    if (slots.find((slot) => slot.name === name)?.active !== false) {
      unreadSlots.delete(name);
      continue;
    }
    const sinceMs = unreadSlots.get(name) ?? nowMs;
    unreadSlots.set(name, sinceMs);
    if (nowMs - sinceMs >= ABSENT_LIMIT_MS) await context.replication.releaseOldRows(name);
  }
}
