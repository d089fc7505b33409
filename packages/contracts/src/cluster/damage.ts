/** Damaged data, and the new clone that repairs a secondary (docs/safety.md#damage). */
import { z } from 'zod';
import { timestampSchema } from '../primitives.ts';

export const DAMAGE_MESSAGE_LENGTH = 300;

/** The first sign of damage since the last clone or dismissal. */
export const damageSchema = z.object({
  at: timestampSchema,
  /** PostgreSQL's error, or what it says of its files. Not translated. */
  message: z.string().max(DAMAGE_MESSAGE_LENGTH),
});
export type Damage = z.infer<typeof damageSchema>;

export const cloneAgainBodySchema = z
  .object({
    /** The display name of this server. */
    confirm: z.string().max(200),
    /** Also if this server cannot be compared with main, or its own rows cannot be listed. */
    without_list: z.boolean().default(false),
    /** Also if main's commits wait until the clone has ended. */
    let_commits_wait: z.boolean().default(false),
  })
  .strict();
