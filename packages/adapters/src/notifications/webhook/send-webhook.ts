/** Sends a webhook with the headers of Standard Webhooks, and its body or Slack's. */
import { Webhook } from 'standardwebhooks';
import type { OutgoingMessage, SendResult } from '@proxpanel/cluster/ports/notifier-ports';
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
  message: OutgoingMessage,
  signal: AbortSignal,
): Promise<SendResult> {
  const body = JSON.stringify(target.format === 'slack' ? slackBody(message, target.url) : standardBody(message));
  const now = new Date(target.nowMs);
  const headers: Record<string, string> = {
    'webhook-id': message.id,
    'webhook-timestamp': String(Math.floor(now.getTime() / 1_000)),
  };
  if (target.signingSecret !== undefined) {
    headers['webhook-signature'] = new Webhook(target.signingSecret).sign(message.id, now, body);
  }
  return callReceiver(target.url, { method: 'POST', headers, body, signal });
}

function standardBody({ id, type, at, title, text, link, data }: OutgoingMessage): object {
  return { type, timestamp: at, data: { ...data, id, title, text, link } };
}

const escaped = (text: string): string => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');

function slackBody(message: OutgoingMessage, url: string): object {
  let length = MAX_SLACK_LENGTH;
  // Discord takes this format at a URL that ends in /slack. It refuses a long text, which would hold up all later messages.
  if (new URL(url).pathname.endsWith('/slack')) {
    while (length > 0 && escaped(plainText(message, length)).length > MAX_DISCORD_LENGTH) length -= 100;
  }
  return { text: escaped(plainText(message, length)), mrkdwn: false };
}
