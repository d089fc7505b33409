/** A subscriber without a service has no speed limit and no end, so not everybody may make one. */
import type { User } from '@proxpanel/contracts/accounts/auth';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';

/** Says whether this user may add a subscriber without a service, or take one's service away. An API token acts as an admin. */
export function mayOmitService(user: Pick<User, 'role'>): boolean {
  return user.role === 'admin';
}

export const serviceNeeded = (): Sentence => say('Choose a service. Only an admin can leave a subscriber without one.');
