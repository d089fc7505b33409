/** Decides when this server tries a channel (docs/notifications.md#delivery). */
import type { StoredDelivery } from '@proxpanel/contracts/cluster/notification-ledger';
import type { Channel } from '@proxpanel/contracts/cluster/notifications';
import { HELP_AFTER_MS, nextDelivery, retryPauseMs } from '@proxpanel/failover/notifications/outbox';
import { bootMs } from '../state/peer-contact.ts';
import type { NotificationsContext } from './context.ts';
import { isSender, REUNION_MS } from './exchange-reports.ts';
import { audienceOf, identityOf } from './ledger.ts';

/** A server that has delivered within this time is still working through the channel's backlog. */
const BACKLOG_TURN_MS = 10_000;

/** The pause after a failed attempt. Times are of the boot clock. */
export interface Pause {
  readonly untilMs: number;
  /** The end of the receiver's Retry-After. */
  readonly askedUntilMs: number;
  readonly updatedAt: string;
  readonly failedId: string;
  /** The newest critical notification that waited when the attempt began. */
  readonly criticalId: string | undefined;
}

export function pauseAfter(
  context: NotificationsContext,
  channel: Channel,
  failed: StoredDelivery,
  { afterMs, criticalId }: { readonly afterMs: number | null; readonly criticalId: string | undefined },
): Pause {
  const nowMs = bootMs(context);
  return {
    untilMs: nowMs + retryPauseMs(failed.attempts + 1, afterMs),
    askedUntilMs: afterMs === null ? nowMs : nowMs + retryPauseMs(0, afterMs),
    updatedAt: channel.updated_at,
    failedId: failed.message.id,
    criticalId,
  };
}

/** Returns the newest critical notification that this server may send. */
export function waitingCritical(context: NotificationsContext, { id }: Channel): StoredDelivery | undefined {
  return context.memory.outbox.ledger.entries.findLast((delivery) => {
    const { type, data } = delivery.message;
    const isCritical = data['severity'] === 'critical' && type !== 'condition.ended';
    const waits = delivery.channel_id === id && delivery.state === 'pending';
    return waits && isCritical && (isSender(context) || isLate(context, delivery));
  });
}

/** Returns the delivery to try now. */
export function dueDelivery(
  context: NotificationsContext,
  channel: Channel,
  pause: Pause | undefined,
): StoredDelivery | undefined {
  const facts = { ...identityOf(context), isSender: isSender(context), nowMs: context.clock.nowMs() };
  const next = nextDelivery(context.memory.outbox.ledger.entries, channel.id, facts);
  if (next === undefined) return undefined;
  const critical = waitingCritical(context, channel);
  // A corrected channel is tried at once.
  if (pause?.updatedAt === channel.updated_at) {
    const hasNews =
      next.message.id !== pause.failedId || (critical !== undefined && critical.message.id !== pause.criticalId);
    if (bootMs(context) < (hasNews ? pause.askedUntilMs : pause.untilMs)) return undefined;
  }
  const isUrgent = critical !== undefined && !isLate(context, critical);
  return !isUrgent && isLate(context, next) && backlogWaits(context, channel) ? undefined : next;
}

function isLate({ clock }: NotificationsContext, { message }: StoredDelivery): boolean {
  return clock.nowMs() - message.at_ms >= HELP_AFTER_MS;
}

/** Every server may send a late notification. They take turns, or it would arrive twice. */
function backlogWaits(context: NotificationsContext, channel: Channel): boolean {
  const { memory, clock } = context;
  if (memory.notificationReports.size === 0) return false;
  // After a split, people's messages wait until it is known what has ended. Then the sender goes first.
  const waitMs = (audienceOf(channel) === 'people' ? REUNION_MS : 0) + (isSender(context) ? 0 : BACKLOG_TURN_MS);
  if (bootMs(context) - memory.reunitedMs < waitMs) return true;
  const last = memory.outbox.ledger.entries.findLast(
    ({ channel_id: id, state, last_attempt_ms: atMs }) =>
      id === channel.id && state === 'delivered' && Math.abs(clock.nowMs() - (atMs ?? 0)) < BACKLOG_TURN_MS,
  );
  return last !== undefined && last.server_name !== identityOf(context).name;
}
