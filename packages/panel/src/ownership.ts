/** Says whose rows a user may see and change. */
import type { User } from '@proxpanel/contracts/accounts/auth';
import { hasRight } from '@proxpanel/contracts/accounts/rights';
import { Fault } from '@proxpanel/contracts/fault';
import type { Owner } from './ports.ts';

/** null: the rows of everybody. */
export function ownerOf(user: User): Owner {
  return hasRight(user, 'seeAllSubscribers') ? null : user.username;
}

/** @throws Fault ADMIN_ONLY. */
export function requireMayChooseReseller(user: User): void {
  if (!hasRight(user, 'chooseReseller'))
    throw new Fault('ADMIN_ONLY', 'Only an admin gives a subscriber to another reseller.', { field: 'reseller_id' });
}

/**
 * Returns the `:id` of a path as a number.
 *
 * @throws Fault NOT_FOUND if the text cannot be an id. The caller need not know more than "there is no such row".
 */
export function idOfPath(text: string, what: string): number {
  const id = /^[1-9]\d{0,9}$/.test(text) ? Number(text) : 0;
  // The database cannot store a higher id.
  if (id === 0 || id > 2_147_483_647) throw new Fault('NOT_FOUND', `There is no such ${what}.`);
  return id;
}
