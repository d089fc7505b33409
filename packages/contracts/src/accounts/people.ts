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

export const peopleReplySchema = z.object({
  people: z.array(personSchema),
  /** Nobody can get the role `staff` until these members are updated. Missing if 2.2.0 has answered a forwarded read. */
  members_without_staff: z.array(z.string()).optional(),
});

/** Resellers have more than an account, so nobody gets or loses that role here. */
export const personRoleSchema = z.enum(['admin', 'staff', 'viewer'], 'The role must be admin, staff or viewer.');
export type PersonRole = z.infer<typeof personRoleSchema>;

/**
 * The password of the admin who makes the change. Otherwise a stolen session would be enough to make a new admin, who stays
 * after the session has ended.
 */
const ownPassword = { own_password: loginBodySchema.shape.password };

/** Resellers have more than an account: add them with `createReseller`. */
export const createPersonBodySchema = z
  .object({
    username: accountNameSchema,
    role: personRoleSchema,
    password: newPasswordSchema,
    ...ownPassword,
  })
  .strict();

/** Each change ends all sessions of this person. Without a value, it does only this. */
export const changePersonBodySchema = z
  .object({
    is_active: z.boolean().optional(),
    password: newPasswordSchema.optional(),
    role: personRoleSchema.optional(),
    /** For a colleague who has lost the phone and the recovery codes. */
    has_second_factor: z.literal(false, 'Only its owner can turn a second factor on.').optional(),
    ...ownPassword,
  })
  .strict();
