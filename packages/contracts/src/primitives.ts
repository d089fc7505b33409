/** Small schemas that the other contracts use. All times in requests and replies are ISO 8601 in UTC. */
import { z } from 'zod';
import { normalizeAddress } from './values/address.ts';
import { normalizeTyped } from './values/text.ts';

/** Missing `said`: the server is older, or only knows the English sentence. */
export interface Sentence {
  readonly sentence: string;
  readonly said?: Said | undefined;
}

/** A value that is a sentence itself is translated like any other sentence. */
type Value = string | number | Sentence | readonly (string | Sentence)[];

/**
 * The texts of which a server has made a sentence. With them, the page can show the sentence in another language
 * (docs/api.md#sentences). The English sentence has the same texts, with a space between them.
 *
 * Each text has placeholders, and `values` has a value for each of them. The unit is the last part of a value's name. A
 * plain string is English that has no translation.
 */
export type Said = readonly (string | { readonly text: string; readonly values: Readonly<Record<string, Value>> })[];

const innerSchema = z.object({
  sentence: z.string(),
  // The description of the API cannot contain a schema that contains itself, so it says "anything" here.
  said: z.custom<Said>((said) => z.validate(saidSchema, said)).optional(),
});
const valueSchema = z.union([
  z.string(),
  z.number(),
  innerSchema,
  z.readonly(z.array(z.union([z.string(), innerSchema]))),
]);

export const saidSchema: z.ZodType<Said> = z.readonly(
  z.array(z.union([z.string(), z.object({ text: z.string(), values: z.readonly(z.record(z.string(), valueSchema)) })])),
);

export const sentenceSchema = z.object({ sentence: z.string(), said: saidSchema.optional() });

export const timestampSchema = z.iso.datetime({ offset: true });
/**
 * A time that a caller chooses. In UTC, it must be in the years 1 to 9999: PostgreSQL and this schema do not read other years as
 * JavaScript writes them. With an offset, the last hours of 9999 are in the year 10000.
 */
export const givenTimeSchema = timestampSchema.refine((text) => {
  const year = new Date(text).getUTCFullYear();
  return year >= 1 && year <= 9_999;
}, 'The time must be in the years 1 to 9999.');
export const uuidSchema = z.uuid();
export const lsnSchema = z.string().regex(/^[0-9A-F]{1,8}\/[0-9A-F]{1,8}$/i, 'An LSN looks like 16/B374D848.');
export const nodeIdSchema = z.int().positive();
export const termSchema = z.int().nonnegative();
export const percentSchema = z.number().min(0).max(100);
export const portSchema = z.int().min(1).max(65_535);

/** Exactly 64 hexadecimal characters. White space before and after a pasted secret is removed. */
export const clusterSecretSchema = z
  .string({ error: 'The cluster secret is missing.' })
  .overwrite(normalizeTyped)
  .superRefine((value, context) => {
    if (value.length !== 64) {
      context.addIssue({
        code: 'custom',
        message: `The cluster secret must be exactly 64 hexadecimal characters; this one has ${String(value.length)}.`,
      });
      return;
    }
    if (!/^[0-9a-f]+$/i.test(value)) {
      context.addIssue({
        code: 'custom',
        message: 'The cluster secret may hold only the characters 0–9 and a–f; this one holds others.',
      });
    }
  })
  .transform((value) => value.toLowerCase());

/**
 * Control characters and line separators. A name must be one line of text, because scripts and logs contain it. Also the
 * characters that turn the direction of the text after them: with one of them, a name looks like another name.
 */
// eslint-disable-next-line no-control-regex -- the control characters are exactly what is searched for
const CONTROL_CHARACTERS = /[\u0000-\u001f\u007f-\u009f\u2028-\u202e\u2066-\u2069]/;

/** Words that are no host in pg_hba.conf. They name many addresses there. */
export const HBA_WORDS = /^(all|samehost|samenet)$/i;

/** A server's address as it says itself: an IP address or a host name. It becomes a part of other servers' pg_hba.conf. */
export const hostSchema = z
  .string()
  .trim()
  // The pattern takes quadratic time.
  .max(255, { abort: true })
  .regex(/^([0-9A-Fa-f:][0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*|[A-Za-z0-9]([A-Za-z0-9._-]*[A-Za-z0-9])?)$/)
  .refine((host) => !HBA_WORDS.test(host), 'This is a word of pg_hba.conf, and no host.');

/** Where a server's page and API are. The page makes links of it, so it must not be another kind of URL. */
export const apiUrlSchema = z
  .string()
  // Reading a host's name takes quadratic time.
  .trim()
  .max(300, { abort: true })
  .check(z.url({ protocol: /^https?$/ }));

export const displayNameSchema = z
  .string()
  .trim()
  .min(1, 'The display name is empty.')
  .max(100, 'The display name may have at most 100 characters.')
  .refine((name) => !CONTROL_CHARACTERS.test(name), 'The display name must be one line without control characters.');

/** A host, host:port or http(s) URL, as a person types it. The server parses it (docs/api.md#servers). */
export const addressSchema = z
  .string({ error: 'The address is missing.' })
  .overwrite(normalizeAddress)
  .min(1, 'The address is empty.')
  .max(255, 'The address may have at most 255 characters.')
  .refine((value) => !/\s/.test(value) && !CONTROL_CHARACTERS.test(value), 'The address must not contain white space.');

export const reasonTextSchema = z.string().trim().max(500, 'The reason may have at most 500 characters.');

/**
 * One reason why something is not possible: a code from a closed list for programs, and one sentence for people
 * (docs/decisions.md#reasons-not-booleans).
 */
export const reasonSchema = sentenceSchema.extend({ code: z.string() });
export type Reason<Code extends string = string> = z.infer<typeof reasonSchema> & { readonly code: Code };

export const emptyBodySchema = z.object({}).strict();
export const okReplySchema = z.object({ ok: z.literal(true) });

/**
 * The two public keys of a server, as base64url text with a dot between them (docs/safety.md#leavers). With the first one
 * (X25519), others encrypt data that only this server can read. With the second one (Ed25519), others check the sessions
 * that began on this server.
 */
export const publicKeySchema = z.string().regex(/^[\w-]{43}\.[\w-]{43}$/);
