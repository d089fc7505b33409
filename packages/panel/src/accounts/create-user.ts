/** Adds a user to the panel. The command line uses this, and also the panel when it starts for the first time. */
import { randomBytes } from 'node:crypto';
import { accountNameSchema, newPasswordSchema } from '@proxpanel/contracts/panel/primitives';
import type { UserRole } from '@proxpanel/contracts/roles';
import { z } from 'zod';
import { parseInput } from '@proxpanel/contracts/api/parse-input';
import { hashPassword } from './password.ts';
import type { UserStore } from '../ports.ts';

export interface NewUser {
  readonly username: string;
  readonly role: UserRole;
  /** null: `createUser` creates a random password. */
  readonly password: string | null;
}

export interface CreatedUser {
  readonly username: string;
  /** The random password, if the caller gave none. Show it now, because the panel stores only its hash. */
  readonly madePassword: string | null;
}

/** Faults: INVALID_REQUEST, DUPLICATE, READ_ONLY, DATABASE_DOWN. */
export async function createUser(deps: { readonly users: UserStore }, user: NewUser): Promise<CreatedUser> {
  const { username } = parseInput(z.object({ username: accountNameSchema }), { username: user.username });
  const { passwordHash, madePassword } = await newPassword(user.password);
  await deps.users.insert({ username, role: user.role, passwordHash });
  return { username, madePassword };
}

/**
 * Returns the hash of a password that somebody typed. If `typed` is null, this function makes a random password and returns it
 * too. Throws INVALID_REQUEST if the password is too short or too long.
 */
export async function newPassword(
  typed: string | null,
): Promise<{ passwordHash: string; madePassword: string | null }> {
  const { password } = parseInput(z.object({ password: newPasswordSchema.nullable() }), { password: typed });
  const madePassword = password === null ? randomBytes(18).toString('base64url') : null;
  return { passwordHash: await hashPassword(password ?? madePassword ?? ''), madePassword };
}
