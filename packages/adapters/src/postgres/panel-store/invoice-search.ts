/** Finds and totals invoices (docs/panel.md#invoices). */
import { sql, type RawBuilder, type SqlBool } from 'kysely';
import {
  invoiceIdOf,
  type CurrencyTotals,
  type InvoiceFilters,
  type InvoiceTotals,
  type ListInvoicesQuery,
} from '@proxpanel/contracts/panel/invoice-search';
import { invoiceNumberOf, type Invoice, type PageQuery } from '@proxpanel/contracts/panel/records';
import type { ExportedInvoice } from '@proxpanel/panel/ports';
import { escapeLike } from '../connections/escape-like.ts';
import type { DatabasePool } from '../connections/pool.ts';
import { INVOICE_NAME } from '../migrations/search-indexes.ts';
import { withinDays } from './business-calendar.ts';
import { allOf, anyOf, isGiven, type Condition } from './conditions.ts';
import { currencyOf, readCurrency, withCurrency } from './currency.ts';
import { readNewestFirst, type PageClauses } from './newest-first.ts';
import { columnOrNull, readColumns, type ColumnKinds } from './read-columns.ts';
import { conditions } from './subscriber-queries.ts';

/**
 * Up to this many matching subscribers, their invoices are read by an index. With more, the newest invoices usually fill a page, and a
 * total has to read most of the table anyway.
 */
const FEW_SUBSCRIBERS = { page: 1_000, all: 20_000 } as const;
/** So many of the newest invoices are tried for a page. */
const NEWEST_ROWS = 5_000;
const EXPORT_ROWS = 1_000;
const EXPORTED_COLUMNS: ColumnKinds<ExportedInvoice> = {
  id: 'plain',
  subscriber_id: 'plain',
  subscriber_name: 'plain',
  service_name: 'plain',
  amount_minor: 'plain',
  currency: 'plain',
  status: 'plain',
  issued_at: 'time',
  due_at: 'time',
};

type Db = DatabasePool['db'];
type InvoicePage = { rows: Invoice[]; next: string | null };

export const withNumber = <Row extends { readonly id: number }>(row: Row): Row & { number: string } => ({
  ...row,
  number: invoiceNumberOf(row.id),
});

/** Finds the invoices of a subscriber who was renamed or removed. */
const byName = (search: string): RawBuilder<SqlBool> =>
  sql`${sql.raw(INVOICE_NAME)} LIKE lower(${escapeLike(search)}) || '%'`;

const matchingSubscribers = (db: Db, search: string): Promise<Condition> =>
  conditions(db, { search, with_note: true }, null);

/** Matches the invoices of the subscribers who meet `match`. null: these are more than `most`. */
async function ofFew(db: Db, match: Condition, most: number): Promise<Condition | null> {
  const { rows } = await sql<{ ids: number[] }>`
    SELECT ARRAY(SELECT id FROM subscribers WHERE ${match} LIMIT ${most + 1}) AS ids`.execute(db);
  const ids = rows[0]?.ids ?? [];
  return ids.length > most ? null : sql`subscriber_id = ANY (${ids}::integer[])`;
}

async function ofAll(db: Db, match: Condition): Promise<Condition> {
  return (
    (await ofFew(db, match, FEW_SUBSCRIBERS.all)) ?? sql`subscriber_id IN (SELECT id FROM subscribers WHERE ${match})`
  );
}

/** Returns all conditions except the search text. */
async function narrowing(panel: DatabasePool, filters: InvoiceFilters): Promise<Condition[]> {
  const { number, subscriber_id: subscriberId, status } = filters;
  const found: Condition[] = await withinDays(panel, 'issued_at', filters);
  if (isGiven(number)) found.push(sql`id = ${invoiceIdOf(number)}`);
  if (subscriberId !== undefined) found.push(sql`subscriber_id = ${subscriberId}`);
  if (status !== undefined) found.push(sql`status COLLATE "C" = ${status}`);
  return found;
}

async function conditionsOf(panel: DatabasePool, filters: InvoiceFilters): Promise<Condition[]> {
  const { search } = filters;
  const parts = await narrowing(panel, filters);
  if (!isGiven(search)) return parts;
  return [...parts, anyOf([byName(search), await ofAll(panel.db, await matchingSubscribers(panel.db, search))])];
}

