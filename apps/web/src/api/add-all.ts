/** The calls that settle many rows of an old main at once (docs/failover.md#add-a-row-to-main). */
import type { BodyInputOf } from '@proxpanel/contracts/api/endpoints';
import type { AddAllResult, Duplicate, LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import { totalOf, type RowCounts } from '@proxpanel/contracts/cluster/missing-rows';
import { MAX_ANSWERED_DUPLICATES } from '@proxpanel/contracts/cluster/row-decisions';
import { useMutation, useQuery, useQueryClient, type QueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { call } from './client.ts';
import { addedRowsQuery, openRowsOf, refreshOutcomes } from './lost-rows.ts';
import { queryKeys } from './query-keys.ts';

/** What "Add all" has found, and how many rows were open then. */
export interface Run {
  readonly result: AddAllResult;
  readonly openCount: number;
}

async function countOpen(client: QueryClient, list: LostRowList): Promise<number> {
  return totalOf(openRowsOf(list, await client.ensureQueryData(addedRowsQuery(list.id))));
}

async function callAddAll(client: QueryClient, id: string, body: BodyInputOf<'addAllRows'>): Promise<AddAllResult> {
  // An older main refuses these fields.
  const { offers_changes: changes, offers_questions: questions } = await client.ensureQueryData(addedRowsQuery(id));
  const offered = { with_changes: changes, with_questions: questions };
  return call('addAllRows', { params: { id }, body: { ...body, ...offered } });
}

/** A preview may take long, so main is asked once for each `round`. */
export function useAddAllPreview(list: LostRowList | null, round: number, enabled: boolean) {
  const id = list?.id ?? '';
  return useQuery({
    queryKey: [...queryKeys.addAll(id), 'preview', round],
    queryFn: async ({ client }): Promise<Run> => {
      const openCount = list === null ? 0 : await countOpen(client, list);
      const result = await callAddAll(client, id, { preview: true });
      // The outcomes of a long list are not polled, and a call from before a reload may have gone on.
      await client.invalidateQueries({ queryKey: queryKeys.addedRows(id), exact: true });
      return { result, openCount };
    },
    placeholderData: (last, query) => (query?.queryKey.includes(id) === true ? last : undefined),
    enabled,
    staleTime: Infinity,
    gcTime: 0,
  });
}

export interface Progress {
  readonly done: number;
  readonly total: number;
}

const PROGRESS_MS = 1_000;

/** Counts the rows that main settles during a piece of work. `progress` is null with an older main. */
function useProgress() {
  const client = useQueryClient();
  const [start, setStart] = useState<{ id: string; settled: number; total: number } | null>(null);
  const id = start?.id ?? '';
  const { data } = useQuery({
    queryKey: [...queryKeys.addAll(id), 'progress', start],
    queryFn: ({ signal }) => call('addingProgress', { signal, params: { id } }),
    enabled: start !== null,
    refetchInterval: PROGRESS_MS,
    gcTime: 0,
  });
  const during = async (listId: string, total: number, work: () => Promise<AddAllResult>): Promise<AddAllResult> => {
    try {
      if ((await client.ensureQueryData(addedRowsQuery(listId))).offers_questions === true)
        setStart({ id: listId, total, ...(await call('addingProgress', { params: { id: listId } })) });
      return await work();
    } finally {
      // Also after a failure: the earlier batches stay.
      await refreshOutcomes(client, listId);
      setStart(null);
    }
  };
  if (start === null) return { during, progress: null };
  // Main also counts the rows that nobody misses, such as sign-ins.
  const done = Math.min(Math.max((data ?? start).settled - start.settled, 0), start.total);
  return { during, progress: { done, total: start.total } satisfies Progress };
}

interface RowsToAdd {
  readonly list: LostRowList;
  readonly total: number;
  /** Nobody has clicked: a decision may have freed rows. */
  readonly isFollowUp: boolean;
}

export function useAddAllRows(onSuccess: (run: Run, listId: string) => void) {
  const client = useQueryClient();
  const { during, progress } = useProgress();
  const mutation = useMutation({
    mutationFn: async ({ list, total }: RowsToAdd): Promise<Run> => {
      const result = await during(list.id, total, async () => {
        let sum = await callAddAll(client, list.id, {});
        while (sum.next !== null) sum = sumOf(sum, await callAddAll(client, list.id, { after: sum.next }));
        return sum;
      });
      return { result, openCount: await countOpen(client, list) };
    },
    onSuccess: (run, { list }) => onSuccess(run, list.id),
  });
  return { ...mutation, progress };
}

export interface GroupAnswer {
  readonly listId: string;
  readonly pairs: readonly Duplicate[];
  readonly choice: BodyInputOf<'answerDuplicates'>['if_duplicate'];
}

export function useAnswerDuplicates(onSuccess: (result: AddAllResult, answer: GroupAnswer) => void) {
  const { during, progress } = useProgress();
  const mutation = useMutation({
    mutationFn: ({ listId: id, pairs, choice }: GroupAnswer) => {
      const send = (start: number): Promise<AddAllResult> => {
        const rows = pairs
          .slice(start, start + MAX_ANSWERED_DUPLICATES)
          .map(({ number, main_id: mainsId }) => ({ number, main_id: mainsId }));
        const body = { if_duplicate: choice, rows };
        return call('answerDuplicates', { params: { id }, body });
      };
      return during(id, pairs.length, async () => {
        let sum = await send(0);
        for (let start = MAX_ANSWERED_DUPLICATES; start < pairs.length; start += MAX_ANSWERED_DUPLICATES)
          sum = sumOf(sum, await send(start));
        return sum;
      });
    },
    onSuccess,
  });
  return { ...mutation, progress };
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
    questions: before.questions?.concat(more.questions ?? []),
    duplicates: before.duplicates?.concat(more.duplicates ?? []),
    waiting: (before.waiting ?? 0) + (more.waiting ?? 0),
    next: more.next,
  };
}
