/** Hands a message to the sender of its channel. Senders with a library are loaded at their first use. */
import type { NotifierPort, OutgoingMessage, SendResult } from '@proxpanel/cluster/ports/notifier-ports';
import { say } from '@proxpanel/contracts/messages/say';
import { callReceiver } from './call-receiver.ts';
import { HEARTBEAT_ID, type ChannelStore } from './channel-store.ts';
import { final, resultOfError } from './send-result.ts';
import { sendTelegram } from './telegram/send-telegram.ts';

const TIMEOUT_MS = 15_000;

const removed = (): SendResult => final('removed', say('The channel was removed.'));

export function createNotifier(store: ChannelStore, telegramApiUrl: string, nowMs: () => number): NotifierPort {
  const send = async (id: string, message: OutgoingMessage, signal: AbortSignal): Promise<SendResult> => {
    const channel = store.settings().channels.find((candidate) => candidate.id === id);
    if (channel === undefined) return removed();
    const { credential, signing_secret: signingSecret } = store.secretsOf(id);
    if (channel.kind === 'telegram') {
      return sendTelegram({ apiUrl: telegramApiUrl, token: credential, chatId: channel.chat_id }, message, signal);
    }
    if (channel.kind === 'email') {
      const { sendEmail } = await import('./email/send-email.ts');
      return sendEmail({ ...channel, password: credential }, message, signal);
    }
    const { sendWebhook } = await import('./webhook/send-webhook.ts');
    return sendWebhook({ url: credential, format: channel.format, nowMs: nowMs(), signingSecret }, message, signal);
  };
  const ping = async (signal: AbortSignal): Promise<SendResult> => {
    if (store.settings().heartbeat === null) return removed();
    return callReceiver(store.secretsOf(HEARTBEAT_ID).credential, { method: 'GET', headers: {}, signal });
  };
  return {
    settings: store.settings,
    send: (id, message, signal) => attempt(signal, (limited) => send(id, message, limited)),
    pingHeartbeat: (signal) => attempt(signal, ping),
  };
}

async function attempt(signal: AbortSignal, work: (limited: AbortSignal) => Promise<SendResult>): Promise<SendResult> {
  const timeout = AbortSignal.timeout(TIMEOUT_MS);
  try {
    return await work(AbortSignal.any([signal, timeout]));
  } catch (error) {
    return resultOfError(timeout.aborted ? timeout.reason : error);
  }
}
