/**
 * Lists events, newest first. They come from the database and from the journal in node.json, which keeps events until they
 * are in the database (docs/architecture.md#events, docs/api.md#events).
 */
import {
  matchesFilters,
  type ClusterEvent,
  type EventFilters,
  type EventListReply,
  type ListEventsQuery,
} from '@proxpanel/contracts/cluster/events';
import { Fault } from '@proxpanel/contracts/fault';
import { saidSchema } from '@proxpanel/contracts/primitives';
import { cursorOf, newestFirst, placeOfCursor } from '../ports/shared/event-cursor.ts';
import { fromJournalEvent } from '../ports/shared/journal-event.ts';
import type { HeartbeatContext } from './context.ts';

const EXPORTED_AT_ONCE = 500;

type EventsContext = Pick<HeartbeatContext, 'database' | 'nodeFile' | 'rows'>;

/**
 * Returns one page of events. If the database does not answer, the page contains only events of the journal, and `complete`
 * is false.
 *
 * @throws Fault INVALID_REQUEST if `query.before` is not a value that a server has returned as `next_before`.
 */
export async function listEvents(context: EventsContext, query: ListEventsQuery): Promise<EventListReply> {
  const journal = journalEvents(context, query);
  const page = await databasePage(context, query);
  const known = new Set(page?.events.map(({ id }) => id));
  const events = [...journal.filter(({ id }) => !known.has(id)), ...(page?.events ?? [])].sort(newestFirst);
  const shown = events.slice(0, query.limit);
  const last = shown.at(-1);
  const hasMore = events.length > shown.length || (page?.next_before ?? null) !== null;
  return {
    events: shown.map(withSaid),
    // Equivalent mutant (ConditionalExpression 3): If there are more events, this page is not empty. The condition is
    // there for the compiler.
    next_before: hasMore && last !== undefined ? cursorOf(last) : null,
    complete: page !== null,
  };
}

/** Returns the newest events that are not in the database yet. */
export function listJournal(context: EventsContext, limit: number): ClusterEvent[] {
  return journalEvents(context, { limit }).sort(newestFirst).slice(0, limit).map(withSaid);
}

/** Moves `details.said` to where the page expects it: beside the message. */
function withSaid(event: ClusterEvent): ClusterEvent {
  const { said: kept, ...details } = event.details;
  const said = saidSchema.safeParse(kept);
  return said.success ? { ...event, said: said.data, details } : event;
}

function journalEvents({ nodeFile }: EventsContext, query: ListEventsQuery): ClusterEvent[] {
  const end = query.before === undefined ? null : placeOfCursor(query.before);
  return nodeFile
    .get()
    .journal.map(fromJournalEvent)
    .filter((event) => (end === null || newestFirst(end, event) < 0) && matchesFilters(event, query));
}

/** Returns null if the database does not answer, or needs too long for the search. */
async function databasePage({ database, rows }: EventsContext, query: ListEventsQuery) {
  const { state } = database.view();
  if (state !== 'writable' && state !== 'recovery') return null;
  try {
    return await rows.listEvents(query);
  } catch (error) {
    if (!(error instanceof Fault) || error.code === 'INVALID_REQUEST') throw error;
    return null;
  }
}

/**
 * Returns all events that match the filters, in batches. Each batch is a separate query. So no query stays open while a slow
 * client receives the events.
 *
 * @throws Fault DATABASE_DOWN if the database does not answer. Otherwise the reader would not notice that events are
 * missing.
 */
export async function* readAllEvents(
  context: EventsContext,
  filters: EventFilters,
): AsyncGenerator<readonly ClusterEvent[]> {
  let before: string | null = null;
  do {
    const page: EventListReply = await listEvents(context, {
      ...filters,
      limit: EXPORTED_AT_ONCE,
      ...(before === null ? {} : { before }),
    });
    if (!page.complete) {
      throw new Fault('DATABASE_DOWN', 'The database does not answer, so events would be missing from the file.');
    }
    yield page.events;
    before = page.next_before;
  } while (before !== null);
}
