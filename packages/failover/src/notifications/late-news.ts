/** People get what has ended before its delivery as one message in the past tense (docs/notifications.md#late-notifications). */
import type { Alert, Notification, StoredDelivery } from '@proxpanel/contracts/cluster/notification-ledger';
import { inTurn, say } from '@proxpanel/contracts/messages/say';
import { extendBrief } from './extend-brief.ts';

/** More do not fit into a chat message. */
const MAX_LINES = 8;

export interface Present {
  readonly nowMs: number;
  readonly alerts: readonly Alert[];
  /** The stage of the situation, while main is known to take writes. Good news of any other stage is outdated. */
  readonly goodStage: string | null;
}

/** One attempt: a notification, and the deliveries for which it stands. */
export interface Batch {
  readonly notification: Notification;
  readonly deliveries: readonly StoredDelivery[];
}

const isOfIncident = ({ type }: Notification): boolean => type === 'incident.changed';
const isGoodNews = ({ data }: Notification): boolean => typeof data['good_stage'] === 'string';

export function batchOf(delivery: StoredDelivery): Batch {
  return { notification: delivery.message, deliveries: [delivery] };
}

/** @param outbox oldest first. */
export function batchForPeople(next: StoredDelivery, outbox: readonly StoredDelivery[], present: Present): Batch {
  const ofChannel = outbox.filter(({ channel_id: id }) => id === next.channel_id);
  const all = ofChannel.map(({ message }) => message);
  const waiting = ofChannel.filter(({ state, reached }) => state === 'pending' && reached === undefined);
  const outdated = waiting.filter(({ message }) => isOutdated(message, all, present));
  if (!outdated.includes(next)) return batchOf(next);
  const isTheirEnd = ({ message: { type, data } }: StoredDelivery): boolean =>
    type === 'condition.ended' && outdated.some(({ message }) => message.data['key'] === data['key']);
  const past = waiting.filter((each) => outdated.includes(each) || isTheirEnd(each));
  const lines = inTurn(
    ...past
      .slice(-MAX_LINES)
      .map(({ message: { at_ms: atMs, title } }) =>
        say('{ago_ms} ago, the message was: “{title}”', { ago_ms: Math.max(0, present.nowMs - atMs), title }),
      ),
    past.length > MAX_LINES ? say('The delivery log has the older ones.') : null,
  );
  const title = say('Earlier: these messages were out of date before they could be sent.');
  const following = waiting.find((each) => !past.includes(each));
  if (following === undefined || !isGoodNews(following.message)) {
    const { id, type, data } = (past.at(-1) ?? next).message;
    return { notification: { id, type, data, at_ms: present.nowMs, title, text: lines }, deliveries: past };
  }
  const { message } = following;
  const words = { text: inTurn(message.text, title, lines), ...extendBrief(message.brief, inTurn(title, lines)) };
  return { notification: { ...message, ...words }, deliveries: [...past, following] };
}

/** Bad news stays true until its end is known: the server that saw it may only have died. */
function isOutdated(notification: Notification, all: readonly Notification[], { alerts, goodStage }: Present): boolean {
  const { type, data, at_ms: atMs } = notification;
  const later = all.filter((other) => other.at_ms > atMs);
  if (isGoodNews(notification)) return data['good_stage'] !== goodStage || later.some(isOfIncident);
  const { key } = data;
  if (key !== undefined && later.some((other) => other.data['key'] === key)) return true;
  if (type !== 'condition.began' && !isOfIncident(notification)) return false;
  const alert = alerts.find(({ sighting, ended_ms: endedMs }) => sighting.key === key && (endedMs ?? atMs) >= atMs);
  if (alert?.absent_since_ms != null) return true;
  return isOfIncident(notification) && later.some(alert === undefined ? isOfIncident : isGoodNews);
}
