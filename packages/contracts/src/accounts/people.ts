/** The panel's people: who may sign in, and with which role (docs/panel.md#people). */
import { z } from 'zod';
import { loginBodySchema } from './auth.ts';
import { accountNameSchema, newPasswordSchema } from '../panel/primitives.ts';
import { userRoleSchema } from '../roles.ts';

export const personSchema = z.object({
  username: z.string(),
  role: userRoleSchema,
  /** False: this person may not sign in. */
  is_active: z.boolean(),
  /** False: the password alone is enough to sign in. */
  has_second_factor: z.boolean(),
  /**
   * True: the account was changed on another server, and this server's database lacks that change. Nobody can sign in to it here
   * until the change arrives or it gets a new password. Older servers leave it out.
   */
  needs_new_password: z.boolean().optional(),
});
export type Person = z.infer<typeof personSchema>;

export const peopleReplySchema = z.object({ people: z.array(personSchema) });

/**
 * The password of the admin who makes the change. Otherwise a stolen session would be enough to make a new admin, who stays
 * after the session has ended.
 */
const ownPassword = { own_password: loginBodySchema.shape.password };

/** Resellers have more than an account: add them with `createReseller`. */
export const createPersonBodySchema = z
  .object({
    username: accountNameSchema,
    role: z.enum(['admin', 'viewer']),
    password: newPasswordSchema,
    ...ownPassword,
  })
  .strict();

/** Each change ends all sessions of this person. Without a value, it does only this. */
export const changePersonBodySchema = z
  .object({ is_active: z.boolean().optional(), password: newPasswordSchema.optional(), ...ownPassword })
  .strict();
