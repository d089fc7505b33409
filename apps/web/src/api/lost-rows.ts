/** Rows that only an old main had. They are read only when a page shows them. */
import type { BodyInputOf } from '@proxpanel/contracts/api/endpoints';
import type { AddAllResult, LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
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
    // The admin may have added rows on the other server's page.
    refetchOnWindowFocus: 'always',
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

/** Longer than a secondary waits for main. */
const ON_MAIN_MS = 35_000;

function callAddAll(id: string, body: BodyInputOf<'addAllRows'>): Promise<AddAllResult> {
  return call('addAllRows', { params: { id }, body, timeout_ms: ON_MAIN_MS });
}

/** Asks once each time that the dialog opens. */
export function useAddAllPreview(id: string) {
  return useQuery({
    queryKey: [...queryKeys.addedRows(id), 'preview'],
    queryFn: () => callAddAll(id, { preview: true }),
    staleTime: Infinity,
    gcTime: 0,
  });
}

export function useAddAllRows(id: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: async () => {
      let sum = await callAddAll(id, {});
      while (sum.next !== null) sum = sumOf(sum, await callAddAll(id, { after: sum.next }));
      return sum;
    },
    onSettled: () => {
      void client.invalidateQueries({ queryKey: queryKeys.panel });
      void client.invalidateQueries({ queryKey: queryKeys.addedRows(id), exact: true });
    },
  });
}

function sumOf(before: AddAllResult, more: AddAllResult): AddAllResult {
  const added = { ...before.added };
  for (const [table, count] of Object.entries(more.added)) added[table] = (added[table] ?? 0) + count;
  return {
    added,
    renumbered: before.renumbered + more.renumbered,
    without_secret: before.without_secret + more.without_secret,
    skipped_count: before.skipped_count + more.skipped_count,
    skipped: [...before.skipped, ...more.skipped],
    next: more.next,
  };
}

/** On main: rejoins the server whose rows are in the list with this id. */
export function useRejoinMember() {
  return useMutation({
    mutationFn: (id: string) => call('rejoinMember', { params: { id }, body: {}, timeout_ms: ON_MAIN_MS }),
  });
}

export function lostRowsAddress(format: 'csv' | 'sql', { id }: LostRowList): string {
  return format === 'csv'
    ? addressOf('lostRowsAsCsv', { params: { id }, query: { bom: 'true' } })
    : addressOf('lostRowsAsSql', { params: { id } });
}
