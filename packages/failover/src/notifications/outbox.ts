/** The outbox, which is also the delivery log: one delivery for each notification and channel (docs/notifications.md#delivery). */
import type { StoredDelivery } from '@proxpanel/contracts/cluster/notification-ledger';
import { say } from '@proxpanel/contracts/messages/say';
import type { Reason } from '@proxpanel/contracts/primitives';

export const MAX_NOTIFICATION_AGE_MS = 3 * 86_400_000;
const MAX_PENDING_PER_CHANNEL = 100;
const MAX_FINISHED = 200;
/** After this time every server tries, because the sender alone may be unable to reach the receiver. */
export const HELP_AFTER_MS = 30_000;
const MAX_BACKOFF_MS = 300_000;
const MAX_RETRY_AFTER_MS = 3_600_000;
const MIN_FAILURES = 5;
/** About 20 min, which outlasts the usual greylisting. */
const MIN_DEFERRALS = 12;

const idOf = (delivery: StoredDelivery): string => `${delivery.message.id} ${delivery.channel_id}`;

/** Returns the deliveries oldest first, each in its most advanced state. */
export function mergeDeliveries(own: readonly StoredDelivery[], others: readonly StoredDelivery[]): StoredDelivery[] {
  const rank = { pending: 0, failed: 1, delivered: 2 };
  const byProgress = [...others, ...own].toSorted((a, b) => rank[a.state] - rank[b.state] || a.attempts - b.attempts);
  const all = [...new Map(byProgress.map((delivery) => [idOf(delivery), delivery])).values()].toSorted(
    (a, b) => a.message.at_ms - b.message.at_ms || (idOf(a) < idOf(b) ? -1 : 1),
  );
  const dropped = new Set(all.filter(({ state }) => state !== 'pending').slice(0, -MAX_FINISHED));
  return all.filter((delivery) => !dropped.has(delivery));
}

/** Gives up the deliveries that are too old, or the oldest of too many. */
export function expireDeliveries(deliveries: readonly StoredDelivery[], nowMs: number): StoredDelivery[] {
  const counts = new Map<string, number>();
  const expire = (delivery: StoredDelivery): StoredDelivery => {
    if (delivery.state !== 'pending') return delivery;
    const count = (counts.get(delivery.channel_id) ?? 0) + 1;
    counts.set(delivery.channel_id, count);
    if (count <= MAX_PENDING_PER_CHANNEL && nowMs - delivery.message.at_ms < MAX_NOTIFICATION_AGE_MS) return delivery;
    const cause = { code: 'expired', ...say('The message waited too long, or the outbox was full.') };
    return { ...delivery, state: 'failed', cause };
  };
  return deliveries.toReversed().map(expire).toReversed();
}

/**
 * Returns the oldest delivery that this server should try, so that an end never overtakes its beginning. An e-mail that only some
 * recipients still lack comes last, and has its own pause.
 */
export function nextDelivery(
  deliveries: readonly StoredDelivery[],
  channelId: string,
  { nodeId, isSender, nowMs }: { readonly nodeId: number; readonly isSender: boolean; readonly nowMs: number },
): StoredDelivery | undefined {
  const open = deliveries.filter(({ channel_id: id, state, refused, message: notification }) => {
    if (id !== channelId || state === 'delivered') return false;
    const ageMs = nowMs - notification.at_ms;
    if (state === 'pending') return isSender || ageMs >= HELP_AFTER_MS;
    // A mail relay may refuse one server's address and accept another's.
    return refused.length > 0 && !refused.includes(nodeId) && ageMs < HELP_AFTER_MS;
  });
  // A time in the future comes from a clock that was ahead.
  const isDue = ({ last_attempt_ms: lastMs, attempts }: StoredDelivery): boolean =>
    Math.abs(nowMs - (lastMs ?? 0)) >= retryPauseMs(attempts, null);
  return open.find(({ reached }) => reached === undefined) ?? open.find(isDue);
}

export function retryPauseMs(attempts: number, askedMs: number | null): number {
  return Math.max(Math.min(1_000 * 2 ** attempts, MAX_BACKOFF_MS), Math.min(askedMs ?? 0, MAX_RETRY_AFTER_MS));
}

/** Attempts before the channel's last change do not count. */
export function whyChannelFails(
  deliveries: readonly StoredDelivery[],
  channelId: string,
  changedMs: number,
): Reason | null {
  const last = deliveries.findLast(
    (delivery) => delivery.channel_id === channelId && (delivery.last_attempt_ms ?? 0) > changedMs,
  );
  if (last === undefined) return null;
  const limit = last.reached === undefined ? MIN_FAILURES : MIN_DEFERRALS;
  return last.state === 'failed' || last.attempts >= limit ? last.cause : null;
}

export function hasDelivered(deliveries: readonly StoredDelivery[], channelId: string, changedMs: number): boolean {
  return deliveries.some(
    ({ channel_id: id, state, last_attempt_ms: atMs }) =>
      id === channelId && state === 'delivered' && (atMs ?? 0) >= changedMs,
  );
}
