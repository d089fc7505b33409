/** Queues one notification for each failover or switchover. It has the id of the replicated event, so all members make the same. */
import type { Notification } from '@proxpanel/contracts/cluster/notification-ledger';
import { z } from 'zod';
import type { ClusterEvent } from '@proxpanel/contracts/cluster/events';
import type { Channel } from '@proxpanel/contracts/cluster/notifications';
import { SCHEDULED_REASON, SHUTDOWN_REASON } from '@proxpanel/contracts/cluster/placement';
import { headlineAndRest, inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import { saidSchema } from '@proxpanel/contracts/primitives';
import { FLAP_WINDOW_MS } from '@proxpanel/failover/blockers/off-or-paused';
import { afterFailover, afterShutdown, afterSwitchover, isOpen } from '@proxpanel/failover/notifications/incident';
import { MAX_NOTIFICATION_AGE_MS } from '@proxpanel/failover/notifications/outbox';
import { ownPromotions } from '../observing/promotions.ts';
import type { NotificationsContext } from './context.ts';
import { changeLedger, enqueue, isQueued, scopeOf } from './ledger.ts';

const MAX_EVENTS = 10;
/** The pause after a failover is recorded after its event, and the notification tells of it. A later step may hang, though. */
const MAX_OPERATION_WAIT_MS = 10_000;
const detailsSchema = z.object({
  term: z.int().catch(0),
  reason: z.string().catch(''),
  goes_back: z.boolean().catch(false),
  was_handed_over: z.boolean().catch(false),
  said: saidSchema.optional().catch(undefined),
});

/** @throws the database's Fault. */
export async function announcePromotions(context: NotificationsContext, channels: readonly Channel[]): Promise<void> {
  const { outbox } = context.memory;
  const { term: announced, cluster_id: clusterId } = outbox.ledger;
  if (announced === null || (context.nodeFile.get().membership?.term ?? 0) <= announced) return;
  const types = ['failover_completed', 'switchover_completed'] as const;
  const pages = await Promise.all(types.map((type) => context.rows.listEvents({ type, limit: MAX_EVENTS })));
  if (outbox.ledger.cluster_id !== clusterId) return;
  // The history also has the events of earlier clusters, whose terms may be higher.
  const known = new Set<unknown>(ownPromotions(context).map((each) => each.promotion_id));
  let newest = announced;
  for (const event of pages
    .flatMap(({ events }) => events)
    .toSorted((one, other) => Date.parse(one.at) - Date.parse(other.at))) {
    const details = detailsSchema.parse(event.details);
    if (details.term <= announced || !known.has(event.details['promotion_id'])) continue;
    const ageMs = context.clock.nowMs() - Date.parse(event.at);
    if (context.lock.running() !== null && Math.abs(ageMs) < MAX_OPERATION_WAIT_MS) break;
    newest = Math.max(newest, details.term);
    if (ageMs < MAX_NOTIFICATION_AGE_MS && !isQueued(context, event.id)) announce(context, channels, event, details);
  }
  changeLedger(context, { term: newest });
}

type Details = z.infer<typeof detailsSchema>;

function announce(
  context: NotificationsContext,
  channels: readonly Channel[],
  event: ClusterEvent,
  details: Details,
): void {
  const { term } = details;
  const { incident: before } = context.memory.outbox.ledger;
  const isPlanned = event.type === 'switchover_completed';
  const facts = { nowMs: Date.parse(event.at), scope: scopeOf(context) };
  const { incident, tells } =
    isPlanned && details.reason !== SHUTDOWN_REASON
      ? afterSwitchover(before, term)
      : { incident: (isPlanned ? afterShutdown : afterFailover)(before, term, facts), tells: true };
  changeLedger(context, { incident });
  const notification: Notification = {
    id: event.id,
    type: isPlanned ? 'switchover.completed' : 'failover.completed',
    at_ms: Date.parse(event.at),
    ...(isPlanned ? saySwitchover(context, event, details) : sayFailover(context, event, details)),
    data: {
      node_id: event.node_id,
      term,
      severity: event.severity,
      incident_id: isOpen(incident) ? incident.id : null,
    },
  };
  enqueue(context, channels, notification, tells ? 'all' : 'programs');
}

type Words = Pick<Notification, 'title' | 'text' | 'brief'>;

function sayCause(
  { nodeFile }: NotificationsContext,
  { actor, node_id: nodeId }: ClusterEvent,
  reason: string,
): Sentence {
  const { peers, placement } = nodeFile.get().membership ?? {};
  if (reason === SCHEDULED_REASON) return say('{actor} had scheduled it.', { actor });
  if (actor !== 'system') return say('{actor} started it.', { actor });
  if (reason !== SHUTDOWN_REASON)
    return say(placement?.preferred_node_id === nodeId ? 'It is the preferred main.' : 'It has its role back.');
  const address = peers?.find((peer) => peer.node_id === nodeId)?.address ?? '';
  return say('The former main was shut down. Main now has the address {address}.', { address });
}

function saySwitchover(
  context: NotificationsContext,
  event: ClusterEvent,
  { said, reason, goes_back: goesBack }: Details,
): Words {
  const [title] = headlineAndRest({ sentence: event.message, said });
  const who = sayCause(context, event, reason);
  const loss = goesBack ? say("The other server's own rows are kept in a list.") : say('Nothing was lost.');
  return { title: say('Switchover: {title}', { title }), text: inTurn(who, loss) };
}

function sayFailover(
  { nodeFile, arbiter, clock }: NotificationsContext,
  { message, node_id: nodeId }: ClusterEvent,
  { said, reason, was_handed_over: wasHandedOver }: Details,
): Words {
  const [title, loss] = headlineAndRest({ sentence: message, said });
  const last = nodeFile.get().membership?.last_failover ?? null;
  const until = last === null || last.acknowledged ? 0 : Date.parse(last.at) + FLAP_WINDOW_MS;
  const effect = say('Failover: {title}', { title });
  const advice = inTurn(
    arbiter.configured || wasHandedOver
      ? null
      : say('Make sure that the old main is off: if only the link is cut, it still takes writes.'),
    say('Check DNS and the routers; the page lists the tasks.'),
  );
  const pause =
    until > clock.nowMs()
      ? say('Automatic failover is paused until {at}, or until you press Resume.', {
          at: new Date(until).toISOString(),
        })
      : null;
  const cause = wasHandedOver ? inTurn(say('The old main has handed over:'), reason) : null;
  const text = inTurn(advice, cause, loss, pause);
  const [action, details] = headlineAndRest(text);
  return { title: effect, text, brief: { effect, action, text: details, ...(nodeId !== null && { node_id: nodeId }) } };
}
