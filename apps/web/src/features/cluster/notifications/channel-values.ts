/** Converts between a channel and the fields of its form. */
import { t } from '@lingui/core/macro';
import { channelBodySchema, type Channel } from '@proxpanel/contracts/cluster/notifications';
import { z } from 'zod';
import { language } from '../../../stores/language.ts';
import { parseAmount } from '@proxpanel/contracts/values/amount';
import { kindWords } from '../channel-words.ts';

export const SMTP_PORTS = { starttls: 587, tls: 465, none: 25 } as const;

const EMPTY = {
  kind: 'telegram' as Channel['kind'],
  name: '',
  enabled: true,
  chat_id: '',
  bot_token: '',
  host: '',
  port: '',
  security: 'starttls' as keyof typeof SMTP_PORTS,
  username: '',
  password: '',
  from: '',
  to: '',
  format: 'standard',
  url: '',
  signing_secret: '',
  unsigned: false,
};
export type ChannelValues = typeof EMPTY & { language: string };

export function valuesOf(channel: Channel | null): ChannelValues {
  if (channel?.kind !== 'email') return { ...EMPTY, language: language(), ...channel };
  // An empty port follows the choice of encryption.
  const port = channel.port === SMTP_PORTS[channel.security] ? '' : String(channel.port);
  return { ...EMPTY, ...channel, port, to: channel.to.join(', ') };
}

const typed = (secret: string): string | undefined => (secret === '' ? undefined : secret);

/** Mail programs copy an address as `Name <noc@example.com>`. */
const withoutNames = (text: string): string => text.replaceAll(/"[^"]*"|(?<=^|[\s,;،؛"])[^@,;،؛<>"]*<|>/g, ' ');

function targetOf(values: ChannelValues, isNew: boolean): object {
  const required = (secret: string): string | undefined => (isNew ? secret : typed(secret));
  switch (values.kind) {
    case 'telegram':
      return { chat_id: values.chat_id, bot_token: required(values.bot_token) };
    case 'webhook':
      return {
        format: values.format,
        url: required(values.url),
        signing_secret: values.unsigned ? null : typed(values.signing_secret),
      };
    case 'email':
      return {
        host: values.host,
        port: values.port.trim() === '' ? SMTP_PORTS[values.security] : parseAmount(values.port, 0),
        security: values.security,
        username: values.username,
        password: typed(values.password),
        from: withoutNames(values.from),
        to: withoutNames(values.to).match(/[^\s,;،؛]+/g) ?? [''],
      };
  }
}

/** In a saved channel, an empty secret keeps the stored one. */
export function channelFormSchema(isNew: boolean) {
  return z.custom<ChannelValues>().transform((values, context) => {
    const { kind, enabled } = values;
    const name = values.name.trim() === '' ? kindWords()[kind] : values.name;
    const body = channelBodySchema.safeParse({
      kind,
      name,
      enabled,
      language: values.language,
      ...targetOf(values, isNew),
    });
    if (body.success) return body.data;
    for (const { path, message } of body.error.issues) {
      // All recipients share one field.
      context.addIssue({
        code: 'custom',
        path: path.slice(0, 1),
        message: path[0] === 'port' ? t`A port is 1 to 65535.` : message,
      });
    }
    return z.NEVER;
  });
}
