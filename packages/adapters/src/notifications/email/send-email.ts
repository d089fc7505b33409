/** Sends a plain-text e-mail by SMTP. */
import type { Failure, OutgoingNotification, SendResult } from '@proxpanel/cluster/ports/notifier-ports';
import { plainText } from '../plain-text.ts';
import { once } from 'node:events';
import { connect } from 'node:net';
import { hostname } from 'node:os';
import { domainToASCII } from 'node:url';
import { createTransport } from 'nodemailer';
import { z } from 'zod';
import { createStepWatch, StepTimeout } from '@proxpanel/cluster/ports/shared/step-watch';
import { untilAborted } from '@proxpanel/cluster/ports/shared/until-aborted';
import type { Channel } from '@proxpanel/contracts/cluster/notifications';
import { say } from '@proxpanel/contracts/messages/say';
import { DELIVERED, final, resultOfError, retry } from '../send-result.ts';
import { refuseLinkLocal, TO_RECEIVER } from '../targets.ts';
import { clientName } from './client-name.ts';

type EmailTarget = Extract<Channel, { kind: 'email' }> & { readonly password: string };
const refusalSchema = z.object({ code: z.string(), responseCode: z.int() });
const recipientsSchema = z.object({
  rejectedErrors: z.array(z.object({ recipient: z.string(), responseCode: z.int() })).min(1),
});

export async function sendEmail(
  target: EmailTarget,
  notification: OutgoingNotification,
  signal: AbortSignal,
): Promise<SendResult> {
  const { host, port, security, username, password, from } = target;
  const to = target.to.filter((address) => notification.reached?.includes(address) !== true);
  // The recipient who was waiting has been removed from the channel.
  if (to.length === 0) return DELIVERED;
  refuseLinkLocal(host);
  // Our own socket, because nodemailer can neither check the resolved address nor be aborted.
  const connection = connect({ host, port, ...TO_RECEIVER }).on('error', () => undefined);
  const steps = createStepWatch(host);
  steps.watchSocket(connection);
  try {
    await once(connection, 'connect', { signal });
    const sending = createTransport({
      connection,
      host,
      port,
      name: await clientName(hostname(), connection.localAddress ?? '', from),
      secure: security === 'tls',
      requireTLS: security === 'starttls',
      ignoreTLS: security === 'none',
      ...(username === '' ? {} : { auth: { user: username, pass: password } }),
    }).sendMail({
      from,
      to: target.to,
      envelope: { from, to },
      subject: notification.subject ?? notification.title,
      text: plainText(notification),
      messageId: `<${notification.id}${from.slice(from.indexOf('@'))}>`,
      headers: { 'Auto-Submitted': 'auto-generated' },
    });
    const { data } = recipientsSchema.safeParse(await untilAborted(signal, sending));
    if (data === undefined) return DELIVERED;
    const rejected = data.rejectedErrors.map(({ recipient }) => comparable(recipient));
    const reached = to.filter((address) => !rejected.includes(comparable(address)));
    return { ...(deferralIn(data) ?? someRefused()), reached };
  } catch (error) {
    if (signal.aborted) return resultOfError(new StepTimeout(steps.step));
    const { data } = recipientsSchema.safeParse(error);
    if (data === undefined) return resultOfRefusal(error);
    return deferralIn(data) ?? (to.length < target.to.length ? someRefused() : resultOfRefusal(error));
  } finally {
    connection.destroy();
  }
}

/** nodemailer reports a recipient as it has sent it, with the domain in lower case and perhaps in Punycode. */
function comparable(address: string): string {
  return address.replace(/(?<=@).*/, (domain) => domainToASCII(domain));
}

/** A 4xx reply, as from greylisting, asks for another attempt. */
function deferralIn({ rejectedErrors }: z.infer<typeof recipientsSchema>): Failure | undefined {
  const status = rejectedErrors.find(({ responseCode }) => responseCode < 500)?.responseCode;
  if (status === undefined) return undefined;
  return retry(
    'smtp_status',
    say('The mail server deferred a recipient with code {status}.', { status: String(status) }),
  );
}

const someRefused = (): Failure => final('recipient', say('The mail server refused some of the recipients.'));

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
