/** Schemas of open sessions, and of what members tell each other about sessions. */
import { z } from 'zod';
import { termSchema, timestampSchema, uuidSchema } from '../primitives.ts';

/**
 * A session that somebody ended before its time. `jti` is its id, which all its tokens contain. `expires_at` is when it
 * would have ended by itself.
 */
export const revocationSchema = z.object({ jti: z.uuid(), expires_at: timestampSchema });
export type Revocation = z.infer<typeof revocationSchema>;

/** If a secondary has more revocations than this, it sends them in several calls. */
export const REVOCATIONS_PER_CALL = 500;
export const takeRevocationsBodySchema = z
  .object({ revocations: z.array(revocationSchema).min(1).max(REVOCATIONS_PER_CALL) })
  .strict();

/** `is_first`: nobody had used the code. */
export const spendCodeReplySchema = z.object({ is_first: z.boolean() });

/** A page must fit into a member's reply of 1 MB. */
export const REVOCATIONS_PER_PAGE = 10_000;
/** `after`: the `next` of the page before; null for the first page. */
export const listRevocationsBodySchema = z.object({ after: z.uuid().nullable() }).strict();
export const revocationPageSchema = z.object({
  /** The term of the main that answers. */
  term: termSchema,
  takes_writes: z.boolean(),
  revocations: z.array(revocationSchema),
  /** null: this is the last page. */
  next: z.uuid().nullable(),
});
export type RevocationPage = z.infer<typeof revocationPageSchema>;

/**
 * A session that began with a sign-in, with the names that the table `sign_ins` uses. It began SESSION_LIFETIME_MS before
 * `expires_at`.
 */
export const signInSchema = z.object({
  jti: z.uuid(),
  username: z.string().max(100),
  expires_at: timestampSchema,
  /** Public key of the server on which the session began. */
  begun_by: z.string().max(100),
  /** The person's address. */
  address: z.string().max(100),
  /** The browser, or the name of another program. null: it did not say. */
  browser: z.string().max(50).nullable(),
  /** The operating system. null: not known. */
  system: z.string().max(50).nullable(),
});
export type SignIn = z.infer<typeof signInSchema>;

/** If a secondary has more new sessions than this, it sends them in several calls. */
export const SIGN_INS_PER_CALL = 500;
export const takeSignInsBodySchema = z
  .object({ sign_ins: z.array(signInSchema).min(1).max(SIGN_INS_PER_CALL) })
  .strict();

export const openSessionSchema = z.object({
  id: uuidSchema,
  began_at: timestampSchema,
  /** null: not known, because the session began before the panel stored this. */
  address: z.string().nullable(),
  browser: z.string().nullable(),
  system: z.string().nullable(),
  /** True for the session in which the list is read. */
  is_current: z.boolean(),
});
export type OpenSession = z.infer<typeof openSessionSchema>;
/** The newest session comes first. `has_more`: there may be older ones, which the list leaves out. */
export const sessionListReplySchema = z.object({ sessions: z.array(openSessionSchema), has_more: z.boolean() });
