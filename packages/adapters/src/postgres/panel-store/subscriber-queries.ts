/** Finds subscribers by filters, searches, orders and pages. Indexes make this fast even with a million rows. */
import { sql, type Expression, type RawBuilder, type SqlBool } from 'kysely';
import type { ListSubscribersQuery, Subscriber, SubscriberFilters } from '@proxpanel/contracts/panel/subscribers';
import type { Matches } from '@proxpanel/contracts/api/paging';
import { allOf, anyOf } from './conditions.ts';
import { matchingNote, type NoteMatches } from './note-search.ts';
import { readCursor, writeCursor } from './cursor.ts';
import type { DatabasePool } from '../connections/pool.ts';
import {
  beginningWith,
  collectMatches,
  COLLECT_LIMITS,
  containing,
  containingByIndex,
  countSearched,
  matchingAddress,
  MAX_SCANNED_LENGTH,
  MAX_SCANNED_ROWS,
  NAME,
  scanIndexForPage,
  TRIGRAM,
  type Few,
  type Order,
} from './subscriber-search.ts';

type Db = DatabasePool['db'];

const COUNTED = 1_000;

/**
 * The end date of a subscriber. Subscribers without an end date come last. The index has exactly the same expression, so
 * that PostgreSQL can use it.
 */
const EXPIRY = sql`coalesce(subscribers.expires_at, 'infinity')`;

export function subscriberRows(db: Db) {
  return db
    .selectFrom('subscribers')
    .leftJoin('services', 'services.id', 'subscribers.service_id')
    .leftJoin('users as resellers', 'resellers.id', 'subscribers.reseller_id')
    .select([
      'subscribers.id',
      'subscribers.username',
      sql<boolean>`subscribers.password_sealed IS NOT NULL`.as('has_password'),
      'subscribers.service_id',
      'services.name as service_name',
      'subscribers.reseller_id',
      'resellers.username as reseller_name',
      'subscribers.expires_at',
      'subscribers.is_active',
      sql<boolean>`subscribers.open_sessions > 0`.as('is_online'),
      // Through JSON, because the column is missing until main is updated.
      sql<string | null>`to_jsonb(subscribers) ->> 'fixed_ip'`.as('fixed_ip'),
      'subscribers.note',
      'subscribers.created_at',
      'subscribers.updated_at',
      'subscribers.row_version',
    ]);
}

/**
 * The id of the reseller whose rows are wanted. null: the rows of everybody. The queries use the id and not the name,
 * because PostgreSQL has statistics about the column with the id.
 */
export type OwnerId = number | null;

const STATES: Readonly<Record<NonNullable<SubscriberFilters['state']>, RawBuilder<SqlBool>>> = {
  active: sql`subscribers.is_active AND ${EXPIRY} > now()`,
  inactive: sql`NOT subscribers.is_active`,
  expired: sql`${EXPIRY} <= now()`,
  expiring: sql`${EXPIRY} > now() AND ${EXPIRY} <= now() + interval '168 hours'`,
  online: sql`subscribers.open_sessions > 0`,
};

/** Returns the conditions that say whose subscribers are wanted. */
function belonging(filters: SubscriberFilters, owner: OwnerId): Expression<SqlBool>[] {
  const found: Expression<SqlBool>[] = [];
  if (owner !== null) found.push(sql`subscribers.reseller_id = ${owner}`);
  if (filters.reseller_id !== undefined) found.push(sql`subscribers.reseller_id = ${filters.reseller_id}`);
  return found;
}

/** Returns all conditions except the search text. */
function narrowing(filters: SubscriberFilters, owner: OwnerId): Expression<SqlBool>[] {
  const found = belonging(filters, owner);
  if (filters.service_id !== undefined) found.push(sql`subscribers.service_id = ${filters.service_id}`);
  if (filters.state !== undefined) found.push(STATES[filters.state]);
  return found;
}

