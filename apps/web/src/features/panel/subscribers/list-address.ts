/** The filters and the order of the list of subscribers. */
import type { QueryInputOf } from '@proxpanel/contracts/api/endpoints';
import { listSubscribersQuerySchema, type ListSubscribersQuery } from '@proxpanel/contracts/panel/subscribers';
import { typedSearchSchema } from '../filters.tsx';
import { useListAddress, type ListAddress, type ViewChange } from '../../../ui/use-list-address.ts';

export type ListView = Omit<ListSubscribersQuery, 'cursor' | 'with_note'>;
export type ListChange = ViewChange<ListView>;

const SHAPE = {
  ...listSubscribersQuerySchema.omit({ cursor: true, with_note: true }).shape,
  search: typedSearchSchema,
};
const PLAIN: ListView = { search: '', sort: 'newest', descending: false, limit: 50 };

export const useSubscriberAddress = (): ListAddress<ListView> => useListAddress<ListView>(SHAPE, PLAIN);

export function filtersOf({ search, state, service_id, reseller_id }: ListView): QueryInputOf<'exportSubscribers'> {
  const text = search.trim();
  return { search: text, with_note: text === '' ? undefined : 'true', state, service_id, reseller_id };
}

export function queryOf(view: ListView, cursor: string | undefined): QueryInputOf<'listSubscribers'> {
  const { sort, descending, limit } = view;
  return { ...filtersOf(view), sort, descending: descending ? 'true' : 'false', limit, cursor };
}
