/** Small schemas for the panel's records. Money is in minor units (for example cents), traffic in bytes, speed in kbit/s. */
import { z } from 'zod';
import { normalizeTyped } from '../values/text.ts';

/** Returns the error message for a missing value. For a value of the wrong type, zod's own message is used. */
export function missing(what: string) {
  return ({ input }: { readonly input?: unknown }) => (input === undefined ? `${what} is missing.` : undefined);
}

/** One line of text, as a person typed it. Direction marks are allowed: stored rows have them, and must stay editable. */
export function lineSchema(what: string, longest: number) {
  return z
    .string({ error: missing(what) })
    .trim()
    .min(1, `${what} is empty.`)
    .max(longest, `${what} may have at most ${String(longest)} characters.`)
    .refine((text) => !/[\p{Cc}\u2028\u2029]/u.test(text), `${what} must be one line without control characters.`);
}

/** The name of a new account. */
export const accountNameSchema = z
  .string({ error: missing('The user name') })
  .overwrite(normalizeTyped)
  .min(1, 'The user name is empty.')
  .max(64, 'The user name may have at most 64 characters.')
  .regex(/^[A-Za-z0-9._@-]+$/, 'The user name may hold only Latin letters, digits and . _ @ -')
  // A browser would remove it from the path of the account's own routes.
  .refine((name) => name !== '.' && name !== '..', 'The user name may not be . or ..');

/** A password that somebody chooses for an account of the panel. */
export const newPasswordSchema = z
  .string({ error: missing('The password') })
  .min(8, 'The password must have at least 8 characters.')
  .max(1_000, 'The password may have at most 1000 characters.');

export const MAX_ID = 2_147_483_647;
/** Id of a row. The limit is the highest value of PostgreSQL's type integer. */
export const idSchema = z.int().positive().max(MAX_ID, 'No row has such a number.');
export const rowVersionSchema = z.int().nonnegative();
export const bytesSchema = z.int().nonnegative().max(Number.MAX_SAFE_INTEGER);
export const speedKbpsSchema = z
  .int()
  .min(1, 'A speed is at least 1 kbit/s.')
  .max(100_000_000, 'A speed is at most 100 Gbit/s.');
export const moneySchema = z.int().min(-1_000_000_000_000).max(1_000_000_000_000);
export const priceSchema = z
  .int()
  .nonnegative('A price is not negative.')
  .max(1_000_000_000_000, 'The price is too high.');

/** Text with several lines. It must not contain NUL, because PostgreSQL cannot store it. */
export function textSchema(what: string, longest: number) {
  return z
    .string()
    .trim()
    .max(longest, `${what} may have at most ${String(longest)} characters.`)
    .refine((text) => !text.includes('\u0000'), `${what} must not hold NUL characters.`);
}

export const noteSchema = textSchema('The note', 1_000).default('');
