/** Protects the subscribers who may log in to a router itself (docs/radius.md#logins-to-a-router). */
import type { User } from '@proxpanel/contracts/accounts/auth';
import { hasRight } from '@proxpanel/contracts/accounts/rights';
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import { ownerOf } from '../ownership.ts';
import type { RadiusSettingsStore, SubscriberStore } from '../ports.ts';

export interface RouterLoginDeps {
  readonly subscribers: Pick<SubscriberStore, 'find'>;
  readonly radiusSettings: Pick<RadiusSettingsStore, 'read'>;
}

/**
 * Call it before each write of one subscriber.
 *
 * @param subscriber the id of an existing one, and the name that the write gives it.
 * @throws Fault ADMIN_ONLY, NOT_FOUND, DATABASE_DOWN.
 */
export async function protectRouterLogin(
  { subscribers, radiusSettings }: RouterLoginDeps,
  user: User,
  { id, username }: { readonly id?: number; readonly username?: string | undefined },
): Promise<void> {
  if (hasRight(user, 'changeRouterLogin')) return;
  const present = id === undefined ? undefined : (await subscribers.find(id, ownerOf(user))).username;
  const { settings } = await radiusSettings.read();
  const name = settings.router_logins.find((each) => each === present || each === username);
  if (name === undefined) return;
  throw new Fault('ADMIN_ONLY', say('"{name}" can log in to routers, so only an admin may change it.', { name }));
}
