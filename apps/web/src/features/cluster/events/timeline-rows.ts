/** Puts events together for the timeline: one row for each role change, and a heading for each day. */
import { t } from '@lingui/core/macro';
import type { ClusterEvent } from '@proxpanel/contracts/cluster/events';
import type { EventType, Severity } from '@proxpanel/contracts/roles';
import { locale } from '../../../stores/language.ts';

/** One row of the timeline. */
export interface TimelineRow {
  /** The event that says most about the end of the change, or about its progress. */
  readonly head: ClusterEvent;
  /** All events of the same change, the oldest first. An event that belongs to no change is alone here. */
  readonly events: readonly ClusterEvent[];
}

/** Types of events. The later a type is in this list, the more its event says about the end of the change. */
const steps: readonly EventType[] = [
  'promote_requested',
  'switchover_started',
  'failover_started',
  'main_demoted',
  'failover_blocked',
  'switchover_failed',
  'main_resumed',
  'switchover_completed',
  'failover_completed',
];

function compareTime(one: ClusterEvent, other: ClusterEvent): number {
  return Date.parse(one.at) - Date.parse(other.at);
}

/** Returns the id of the role change to which the event belongs. null: it belongs to none. */
export function operationOf({ details }: ClusterEvent): string | null {
  const id = details['operation_id'];
  return typeof id === 'string' ? id : null;
}

/** Puts all events of one role change into one row. The newest row comes first. `events` may contain an event twice. */
export function rowsOf(events: readonly ClusterEvent[]): TimelineRow[] {
  const groups = new Map<string, ClusterEvent[]>();
  for (const event of new Map(events.map((each) => [each.id, each])).values()) {
    const key = operationOf(event) ?? event.id;
    groups.set(key, [...(groups.get(key) ?? []), event]);
  }
  const rows = [...groups.values()].map((group): TimelineRow => {
    const sorted = group.toSorted(compareTime);
    const [first, ...others] = sorted.toSorted((a, b) => steps.indexOf(b.type) - steps.indexOf(a.type));
    if (first === undefined) throw new Error('A group has at least one event.');
    return { head: first, events: others.length === 0 ? [first] : sorted };
  });
  return rows.sort((a, b) => compareTime(b.head, a.head));
}

const worstFirst: readonly Severity[] = ['critical', 'warning'];

/** A row is as severe as its worst event: the filter "Critical" finds that one, too. */
export function severityOf({ events }: TimelineRow): Severity {
  return worstFirst.find((level) => events.some(({ severity }) => severity === level)) ?? 'info';
}

export interface Day {
  readonly name: string;
  readonly rows: readonly TimelineRow[];
}

/** Groups the rows by day in the reader's time zone. `now`: the server's time, ISO 8601. */
export function daysOf(rows: readonly TimelineRow[], now: string): Day[] {
  const days = new Map<string, TimelineRow[]>();
  for (const row of rows) {
    const name = dayName(row.head.at, now);
    days.set(name, [...(days.get(name) ?? []), row]);
  }
  return [...days].map(([name, ofDay]) => ({ name, rows: ofDay }));
}

function dayName(at: string, now: string): string {
  const day = new Date(at);
  const today = new Date(now);
  const yesterday = new Date(now);
  yesterday.setDate(today.getDate() - 1);
  if (day.toDateString() === today.toDateString()) return t`Today`;
  if (day.toDateString() === yesterday.toDateString()) return t`Yesterday`;
  return day.toLocaleDateString(locale(), { weekday: 'long', day: 'numeric', month: 'long', year: 'numeric' });
}
