/** In place of `accounts/sign-in-queue.ts` in the build that has to fail: everybody is hashed at once. */
import type { SignInQueue } from '@proxpanel/panel/accounts/sign-in-queue';

export function createSignInQueue(): SignInQueue {
  return { enter: (_isKnown, work) => work((hash) => hash()) };
}
