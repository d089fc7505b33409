/** Keeps a list's filters and order in the page's address. So people can bookmark or send a list, and go back to it. */
import type { z } from 'zod';
import { useCursorPages, type CursorPages } from './pager.tsx';
import { useAddress } from './use-address.ts';

export type ViewChange<View> = { [Name in keyof View]?: View[Name] | undefined };

export interface ListAddress<View> {
  view: View;
  /** The filters that `view` lacks because they are invalid, as `name=value`. Any change removes them. */
  invalid: string[];
  change: (changed: ViewChange<View>) => void;
  /** They return to the first page when the view changes. */
  pages: CursorPages;
}

/** The schema of each parameter. */
export type ViewShape<View> = { readonly [Name in keyof View]-?: z.ZodType<View[Name]> };

/** These leave out no row, so an invalid one is replaced by its default. */
const ORDER_AND_SIZE: ReadonlySet<string> = new Set(['sort', 'descending', 'limit']);

/** The address has only what differs from `plain`. */
export function useListAddress<View extends object>(shape: ViewShape<View>, plain: View): ListAddress<View> {
  const [address, changeAddress] = useAddress();
  const viewOf = (parameters: URLSearchParams): View => {
    const view = { ...plain };
    for (const name of Object.keys(shape) as (keyof View & string)[]) {
      const text = parameters.get(name);
      const value = text === null ? undefined : shape[name].safeParse(text).data;
      if (value !== undefined) view[name] = value;
    }
    return view;
  };
  const addressOf = (view: object): URLSearchParams => {
    const given = Object.entries(view as Record<string, string | number | boolean | undefined>).filter(
      ([name, value]) => value !== undefined && value !== '' && value !== plain[name as keyof View],
    );
    return new URLSearchParams(given.map(([name, value]) => [name, String(value)]));
  };
  const view = viewOf(address);
  const change = (changed: ViewChange<View>): void => {
    changeAddress((now) => addressOf({ ...viewOf(now), ...changed }));
  };
  const invalid = [...address].flatMap(([name, text]) => {
    const isFilter = text !== '' && Object.hasOwn(shape, name) && !ORDER_AND_SIZE.has(name);
    return isFilter && !shape[name as keyof View].safeParse(text).success ? `${name}=${text}` : [];
  });
  return { view, invalid, change, pages: useCursorPages(JSON.stringify(view)) };
}
