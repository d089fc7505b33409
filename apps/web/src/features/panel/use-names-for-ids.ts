import type { AuditEntry } from '@proxpanel/contracts/panel/records';
import { useMayCall } from '../../api/session.ts';
import { useApiQuery } from '../../api/use-api-query.ts';

/** Replaces the ids of services and resellers by the names that they had `then`, or else by their present ones, if they still exist. */
export function useNamesForIds(changes: AuditEntry['changes'], then: AuditEntry['names'] = {}): AuditEntry['changes'] {
  const services = useApiQuery('listServices', { enabled: 'service_id' in changes }).data?.services ?? [];
  const resellers =
    useApiQuery('listResellers', { enabled: useMayCall('listResellers') && 'reseller_id' in changes }).data
      ?.resellers ?? [];
  const known = new Map([
    ['service_id', new Map(services.map(({ id, name }) => [String(id), name]))],
    ['reseller_id', new Map(resellers.map(({ id, username }) => [String(id), username]))],
  ]);
  const named = Object.entries(changes).map(([field, change]): [string, unknown] => {
    if (field !== 'service_id' && field !== 'reseller_id') return [field, change];
    const ids = [change].flat() as (number | string | null)[];
    const names = ids.map((id) => (id === null ? null : (then[field]?.[id] ?? known.get(field)?.get(String(id)))));
    if (names.includes(undefined)) return [field, change];
    return [field.replace(/_id$/, ''), Array.isArray(change) ? names : names[0]];
  });
  return Object.fromEntries(named);
}
