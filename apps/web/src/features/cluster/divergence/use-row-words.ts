import { nameOfRow, type LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import { useCurrency } from '../../../api/panel-settings.ts';
import { useApiQuery } from '../../../api/use-api-query.ts';
import type { RowWords } from './row-words.ts';

/** Reads the currency, and the names of the services and resellers to which the rows of a list refer. */
export function useRowWords(list: LostRowList, { columns }: LostRowList['tables'][number]): RowWords {
  const has = (column: string): boolean => columns.some(({ name }) => name === column);
  const services = useApiQuery('listServices', { enabled: has('service_id') }).data?.services ?? [];
  const resellers = useApiQuery('listResellers', { enabled: has('reseller_id') }).data?.resellers ?? [];
  return {
    currency: useCurrency(),
    names: {
      service_id: useNames(
        list,
        'services',
        services.map(({ id, name }) => [id, name]),
      ),
      reseller_id: useNames(
        list,
        'users',
        resellers.map(({ id, username }) => [id, username]),
      ),
    },
  };
}

/** Each server may have given an id to a new row of its own. So the panel's name counts only for an id that is not in the list. */
function useNames(
  list: LostRowList,
  table: string,
  inPanel: readonly (readonly [number, string])[],
): Record<string, string> {
  const isListed = list.tables.some(({ name }) => name === table);
  const { data } = useApiQuery('lostRows', {
    params: { id: list.id },
    query: { table, limit: 200 },
    enabled: isListed,
  });
  const listed = (data?.rows ?? []).map(
    ({ old, main }) => [(old ?? main)?.['id'] ?? '', nameOfRow(old ?? main) ?? ''] as const,
  );
  return Object.fromEntries([...(!isListed || data?.next === null ? inPanel : []), ...listed]);
}

/** Main names the rows to which its own values refer. An older main names only those of a conflict. */
export function withMainsNames(words: RowWords, mains: RowWords['names'] = {}): RowWords {
  const merged = Object.entries(mains).map(
    ([column, names]) => [column, { ...words.names[column], ...names }] as const,
  );
  return { ...words, names: { ...words.names, ...Object.fromEntries(merged) } };
}
