/** Rows that only an old main had. They are read only when a page shows them. */
import { t } from '@lingui/core/macro';
import type { BodyInputOf } from '@proxpanel/contracts/api/endpoints';
import type { GoBackGap } from '@proxpanel/contracts/cluster/go-back';
import type { AddAllResult, AddedRows, LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import { countMissingRows, isMissed, totalOf, type RowCounts } from '@proxpanel/contracts/cluster/missing-rows';
import {
  queryOptions,
  useMutation,
  useMutationState,
  useQuery,
  useQueryClient,
  type QueryClient,
} from '@tanstack/react-query';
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

const addedRowsQuery = (id: string) =>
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
}

export function useRowOutcomes(list: LostRowList | null): RowOutcomes {
  const size = list?.tables.reduce((sum, { created, changed, deleted }) => sum + created + changed + deleted, 0) ?? 0;
  const outcomesOf = (reply: AddedRows | undefined): RowOutcomes => ({
    open: list === null ? {} : countMissingRows(list, reply?.counts, reply?.given_up_counts),
    reply,
  });
  const { data } = useQuery({
    ...addedRowsQuery(list?.id ?? ''),
    enabled: useIsKept(list),
    // Main settles rows by itself too.
    refetchInterval: ({ state }) =>
      size <= MAX_POLLED_ROWS && totalOf(outcomesOf(state.data).open) > 0 ? REFETCH_MS : false,
  });
  return outcomesOf(data);
}

/** Returns whether the server of this list has not rejoined, and main has taken none of its rows. */
export function useMayGoBack(list: LostRowList | null): boolean {
  const isDiverged = useLostRowLists().data?.parting?.lists.some(({ id }) => id === list?.id) === true;
  const { reply } = useRowOutcomes(list);
  return isDiverged && reply?.added.some((row) => row.was_there !== true) !== true;
}

/** By then, main has usually counted the rows again for the headline. */
const RECOUNT_MS = 2_500;

/** Resolves when the outcomes are read. A new preview follows by itself if they have changed, and may take long. */
async function refreshOutcomes(client: QueryClient, id: string): Promise<void> {
  window.setTimeout(() => void client.invalidateQueries({ queryKey: queryKeys.clusterStatus }), RECOUNT_MS);
  void client.invalidateQueries({ queryKey: queryKeys.panel });
  await client.invalidateQueries({
    queryKey: queryKeys.addedRows(id),
    predicate: ({ queryKey }) => !queryKey.includes('preview'),
  });
}

export function useGiveUpRows(id: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (body: BodyInputOf<'giveUpRows'>) =>
      call('giveUpRows', { params: { id }, body, timeout_ms: ON_MAIN_MS }),
    onSettled: () => refreshOutcomes(client, id),
  });
}

/** A reminder must outlast the repair, and a visit to the subscriber's page. */
const REMINDER_MS = 3_600_000;

interface RowToAdd {
  readonly body: BodyInputOf<'addLostRow'>;
  /** What the admin must still know when the row is added. */
  readonly reminder: string | null;
}

export function useAddLostRow(id: string) {
  const client = useQueryClient();
  return useMutation({
    mutationKey: ['addLostRow'],
    gcTime: REMINDER_MS,
    mutationFn: ({ body }: RowToAdd) => call('addLostRow', { params: { id }, body }),
    // Also after a failure: the row may have been saved.
    onSettled: () => refreshOutcomes(client, id),
  });
}

/** Returns the reminders of the rows that this browser tab has added lately. */
export function useReminders(): string[] {
  return useMutationState({
    filters: { mutationKey: ['addLostRow'], status: 'success' },
    select: ({ state }) => (state.variables as RowToAdd).reminder,
  }).filter((reminder) => reminder !== null);
}

/** Reads main's present values when a row is shown, and after each attempt to add the row. */
export function useRowConflicts(
  id: string,
  query: Pick<BodyInputOf<'addLostRow'>, 'number' | 'if_duplicate'>,
  enabled: boolean,
) {
  return useQuery({
    queryKey: [...queryKeys.addedRows(id), 'conflicts', query],
    queryFn: ({ signal }) => call('rowConflicts', { signal, params: { id }, query, timeout_ms: ON_MAIN_MS }),
    enabled,
    staleTime: Infinity,
    gcTime: 0,
  });
}

async function callAddAll(client: QueryClient, id: string, body: BodyInputOf<'addAllRows'>): Promise<AddAllResult> {
  // An older main refuses the field.
  const { offers_changes: offersChanges } = await client.ensureQueryData(addedRowsQuery(id));
  const more = offersChanges === true ? { with_changes: true } : {};
  return call('addAllRows', { params: { id }, body: { ...body, ...more }, timeout_ms: ON_MAIN_MS });
}

/** Asks again only when the number of missing rows has changed. */
export function useAddAllPreview(id: string, missing: number, enabled: boolean) {
  return useQuery({
    queryKey: [...queryKeys.addedRows(id), 'preview', missing],
    queryFn: ({ client }) => callAddAll(client, id, { preview: true }),
    placeholderData: (last, query) => (query?.queryKey.includes(id) === true ? last : undefined),
    enabled,
    staleTime: Infinity,
    gcTime: 0,
  });
}

/** Returns whether "Add all" settles any row that counts as missing. A sign-in alone is not worth a step. */
export const hasRows = ({ added, changed, already_there: there }: AddAllResult): boolean =>
  Object.keys({ ...added, ...changed, ...there }).some((table) => isMissed({ table, act: 'created' }));

/** The mutation takes the id of a list. */
export function useAddAllRows(onSuccess: (result: AddAllResult) => void) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: async (id: string) => {
      let sum = await callAddAll(client, id, {});
      while (sum.next !== null) sum = sumOf(sum, await callAddAll(client, id, { after: sum.next }));
      return sum;
    },
    onSuccess,
    onSettled: (result, _error, id) =>
      // If main has skipped every row after all, the outcomes are the same, but the preview is out of date.
      result !== undefined && !hasRows(result)
        ? client.invalidateQueries({ queryKey: queryKeys.addedRows(id) })
        : refreshOutcomes(client, id),
  });
}

function countsOf(before: RowCounts = {}, more: RowCounts = {}): RowCounts {
  const counts = { ...before };
  for (const [table, count] of Object.entries(more)) counts[table] = (counts[table] ?? 0) + count;
  return counts;
}

function sumOf(before: AddAllResult, more: AddAllResult): AddAllResult {
  return {
    added: countsOf(before.added, more.added),
    changed: countsOf(before.changed, more.changed),
    already_there: countsOf(before.already_there, more.already_there),
    new_numbers: [...(before.new_numbers ?? []), ...(more.new_numbers ?? [])],
    renumbered: before.renumbered + more.renumbered,
    without_secret: before.without_secret + more.without_secret,
    skipped_count: before.skipped_count + more.skipped_count,
    skipped: [...before.skipped, ...more.skipped],
    next: more.next,
  };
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
