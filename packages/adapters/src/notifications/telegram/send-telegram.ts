/** Sends through Telegram's Bot API. Without a parse mode, names are never markup. */
import type { OutgoingNotification, SendResult } from '@proxpanel/cluster/ports/notifier-ports';
import { plainText } from '../plain-text.ts';
import { z } from 'zod';
import { chunksOf, readBody } from '@proxpanel/cluster/ports/shared/http-request';
import { say } from '@proxpanel/contracts/messages/say';
import { callReceiver, resultOfStatus } from '../call-receiver.ts';
import { final, retry } from '../send-result.ts';

const MAX_LENGTH = 4_096;
const MAX_REPLY_BYTES = 65_536;
const errorSchema = z.object({
  parameters: z.object({ retry_after: z.number().default(0), migrate_to_chat_id: z.int().optional() }).prefault({}),
});

interface TelegramTarget {
  readonly apiUrl: string;
  readonly token: string;
  readonly chatId: string;
  readonly hasMigrated?: true;
}

export function sendTelegram(
  target: TelegramTarget,
  notification: OutgoingNotification,
  signal: AbortSignal,
): Promise<SendResult> {
  const text = plainText(notification, MAX_LENGTH);
  const body = JSON.stringify({ chat_id: target.chatId, text, link_preview_options: { is_disabled: true } });
  const url = `${target.apiUrl}/bot${target.token}/sendMessage`;
  return callReceiver(url, { method: 'POST', headers: {}, body, signal }, async (reply) => {
    const { statusCode: status = 0 } = reply;
    if ([401, 404].includes(status)) return final('bad_token', say('Telegram does not accept the bot token.'));
    if (![400, 403, 429].includes(status)) return resultOfStatus(reply);
    const bytes = await readBody(chunksOf(reply, signal), MAX_REPLY_BYTES, () => new Error('The reply is too long.'));
    const { parameters } = errorSchema.parse(JSON.parse(bytes.toString()));
    if (status === 429) return retry('rate_limited', say('Telegram asks for a pause.'), parameters.retry_after * 1_000);
    // A group gets a new id when it becomes a supergroup.
    if (parameters.migrate_to_chat_id !== undefined && target.hasMigrated === undefined) {
      return sendTelegram(
        { ...target, chatId: String(parameters.migrate_to_chat_id), hasMigrated: true },
        notification,
        signal,
      );
    }
    return final('bad_chat', say('The bot cannot write to this chat. Check the chat ID, and add or start the bot.'));
  });
}
