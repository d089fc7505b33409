/** Lets a server that was shut down take over by itself again (docs/safety.md#shutdown). */
import { parseLsn } from '@proxpanel/failover/replication/lsn';
import { withCaughtUp } from '../state/absences.ts';
import { changeMembership } from '../state/change-membership.ts';
import { isAttached } from '../state/membership.ts';
import type { ReplicationContext } from './context.ts';

/**
 * Main's reply must offer its whole list of promotions. That proves that main no longer counts on this server's absence.
 *
 * @throws Fault HOST_FAULT when node.json cannot be written.
 */
export async function noteCaughtUp(context: ReplicationContext): Promise<void> {
  const { memory, nodeFile } = context;
  const { membership } = nodeFile.get();
  if (membership?.must_catch_up !== true || memory.shutdown !== null || !isAttached(membership)) return;
  const reply = memory.probes.get(membership.main_node_id)?.reply;
  if (reply?.role !== 'main' || reply.term !== membership.term || !reply.promotions_whole) return;
  // While main replays after its own boot, its position is not its end yet.
  const end = reply.database_state === 'writable' ? reply.write_lsn : reply.end_after_restart;
  if (end === null || (memory.positions?.receiveLsn ?? 0n) < parseLsn(end)) return;
  await changeMembership(context, withCaughtUp);
}
