/** Rows that only an old main had. They are read only when a page shows them. */
import type { BodyInputOf } from '@proxpanel/contracts/endpoints';
import type { LostRowList } from '@proxpanel/contracts/lost-rows';
import { keepPreviousData, useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { addressOf, call } from './client.ts';
import { queryKeys } from './query-keys.ts';

/** The server makes the list in the background, some seconds after it has diverged. */
const REFETCH_MS = 5_000;

export function useLostRowLists() {
  return useQuery({
    queryKey: queryKeys.lostRowLists,
    queryFn: ({ signal }) => call('lostRowLists', { signal }),
    refetchInterval: REFETCH_MS,
    refetchIntervalInBackground: false,
  });
}

/** @param after the `next` of the page before; undefined: the first page. */
export function useLostRows(id: string, table: string, after: string | undefined) {
  return useQuery({
    queryKey: queryKeys.lostRows(id, table, after ?? ''),
    queryFn: ({ signal }) => call('lostRows', { signal, params: { id }, query: { table, after: after ?? 0 } }),
    placeholderData: keepPreviousData,
    staleTime: Infinity,
  });
}

/** null: no two servers differ, or it is not known where they part. */
export function useParting() {
  return useLostRowLists().data?.parting ?? null;
}

/** Each server may need two minutes for its list. */
const COMPARISON_MS = 130_000;

export function useCompareSides() {
  const client = useQueryClient();
  return useMutation({
    mutationFn: () => call('compareSides', { body: {}, timeout_ms: COMPARISON_MS }),
    // Also after a failure: one of the two lists may be there.
    onSettled: () => client.invalidateQueries({ queryKey: queryKeys.lostRowLists, exact: true }),
  });
}

/** Main knows which rows of a list were added. Without main, the rows can still be read. */
export function useAddedRows(id: string, enabled: boolean) {
  return useQuery({
    queryKey: queryKeys.addedRows(id),
    queryFn: ({ signal }) => call('addedRows', { signal, params: { id } }),
    enabled,
  });
}

export function useAddLostRow(id: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (body: BodyInputOf<'addLostRow'>) => call('addLostRow', { params: { id }, body }),
    // Also after a failure: the row may have been saved.
    onSettled: () => client.invalidateQueries({ queryKey: queryKeys.addedRows(id) }),
  });
}

export function lostRowsAddress(format: 'csv' | 'sql', { id }: LostRowList): string {
  return addressOf(format === 'csv' ? 'lostRowsAsCsv' : 'lostRowsAsSql', { params: { id } });
}
