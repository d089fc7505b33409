/** Sends a webhook with the headers of Standard Webhooks, and its body or Slack's. */
import { Webhook } from 'standardwebhooks';
import type { OutgoingMessage, SendResult } from '@proxpanel/cluster/ports/notifier-ports';
import { plainText } from '../plain-text.ts';
import { callReceiver } from '../call-receiver.ts';

const MAX_SLACK_LENGTH = 4_000;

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
  const body = JSON.stringify(target.format === 'slack' ? slackBody(message) : standardBody(message));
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

function slackBody(message: OutgoingMessage): object {
  const text = plainText(message, MAX_SLACK_LENGTH);
  return { text: text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;'), mrkdwn: false };
}
