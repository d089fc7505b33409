/** Sends a webhook with the headers of Standard Webhooks, and its body or Slack's. */
import { Webhook } from 'standardwebhooks';
import type { OutgoingNotification, SendResult } from '@proxpanel/cluster/ports/notifier-ports';
import { plainText } from '../plain-text.ts';
import { callReceiver } from '../call-receiver.ts';

const MAX_SLACK_LENGTH = 4_000;
const MAX_DISCORD_LENGTH = 2_000;

interface WebhookTarget {
  readonly url: string;
  readonly nowMs: number;
  readonly format: 'standard' | 'slack';
  readonly signingSecret: string | undefined;
}

export async function sendWebhook(
  target: WebhookTarget,
  notification: OutgoingNotification,
  signal: AbortSignal,
): Promise<SendResult> {
  const body = JSON.stringify(
    target.format === 'slack' ? slackBody(notification, target.url) : standardBody(notification),
  );
  const now = new Date(target.nowMs);
  const headers: Record<string, string> = {
    'webhook-id': notification.id,
    'webhook-timestamp': String(Math.floor(now.getTime() / 1_000)),
  };
  if (target.signingSecret !== undefined) {
    headers['webhook-signature'] = new Webhook(target.signingSecret).sign(notification.id, now, body);
  }
  return callReceiver(target.url, { method: 'POST', headers, body, signal });
}

function standardBody({ id, type, at, title, text, link, data }: OutgoingNotification): object {
  return { type, timestamp: at, data: { ...data, id, title, text, link } };
}

const escaped = (text: string): string => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');

function slackBody(notification: OutgoingNotification, url: string): object {
  let length = MAX_SLACK_LENGTH;
  // Discord takes this format at a URL that ends in /slack. It refuses a long text, which would hold up all later notifications.
  if (new URL(url).pathname.endsWith('/slack')) {
    while (length > 0 && escaped(plainText(notification, length)).length > MAX_DISCORD_LENGTH) length -= 100;
  }
  return { text: escaped(plainText(notification, length)), mrkdwn: false };
}
