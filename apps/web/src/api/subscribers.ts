import type { QueryInputOf } from '@proxpanel/contracts/api/endpoints';
import { addressOf } from './client.ts';

/** Returns the address of a CSV file with all subscribers that match the filters. */
export function exportAddress(filters: QueryInputOf<'exportSubscribers'>): string {
  return addressOf('exportSubscribers', {
    query: { ...filters, with_exported_at: 'true', with_fixed_ip: 'true', local_times: 'true', bom: 'true' },
  });
}
