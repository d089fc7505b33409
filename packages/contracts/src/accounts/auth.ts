/** Signing in and out (docs/api.md#people). */
import { z } from 'zod';
import { writesSchema } from '../api/writes.ts';
import { newPasswordSchema } from '../panel/primitives.ts';
import { timestampSchema } from '../primitives.ts';
import { userRoleSchema } from '../roles.ts';
import { normalizeTyped } from '../values/text.ts';

/** The name of the cookie with a browser's access token. On an unusual port, the panel adds the port to it. */
export const SESSION_COOKIE = 'proxpanel_session';

export const userSchema = z.object({ username: z.string(), role: userRoleSchema });
export type User = z.infer<typeof userSchema>;

export const loginBodySchema = z.object({
  username: z
    .string()
    .overwrite(normalizeTyped)
    .min(1, 'The user name is empty.')
    .max(100, 'The user name is too long.'),
  password: z.string().min(1, 'The password is empty.').max(1_000, 'The password is too long.'),
  /** Only with a second factor: the code of the app, or a recovery code. */
  code: z.string().trim().max(40, 'The code is too long.').optional(),
});

export const changePasswordBodySchema = z
  .object({ current_password: loginBodySchema.shape.password, new_password: newPasswordSchema })
  .strict();

/**
 * `token` is the access token, which is valid for 15 minutes. The reply also sets a cookie, which is valid for 30 days. With
 * this cookie, the page gets its next access token.
 */
export const loginReplySchema = z.object({ token: z.string(), expires_at: timestampSchema, user: userSchema });
export type LoginReply = z.infer<typeof loginReplySchema>;

export const secondFactorReplySchema = z.object({ is_on: z.boolean(), recovery_codes_left: z.int() });

const codeSchema = z.string().trim().min(1, 'The code is empty.').max(40, 'The code is too long.');
export const turnOnSecondFactorBodySchema = z
  .object({
    current_password: loginBodySchema.shape.password,
    /** 160 random bits in base32. The caller makes them, and an app has them, too. */
    secret: z.string().regex(/^[A-Z2-7]{32}$/, 'The secret must be 32 letters and digits in base32.'),
    code: codeSchema,
  })
  .strict();
/** Each recovery code replaces one code of the app. The server shows them only here. */
export const turnOnSecondFactorReplySchema = loginReplySchema.extend({ recovery_codes: z.array(z.string()) });
export const turnOffSecondFactorBodySchema = z
  .object({ current_password: loginBodySchema.shape.password, code: codeSchema })
  .strict();

export const meReplySchema = z.object({
  user: userSchema,
  /**
   * From a join until this server leaves: since when main's accounts and passwords are valid on this server (docs/joining.md#after-the-join).
   */
  accounts_from_main_since: z.string().nullable(),
  /** Whether this server takes writes. If it does not, `sentence` says why, and `main_url` is the address of main. */
  writes: writesSchema.extend({ main_url: z.string().nullable() }),
  /** True if PANEL_ENCRYPTION_KEY is set. Without it the panel cannot store passwords of subscribers. */
  keeps_secrets: z.boolean(),
  /** The business time zone. It is missing if this server has never been able to read it. */
  time_zone: z.string().optional(),
});
export type MeReply = z.infer<typeof meReplySchema>;
