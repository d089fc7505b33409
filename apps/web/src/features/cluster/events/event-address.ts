/** Keeps the history's filters in the page's address. So a reload keeps them, and a link can be sent to a colleague. */
import { t } from '@lingui/core/macro';
import { exportEventsQuerySchema, type EventFilters } from '@proxpanel/contracts/cluster/events';
import { locale } from '../../../stores/language.ts';
import { actorText } from '../words.ts';
import { groupText, severityText } from './event-words.ts';

type Days = 'from' | 'to';

/** Filters as the page shows them. Times are whole days in the reader's time zone, as `2026-11-28`; `to` is included. */
export type EventView = Omit<EventFilters, 'type' | Days> & { [Day in Days]?: string | undefined };

const shape = exportEventsQuerySchema.shape;
const plainNames = ['group', 'severity', 'node', 'actor', 'q'] as const;

/** Reads the filters from the address. Leaves out each invalid one. */
export function viewOf(address: URLSearchParams): EventView {
  const view: Record<string, unknown> = {};
  for (const name of plainNames) {
    const text = address.get(name) ?? '';
    const parsed = shape[name].safeParse(text);
    if (text !== '' && parsed.success) view[name] = parsed.data;
  }
  for (const name of ['from', 'to'] as const) {
    const day = address.get(name);
    if (day !== null && startOfDay(day) !== null) view[name] = day;
  }
  return view;
}

/** Returns the filters that `viewOf` leaves out, as `name=value`. */
export function invalidIn(address: URLSearchParams): string[] {
  const view = viewOf(address);
  return [...plainNames, 'from', 'to'].flatMap((name) => {
    const text = address.get(name) ?? '';
    return text === '' || name in view ? [] : `${name}=${text}`;
  });
}

export function addressOf(view: EventView): URLSearchParams {
  const named = Object.entries(view).filter(([, value]) => value !== undefined && value !== '');
  return new URLSearchParams(named.map(([name, value]) => [name, String(value)]));
}

/** Returns the first and the last day. A person may choose them in any order. */
function daysInOrder({ from, to }: EventView): [string | undefined, string | undefined] {
  return from !== undefined && to !== undefined && from > to ? [to, from] : [from, to];
}

/** Returns the filters for the server. */
export function filtersOf(chosen: EventView): EventFilters {
  const { from: _from, to: _to, ...view } = chosen;
  const [first, last] = daysInOrder(chosen);
  const start = first === undefined ? null : startOfDay(first);
  const end = last === undefined ? null : startOfDay(last, 1);
  return { ...view, ...(start === null ? {} : { from: start }), ...(end === null ? {} : { to: end }) };
}

/**
 * Returns the beginning of the day that is `later` days after `day`, in the reader's time zone. null: `day` is not a date.
 */
function startOfDay(day: string, later = 0): string | null {
  const start = new Date(`${day}T00:00`);
  if (!/^\d{4}-\d{2}-\d{2}$/.test(day) || Number.isNaN(start.getTime())) return null;
  start.setDate(start.getDate() + later);
  return start.toISOString();
}

const shortDay = (day: string): string =>
  new Date(`${day}T00:00`).toLocaleDateString(locale(), { day: 'numeric', month: 'short' });

/** Says in words which days are chosen. null: all. */
export function daysText(view: EventView): string | null {
  const [first, last] = daysInOrder(view);
  if (first === undefined) return last === undefined ? null : t`Until ${{ day: shortDay(last) }}`;
  return last === undefined ? t`Since ${{ day: shortDay(first) }}` : `${shortDay(first)} – ${shortDay(last)}`;
}

/** Returns all chosen filters in words. The page shows them if no event matches. */
export function chosenText(view: EventView, names: ReadonlyMap<number, string>): string {
  const { q = '', group, severity, node, actor = '' } = view;
  return [
    q === '' ? null : `“${q}”`,
    group === undefined ? null : groupText(group),
    severity === undefined ? null : severityText(severity),
    node === undefined ? null : (names.get(node) ?? t`Server ${{ number: node }}`),
    actor === '' ? null : t`by ${{ actor: actorText(actor) }}`,
    daysText(view),
  ]
    .filter((part) => part !== null)
    .join(' · ');
}
