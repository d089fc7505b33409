/** Main's calls to the candidate, the secondary that takes over (docs/safety.md#grant). */
import type { PrepareBody } from '@proxpanel/contracts/cluster/role-change';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import type { Peer } from '@proxpanel/contracts/cluster/peer';
import { errorFields } from '@proxpanel/contracts/defect';
import { Fault } from '@proxpanel/contracts/fault';
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import type { Reason } from '@proxpanel/contracts/primitives';
import type { Membership } from '../ports/node-file.ts';
import type { PeerCallOptions } from '../ports/peer-ports.ts';
import type { SwitchoverContext } from './context.ts';
import { peerById, requireMembership, targetOf } from '../state/membership.ts';
import { recordContact } from '../state/peer-contact.ts';

const DISCARD_TIMEOUT_MS = 4_000;

export function candidatePeer(context: SwitchoverContext, nodeId: number): Peer {
  const peer = peerById(requireMembership(context.nodeFile.get()), nodeId);
  if (peer === null) throw new Fault('NODE_UNKNOWN', 'The candidate is no longer a member of this cluster.');
  return peer;
}

type Question = Pick<Operation, 'id' | 'actor' | 'reason' | 'goes_back'>;

export type PrepareOrder = Pick<PrepareBody, 'stage' | 'kind' | 'last_lsn' | 'last_is_checkpoint'>;

/**
 * Asks the candidate to get ready or to take over.
 *
 * @returns the candidate's reasons against the change, one sentence each; empty if the candidate is ready.
 * @throws Fault if the call fails.
 */
export async function askToPrepare(
  context: SwitchoverContext,
  operation: Question,
  candidateNodeId: number,
  order: PrepareOrder,
  options: PeerCallOptions,
): Promise<readonly string[]> {
  if (operation.goes_back === true) {
    const reasons = await askToGoBack(context, operation, candidateNodeId, order, options);
    return reasons.map(({ sentence }) => sentence);
  }
  const membership = requireMembership(context.nodeFile.get());
  const body = { ...headOf(operation, membership, candidateNodeId), ...order };
  const target = targetOf(membership, candidatePeer(context, candidateNodeId));
  const { body: reply } = await context.peers.call('prepare', target, body, options);
  recordContact(context, candidateNodeId);
  if (reply.ready) return [];
  return reply.reasons.length > 0 ? reply.reasons : ['The candidate is not ready and does not say why.'];
}

/** As `askToPrepare`, for a diverged old main. An older panel does not know this call. */
export async function askToGoBack(
  context: SwitchoverContext,
  operation: Question,
  candidateNodeId: number,
  { stage, last_lsn: lastLsn }: Pick<PrepareOrder, 'stage' | 'last_lsn'>,
  options: PeerCallOptions,
): Promise<readonly Reason[]> {
  const membership = requireMembership(context.nodeFile.get());
  const body = { ...headOf(operation, membership, candidateNodeId), stage, last_lsn: lastLsn };
  const target = targetOf(membership, candidatePeer(context, candidateNodeId));
  const { body: reply } = await context.peers.call('prepareGoBack', target, body, options);
  recordContact(context, candidateNodeId);
  return reply.reasons;
}

function headOf({ id, actor, reason }: Question, { term }: Membership, candidateNodeId: number) {
  return { operation_id: id, term, candidate_node_id: candidateNodeId, actor: actor.slice(0, 100), reason };
}

export type DiscardAnswer =
  /**
   * `term`: the last term that the candidate took from the arbiter. No server takes writes in this term. `reason`: why the
   * candidate failed.
   */
  | { readonly kind: 'discarded'; readonly term: number; readonly reason: string | null }
  /**
   * `unsettled`: the candidate answered, but does not know yet whether it is promoted. `silent`: main got no valid answer.
   */
  | { readonly kind: 'promoted' | 'unsettled' | 'silent' };

export async function askToDiscard(
  context: SwitchoverContext,
  operationId: string,
  candidateNodeId: number,
): Promise<DiscardAnswer> {
  const membership = requireMembership(context.nodeFile.get());
  try {
    const target = targetOf(membership, candidatePeer(context, candidateNodeId));
    const options = { timeoutMs: DISCARD_TIMEOUT_MS };
    const { body } = await context.peers.call('discard', target, { operation_id: operationId }, options);
    recordContact(context, candidateNodeId);
    if (body.discarded) return { kind: 'discarded', term: body.term, reason: body.reason ?? null };
    return { kind: body.promoted ? 'promoted' : 'unsettled' };
  } catch (error) {
    context.log.warn(
      { operation_id: operationId, ...errorFields(error) },
      'asking the candidate to cancel its promotion failed; its state is unknown',
    );
    return { kind: 'silent' };
  }
}

export function candidateGaveUpSentence(reason: string): Sentence {
  return inTurn(say('The candidate gave it up:'), reason);
}
