/**
 * Adds events to cluster_events. Lists them in pages, newest first (docs/architecture.md#events, docs/api.md#events).
 */
import { sql, type Kysely, type RawBuilder, type SqlBool } from 'kysely';
import { cursorOf, placeOfCursor } from '@proxpanel/cluster/ports/shared/event-cursor';
import { fromJournalEvent } from '@proxpanel/cluster/ports/shared/journal-event';
import { fromStoredEvent, toStoredEvent } from '@proxpanel/cluster/ports/shared/stored-event';
import {
  groupOfEvent,
  type ClusterEvent,
  type EventFilters,
  type EventGroup,
  type ListEventsQuery,
} from '@proxpanel/contracts/cluster/events';
import { eventTypeSchema, type EventType } from '@proxpanel/contracts/roles';
import type { Tables } from '../connections/tables.ts';
import { storedJson } from './stored-json.ts';
import { searchTexts } from '@proxpanel/contracts/values/text';
import { escapeLike } from '../connections/escape-like.ts';

type Condition = RawBuilder<SqlBool>;

interface EventPage {
  events: ClusterEvent[];
  next_before: string | null;
}

/** Inserts events. Events that already exist stay unchanged, so a journal may be copied twice. */
export async function appendEvents(db: Kysely<Tables>, events: readonly ClusterEvent[]): Promise<void> {
  if (events.length === 0) return;
  // One parameter for all of them: a long journal must not run into the limit of 65 535 parameters.
  await sql`
    INSERT INTO cluster_events (id, at, type, node_id, actor, severity, message, rule, details)
    SELECT id, at, type, node_id, actor, severity, message, rule, details
      FROM jsonb_to_recordset(${storedJson(events.map(fromJournalEvent).map(toStoredEvent))}::jsonb)
        AS event (id uuid, at timestamptz, type text, node_id int, actor text, severity text, message text, rule int,
                  details jsonb)
        ON CONFLICT (id) DO NOTHING`.execute(db);
}

/**
 * Returns one page of the events that match, newest first.
 *
 * @throws Fault INVALID_REQUEST for a cursor that this API did not return.
 */
export async function listEvents(db: Kysely<Tables>, query: ListEventsQuery): Promise<EventPage> {
  const before = query.before === undefined ? null : placeOfCursor(query.before);
  let select = db.selectFrom('cluster_events').selectAll().orderBy('at', 'desc').orderBy('id', 'desc');
  for (const condition of conditionsOf(query)) select = select.where(condition);
  if (before !== null) {
    // Compares both columns at once, so that PostgreSQL can use the index on (at, id). The cursor and the table both
    // have times in milliseconds.
    select = select.where(sql<boolean>`(at, id) < (${before.at}::timestamptz, ${before.id}::uuid)`);
  }
  // Read one event more than asked for, to know whether there is a next page.
  const rows = await select.limit(query.limit + 1).execute();
  const events = rows.slice(0, query.limit).map(fromStoredEvent);
  const last = events.at(-1);
  return { events, next_before: rows.length > events.length && last !== undefined ? cursorOf(last) : null };
}

/**
 * Uses the same filters as `matchesFilters` of the contracts, which filters the journal in node.json. The filters
 * need no index: a search that finds nothing among 300 000 events took 0.2 s, and a cluster has only some thousands.
 */
function conditionsOf({ type, group, severity, node, actor = '', from, to, q = '' }: EventFilters): Condition[] {
  const conditions: Condition[] = [];
  if (type !== undefined) conditions.push(sql`coalesce(details ->> 'stored_for', type) = ${type}`);
  if (group !== undefined) conditions.push(sql`type = ANY (${typesOf(group)}::text[])`);
  if (severity !== undefined) conditions.push(sql`severity = ${severity}`);
  if (node !== undefined) conditions.push(sql`node_id = ${node}`);
  if (actor !== '') conditions.push(sql`actor = ${actor}`);
  if (from !== undefined) conditions.push(sql`at >= ${from}::timestamptz`);
  if (to !== undefined) conditions.push(sql`at < ${to}::timestamptz`);
  if (q !== '') {
    // `_` and `%` are letters that a person searches for, not wild cards.
    const texts = searchTexts(q).map((text) => `%${escapeLike(text)}%`);
    conditions.push(sql`(message ILIKE ANY (${texts}::text[]) OR actor ILIKE ANY (${texts}::text[]))`);
  }
  return conditions;
}

function typesOf(group: EventGroup): EventType[] {
  return eventTypeSchema.options.filter((type) => groupOfEvent[type] === group);
}
