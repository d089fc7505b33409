/** Hands a notification to the sender of its channel. Senders with a library are loaded at their first use. */
import { logIfDefect } from '@proxpanel/contracts/defect';
import type { LogPort } from '@proxpanel/cluster/ports/ports';
import type { NotifierPort, OutgoingNotification, SendResult } from '@proxpanel/cluster/ports/notifier-ports';
import type { HeartbeatCall, NotificationSettings } from '@proxpanel/contracts/cluster/notifications';
import { say } from '@proxpanel/contracts/messages/say';
import { callMonitor } from './call-monitor.ts';
import { HEARTBEAT_ID, type ChannelStore } from './channel-store.ts';
import { final, resultOfError } from './send-result.ts';
import { sendTelegram } from './telegram/send-telegram.ts';

const TIMEOUT_MS = 15_000;

const removed = (): SendResult => final('removed', say('The channel was removed.'));

export function createNotifier(
  store: ChannelStore,
  telegramApiUrl: string,
  nowMs: () => number,
  log: LogPort,
): NotifierPort {
  const send = async (id: string, notification: OutgoingNotification, signal: AbortSignal): Promise<SendResult> => {
    const channel = store.settings().channels.find((candidate) => candidate.id === id);
    if (channel === undefined) return removed();
    const { credential, signing_secret: signingSecret } = store.secretsOf(id);
    if (channel.kind === 'telegram') {
      return sendTelegram({ apiUrl: telegramApiUrl, token: credential, chatId: channel.chat_id }, notification, signal);
    }
    if (channel.kind === 'email') {
      const { sendEmail } = await import('./email/send-email.ts');
      return sendEmail({ ...channel, password: credential }, notification, signal);
    }
    const { sendWebhook } = await import('./webhook/send-webhook.ts');
    return sendWebhook(
      { url: credential, format: channel.format, nowMs: nowMs(), signingSecret },
      notification,
      signal,
    );
  };
  return {
    ...createHeartbeatCalls(store, nowMs, log),
    send: (id, notification, signal) => attempt(log, signal, (limited) => send(id, notification, limited)),
  };
}

function createHeartbeatCalls(store: ChannelStore, nowMs: () => number, log: LogPort): Omit<NotifierPort, 'send'> {
  let last: { readonly revision: string | undefined; readonly call: HeartbeatCall } | undefined;
  // A result says nothing about a URL that was saved later.
  const lastCall = (): HeartbeatCall | undefined =>
    last?.revision === store.heartbeatRevision() ? last?.call : undefined;
  return {
    settings(): NotificationSettings {
      const settings = store.settings();
      return { ...settings, heartbeat: settings.heartbeat && { ...settings.heartbeat, last_call: lastCall() } };
    },
    async pingHeartbeat(signal) {
      if (store.settings().heartbeat === null) return null;
      const revision = store.heartbeatRevision();
      const result = await attempt(log, signal, (limited) =>
        callMonitor(store.secretsOf(HEARTBEAT_ID).credential, limited),
      );
      const cause = result.outcome === 'delivered' ? null : result.cause;
      const failures = cause === null ? 0 : (lastCall()?.failures_in_a_row ?? 0) + 1;
      const call = { at: new Date(nowMs()).toISOString(), cause, failures_in_a_row: failures };
      if (!signal.aborted && revision === store.heartbeatRevision()) last = { revision, call };
      return call;
    },
  };
}

async function attempt(
  log: LogPort,
  signal: AbortSignal,
  work: (limited: AbortSignal) => Promise<SendResult>,
): Promise<SendResult> {
  const timeout = AbortSignal.timeout(TIMEOUT_MS);
  try {
    return await work(AbortSignal.any([signal, timeout]));
  } catch (error) {
    logIfDefect(log, error, 'a notification could not be sent');
    return resultOfError(error);
  }
}
