/** Pages of the lists that only grow: transactions, invoices and the audit log. */
import { sql, type RawBuilder, type SqlBool } from 'kysely';
import type { PageQuery } from '@proxpanel/contracts/panel/records';
import { givenTimeSchema } from '@proxpanel/contracts/primitives';
import { readCursor, writeCursor } from './cursor.ts';

/** What a query needs to read one page. */
export interface PageClauses {
  readonly after: RawBuilder<SqlBool>;
  readonly orderBy: RawBuilder<unknown>;
  readonly limit: number;
}

interface List<Time extends string> {
  readonly name: string;
  /** The column by which a filtered list is sorted. Its indexes end with this column and the id. Missing: by id alone. */
  readonly time?: Time | undefined;
}

/** @throws Fault INVALID_REQUEST for a cursor of another list or order. */
export async function readNewestFirst<
  Row extends { readonly id: number } & Record<Time, string>,
  Time extends string = never,
>(
  { name, time }: List<Time>,
  { cursor, limit }: PageQuery,
  read: (clauses: PageClauses) => Promise<Row[]>,
): Promise<{ rows: Row[]; next: string | null }> {
  const sort = time === undefined ? name : `${name} by time`;
  const place =
    cursor === undefined ? null : readCursor(cursor, sort, time === undefined ? undefined : givenTimeSchema);
  const key = time === undefined ? sql`id` : sql`(${sql.ref(time)}, id)`;
  const last =
    time === undefined ? sql`${place?.id}::bigint` : sql`(${place?.value}::timestamptz, ${place?.id}::bigint)`;
  const found = await read({
    after: place === null ? sql`true` : sql`${key} < ${last}`,
    orderBy: time === undefined ? sql`id DESC` : sql`${sql.ref(time)} DESC, id DESC`,
    limit: limit + 1,
  });
  const rows = found.slice(0, limit);
  const end = found.length > limit ? rows.at(-1) : undefined;
  const value = time === undefined ? null : (end?.[time] ?? null);
  return { rows, next: end === undefined ? null : writeCursor({ sort, value, id: end.id }) };
}