/** @param amongNewest a further condition, which is tried only on the newest of the rows that meet `parts`. */
function readPage(db: Db, parts: readonly Condition[], page: PageQuery, amongNewest?: Condition): Promise<InvoicePage> {
  const list = {
    name: 'invoices',
    time: parts.length === 0 && amongNewest === undefined ? undefined : 'issued_at',
  } as const;
  return readNewestFirst(list, page, async ({ after, orderBy, limit }) => {
    const newest = db.selectFrom('invoices').selectAll().where(allOf(parts)).where(after).orderBy(orderBy);
    const matching =
      amongNewest === undefined
        ? newest.limit(limit)
        : db
            .selectFrom(newest.limit(NEWEST_ROWS).as('invoices'))
            .selectAll()
            .where(amongNewest)
            .orderBy(orderBy)
            .limit(limit);
    return (await withCurrency(db, await matching.execute())).map(withNumber);
  });
}

export function listInvoices(panel: DatabasePool, query: ListInvoicesQuery): Promise<InvoicePage> {
  const { db } = panel;
  const { search } = query;
  return panel.guard(async () => {
    const parts = await narrowing(panel, query);
    if (!isGiven(search)) return readPage(db, parts, query);
    const match = await matchingSubscribers(db, search);
    const few = await ofFew(db, match, FEW_SUBSCRIBERS.page);
    if (few === null) {
      const isMatching = sql<SqlBool>`(SELECT ${match} FROM subscribers WHERE subscribers.id = subscriber_id)`;
      const page = await readPage(db, parts, query, anyOf([byName(search), isMatching]));
      if (page.next !== null) return page;
    }
    return readPage(db, [...parts, anyOf([byName(search), few ?? (await ofAll(db, match))])], query);
  });
}

/** Each batch is a query of its own, so none stays open if the caller reads slowly. */
export async function* streamInvoices(panel: DatabasePool, filters: InvoiceFilters): AsyncGenerator<ExportedInvoice[]> {
  const parts = await panel.guard(() => conditionsOf(panel, filters));
  const serviceName = await columnOrNull(panel, 'invoices', 'service_name');
  const currency = await panel.guard(() => currencyOf(panel.db, 'invoices'));
  const read = ({ after, orderBy, limit }: PageClauses): Promise<ExportedInvoice[]> => {
    const query = sql`
      SELECT id, subscriber_id, subscriber_name, ${serviceName} AS service_name, amount_minor, ${currency} AS currency, status, issued_at, due_at
        FROM invoices WHERE ${allOf([...parts, after])} ORDER BY ${orderBy} LIMIT ${limit}`;
    return readColumns(panel, query, EXPORTED_COLUMNS);
  };
  const list = { name: 'invoices', time: parts.length === 0 ? undefined : 'issued_at' } as const;
  let cursor: string | undefined;
  do {
    const { rows, next } = await readNewestFirst(list, { cursor, limit: EXPORT_ROWS }, read);
    yield rows;
    cursor = next ?? undefined;
  } while (cursor !== undefined);
}

type Total = Pick<Invoice, 'status' | 'amount_minor'> & { currency: string; count: number };

export function totalInvoices(panel: DatabasePool, filters: InvoiceFilters): Promise<InvoiceTotals> {
  const { db } = panel;
  return panel.guard(async () => {
    const { rows } = await sql<Total>`
      SELECT ${await currencyOf(db, 'invoices')} AS currency, status, count(*) AS count, sum(amount_minor)::float8 AS amount_minor
        FROM invoices WHERE ${allOf(await conditionsOf(panel, filters))} GROUP BY 1, status`.execute(db);
    const present = await readCurrency(db);
    const others = new Set(rows.map(({ currency }) => currency)).difference(new Set([present]));
    return { ...totalsIn(present, rows), other_currencies: [...others].toSorted().map((each) => totalsIn(each, rows)) };
  });
}

function totalsIn(currency: string, rows: readonly Total[]): CurrencyTotals {
  const none = { count: 0, amount_minor: 0 };
  const totals: CurrencyTotals = { currency, open: none, paid: none, cancelled: none };
  for (const { status, count, amount_minor } of rows.filter((row) => row.currency === currency)) {
    totals[status] = { count, amount_minor };
  }
  return totals;
}
