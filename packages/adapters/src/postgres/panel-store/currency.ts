/** The currency of invoices and payments (docs/panel.md#currencies). In the tables of 2.2.0, all rows have the company's. */
import { sql, type RawBuilder } from 'kysely';
import { Fault } from '@proxpanel/contracts/fault';
import type { DatabasePool } from '../connections/pool.ts';
import type { Changing } from './audit.ts';

type Db = DatabasePool['db'];
type MoneyTable = 'invoices' | 'reseller_transactions';

/** The rows of one statement, which has a time limit. */
const RELABEL_ROWS = 2_000;

export async function readCurrency(db: Db): Promise<string> {
  return (await db.selectFrom('panel_settings').select('currency').executeTakeFirstOrThrow()).currency;
}

/** Asks the catalogue, because a query that fails would end a transaction. */
async function hasCurrencies(db: Db): Promise<boolean> {
  const column = sql`SELECT FROM pg_attribute WHERE attrelid = 'invoices'::regclass AND attname = 'currency'`;
  return (await column.execute(db)).rows.length > 0;
}

/** Returns the expression for the currency of a row of `table`. */
export async function currencyOf(db: Db, table: MoneyTable): Promise<RawBuilder<string>> {
  return (await hasCurrencies(db)) ? sql.ref(`${table}.currency`) : sql`(SELECT currency FROM panel_settings)`;
}

/** Completes rows that were read with `*`. */
export async function withCurrency<Row extends { readonly currency?: string | undefined }>(
  db: Db,
  rows: Row[],
): Promise<Row[]> {
  if (rows.every((row) => row.currency !== undefined)) return rows;
  const currency = await readCurrency(db);
  return rows.map((row) => ({ ...row, currency }));
}

/** @throws Fault ROW_CHANGED if an amount was meant in another currency than it would get. */
export function requireCurrency(expected: string | undefined, present: string | undefined): void {
  if (expected === undefined || expected === present) return;
  throw new Fault(
    'ROW_CHANGED',
    `The company's currency is now ${String(present)}, not ${expected}; nothing was saved. Check the amount.`,
    { field: 'expected_currency' },
  );
}

/** @throws Fault VERSION_MISMATCH before the migration, which would give all rows the new currency. */
export async function requireOwnCurrencies(db: Db): Promise<void> {
  if (await hasCurrencies(db)) return;
  throw new Fault(
    'VERSION_MISMATCH',
    "The currency cannot be changed until main's tables are updated. Try again shortly.",
  );
}

/** Gives the rows in the currency `from` the label `to`, and counts them. The amounts stay. */
export async function relabel(
  change: Changing,
  from: string,
  to: string,
): Promise<{ relabelled_invoices: number; relabelled_payments: number }> {
  // An insert that ran meanwhile would still get the wrong label.
  await sql`LOCK TABLE invoices, reseller_transactions IN SHARE ROW EXCLUSIVE MODE`.execute(change);
  return {
    relabelled_invoices: await relabelTable(change, 'invoices', from, to),
    relabelled_payments: await relabelTable(change, 'reseller_transactions', from, to),
  };
}

async function relabelTable(change: Changing, table: MoneyTable, from: string, to: string): Promise<number> {
  let count = 0;
  let after: string | null = null;
  do {
    const batch: RawBuilder<{ last: string | null; count: number }> = sql`
      WITH batch AS (SELECT id FROM ${sql.table(table)} WHERE ${after === null ? sql`true` : sql`id > ${after}`}
                      ORDER BY id LIMIT ${RELABEL_ROWS}),
           done AS (UPDATE ${sql.table(table)} SET currency = ${to}
                     WHERE id = ANY (ARRAY(SELECT id FROM batch)) AND currency = ${from} RETURNING id)
      SELECT (SELECT max(id)::text FROM batch) AS last, count(*) AS count FROM done`;
    const [row] = (await batch.execute(change)).rows;
    count += row?.count ?? 0;
    after = row?.last ?? null;
  } while (after !== null);
  return count;
}