/** Matches the search text in the fixed address and the note too. null: only names match. */
async function beyondNames(db: Db, filters: SubscriberFilters, owner: OwnerId): Promise<NoteMatches | null> {
  const { search, with_note: withNote = false } = filters;
  const byAddress = await matchingAddress(db, search);
  const scope = allOf(narrowing(filters, owner));
  const byNote = withNote ? await matchingNote(db, search, { scope, most: COUNTED }) : null;
  if (byAddress === null) return byNote;
  return { condition: anyOf([byAddress, byNote?.condition ?? sql`false`]), isMany: byNote?.isMany === true };
}

/** Returns all conditions, including the search text. */
export async function conditions(db: Db, filters: SubscriberFilters, owner: OwnerId): Promise<Expression<SqlBool>> {
  const parts = narrowing(filters, owner);
  if (filters.search === '') return allOf(parts);
  return allOf([...parts, (await beyondNames(db, filters, owner))?.condition ?? containingByIndex(filters.search)]);
}

/** For each order: the column by which the list is sorted, and its type. */
const KEYS = {
  newest: { column: sql`subscribers.id`, cast: sql`integer` },
  username: { column: NAME, cast: sql`text` },
  expires_at: { column: EXPIRY, cast: sql`timestamptz` },
} as const;

function orderOf({ sort, descending, cursor }: ListSubscribersQuery): Order {
  const { column, cast } = KEYS[sort];
  // In the order `newest`, the newest subscribers come first unless `descending` is set.
  const down = sort === 'newest' ? !descending : descending;
  const name = `${sort}${down ? '-' : '+'}`;
  const direction = sql.raw(down ? 'DESC' : 'ASC');
  const isUnique = sort === 'newest';
  const by = isUnique ? sql`${column} ${direction}` : sql`${column} ${direction}, subscribers.id ${direction}`;
  if (cursor === undefined) return { name, column, direction, by, after: [] };
  const { value, id } = readCursor(cursor, name);
  const than = sql.raw(down ? '<' : '>');
  const after = isUnique
    ? sql<SqlBool>`subscribers.id ${than} ${id}::integer`
    : sql<SqlBool>`(${column}, subscribers.id) ${than} (CAST(${value} AS ${cast}), ${id}::integer)`;
  return { name, column, direction, by, after: [after] };
}

/** Returns up to `limit` ids in this order. PostgreSQL can read them one after another from the order's index. */
async function idsAlong(db: Db, order: Order, parts: readonly Expression<SqlBool>[], limit: number): Promise<number[]> {
  const { rows } = await sql<{ id: number }>`
    SELECT subscribers.id FROM subscribers WHERE ${allOf([...parts, ...order.after])}
     ORDER BY ${order.by} LIMIT ${limit}`.execute(db);
  return rows.map(({ id }) => id);
}

/** Counts the matching subscribers, up to a thousand. */
async function countMatches(db: Db, parts: readonly Expression<SqlBool>[]): Promise<Matches> {
  const { rows } = await sql<{ count: number }>`
    SELECT count(*)::integer AS count FROM (
      SELECT 1 FROM subscribers WHERE ${allOf(parts)} LIMIT ${COUNTED + 1}) AS counted`.execute(db);
  return matchesOf(rows[0]?.count ?? 0);
}

const matchesOf = (count: number): Matches => ({ count: Math.min(count, COUNTED), more: count > COUNTED });

/** Two limits at which the search changes its method. The default values come from measurements with a million rows. */
interface Limits {
  /**
   * If at most this number of subscribers match, the search collects all of them and sorts them. If more match, it reads the
   * rows in the wanted order, until it has a page.
   */
  readonly fewAtMost?: number | undefined;
  /**
   * The search first reads at most this number of rows in the wanted order. If they do not contain a whole page, it uses the
   * trigram index. That index finds names by groups of three letters.
   */
  readonly walkedRows?: number | undefined;
}

/**
 * Returns one page, and the number of matching subscribers.
 *
 * @throws Fault INVALID_REQUEST for an invalid cursor.
 */
