/** Notification channels, the heartbeat URL and the delivery log (docs/notifications.md). No reply has a secret. */
import { z } from 'zod';
import {
  displayNameSchema,
  hostSchema,
  okReplySchema,
  portSchema,
  reasonSchema,
  sentenceSchema,
  timestampSchema,
  uuidSchema,
} from '../primitives.ts';

/** Values that are copied from right-to-left text carry invisible direction marks. */
const pasted = z
  .string()
  .max(2_000, { abort: true })
  .overwrite((text) => text.replaceAll(/\p{Cf}/gu, '').trim());
const urlSchema = pasted.refine(
  (text) => /^https?:\/\/\S+$/i.test(text) && z.url().safeParse(text).success,
  'A URL looks like https://example.com/path.',
);
const mailAddressSchema = pasted.regex(
  /^[^\s\p{Cc}@<>,;:"()]+@[^\s\p{Cc}@<>,;:"()]+$/u,
  'An e-mail address looks like noc@example.com.',
);

const common = {
  name: displayNameSchema,
  language: z.enum(['en', 'ar']).default('en'),
  enabled: z.boolean().default(true),
};
const telegram = {
  ...common,
  kind: z.literal('telegram'),
  chat_id: pasted.regex(/^(-?\d{1,19}|@\w{4,32})$/, 'A chat ID looks like -1001234567890 or @channel.'),
};
const email = {
  ...common,
  kind: z.literal('email'),
  host: hostSchema,
  port: portSchema,
  security: z.enum(['starttls', 'tls', 'none']).default('starttls'),
  /** Empty: no login. */
  username: pasted.default(''),
  from: mailAddressSchema,
  to: z.array(mailAddressSchema).min(1).max(20),
};
const webhook = { ...common, kind: z.literal('webhook'), format: z.enum(['standard', 'slack']).default('standard') };

/** A change keeps each secret that it leaves out. */
export const channelBodySchema = z.discriminatedUnion('kind', [
  z.strictObject({
    ...telegram,
    bot_token: pasted.regex(/^\d+:[\w-]+$/, 'A bot token looks like 123456:ABC-def.').optional(),
  }),
  z.strictObject({ ...email, password: z.string().min(1).max(1_000).optional() }),
  z.strictObject({
    ...webhook,
    url: urlSchema.optional(),
    /** null: unsigned. */
    signing_secret: pasted
      .regex(
        /^(whsec_)?([A-Za-z0-9+/]{4}){8,}([A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$/,
        'A signing secret is whsec_ and at least 24 bytes in base64.',
      )
      .nullish(),
  }),
]);
export type ChannelBody = z.infer<typeof channelBodySchema>;

const stored = { id: uuidSchema, updated_at: timestampSchema };
export const channelSchema = z.discriminatedUnion('kind', [
  z.object({ ...stored, ...telegram }),
  z.object({ ...stored, ...email }),
  z.object({ ...stored, ...webhook, url_host: z.string(), signed: z.boolean() }),
]);
export type Channel = z.infer<typeof channelSchema>;

export const heartbeatUrlSchema = z.object({ url_host: z.string() });
/** null removes the URL. */
export const heartbeatUrlBodySchema = z.strictObject({ url: urlSchema.nullable() });

const heartbeatCallSchema = z.object({
  at: timestampSchema,
  /** null: the monitor took the call. */
  cause: reasonSchema.nullable(),
  failures_in_a_row: z.int(),
});
export type HeartbeatCall = z.infer<typeof heartbeatCallSchema>;
/** `last_call` is main's test of the URL, which is saved even if that fails. */
export const heartbeatUrlReplySchema = okReplySchema.extend({ last_call: heartbeatCallSchema.optional() });

export const notificationSettingsSchema = z.object({
  channels: z.array(channelSchema),
  /** `last_call` is this server's. Missing: it has not called the URL yet. */
  heartbeat: heartbeatUrlSchema.extend({ last_call: heartbeatCallSchema.optional() }).nullable(),
  /** A URL that is not called, because it was set in another cluster, for example before a restore. */
  unused_heartbeat: heartbeatUrlSchema.optional(),
});
export type NotificationSettings = z.infer<typeof notificationSettingsSchema>;

export const channelTestReplySchema = z.object({ delivered: z.boolean(), cause: reasonSchema.nullable() });

const deliverySchema = z.object({
  message_id: z.string(),
  channel_id: z.string(),
  channel_name: z.string(),
  /** The sender. */
  server_name: z.string(),
  title: sentenceSchema,
  state: z.enum(['pending', 'delivered', 'failed']),
  attempts: z.int(),
  created_at: timestampSchema,
  last_attempt_at: timestampSchema.nullable(),
  cause: reasonSchema.nullable(),
});
export type Delivery = z.infer<typeof deliverySchema>;
/** Newest first. */
export const deliveriesReplySchema = z.object({ deliveries: z.array(deliverySchema) });
