/**
 * Searches for a part of a user name. There are two methods:
 *
 * - If few names match, the trigram index finds them. This index finds names by groups of three letters.
 * - If many names match, the search reads the subscribers in the wanted order, until it has enough matches for a page. The
 *   trigram index would find all matches, which takes tens of milliseconds with a million names.
 */
import { sql, type Expression, type RawBuilder, type SqlBool } from 'kysely';
import type { ListSubscribersQuery } from '@proxpanel/contracts/panel/subscribers';
import { fixedIpSchema } from '@proxpanel/contracts/panel/fixed-ip';
import { escapeLike } from '../connections/escape-like.ts';
import type { DatabasePool } from '../connections/pool.ts';
import { unlessTableMissing } from '../connections/before-migration.ts';
import { anyOf } from './conditions.ts';

type Db = DatabasePool['db'];

/**
 * If at most this number of names match, the search collects all of them and sorts them. If more match, it is faster to read
 * the rows in the wanted order. With a million rows, both methods take equally long at these numbers.
 *
 * `byTable` is for filters and orders for which PostgreSQL must read the table itself, and `byIndex` is for all others. Both
 * numbers are higher than the highest number of matches that the page shows.
 */
export const COLLECT_LIMITS = { byIndex: 1_500, byTable: 3_000 } as const;
/** The trigram index needs at least three letters. A shorter search text finds only names that begin with it. */
export const TRIGRAM = 3;

/** The user name in lower case. The table has a column for it. */
export const NAME = sql`subscribers.name_key`;
const NAME_WITHOUT_FIRST = sql`substr(${NAME}, 2)`;

const literal = (search: string): string => escapeLike(search.toLowerCase());

export function beginningWith(search: string): RawBuilder<SqlBool> {
  return sql<SqlBool>`${NAME} LIKE ${`${literal(search)}%`}`;
}

/** Matches names that contain the search text after their first letter. */
export function within(search: string): RawBuilder<SqlBool> {
  return sql<SqlBool>`${NAME_WITHOUT_FIRST} LIKE ${`%${literal(search)}%`}`;
}

/** Finds all names that a search should find. */
export function containing(search: string): RawBuilder<SqlBool> {
  return search.length < TRIGRAM ? beginningWith(search) : sql<SqlBool>`${NAME} LIKE ${`%${literal(search)}%`}`;
}

/** The same as `containing`, in the form that the two indexes of names can answer. */
export function containingByIndex(search: string): RawBuilder<SqlBool> {
  return search.length < TRIGRAM ? beginningWith(search) : anyOf([beginningWith(search), within(search)]);
}

/** Matches the subscriber whose fixed IP address is `search`, and names that contain it. null: nobody has this address. */
export async function matchingAddress(db: Db, search: string): Promise<RawBuilder<SqlBool> | null> {
  const address = fixedIpSchema.safeParse(search).data;
  if (address === undefined) return null;
  const query = db.selectFrom('subscribers').select('id').where('fixed_ip', '=', address).executeTakeFirst();
  const holder = await unlessTableMissing(query, undefined);
  return holder === undefined ? null : anyOf([sql`subscribers.id = ${holder.id}`, containingByIndex(search)]);
}

export interface Order {
  /** Part of the cursor: it tells which list the cursor belongs to. */
  readonly name: string;
  readonly column: RawBuilder<unknown>;
  readonly direction: RawBuilder<unknown>;
  readonly by: RawBuilder<unknown>;
  /** The condition for rows after the cursor. Empty: there is no cursor. */
  readonly after: Expression<SqlBool>[];
}

export interface Few {
  /** True when all matching names were collected. In this case, `ids` is the complete page. */
  readonly isWhole: boolean;
  readonly ids: number[];
  /**
   * Only for lists that are sorted by name: the page of names that contain the search text, but not at the beginning. null
   * when there are too many.
   */
  readonly idsWithin: number[] | null;
  /** The number of matching names. There may be more. */
  readonly count: number;
}

const COLUMNS: Readonly<Record<ListSubscribersQuery['sort'], string>> = {
  newest: 'id',
  username: 'id, name_key',
  expires_at: 'id, expires_at',
};

interface FewWanted {
  readonly search: string;
  readonly sort: ListSubscribersQuery['sort'];
  /** The conditions of all other filters. */
  readonly parts: Expression<SqlBool>;
  readonly order: Order;
  /** How many rows to return at most. */
  readonly wanted: number;
  /** If more names of one kind match than this, the search does not collect them all (see `collectMatches`). */
  readonly few: number;
}

/**
 * Collects matching names until there are too many. There are two kinds of names: those that begin with the search text, and
 * those that contain it later. Each kind has its own index.
 */
