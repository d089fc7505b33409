/** The events of a promotion, as the list of events shows them (docs/failover.md). */
import type { Promotion } from '@proxpanel/contracts/cluster/role-change';
import type { ClusterEvent } from '@proxpanel/contracts/cluster/events';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import type { Membership } from '../ports/node-file.ts';
import { peerById } from '../state/membership.ts';
import { makeEvent } from '../state/record-event.ts';
import type { PromotionContext } from './context.ts';

/** The parts of an operation that the rows and events of the promotion contain. */
export type PromotionCause = Pick<Operation, 'id' | 'kind' | 'actor' | 'reason' | 'started_at'> &
  Partial<Pick<Operation, 'phases' | 'replaces' | 'from_node_id' | 'goes_back'>>;

/**
 * Returns the events of a promotion. If main has promoted itself again, the cluster has the same main as before, so there is
 * one event. All other promotions have two events: the beginning and the end. A failover also tells of the lost main.
 */
export function eventsOf(
  context: PromotionContext,
  membership: Membership,
  promotion: Promotion,
  cause: PromotionCause,
  wasMain: boolean,
): ClusterEvent[] {
  const { node_id: nodeId, display_name: name } = membership;
  const wasHandedOver = cause.kind === 'automatic_failover' && cause.phases?.some(({ name }) => name === 'ask_grant');
  const details = {
    operation_id: cause.id,
    promotion_id: promotion.promotion_id,
    term: promotion.term,
    timeline: promotion.timeline,
    fork_lsn: promotion.fork_lsn,
    reason: cause.reason,
    ...(cause.goes_back === true ? { goes_back: true } : {}),
    ...(wasHandedOver === true ? { was_handed_over: true } : {}),
    ...(context.memory.handover.hasAllWalId === cause.id ? { has_all_wal: true } : {}),
    ...(cause.replaces?.was_sync === true ? { was_sync: true } : {}),
  };
  const base = { actor: cause.actor, nodeId, details } as const;
  if (wasMain) {
    const message = say('"{name}" is the main server as before, and takes writes again.', { name });
    return [makeEvent(context, { ...base, type: 'main_resumed', message })];
  }
  const isPlanned = cause.kind === 'switchover';
  const [startedType, completedType] = isPlanned
    ? (['switchover_started', 'switchover_completed'] as const)
    : (['failover_started', 'failover_completed'] as const);
  const severity = isPlanned ? 'info' : 'warning';
  const started = makeEvent(context, {
    ...base,
    severity,
    type: startedType,
    message: say('The promotion of "{name}" began.', { name }),
  });
  const completed = makeEvent(context, {
    ...base,
    severity,
    type: completedType,
    message: inTurn(say('"{name}" became the main server.', { name }), isPlanned ? null : whatWasMissing(cause)),
  });
  // `failOver` has recorded the beginning of an automatic failover already, with its reason.
  const steps = cause.kind === 'automatic_failover' ? [completed] : [{ ...started, at: cause.started_at }, completed];
  return [...(isPlanned ? [] : eventsOfLostMain(context, membership, cause)), ...steps];
}

/** Only main records that a server is offline, so nobody has recorded it of main. The event has the time of the loss. */
function eventsOfLostMain(context: PromotionContext, membership: Membership, cause: PromotionCause): ClusterEvent[] {
  // Equivalent mutant (ConditionalExpression 2): No member has the id null.
  const lost = cause.from_node_id == null ? null : peerById(membership, cause.from_node_id);
  if (lost === null || lost.node_id === membership.node_id) return [];
  const event = makeEvent(context, {
    type: 'node_offline',
    severity: 'critical',
    actor: 'system',
    nodeId: lost.node_id,
    message: say('The main server "{name}" was lost.', { name: lost.display_name }),
  });
  return [{ ...event, at: new Date(cause.replaces?.heard_at ?? cause.started_at).toISOString() }];
}

/** Returns the loss that the check directly before the promotion reported. */
function whatWasMissing({ phases = [] }: PromotionCause): Sentence | null {
  const found = phases.find(({ name }) => name === 'check');
  return found?.detail == null ? null : { sentence: found.detail, said: found.detail_said };
}
