/** Exports all matching subscribers as CSV. They are written while they are read, so the whole export is never in memory. */
import type { User } from '@proxpanel/contracts/accounts/auth';
import type { Subscriber, SubscriberFilters } from '@proxpanel/contracts/panel/subscribers';
import { csvFile } from '../csv.ts';
import { ownerOf } from '../ownership.ts';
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
  const columns = filters.with_fixed_ip === true ? ([...COLUMNS, 'fixed_ip'] as const) : COLUMNS;
  return csvFile(columns, deps.subscribers.stream(filters, ownerOf(user)));
}