export async function collectMatches(db: Db, { search, sort, parts, order, wanted, few }: FewWanted): Promise<Few> {
  // Select only the columns that the order needs. Then PostgreSQL may find them all in an index, and need not read the
  // table.
  const columns = sql.raw(COLUMNS[sort]);
  const collect = (match: Expression<SqlBool>) =>
    sql`(SELECT ${columns} FROM subscribers WHERE ${parts} AND ${match} LIMIT ${few + 1})`;
  const short = search.length < TRIGRAM;
  const nothing = sql`(SELECT ${columns} FROM subscribers WHERE false)`;
  // Normally, skip the second kind if too many names begin with the search text. The page is then read in the wanted order
  // anyway, and the trigram index is the most expensive part. In the order of names, both kinds are needed, because they are
  // read separately.
  const isNeeded = sort === 'username' ? sql`true` : sql`(SELECT count(*) FROM beginning) <= ${few}`;
  const after = order.after.map((condition) => sql`WHERE ${condition}`)[0] ?? sql``;
  const page = (rows: RawBuilder<unknown>) =>
    sql`ARRAY(SELECT id FROM ${rows} AS subscribers ${after} ORDER BY ${order.by} LIMIT ${wanted})`;
  const { rows } = await sql<{ beginning: number; within: number; count: number; ids: number[]; ids_within: number[] }>`
    WITH beginning AS MATERIALIZED ${collect(beginningWith(search))},
         within AS MATERIALIZED ${short ? nothing : collect(sql`${isNeeded} AND ${within(search)}`)},
         either AS MATERIALIZED (SELECT * FROM beginning UNION SELECT * FROM within)
    SELECT (SELECT count(*) FROM beginning)::integer AS beginning, (SELECT count(*) FROM within)::integer AS within,
           (SELECT count(*) FROM either)::integer AS count,
           ${page(sql`either`)} AS ids, ${page(sql`within`)} AS ids_within`.execute(db);
  const [row] = rows;
  if (row === undefined) return { isWhole: true, ids: [], idsWithin: [], count: 0 };
  const withinIsWhole = row.within <= few;
  return {
    isWhole: withinIsWhole && row.beginning <= few,
    ids: row.ids,
    idsWithin: withinIsWhole ? row.ids_within : null,
    count: row.count,
  };
}

/**
 * The search reads at most this number of rows in the wanted order, which takes 10 to 15 ms. If one row in 600 matches, they
 * contain a whole page.
 */
export const MAX_SCANNED_ROWS = 30_000;

/** A longer text is nearly a whole name. Too few rows match it for a page, so reading them in order would be in vain. */
export const MAX_SCANNED_LENGTH = 12;

interface Walk {
  readonly order: Order;
  /**
   * The cursor, and conditions that the index of this order can check. Rows that do not match them do not count towards
   * `rows`.
   */
  readonly entry: Expression<SqlBool>;
  /** All conditions for a row, including the search text. */
  readonly match: Expression<SqlBool>;
  readonly rows: number;
  /** How many rows to return at most. */
  readonly wanted: number;
}

/** Returns the first `wanted` matches in this order. null: the first `rows` rows contain fewer matches. */
export async function scanIndexForPage(db: Db, { order, entry, match, rows, wanted }: Walk): Promise<number[] | null> {
  // Select all columns that a filter may use, and no others. Then PostgreSQL finds them all in an index, and need not read
  // the table.
  const found = await sql<{ id: number }>`
    SELECT id FROM (
      SELECT id, name_key, expires_at, is_active, open_sessions, service_id, reseller_id, ${order.column} AS place
        FROM subscribers WHERE ${entry} ORDER BY ${order.by} LIMIT ${rows}) AS subscribers
     WHERE ${match} ORDER BY place ${order.direction}, id ${order.direction} LIMIT ${wanted}`.execute(db);
  return found.rows.length < wanted ? null : found.rows.map(({ id }) => id);
}

/**
 * Counts the matches of a search of at least three letters, up to `most`. First counts the names that begin with the search
 * text: they are next to each other in the index. Uses the trigram index only if there are fewer than `most` of them.
 */
export async function countSearched(
  db: Db,
  { search, parts, most }: { readonly search: string; readonly parts: Expression<SqlBool>; readonly most: number },
): Promise<number> {
  const { rows } = await sql<{ count: number }>`
    WITH beginning AS MATERIALIZED (
           SELECT 1 FROM subscribers WHERE ${parts} AND ${beginningWith(search)} LIMIT ${most}),
         others AS MATERIALIZED (
           SELECT 1 FROM subscribers WHERE ${parts} AND (SELECT count(*) FROM beginning) < ${most}
              AND ${within(search)} AND NOT ${beginningWith(search)} LIMIT ${most})
    SELECT ((SELECT count(*) FROM beginning) + (SELECT count(*) FROM others))::integer AS count`.execute(db);
  return rows[0]?.count ?? 0;
}
