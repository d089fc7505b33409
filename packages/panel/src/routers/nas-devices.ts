/** Adds and changes routers. Their RADIUS secrets are encrypted before they are stored. */
import type { User } from '@proxpanel/contracts/accounts/auth';
import type { CreateNasBody, Nas, ChangeNasBody } from '@proxpanel/contracts/panel/nas';
import type { NasStore } from '../ports.ts';
import type { ColumnSeal } from '../seal-column.ts';

export interface NasDeps {
  readonly devices: NasStore;
  readonly seal: ColumnSeal;
}

/**
 * Adds a router. Faults: DUPLICATE; NOT_AVAILABLE if this server has no key to encrypt the secret; READ_ONLY; DATABASE_DOWN.
 */
export async function createNas(
  { devices, seal }: NasDeps,
  user: User,
  { secret, ...body }: CreateNasBody,
): Promise<Nas> {
  return devices.insert({ ...body, secret_sealed: seal.seal(secret) }, user.username);
}

/**
 * Changes a router. If the row has changed since the caller read it, nothing is saved. If the body has no new secret, the
 * old one stays. Faults: ROW_CHANGED, NOT_FOUND, DUPLICATE, NOT_AVAILABLE, READ_ONLY, DATABASE_DOWN.
 */
export async function changeNas(
  { devices, seal }: NasDeps,
  user: User,
  id: number,
  { secret, ...body }: ChangeNasBody,
): Promise<Nas> {
  const sealed = secret === undefined ? undefined : seal.seal(secret);
  return devices.update(id, { ...body, secret_sealed: sealed }, user.username);
}
