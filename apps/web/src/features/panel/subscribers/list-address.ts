/** Keeps the list's filters and order in the page's address. So people can bookmark or send a list, and go back to it. */
import type { QueryInputOf } from '@proxpanel/contracts/api/endpoints';
import { listSubscribersQuerySchema, type ListSubscribersQuery } from '@proxpanel/contracts/panel/subscribers';

export type ListView = Omit<ListSubscribersQuery, 'cursor'>;
export type ListChange = { [Name in keyof ListView]?: ListView[Name] | undefined };

const shape = listSubscribersQuerySchema.shape;
export const pageSizes = [25, 50, 100, 200] as const;
const plain: ListView = { search: '', sort: 'newest', descending: false, limit: 50 };

/** Reads filters and order from the address. Ignores each invalid part and keeps the others. */
export function viewOf(address: URLSearchParams): ListView {
  const view: Record<string, unknown> = { ...plain };
  for (const name of ['search', 'state', 'service_id', 'reseller_id', 'sort', 'descending', 'limit'] as const) {
    const text = address.get(name);
    if (text === null) continue;
    const parsed = shape[name].safeParse(text);
    if (parsed.success && parsed.data !== undefined) view[name] = parsed.data;
  }
  return view as ListView;
}

/** Returns the address for these filters and this order. It contains only what differs from the defaults. */
export function addressOf(view: ListView): URLSearchParams {
  const address = new URLSearchParams();
  for (const [name, value] of Object.entries(view)) {
    if (value !== undefined && value !== '' && value !== plain[name as keyof ListView])
      address.set(name, String(value));
  }
  return address;
}

export function filtersOf({ search, state, service_id, reseller_id }: ListView): QueryInputOf<'exportSubscribers'> {
  return { search: search.trim(), state, service_id, reseller_id };
}

export function queryOf(view: ListView, cursor: string | undefined): QueryInputOf<'listSubscribers'> {
  const { sort, descending, limit } = view;
  return { ...filtersOf(view), sort, descending: descending ? 'true' : 'false', limit, cursor };
}
