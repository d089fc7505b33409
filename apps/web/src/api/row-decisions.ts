/** An admin's decisions about single rows of an old main (docs/failover.md#decisions). */
import type { BodyInputOf, ReplyOf } from '@proxpanel/contracts/api/endpoints';
import type { AddedRow } from '@proxpanel/contracts/cluster/lost-rows';
import { totalOf } from '@proxpanel/contracts/cluster/missing-rows';
import { useMutation, useMutationState, useQuery, useQueryClient } from '@tanstack/react-query';
import { call, ON_MAIN_MS } from './client.ts';
import { addedRowsQuery, refreshOutcomes } from './lost-rows.ts';
import { queryKeys } from './query-keys.ts';
import { useForgetPerson } from './session.ts';

/** What the admin must still know after a decision. */
export interface Reminder {
  readonly text: string;
  /** Where to do what the text asks for. */
  readonly link?: { readonly to: string; readonly label: string };
  /** Nobody has to do anything. */
  readonly isNews?: true;
}

/** A reminder must outlast the repair, and a visit to the subscriber's page. */
const DECISION = { mutationKey: ['decideLostRow'], gcTime: 3_600_000 };

interface RowToAdd {
  readonly body: BodyInputOf<'addLostRow'>;
  /** It ends the session of the admin who asks. */
  readonly signsOut: boolean;
  readonly remindersOf: (reply: ReplyOf<'addLostRow'>) => Reminder[];
}

export function useAddLostRow(id: string) {
  const [client, forget] = [useQueryClient(), useForgetPerson()];
  return useMutation({
    ...DECISION,
    mutationFn: async ({ body, remindersOf }: RowToAdd) =>
      remindersOf(await call('addLostRow', { params: { id }, body })),
    // Also after a failure: the row may have been saved.
    onSettled: (_reminders, error, { signsOut }) =>
      signsOut && error === null ? forget() : refreshOutcomes(client, id),
  });
}

interface RowsToGiveUp {
  readonly body: BodyInputOf<'giveUpRows'>;
  readonly reminders?: Reminder[];
  /** For a row that was settled before. undefined: it was given up. */
  readonly ifSettled?: (added: AddedRow | undefined) => Reminder;
}

export function useGiveUpRows(id: string) {
  const client = useQueryClient();
  return useMutation({
    ...DECISION,
    mutationFn: async ({ body, reminders = [], ifSettled }: RowsToGiveUp) => {
      const giving = call('giveUpRows', { params: { id }, body });
      const { given_up: counts } = await giving.finally(() => refreshOutcomes(client, id));
      if (totalOf(counts) > 0 || ifSettled === undefined) return reminders;
      const { added } = await client.ensureQueryData(addedRowsQuery(id));
      return [ifSettled(added.find(({ number }) => number === body.number))];
    },
  });
}

/** Returns the reminders of this browser tab's recent decisions, newest first. */
export function useReminders(): Reminder[] {
  return useMutationState({
    filters: { mutationKey: DECISION.mutationKey, status: 'success' },
    select: ({ state }) => state.data as Reminder[],
  })
    .toReversed()
    .flat();
}

/** Returns whether this browser tab has sent a decision about a row, which main has not refused. */
export function useIsOwnDecision(number: number): boolean {
  return useMutationState({
    filters: { mutationKey: DECISION.mutationKey },
    select: ({ state }) => (state.status === 'error' ? null : (state.variables as RowsToGiveUp).body.number),
  }).some((each) => each === number || each === 'all');
}

/** Reads main's present values when a row is shown, and after each attempt to add the row. */
export function useRowConflicts(
  id: string,
  query: Pick<BodyInputOf<'addLostRow'>, 'number' | 'if_duplicate'>,
  enabled: boolean,
) {
  return useQuery({
    queryKey: [...queryKeys.addedRows(id), 'conflicts', query],
    queryFn: async ({ client, signal }) => {
      const reply = await call('rowConflicts', { signal, params: { id }, query, timeout_ms: ON_MAIN_MS });
      const { offers_questions: hasOptions } = await client.ensureQueryData(addedRowsQuery(id));
      // Somebody else has settled the row.
      if (hasOptions === true && reply.options === undefined)
        await client.invalidateQueries({ queryKey: queryKeys.addedRows(id), exact: true });
      return reply;
    },
    enabled,
    staleTime: Infinity,
    gcTime: 0,
  });
}
