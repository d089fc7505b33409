/** Exports all matching subscribers as CSV. They are written while they are read, so the whole export is never in memory. */
import type { User } from '@proxpanel/contracts/auth';
import type { Subscriber, SubscriberFilters } from '@proxpanel/contracts/subscribers';
import { csvFile } from '../../http/csv.ts';
import { ownerOf } from '../panel-user.ts';
import type { SubscriberStore } from '../ports.ts';

const COLUMNS = [
  'id',
  'username',
  'service_name',
  'reseller_name',
  'expires_at',
  'is_active',
  'is_online',
  'note',
  'created_at',
] as const satisfies readonly (keyof Subscriber)[];

/** Faults while it runs: DATABASE_DOWN. */
export function exportSubscribers(
  deps: { readonly subscribers: Pick<SubscriberStore, 'stream'> },
  user: User,
  filters: SubscriberFilters,
): AsyncGenerator<string> {
  return csvFile(COLUMNS, deps.subscribers.stream(filters, ownerOf(user)));
}
