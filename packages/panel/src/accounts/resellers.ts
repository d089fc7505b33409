/** Adds and changes resellers. */
import type { User } from '@proxpanel/contracts/accounts/auth';
import type { CreateResellerBody, Reseller, ChangeResellerBody } from '@proxpanel/contracts/panel/resellers';
import { hashPassword } from './password.ts';
import type { ResellerStore } from '../ports.ts';

/**
 * Adds a reseller, who can sign in at once. Faults: DUPLICATE (also if an admin has this name), READ_ONLY, DATABASE_DOWN.
 */
export async function createReseller(
  { resellers }: { readonly resellers: ResellerStore },
  user: User,
  { password, ...body }: CreateResellerBody,
): Promise<Reseller> {
  return resellers.insert({ ...body, password_hash: await hashPassword(password) }, user.username);
}

/**
 * Changes a reseller. If the row has changed since the caller read it, nothing is saved. Faults: ROW_CHANGED, NOT_FOUND,
 * READ_ONLY, DATABASE_DOWN.
 */
export async function changeReseller(
  { resellers }: { readonly resellers: ResellerStore },
  user: User,
  id: number,
  { password, ...body }: ChangeResellerBody,
): Promise<Reseller> {
  const passwordHash = password === undefined ? undefined : await hashPassword(password);
  return resellers.update(id, { ...body, password_hash: passwordHash }, user.username);
}
