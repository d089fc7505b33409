/** Sends the outbox. Each channel has one attempt at a time, and none waits for another. */
import type { StoredDelivery } from '@proxpanel/contracts/cluster/notification-ledger';
import type { Channel } from '@proxpanel/contracts/cluster/notifications';
import { say } from '@proxpanel/contracts/messages/say';
import { batchForPeople, batchOf } from '@proxpanel/failover/notifications/late-news';
import { expireDeliveries, hasDelivered, whyChannelFails } from '@proxpanel/failover/notifications/outbox';
import type { NotificationPorts, NotificationsContext } from './context.ts';
import { dueDelivery, pauseAfter, waitingCritical, type Pause } from './delivery-timing.ts';
import { audienceOf, identityOf, putDeliveries } from './ledger.ts';
import { readPresent } from './raise-alerts.ts';
import { renderNotification } from './render-notification.ts';

const STATES = { delivered: 'delivered', retry: 'pending', final: 'failed' } as const;

interface Courier {
  hasWork(channel: Channel): boolean;
  /** Starts the channel's next attempt, if one is due. */
  start(channel: Channel, signal: AbortSignal): void;
  settled(): Promise<unknown>;
}

export function createCourier(context: NotificationsContext, ports: NotificationPorts): Courier {
  const running = new Map<string, Promise<unknown>>();
  const pauses = new Map<string, Pause>();
  const next = (channel: Channel): StoredDelivery | undefined =>
    running.has(channel.id) ? undefined : dueDelivery(context, channel, pauses.get(channel.id));
  const attempt = async (channel: Channel, delivery: StoredDelivery, signal: AbortSignal): Promise<void> => {
    const { notification, deliveries } =
      audienceOf(channel) === 'people'
        ? batchForPeople(delivery, context.memory.outbox.ledger.entries, readPresent(context))
        : batchOf(delivery);
    const criticalId = waitingCritical(context, channel)?.message.id;
    const outgoing = await renderNotification(context, ports, channel, notification);
    const result = await ports.notifier.send(channel.id, { ...outgoing, reached: delivery.reached }, signal);
    if (signal.aborted && result.outcome !== 'delivered') return;
    const { nodeId, name } = identityOf(context);
    const attempts = delivery.attempts + 1;
    context.memory.deliveryCounts[result.outcome] += 1;
    const reached = result.outcome === 'delivered' ? [] : [...(delivery.reached ?? []), ...(result.reached ?? [])];
    // A deferred recipient must not keep the next notifications from the others.
    if (result.outcome === 'retry' && reached.length === 0)
      pauses.set(channel.id, pauseAfter(context, channel, delivery, { afterMs: result.afterMs, criticalId }));
    const tried = (each: StoredDelivery): StoredDelivery => ({
      ...each,
      attempts: Math.max(attempts, each.attempts + 1),
      server_name: name,
      state: STATES[result.outcome],
      last_attempt_ms: context.clock.nowMs(),
      cause: result.outcome === 'delivered' ? null : result.cause,
      refused: result.outcome === 'final' ? [...delivery.refused, nodeId] : delivery.refused,
      ...(reached.length === 0 ? {} : { reached }),
    });
    putDeliveries(context, deliveries.map(tried));
  };
  return {
    hasWork: (channel) => next(channel) !== undefined,
    start(channel, signal) {
      const delivery = next(channel);
      if (delivery === undefined) return;
      const run = attempt(channel, delivery, signal)
        .catch((error: unknown) => context.log.error({ err: error }, 'a notification could not be sent'))
        .finally(() => running.delete(channel.id));
      running.set(channel.id, run);
    },
    settled: () => Promise.all(running.values()),
  };
}

/** Gives up what cannot be sent any more, and renews the facts for the conditions and the metrics. */
export function reviewOutbox(context: NotificationsContext, channels: readonly Channel[]): void {
  const { memory, clock, roles } = context;
  const pending = memory.outbox.ledger.entries.filter(({ state }) => state === 'pending');
  memory.deliveryCounts.queued = pending.length;
  if (pending.length > 0) {
    // A secondary may only not know the channel yet.
    const isOff = (delivery: StoredDelivery): boolean =>
      !channels.some(({ id }) => id === delivery.channel_id) && (channels.length === 0 || roles.view().writesAllowed);
    const cause = { code: 'channel_off', ...say('The channel was removed or switched off.') };
    const cancelled = pending
      .filter(isOff)
      .map((delivery): StoredDelivery => ({ ...delivery, state: 'failed', cause }));
    putDeliveries(context, [...expireDeliveries(pending, clock.nowMs()), ...cancelled]);
  }
  memory.enabledChannels = channels.map(({ id, name, updated_at: updatedAt }) => ({
    name,
    hasDelivered: hasDelivered(memory.outbox.ledger.entries, id, Date.parse(updatedAt)),
  }));
  memory.failingChannels = channels.flatMap(({ id, name, updated_at: updatedAt }) => {
    const cause = whyChannelFails(memory.outbox.ledger.entries, id, Date.parse(updatedAt));
    return cause === null ? [] : [{ id, name, cause }];
  });
}
