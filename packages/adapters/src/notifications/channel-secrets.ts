/** Splits an admin's input into what may be shown again and what is sealed. */
import { z } from 'zod';
import { channelSchema, type Channel, type ChannelBody } from '@proxpanel/contracts/cluster/notifications';
import { Fault } from '@proxpanel/contracts/fault';
import { refuseLinkLocal } from './targets.ts';

/** `credential` is the bot token, the SMTP password or the URL. */
export const secretsSchema = z.object({ credential: z.string(), signing_secret: z.string().optional() });
export type Secrets = z.infer<typeof secretsSchema>;

interface Before {
  readonly channel: Channel;
  /** Opened only on demand, so that an admin can replace secrets whose key is lost. */
  readonly secrets: () => Secrets;
}

function refuse(field: string, sentence: string): never {
  throw new Fault('INVALID_REQUEST', sentence, { field });
}

/** Returns the only part of a URL that is shown again. */
export function checkedHostOf(address: string): string {
  const url = new URL(address);
  refuseLinkLocal(url.hostname, 'url');
  return url.host;
}

/** @throws Fault INVALID_REQUEST. */
export function splitSecrets(
  body: ChannelBody & Pick<Channel, 'id' | 'updated_at'>,
  before: Before | null,
): { channel: Channel; secrets: Secrets } {
  if (before !== null && before.channel.kind !== body.kind) refuse('kind', 'A channel keeps its kind. Add a new one.');
  if (body.kind === 'webhook') {
    const secrets = webhookSecrets(body, before);
    const shown = {
      ...body,
      url_host: checkedHostOf(secrets.credential),
      signed: secrets.signing_secret !== undefined,
    };
    return { channel: channelSchema.parse(shown), secrets };
  }
  const credential =
    body.kind === 'email'
      ? smtpPassword(body, before)
      : (body.bot_token ?? before?.secrets().credential ?? refuse('bot_token', 'Enter the bot token.'));
  return { channel: channelSchema.parse(body), secrets: { credential } };
}

function webhookSecrets(body: Extract<ChannelBody, { kind: 'webhook' }>, before: Before | null): Secrets {
  const credential = body.url ?? before?.secrets().credential ?? refuse('url', 'Enter the URL.');
  if (body.signing_secret === null) return { credential };
  return { credential, signing_secret: body.signing_secret ?? before?.secrets().signing_secret };
}

function smtpPassword(body: Extract<ChannelBody, { kind: 'email' }>, before: Before | null): string {
  refuseLinkLocal(body.host, 'host');
  if (body.username === '')
    return body.password === undefined ? '' : refuse('username', 'A password needs a user name.');
  if (body.security === 'none') refuse('security', 'A login needs TLS or STARTTLS.');
  if (body.password !== undefined) return body.password;
  if (before?.channel.kind !== 'email') refuse('password', 'Enter the password.');
  const { channel } = before;
  // Otherwise an admin could read the password by pointing the channel at another server.
  const isSameLogin = (['host', 'port', 'username'] as const).every((key) => channel[key] === body[key]);
  return isSameLogin
    ? before.secrets().credential
    : refuse('password', 'Enter the password again, because the server or the user has changed.');
}