export async function listSubscribers(db: Db, query: ListSubscribersQuery, owner: OwnerId, limits: Limits = {}) {
  const order = orderOf(query);
  const wanted = query.limit + 1;
  const parts = narrowing(query, owner);
  const page = { query, order, parts, wanted };
  const { search, sort } = query;
  const beyond = await beyondNames(db, query, owner);
  if (search === '' || beyond !== null) {
    const all = beyond === null ? parts : [...parts, beyond.condition];
    const counted = beyond?.isMany === true ? matchesOf(Infinity) : countMatches(db, all);
    const [ids, matches] = await Promise.all([idsAlong(db, order, all, wanted), counted]);
    return { ...(await readPage(db, query, order, ids)), matches };
  }
  const met =
    search.length < TRIGRAM || search.length > MAX_SCANNED_LENGTH ? null : await walk(db, page, owner, limits);
  if (met !== null) {
    const counted = countSearched(db, { search, parts: allOf(parts), most: COUNTED + 1 });
    const [found, count] = await Promise.all([readPage(db, query, order, met), counted]);
    return { ...found, matches: matchesOf(count) };
  }
  const few = await collectMatches(db, {
    search,
    sort,
    parts: allOf(parts),
    order,
    wanted,
    few: limits.fewAtMost ?? fewOf(query),
  });
  const ids = few.isWhole ? few.ids : await idsOfMany(db, page, few);
  return { ...(await readPage(db, query, order, ids)), matches: matchesOf(few.count) };
}

interface Page {
  readonly query: ListSubscribersQuery;
  readonly order: Order;
  /** All conditions except the search and the cursor. */
  readonly parts: readonly Expression<SqlBool>[];
  /** Number of rows to read: one more than the page has. The additional row shows that there is a next page. */
  readonly wanted: number;
}

function walk(db: Db, page: Page, owner: OwnerId, limits: Limits): Promise<number[] | null> {
  const { query, order, parts, wanted } = page;
  const entry = [...belonging(query, owner), ...order.after];
  // If the list is sorted by the end date, an index can find the rows of one state directly. So this condition already
  // limits which rows are read.
  if (query.sort === 'expires_at' && query.state !== undefined) entry.push(STATES[query.state]);
  const match = allOf([...parts, containing(query.search)]);
  return scanIndexForPage(db, {
    order,
    entry: allOf(entry),
    match,
    wanted,
    rows: limits.walkedRows ?? MAX_SCANNED_ROWS,
  });
}

function fewOf({ sort, state, service_id: service }: ListSubscribersQuery): number {
  return sort === 'expires_at' || state !== undefined || service !== undefined
    ? COLLECT_LIMITS.byTable
    : COLLECT_LIMITS.byIndex;
}

/**
 * Finds a page when many rows match. Reading the rows in the wanted order then soon finds enough of them.
 *
 * The order of names is different. Names that begin with the search text are next to each other, and perhaps at the end of
 * the index. So they are read separately.
 */
async function idsOfMany(db: Db, { query, order, parts, wanted }: Page, few: Few): Promise<number[]> {
  const { search, sort } = query;
  if (sort !== 'username') return idsAlong(db, order, [...parts, containing(search)], wanted);
  const beginning = idsAlong(db, order, [...parts, beginningWith(search)], wanted);
  const within = few.idsWithin ?? idsAlong(db, order, [...parts, containing(search)], wanted);
  return [...new Set([...(await beginning), ...(await within)])];
}

/**
 * Reads the rows with these ids. `ids` may contain one id more than the page has places. In this case there is a next page.
 */
async function readPage(
  db: Db,
  query: ListSubscribersQuery,
  order: Order,
  ids: readonly number[],
): Promise<{ subscribers: Subscriber[]; next: string | null }> {
  if (ids.length === 0) return { subscribers: [], next: null };
  const page = await subscriberRows(db)
    .select(sql<string>`${order.column}::text`.as('sort_value'))
    .where(sql<boolean>`subscribers.id = ANY(${[...ids]}::integer[])`)
    .orderBy(order.by)
    .limit(query.limit)
    .execute();
  const last = page.at(-1);
  const next =
    ids.length > query.limit && last !== undefined
      ? writeCursor({ sort: order.name, value: last.sort_value, id: last.id })
      : null;
  return { subscribers: page.map(({ sort_value: _, ...subscriber }) => subscriber), next };
}
