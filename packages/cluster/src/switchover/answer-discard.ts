/**
 * Answers the request "discard" (docs/safety.md#grant). If main sends it, the candidate must confirm that it has not used
 * the grant (main's permission to be promoted), and never will. If the candidate sends it, the candidate gives up.
 */
import type { z } from 'zod';
import type { discardBodySchema, discardReplySchema } from '@proxpanel/contracts/cluster/role-change';
import { Fault } from '@proxpanel/contracts/fault';
import { say, type Phrase } from '@proxpanel/contracts/messages/say';
import { candidateGaveUpSentence } from './ask-candidate.ts';
import type { SwitchoverContext } from './context.ts';
import { currentHandover, notifyHandoverChange, discardHandover, withUnknownDiscarded } from '../state/handover.ts';
import { configuredRole, requireMembership } from '../state/membership.ts';
import { phaseOf } from '../operations/operation-record.ts';
import { undoPreparation } from './prepare-for-promotion.ts';
import { recordContact } from '../state/peer-contact.ts';
import { changeMembership } from '../state/change-membership.ts';

type DiscardReply = z.infer<typeof discardReplySchema>;

const neither: DiscardReply = { discarded: false, promoted: false, term: 0 };

export async function answerDiscard(
  context: SwitchoverContext,
  { operation_id: id, reason }: z.infer<typeof discardBodySchema>,
  callerNodeId: number | null,
): Promise<DiscardReply> {
  const membership = requireMembership(context.nodeFile.get());
  if (callerNodeId !== null) recordContact(context, callerNodeId);
  const { handover } = membership;
  if (handover?.operation_id === id && handover.side === 'main') {
    const givenUp = reason === undefined ? say('The candidate gave it up.') : candidateGaveUpSentence(reason);
    return hearCandidate(context, id, callerNodeId, givenUp);
  }
  if (callerNodeId !== membership.main_node_id && configuredRole(membership) !== 'main') {
    throw new Fault('BAD_TOKEN', 'Only main may roll back a switchover that it granted.');
  }
  return discardOwn(context, id);
}

/** On main: the candidate reports by itself that it gives up. So main need not wait for its time-out. */
function hearCandidate(
  context: SwitchoverContext,
  id: string,
  callerNodeId: number | null,
  givenUp: Phrase,
): DiscardReply {
  if (currentHandover(context)?.candidate_node_id !== callerNodeId) {
    throw new Fault('BAD_TOKEN', 'Only the candidate itself can say that it does not promote.');
  }
  context.memory.handover.givenUp.set(id, givenUp);
  notifyHandoverChange(context);
  return { ...neither, discarded: true };
}

/**
 * On the candidate: writes "discarded" to disk before it answers main. After that, this operation cannot promote the
 * candidate any more.
 */
async function discardOwn(context: SwitchoverContext, id: string): Promise<DiscardReply> {
  const live = context.memory.handover;
  const { state } = await context.database.look();
  // If the database does not answer, it may be leaving recovery at this moment. Then reply `neither`: not discarded, and not
  // promoted yet.
  const handover = currentHandover(context);
  const isTooLate = handover?.operation_id === id && handover.state === 'discarded';
  // This server may already be the new main. If its PostgreSQL is read-only after a crash, it may still have taken writes
  // before. The former main lacks these writes, so do not reply "discarded".
  const isMain = configuredRole(requireMembership(context.nodeFile.get())) === 'main';
  if (isMain) return { ...neither, promoted: !isTooLate };
  // If this server had discarded the grant before, its database left recovery too late. Then this server is not main, and
  // the panel makes the database read-only again.
  if (state === 'writable') return { ...neither, promoted: !isTooLate };
  if (state !== 'recovery' || (await wasPromoting(context, id))) return neither;
  // Another operation may promote this server now, by a lease of its own. Main must not take that lease.
  const others = await context.operationFiles.list();
  if ([...others, context.memory.operation].some((each) => each?.state === 'running' && each.id !== id)) return neither;
  // There must be no `await` between this check and `discardingId`. The step that runs pg_promote checks `discardingId` in
  // the same way, so only one of the two can continue.
  if (live.promotingId === id) return neither;
  live.discardingId = id;
  // Read the term now. An operation that begins during the writes below may take a newer term, and use it.
  const { taken_term: term } = requireMembership(context.nodeFile.get());
  try {
    await saveDiscarded(context, id);
  } finally {
    live.discardingId = null;
  }
  if (currentHandover(context)?.state !== 'discarded') return neither;
  await undoPreparation(context, id);
  const reason = await whyFailed(context, id);
  return { ...neither, discarded: true, term, ...(reason === null ? {} : { reason }) };
}

/** Returns why this server's operation failed; null if it did not fail or never began. */
async function whyFailed(context: SwitchoverContext, id: string): Promise<string | null> {
  const operation = await context.operationFiles.read(id);
  return operation?.phases.find(({ state }) => state === 'failed')?.detail ?? null;
}

/**
 * Returns whether pg_promote of this operation has begun, and its result is not recorded yet. This is so after a restart of
 * the panel during pg_promote.
 */
async function wasPromoting(context: SwitchoverContext, id: string): Promise<boolean> {
  const operation = await context.operationFiles.read(id);
  return operation?.state === 'running' && phaseOf(operation, 'promote_database')?.state === 'running';
}

/**
 * Writes "discarded" to node.json, even for an operation that this server does not know. After that, this server refuses a
 * late request `prepare` with this operation id.
 */
async function saveDiscarded(context: SwitchoverContext, id: string): Promise<void> {
  const known = await discardHandover(context, id);
  if (known !== null) return;
  await changeMembership(context, (now) => withUnknownDiscarded(now, id));
}
