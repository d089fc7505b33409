/** Lets a server that was shut down take over by itself again (docs/safety.md#shutdown). */
import { parseLsn } from '@proxpanel/failover/replication/lsn';
import { mainsEndOf } from '../observing/note-mains-end.ts';
import type { Membership } from '../ports/node-file.ts';
import { withCaughtUp } from '../state/absences.ts';
import { changeMembership } from '../state/change-membership.ts';
import { isAttached } from '../state/membership.ts';
import type { ReplicationContext } from './context.ts';

/** @throws Fault HOST_FAULT when node.json cannot be written. */
export async function noteCaughtUp(context: ReplicationContext): Promise<void> {
  const { membership } = context.nodeFile.get();
  if (membership?.must_catch_up === undefined || context.memory.shutdown !== null) return;
  // Once a secondary knows how far main has written meanwhile, the usual limits of freshness decide.
  const isDone =
    membership.must_catch_up === 'as_secondary'
      ? mainsEndOf(context)?.absence === null
      : hasMainsWal(context, membership);
  if (isDone) await changeMembership(context, withCaughtUp);
}

/** Main's reply must offer its whole list of promotions. That proves that main no longer counts on this server's absence. */
function hasMainsWal({ memory }: ReplicationContext, membership: Membership): boolean {
  const reply = memory.probes.get(membership.main_node_id)?.reply;
  if (reply?.role !== 'main' || reply.term !== membership.term || !reply.promotions_whole) return false;
  // While main replays after its own boot, its position is not its end yet.
  const end = reply.database_state === 'recovery' ? reply.end_after_restart : reply.write_lsn;
  return isAttached(membership) && end !== null && (memory.positions?.receiveLsn ?? 0n) >= parseLsn(end);
}
