/** Exports all matching subscribers as CSV. They are written while they are read, so the whole export is never in memory. */
import type { User } from '@proxpanel/contracts/accounts/auth';
import type { Subscriber, SubscriberFilters } from '@proxpanel/contracts/panel/subscribers';
import { inUtc, type WriteTime } from '../business-time.ts';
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
export async function* exportSubscribers(
  { subscribers }: { readonly subscribers: Pick<SubscriberStore, 'stream' | 'exportTime'> },
  user: User,
  filters: SubscriberFilters,
  writeTime: WriteTime = inUtc,
): AsyncGenerator<string> {
  const exportedAt = filters.with_exported_at === true ? writeTime(await subscribers.exportTime()) : null;
  const columns = [
    ...COLUMNS,
    ...(exportedAt === null ? [] : (['exported_at'] as const)),
    ...(filters.with_fixed_ip === true ? (['fixed_ip'] as const) : []),
  ];
  yield* csvFile(columns, subscribers.stream(filters, ownerOf(user)), {
    expires_at: (row) => (row.expires_at === null ? null : writeTime(row.expires_at)),
    created_at: (row) => writeTime(row.created_at),
    exported_at: () => exportedAt,
  });
}
