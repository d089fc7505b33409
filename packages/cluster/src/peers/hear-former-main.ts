/** Any contact with the former main ends the survivor's right to resume alone (docs/safety.md#survivor). */
import type { PeerStatusReply } from '@proxpanel/contracts/cluster/peer';
import { errorFields } from '@proxpanel/contracts/defect';
import { senderOf } from '../observing/observe-replication.ts';
import { waitAtMost } from '../ports/shared/wait-at-most.ts';
import { formerMainOf, withoutFormerMain } from '../state/absences.ts';
import { changeMembership } from '../state/change-membership.ts';
import type { PeersContext } from './context.ts';

/** The higher term must reach a second main also while the disk hangs. Until the write, replies let nobody follow. */
const WRITE_WAIT_MS = 1_000;

/** @param startId of the panel that was heard. null: it is not known, or that panel is not shutting down any more. */
export async function hearFormerMain(
  context: Pick<PeersContext, 'clock' | 'log' | 'nodeFile'>,
  nodeId: number | null,
  startId: string | null,
): Promise<void> {
  const former = context.nodeFile.get().membership?.former_main;
  if (former?.node_id !== nodeId || former.start_id === startId) return;
  const cleared = changeMembership(context, withoutFormerMain).catch((error: unknown) => {
    context.log.warn(errorFields(error), 'the return of the former main could not be saved');
  });
  await waitAtMost(context.clock, WRITE_WAIT_MS, cleared);
}

export function hearFormerMainsReply(context: PeersContext, reply: PeerStatusReply): Promise<void> {
  return hearFormerMain(context, reply.node_id, reply.is_staying_up === false ? (reply.start_id ?? null) : null);
}

export async function noteFormerMainsReplication(context: PeersContext): Promise<void> {
  const { positions } = context.memory;
  const former = formerMainOf(context.nodeFile.get().membership);
  if (former !== null && positions !== null && senderOf(positions, former.node_id) !== null)
    await hearFormerMain(context, former.node_id, null);
}
