/** Rows that only an old main had. They are read only when a page shows them. */
import { t } from '@lingui/core/macro';
import type { GoBackGap } from '@proxpanel/contracts/cluster/go-back';
import type { AddedRows, LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import { countMissingRows, totalOf, type RowCounts } from '@proxpanel/contracts/cluster/missing-rows';
import { queryOptions, useQuery, type QueryClient } from '@tanstack/react-query';
import { addressOf, call, ON_MAIN_MS } from './client.ts';
import { sentenceOf } from './errors.ts';
import { queryKeys } from './query-keys.ts';
import { saidText } from './said.ts';
import { useViewerReasons } from './viewer.ts';

/** The server makes the list in the background, some seconds after it has diverged. */
const REFETCH_MS = 5_000;

/** Only admins may read the lists. */
export function useLostRowLists() {
  return useQuery({
    enabled: useViewerReasons().length === 0,
    queryKey: queryKeys.lostRowLists,
    queryFn: ({ signal }) => call('lostRowLists', { signal }),
    refetchInterval: REFETCH_MS,
    refetchIntervalInBackground: false,
  });
}

/** Each server may need two minutes for its list. */
const COMPARISON_MS = 130_000;

/** Asks once for the lists that no server makes by itself: that of main, or after a split those of both servers. */
export function useComparison(enabled: boolean) {
  return useQuery({
    queryKey: [...queryKeys.lostRowLists, 'comparison'],
    queryFn: ({ client }) =>
      // Also after a failure: one of the two lists may be there.
      call('compareSides', { body: {}, timeout_ms: COMPARISON_MS }).finally(() =>
        client.invalidateQueries({ queryKey: queryKeys.lostRowLists, exact: true }),
      ),
    enabled,
    gcTime: 0,
    refetchOnWindowFocus: false,
    refetchOnReconnect: false,
  });
}

export const addedRowsQuery = (id: string) =>
  queryOptions({
    queryKey: queryKeys.addedRows(id),
    queryFn: ({ signal }) => call('addedRows', { signal, params: { id } }),
    // The admin may have added rows on the other server's page.
    refetchOnWindowFocus: 'always',
  });

/** Main knows which rows of a list were added. Without main, the rows can still be read. */
export function useAddedRows(id: string, enabled: boolean) {
  return useQuery({ ...addedRowsQuery(id), enabled });
}

/** Returns whether both servers keep this list. The rows of any other list are from a comparison, and cannot be added. */
export function useIsKept(list: LostRowList | null): boolean {
  return useLostRowLists().data?.lists.some(({ id }) => id === list?.id) === true;
}

/** Main reads the whole list for each answer. */
const MAX_POLLED_ROWS = 2_000;

interface RowOutcomes {
  /** The rows that are neither added nor given up. */
  readonly open: RowCounts;
  /** undefined: main has not answered, or the list is of a comparison. */
  readonly reply: AddedRows | undefined;
  readonly isLoading: boolean;
}

export const openRowsOf = (list: LostRowList | null, reply: AddedRows | undefined): RowCounts =>
  list === null ? {} : countMissingRows(list, reply?.counts, reply?.given_up_counts);

const isLong = (list: LostRowList | null): boolean =>
  (list?.tables.reduce((sum, { created, changed, deleted }) => sum + created + changed + deleted, 0) ?? 0) >
  MAX_POLLED_ROWS;

export function useRowOutcomes(list: LostRowList | null): RowOutcomes {
  const { data, isFetched, isEnabled } = useQuery({
    ...addedRowsQuery(list?.id ?? ''),
    enabled: useIsKept(list),
    // Main settles rows by itself too.
    refetchInterval: ({ state }) => (!isLong(list) && totalOf(openRowsOf(list, state.data)) > 0 ? REFETCH_MS : false),
  });
  return { open: openRowsOf(list, data), reply: data, isLoading: isEnabled && !isFetched };
}

/**
 * Keeps the outcomes of a long list fresh while something else settles its rows, such as an "Add all" from before a reload. It
 * polls only the number of settled rows, which is cheap, and reads the outcomes again when that has changed.
 */
export function useSettledElsewhere(list: LostRowList | null, enabled: boolean): void {
  const id = list?.id ?? '';
  useQuery({
    queryKey: [...queryKeys.addAll(id), 'settled'],
    queryFn: async ({ client, queryKey, signal }) => {
      const { settled } = await call('addingProgress', { signal, params: { id } });
      if (settled !== (client.getQueryData<number>(queryKey) ?? 0))
        await client.invalidateQueries({ queryKey: queryKeys.addedRows(id), exact: true });
      return settled;
    },
    enabled: enabled && isLong(list),
    refetchInterval: REFETCH_MS,
  });
}

/** Returns whether the server of this list has not rejoined, and main has taken none of its rows. */
export function useMayGoBack(list: LostRowList | null): boolean {
  const isDiverged = useLostRowLists().data?.parting?.lists.some(({ id }) => id === list?.id) === true;
  const { reply } = useRowOutcomes(list);
  return isDiverged && reply?.added.some((row) => row.was_there !== true) !== true;
}

/** By then, main has usually counted the rows again for the headline. */
const RECOUNT_MS = 2_500;

/** Resolves when the outcomes are read. */
export async function refreshOutcomes(client: QueryClient, id: string): Promise<void> {
  window.setTimeout(() => void client.invalidateQueries({ queryKey: queryKeys.clusterStatus }), RECOUNT_MS);
  void client.invalidateQueries({ queryKey: queryKeys.panel });
  await client.invalidateQueries({ queryKey: queryKeys.addedRows(id) });
}

/** Reads what giving up the rest would drop. */
export function useOpenRows(id: string, enabled: boolean) {
  return useQuery({
    queryKey: [...queryKeys.addedRows(id), 'open'],
    queryFn: ({ signal }) => call('openRows', { signal, params: { id }, timeout_ms: ON_MAIN_MS }),
    enabled,
    gcTime: 0,
  });
}

/** Returns why the diverged server of this list cannot become main again. Empty: it can, if the admin accepts any `gap`. */
export function useGoBackPreview(list: LostRowList | null): { reasons: string[]; gap?: GoBackGap | undefined } {
  const id = list?.id ?? '';
  const { data, error } = useQuery({
    queryKey: [...queryKeys.addedRows(id), 'go_back'],
    queryFn: ({ signal }) => call('previewGoBack', { signal, params: { id }, timeout_ms: ON_MAIN_MS }),
    enabled: list !== null,
    refetchInterval: REFETCH_MS,
  });
  if (error !== null) return { reasons: [sentenceOf(error)] };
  return { reasons: data?.reasons.map((reason) => saidText(reason)) ?? [t`Checking…`], gap: data?.gap };
}

export function lostRowsAddress(format: 'csv' | 'sql', { id }: LostRowList): string {
  return format === 'csv'
    ? addressOf('lostRowsAsCsv', { params: { id }, query: { bom: 'true' } })
    : addressOf('lostRowsAsSql', { params: { id } });
}
