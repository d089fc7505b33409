/** Sends a plain-text e-mail by SMTP. */
import type { OutgoingMessage, SendResult } from '@proxpanel/cluster/ports/notifier-ports';
import { plainText } from '../plain-text.ts';
import { once } from 'node:events';
import { connect } from 'node:net';
import { createTransport } from 'nodemailer';
import { z } from 'zod';
import { untilAborted } from '@proxpanel/cluster/ports/shared/until-aborted';
import type { Channel } from '@proxpanel/contracts/cluster/notifications';
import { say } from '@proxpanel/contracts/messages/say';
import { DELIVERED, final, resultOfError, retry } from '../send-result.ts';
import { checkedLookup, refuseLinkLocal } from '../targets.ts';

type EmailTarget = Extract<Channel, { kind: 'email' }> & { readonly password: string };
const refusalSchema = z.object({ code: z.string(), responseCode: z.int() });

export async function sendEmail(
  target: EmailTarget,
  message: OutgoingMessage,
  signal: AbortSignal,
): Promise<SendResult> {
  const { host, port, security, username, password, from, to } = target;
  refuseLinkLocal(host);
  // Our own socket, because nodemailer can neither check the resolved address nor be aborted.
  const connection = connect({ host, port, lookup: checkedLookup }).on('error', () => undefined);
  try {
    await once(connection, 'connect', { signal });
    const sending = createTransport({
      connection,
      host,
      port,
      secure: security === 'tls',
      requireTLS: security === 'starttls',
      ignoreTLS: security === 'none',
      ...(username === '' ? {} : { auth: { user: username, pass: password } }),
    }).sendMail({
      from,
      to,
      subject: message.title,
      text: plainText(message),
      messageId: `<${message.id}${from.slice(from.indexOf('@'))}>`,
      headers: { 'Auto-Submitted': 'auto-generated' },
    });
    const { rejected } = await untilAborted(signal, sending);
    // Another attempt would repeat the message for all other recipients.
    return rejected.length === 0
      ? DELIVERED
      : final('recipient', say('The mail server refused some of the recipients.'));
  } catch (error) {
    return resultOfRefusal(error);
  } finally {
    connection.destroy();
  }
}

function resultOfRefusal(error: unknown): SendResult {
  const { data: refusal } = refusalSchema.safeParse(error);
  if (refusal === undefined || refusal.code === 'ETLS') return resultOfError(error);
  const result = refusal.responseCode >= 500 ? final : retry;
  if (refusal.code === 'EAUTH') return result('login', say('The mail server does not accept the login.'));
  return result(
    'smtp_status',
    say('The mail server refused the message with code {status}.', { status: String(refusal.responseCode) }),
  );
}
