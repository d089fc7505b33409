import type { AuditEntry } from '@proxpanel/contracts/panel/records';
import { useApiQuery } from '../../api/use-api-query.ts';

/** Replaces the ids of services and resellers by their names, unless one of them was removed. */
export function useNamesForIds(changes: AuditEntry['changes']): AuditEntry['changes'] {
  const services = useApiQuery('listServices', { enabled: 'service_id' in changes }).data?.services ?? [];
  const resellers = useApiQuery('listResellers', { enabled: 'reseller_id' in changes }).data?.resellers ?? [];
  const known = new Map([
    ['service_id', new Map(services.map(({ id, name }) => [id, name]))],
    ['reseller_id', new Map(resellers.map(({ id, username }) => [id, username]))],
  ]);
  const named = Object.entries(changes).map(([field, change]): [string, unknown] => {
    const names = [change].flat().map((id) => (id === null ? null : known.get(field)?.get(Number(id))));
    if (!known.has(field) || names.includes(undefined)) return [field, change];
    return [field.replace(/_id$/, ''), Array.isArray(change) ? names : names[0]];
  });
  return Object.fromEntries(named);
}
