/** Calculates a renewal (docs/panel.md#renewing). */
import type { User } from '@proxpanel/contracts/accounts/auth';
import { Fault } from '@proxpanel/contracts/fault';
import { renewedExpiry } from '@proxpanel/contracts/panel/renewed-expiry';
import type { Renewal } from '@proxpanel/contracts/panel/subscribers';
import { givenTimeSchema } from '@proxpanel/contracts/primitives';
import { ownerOf } from '../ownership.ts';
import type { SubscriberDeps } from './save-subscriber.ts';

/**
 * Adds the service's validity to the expiry, or to now if that is later. Saves nothing. Faults: NOT_FOUND, INVALID_REQUEST
 * without a service or beyond the year 9999, DATABASE_DOWN.
 */
export async function previewRenewal(
  deps: Pick<SubscriberDeps, 'subscribers' | 'services' | 'calendar' | 'nowMs'>,
  user: User,
  id: number,
): Promise<Renewal> {
  const subscriber = await deps.subscribers.find(id, ownerOf(user));
  if (subscriber.service_id === null) {
    throw new Fault('INVALID_REQUEST', `"${subscriber.username}" has no service to renew. Choose one first.`);
  }
  const service = await deps.services.find(subscriber.service_id);
  const expiresAt = await renewedExpiry(
    deps,
    service,
    subscriber.expires_at === null ? 0 : Date.parse(subscriber.expires_at),
  );
  if (expiresAt !== null && !givenTimeSchema.safeParse(expiresAt).success) {
    throw new Fault('INVALID_REQUEST', `"${subscriber.username}" would expire after the year 9999.`);
  }
  return { subscriber, expires_at: expiresAt };
}
