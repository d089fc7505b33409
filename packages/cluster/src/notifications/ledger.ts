/** Reads and changes this server's copy of the alerts and the outbox. */
import { isDeepStrictEqual } from 'node:util';
import type { StoredDelivery, Ledger, Notification } from '@proxpanel/contracts/cluster/notification-ledger';
import type { Channel, Delivery } from '@proxpanel/contracts/cluster/notifications';
import type { Audience } from '@proxpanel/failover/notifications/plan-notifications';
import { mergeDeliveries } from '@proxpanel/failover/notifications/outbox';
import type { NotificationsContext } from './context.ts';

export function changeLedger({ memory: { outbox } }: NotificationsContext, changes: Partial<Ledger>): void {
  const ledger = { ...outbox.ledger, ...changes };
  if (isDeepStrictEqual(ledger, outbox.ledger)) return;
  outbox.ledger = ledger;
  outbox.revision += 1;
}

export function putDeliveries(context: NotificationsContext, deliveries: readonly StoredDelivery[]): void {
  changeLedger(context, { entries: mergeDeliveries(context.memory.outbox.ledger.entries, deliveries) });
}

/** A standalone server has the id 0. */
export function identityOf({ nodeFile, own }: NotificationsContext): { nodeId: number; name: string } {
  const { membership } = nodeFile.get();
  return { nodeId: membership?.node_id ?? 0, name: membership?.display_name ?? own.address };
}

/** Alerts and terms belong to one cluster. Without a channel there are none, so that the first channel hears of all alerts. */
export function scopeLedger(context: NotificationsContext, hasChannels: boolean): void {
  const { membership } = context.nodeFile.get();
  const { ledger } = context.memory.outbox;
  const clusterId = hasChannels ? (membership?.cluster_id ?? null) : null;
  if (ledger.cluster_id === clusterId && hasChannels === (ledger.term !== null)) return;
  changeLedger(context, {
    cluster_id: clusterId,
    term: hasChannels ? (membership?.term ?? 0) : null,
    alarms: [],
    incident: undefined,
    members: undefined,
  });
  context.memory.notificationReports.clear();
}

/** Begins the id of an incident. It has the term, because the count of incidents begins anew when all channels were off. */
export function scopeOf({ nodeFile }: NotificationsContext): string {
  const { membership } = nodeFile.get();
  return `${membership?.cluster_id.slice(0, 8) ?? 'standalone'}-${String(membership?.term ?? 0)}`;
}

export function isQueued({ memory }: NotificationsContext, notificationId: string): boolean {
  return memory.outbox.ledger.entries.some(({ message: notification }) => notification.id === notificationId);
}

export function audienceOf(channel: Channel): Audience {
  return channel.kind === 'webhook' && channel.format === 'standard' ? 'programs' : 'people';
}

export function enqueue(
  context: NotificationsContext,
  channels: readonly Channel[],
  notification: Notification,
  audience: Audience = 'all',
): void {
  const addressed = channels.filter((channel) => audience === 'all' || audienceOf(channel) === audience);
  putDeliveries(
    context,
    addressed.map((channel) => newDelivery(context, channel, notification)),
  );
}

/** Puts a delivered test notification into the delivery log, where every member sees that the channel works. */
export function logTestNotification(context: NotificationsContext, channel: Channel, notification: Notification): void {
  // The test came after the channel's last change, also if that was stamped by a clock that is ahead.
  const atMs = Math.max(context.clock.nowMs(), Date.parse(channel.updated_at));
  putDeliveries(context, [
    { ...newDelivery(context, channel, notification), state: 'delivered', attempts: 1, last_attempt_ms: atMs },
  ]);
}

function newDelivery(context: NotificationsContext, { id, name }: Channel, notification: Notification): StoredDelivery {
  return {
    message: notification,
    channel_id: id,
    channel_name: name,
    server_name: identityOf(context).name,
    state: 'pending',
    attempts: 0,
    last_attempt_ms: null,
    cause: null,
    refused: [],
  };
}

export function listDeliveries({ memory }: NotificationsContext): Delivery[] {
  return memory.outbox.ledger.entries
    .toReversed()
    .map(({ message: notification, last_attempt_ms: lastMs, ...delivery }) => ({
      message_id: notification.id,
      channel_id: delivery.channel_id,
      channel_name: delivery.channel_name,
      server_name: delivery.server_name,
      title: notification.title,
      state: delivery.state,
      attempts: delivery.attempts,
      created_at: new Date(notification.at_ms).toISOString(),
      last_attempt_at: lastMs === null ? null : new Date(lastMs).toISOString(),
      cause: delivery.cause,
    }));
}
