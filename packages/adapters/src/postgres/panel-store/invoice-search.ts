/** Finds and totals invoices (docs/panel.md#invoices). */
import { sql, type RawBuilder, type SqlBool } from 'kysely';
import {
  invoiceIdOf,
  type InvoiceFilters,
  type InvoiceTotals,
  type ListInvoicesQuery,
} from '@proxpanel/contracts/panel/invoice-search';
import { invoiceNumberOf, type Invoice } from '@proxpanel/contracts/panel/records';
import type { DatabasePool } from '../connections/pool.ts';
import { INVOICE_NAME } from '../migrations/search-indexes.ts';
import { withinDays } from './business-calendar.ts';
import { allOf, anyOf, escapeLike, isGiven, type Condition } from './conditions.ts';
import { readNewestFirst } from './newest-first.ts';
import { conditions } from './subscriber-queries.ts';

/**
 * Up to this many matching subscribers, their invoices are read by an index. With more, the newest invoices soon fill a page, and a
 * total has to read most of the table anyway.
 */
const FEW_SUBSCRIBERS = { page: 1_000, all: 20_000 } as const;
const EXPORT_ROWS = 1_000;

/** `page`: the first few matches are wanted. `all`: every one is. */
type Wanted = 'page' | 'all';
type InvoicePage = { rows: Invoice[]; next: string | null };

export const withNumber = <Row extends { readonly id: number }>(row: Row): Row & { number: string } => ({
  ...row,
  number: invoiceNumberOf(row.id),
});

/** The name on the invoice finds those of a subscriber who was renamed or removed. */
async function ofSubscribers({ db }: DatabasePool, search: string, wanted: Wanted): Promise<RawBuilder<SqlBool>> {
  const byName = sql<SqlBool>`${sql.raw(INVOICE_NAME)} LIKE lower(${escapeLike(search)}) || '%'`;
  const match = await conditions(db, { search, with_note: true }, null);
  const { rows } = await sql<{ ids: number[] }>`
    SELECT ARRAY(SELECT id FROM subscribers WHERE ${match} LIMIT ${FEW_SUBSCRIBERS[wanted] + 1}) AS ids`.execute(db);
  const ids = rows[0]?.ids ?? [];
  if (ids.length <= FEW_SUBSCRIBERS[wanted]) return anyOf([byName, sql`subscriber_id = ANY (${ids}::integer[])`]);
  return anyOf([
    byName,
    wanted === 'page'
      ? sql`(SELECT ${match} FROM subscribers WHERE subscribers.id = subscriber_id)`
      : sql`subscriber_id IN (SELECT id FROM subscribers WHERE ${match})`,
  ]);
}

async function conditionsOf(panel: DatabasePool, filters: InvoiceFilters, wanted: Wanted): Promise<Condition[]> {
  const { number, search, subscriber_id: subscriberId, status } = filters;
  const found: Condition[] = await withinDays(panel, 'issued_at', filters);
  if (isGiven(number)) found.push(sql`id = ${invoiceIdOf(number)}`);
  if (isGiven(search)) found.push(await ofSubscribers(panel, search, wanted));
  if (subscriberId !== undefined) found.push(sql`subscriber_id = ${subscriberId}`);
  if (status !== undefined) found.push(sql`status COLLATE "C" = ${status}`);
  return found;
}

function readPage({ db }: DatabasePool, parts: readonly Condition[], page: ListInvoicesQuery): Promise<InvoicePage> {
  const list = { name: 'invoices', time: parts.length === 0 ? undefined : 'issued_at' } as const;
  return readNewestFirst(list, page, async ({ after, orderBy, limit }) => {
    const matching = db.selectFrom('invoices').selectAll().where(allOf(parts)).where(after);
    return (await matching.orderBy(orderBy).limit(limit).execute()).map(withNumber);
  });
}

export function listInvoices(panel: DatabasePool, query: ListInvoicesQuery): Promise<InvoicePage> {
  return panel.guard(async () => readPage(panel, await conditionsOf(panel, query, 'page'), query));
}

/** Each batch is a query of its own, so none stays open if the caller reads slowly. */
export async function* streamInvoices(panel: DatabasePool, filters: InvoiceFilters): AsyncGenerator<Invoice[]> {
  const parts = await panel.guard(() => conditionsOf(panel, filters, 'page'));
  let cursor: string | undefined;
  do {
    const page = { cursor, limit: EXPORT_ROWS };
    const { rows, next } = await panel.guard(() => readPage(panel, parts, page));
    yield rows;
    cursor = next ?? undefined;
  } while (cursor !== undefined);
}

export function totalInvoices(panel: DatabasePool, filters: InvoiceFilters): Promise<InvoiceTotals> {
  return panel.guard(async () => {
    const { rows } = await sql<Pick<Invoice, 'status' | 'amount_minor'> & { count: number }>`
      SELECT status, count(*) AS count, sum(amount_minor)::float8 AS amount_minor
        FROM invoices WHERE ${allOf(await conditionsOf(panel, filters, 'all'))} GROUP BY status`.execute(panel.db);
    const none = { count: 0, amount_minor: 0 };
    const totals: InvoiceTotals = { open: none, paid: none, cancelled: none };
    for (const { status, ...total } of rows) totals[status] = total;
    return totals;
  });
}
