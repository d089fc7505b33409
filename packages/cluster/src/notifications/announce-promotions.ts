/** Queues one message for each failover or switchover. It has the id of the replicated event, so all members make the same. */
import type { Message } from '@proxpanel/contracts/cluster/notification-ledger';
import { z } from 'zod';
import type { ClusterEvent } from '@proxpanel/contracts/cluster/events';
import type { Channel } from '@proxpanel/contracts/cluster/notifications';
import { headlineAndRest, inTurn, say } from '@proxpanel/contracts/messages/say';
import { saidSchema } from '@proxpanel/contracts/primitives';
import { MAX_MESSAGE_AGE_MS } from '@proxpanel/failover/notifications/outbox';
import { ownPromotions } from '../observing/promotions.ts';
import type { NotificationsContext } from './context.ts';
import { changeLedger, enqueue } from './ledger.ts';

const MAX_EVENTS = 10;
const detailsSchema = z.object({ term: z.int().catch(0), said: saidSchema.optional().catch(undefined) });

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
  for (const event of pages.flatMap(({ events }) => events)) {
    const details = detailsSchema.parse(event.details);
    if (details.term <= announced || !known.has(event.details['promotion_id'])) continue;
    newest = Math.max(newest, details.term);
    const message = messageOf(event, details);
    if (context.clock.nowMs() - message.at_ms < MAX_MESSAGE_AGE_MS) enqueue(context, channels, message);
  }
  changeLedger(context, { term: newest });
}

function messageOf(event: ClusterEvent, { term, said }: z.infer<typeof detailsSchema>): Message {
  const [title, loss] = headlineAndRest({ sentence: event.message, said });
  const isPlanned = event.type === 'switchover_completed';
  return {
    id: event.id,
    type: isPlanned ? 'switchover.completed' : 'failover.completed',
    at_ms: Date.parse(event.at),
    title: say(isPlanned ? 'Switchover: {title}' : 'Failover: {title}', { title }),
    text: isPlanned
      ? say('{actor} started it. No data was lost.', { actor: event.actor })
      : inTurn(loss, say('Check the old main, finish the open tasks, and resume automatic failover if it is paused.')),
    data: { node_id: event.node_id, term, severity: event.severity },
  };
}
