/**
 * Main gives the grant: it allows the candidate to promote itself (docs/safety.md#grant). After that, main cannot take
 * writes again without the candidate's answer or the lease. Main writes the grant to its node.json before it sends it.
 */
import { GRANT_MARGIN_MS, GRANT_VALID_MS } from '@proxpanel/failover/operations/plans';
import { parseLsn } from '@proxpanel/failover/replication/lsn';
import type { z } from 'zod';
import type { grantBodySchema, grantReplySchema } from '@proxpanel/contracts/cluster/role-change';
import type { SwitchoverContext } from './context.ts';
import { bootInstantAfter, changeHandover, grantGiven, isDeparting, remainingGrantMs } from '../state/handover.ts';
import type { MainsHandover } from '../ports/handover-schema.ts';
import { recordContact } from '../state/peer-contact.ts';

type GrantBody = z.infer<typeof grantBodySchema>;
type GrantReply = z.infer<typeof grantReplySchema>;

/**
 * Grants the promotion, or replies why not. If the candidate asks again, it gets the grant again, but not for longer: the
 * candidate's own deadline counts from its first request.
 */
export async function answerGrant(
  context: SwitchoverContext,
  body: GrantBody,
  callerNodeId: number | null,
): Promise<GrantReply> {
  if (callerNodeId !== body.candidate_node_id) return refused('A server may ask for its own promotion alone.');
  recordContact(context, body.candidate_node_id);
  // The view may be from before the database was shut: on a busy machine, the candidate can ask before the next look has ended.
  const isShut = context.memory.handover.end?.operationId === body.operation_id;
  if (isShut && context.database.view().state === 'writable') await context.database.look();
  let reason: string | null = 'This switchover is not running here.';
  await changeHandover(context, 'main', body.operation_id, (handover) => {
    reason = refusal(context, handover, body);
    if (reason !== null || handover.state === 'granted') return null;
    const live = context.memory.handover;
    live.hasGivenAllWal = live.end?.operationId === body.operation_id && live.end.isEndOfWal === true;
    return grantGiven(handover, bootInstantAfter(context, GRANT_VALID_MS + GRANT_MARGIN_MS), isDeparting(context));
  });
  if (reason !== null) {
    const { operation_id: id, received_lsn: received } = body;
    context.log.warn(
      { operation_id: id, received_lsn: received, reason },
      "refused the candidate's request for a promotion grant",
    );
    return refused(reason);
  }
  const departs = isDeparting(context) && context.nodeFile.get().membership?.must_catch_up === 'as_former_main';
  // If main knows its end, it grants only to a candidate that has replayed it.
  const { end } = context.memory.handover;
  const hasAllWal = end?.operationId === body.operation_id && end.isProvenEnd === true;
  const granted: GrantReply = {
    granted: true,
    valid_ms: GRANT_VALID_MS,
    reason: null,
    ...(hasAllWal && { has_all_wal: true }),
  };
  return departs ? { ...granted, departing_start_id: context.own.startId } : granted;
}

function refused(reason: string): GrantReply {
  return { granted: false, valid_ms: 0, reason };
}

function refusal(context: SwitchoverContext, handover: MainsHandover, body: GrantBody): string | null {
  if (handover.candidate_node_id !== body.candidate_node_id) return 'This switchover has another candidate.';
  if (handover.term !== body.term) return `This server is main of term ${String(handover.term)}.`;
  if (handover.state === 'granted') {
    return remainingGrantMs(context, handover) > GRANT_MARGIN_MS ? null : 'The grant has run out.';
  }
  if (handover.state !== 'shutting') return 'This switchover was rolled back.';
  if (context.database.view().state === 'writable') return 'The database still takes writes.';
  if (handover.way === 'dead') return null;
  const { end } = context.memory.handover;
  if (end?.operationId !== handover.operation_id) return 'The database is not shut yet.';
  const [held, last] = [parseLsn(body.received_lsn), parseLsn(end.lastLsn)];
  const hasAll = end.isCheckpoint ? held > last : held >= last;
  return hasAll ? null : "Not all of main's WAL was replayed there.";
}
