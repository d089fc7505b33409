/** API tokens, with which programs call the panel (docs/api.md#api-tokens). */
import { z } from 'zod';
import { displayNameSchema } from '../primitives.ts';
import { loginBodySchema } from './auth.ts';

export const TOKEN_SCOPES = ['metrics', 'cluster:read', 'cluster:change', 'panel'] as const;
export type TokenScope = (typeof TOKEN_SCOPES)[number];

/** Tells an API token from a session's, also for secret scanners. */
export const TOKEN_PREFIX = 'ppt_';

export const DEFAULT_TOKEN_DAYS = 365;
/** A revocation is kept for at most ten years, and must outlast its token. */
const MAX_TOKEN_DAYS = 1825;
const LIFETIME = `A token lasts from 1 to ${String(MAX_TOKEN_DAYS)} whole days.`;

const apiTokenSchema = z.object({
  id: z.uuid(),
  name: z.string(),
  /** A newer member may know more scopes. They allow nothing here. */
  scopes: z.array(z.string()),
  created_by: z.string(),
  created_at: z.string(),
  expires_at: z.string(),
  /** `suspended`: its creator may not sign in. */
  state: z.enum(['active', 'expired', 'suspended']),
});
export type ApiToken = z.infer<typeof apiTokenSchema>;

export const tokenNameSchema = z
  .string()
  .trim()
  .min(1, 'The name is empty.')
  .max(64, 'The name may have at most 64 characters.')
  .pipe(displayNameSchema);

export const newTokenSchema = z.object({
  name: tokenNameSchema,
  scopes: z
    .array(z.enum(TOKEN_SCOPES, `The scopes are ${TOKEN_SCOPES.join(', ')}.`))
    .min(1, 'Choose at least one scope.'),
  expires_in_days: z.int(LIFETIME).min(1, LIFETIME).max(MAX_TOKEN_DAYS, LIFETIME).default(DEFAULT_TOKEN_DAYS),
});
export type NewToken = z.infer<typeof newTokenSchema>;

/** It takes the admin's password, because a token outlasts a stolen session. */
export const createTokenBodySchema = newTokenSchema.extend({ own_password: loginBodySchema.shape.password }).strict();
export const createTokenReplySchema = apiTokenSchema.extend({ token: z.string() });
export const tokenListReplySchema = z.object({ tokens: z.array(apiTokenSchema) });

/** A token as the table and the file hold it. */
export const storedTokenSchema = apiTokenSchema.omit({ state: true }).extend({
  token_hash: z.string(),
  /** The admin on whose account the token depends. null: it was made on the command line. */
  owner: z.string().nullable(),
  /** The owner was no active admin when the token was read. */
  is_suspended: z.boolean(),
});
export type StoredToken = z.infer<typeof storedTokenSchema>;
export type TokenRow = Omit<StoredToken, 'is_suspended'>;
