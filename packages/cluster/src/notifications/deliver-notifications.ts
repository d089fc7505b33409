/** Sends the outbox. Each channel has one attempt at a time, and none waits for another. */
import type { StoredDelivery } from '@proxpanel/contracts/cluster/notification-ledger';
import type { Channel } from '@proxpanel/contracts/cluster/notifications';
import { inTurn, say } from '@proxpanel/contracts/messages/say';
import {
  expireDeliveries,
  hasDelivered,
  nextDelivery,
  retryPauseMs,
  whyChannelFails,
} from '@proxpanel/failover/notifications/outbox';
import type { OutgoingNotification } from '../ports/notifier-ports.ts';
import { ownEndpoints } from '../state/membership.ts';
import { bootMs } from '../state/peer-contact.ts';
import type { NotificationPorts, NotificationsContext } from './context.ts';
import { isSender } from './exchange-reports.ts';
import { identityOf, putDeliveries } from './ledger.ts';

const STATES = { delivered: 'delivered', retry: 'pending', final: 'failed' } as const;

interface Courier {
  hasWork(channel: Channel): boolean;
  /** Starts the channel's next attempt, if one is due. */
  start(channel: Channel, signal: AbortSignal): void;
  settled(): Promise<unknown>;
}

export function createCourier(context: NotificationsContext, ports: NotificationPorts): Courier {
  const running = new Map<string, Promise<unknown>>();
  const pauses = new Map<string, { untilMs: number; updatedAt: string }>();
  const next = ({ id, updated_at: updatedAt }: Channel): StoredDelivery | undefined => {
    const pause = pauses.get(id);
    // A corrected channel is tried at once.
    if (running.has(id) || (pause?.updatedAt === updatedAt && bootMs(context) < pause.untilMs)) return undefined;
    const facts = { ...identityOf(context), isSender: isSender(context), nowMs: context.clock.nowMs() };
    return nextDelivery(context.memory.outbox.ledger.entries, id, facts);
  };
  const attempt = async (channel: Channel, delivery: StoredDelivery, signal: AbortSignal): Promise<void> => {
    const result = await ports.notifier.send(channel.id, await render(context, ports, channel, delivery), signal);
    if (signal.aborted && result.outcome !== 'delivered') return;
    const { nodeId, name } = identityOf(context);
    const attempts = delivery.attempts + 1;
    context.memory.deliveryCounts[result.outcome] += 1;
    const reached = result.outcome === 'delivered' ? [] : [...(delivery.reached ?? []), ...(result.reached ?? [])];
    // A deferred recipient must not keep the next notifications from the others.
    if (result.outcome === 'retry' && reached.length === 0) {
      const untilMs = bootMs(context) + retryPauseMs(attempts, result.afterMs);
      pauses.set(channel.id, { untilMs, updatedAt: channel.updated_at });
    }
    const tried: StoredDelivery = {
      ...delivery,
      attempts,
      server_name: name,
      state: STATES[result.outcome],
      last_attempt_ms: context.clock.nowMs(),
      cause: result.outcome === 'delivered' ? null : result.cause,
      refused: result.outcome === 'final' ? [...delivery.refused, nodeId] : delivery.refused,
      ...(reached.length === 0 ? {} : { reached }),
    };
    putDeliveries(context, [tried]);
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

async function render(
  context: NotificationsContext,
  { loadRenderer }: NotificationPorts,
  { language }: Channel,
  { message: { id, type, title, text, data, at_ms: atMs }, reached }: StoredDelivery,
): Promise<OutgoingNotification> {
  const inWords = await loadRenderer(language);
  const at = new Date(atMs).toISOString();
  // The sender is the one server that is known to answer.
  const link = new URL('/settings/cluster', ownEndpoints(context).api_url).href;
  return {
    id,
    type,
    at,
    title: inWords(title),
    text: inWords(inTurn(text, say('Time: {at}', { at }))),
    link,
    data,
    reached,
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
