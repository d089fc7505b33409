/** Names what main still lacks, before an admin gives it up (docs/failover.md#give-rows-up). */
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import { nameOfRow } from '@proxpanel/contracts/cluster/lost-rows';
import type { OpenRow, OpenTable } from '@proxpanel/contracts/cluster/row-decisions';
import { isRenewal } from '@proxpanel/contracts/cluster/row-tally';
import type { ReplicationContext } from '../context.ts';
import { currencyOfList, withCurrency } from './list-currency.ts';
import { changedColumns } from './plan-merge.ts';
import { readOutcomes } from './read-added-rows.ts';
import { requireList, storedRowsOf, type ListedRow } from './read-lost-rows.ts';

const MAX_NAMED_ROWS = 200;

/** @throws Fault NOT_FOUND; the faults of the database and of the disk. */
export async function readOpenRows(context: ReplicationContext, listId: string): Promise<ReplyOf<'openRows'>> {
  const list = requireList(context, listId);
  const open = new Set((await readOutcomes(context, list)).open.map(({ number }) => number));
  const currency = await currencyOfList(context, list);
  const tables = new Map<string, OpenTable>();
  for await (const rows of storedRowsOf(context, list, undefined)) {
    for (const row of rows.filter(({ number }) => open.has(number))) {
      const counts = { created: 0, changed: 0, deleted: 0, renewed: 0, changed_later: 0, amount_minor: 0 };
      const table = tables.get(row.table) ?? { name: row.table, ...counts, rows: [] };
      tables.set(row.table, table);
      count(table, withCurrency(row, currency));
    }
  }
  return { tables: [...tables.values()] };
}

function count(table: OpenTable, row: ListedRow): void {
  const named = describe(row);
  table[row.act] += 1;
  if (named.is_renewed) table.rows.splice(table.renewed++, 0, named);
  else table.rows.push(named);
  table.rows.length = Math.min(table.rows.length, MAX_NAMED_ROWS);
  if (row.act !== 'created') return;
  addUp(table, named);
  table.changed_later += Number(changedColumns(row.earlier ?? {}, row.old ?? {}).length > 0);
}

function addUp(table: OpenTable, { amount_minor: amount = 0, currency }: OpenRow): void {
  table.currency ??= currency;
  const sum = [table, ...(table.other_sums ?? [])].find((each) => each.currency === currency);
  if (sum !== undefined) sum.amount_minor += amount;
  else if (currency !== undefined) (table.other_sums ??= []).push({ currency, amount_minor: amount });
}

function describe(row: ListedRow): OpenRow {
  const { number, act, old, main, earlier, reseller } = row;
  const values = old ?? main;
  const amount = values?.['amount_minor'];
  return {
    ...{ number, act, name: nameOfRow(values) ?? reseller?.username ?? null },
    // For a new row, `earlier` has the values at its creation.
    is_renewed: isRenewal(act === 'created' && earlier !== undefined ? { ...row, act: 'changed' } : row),
    ...(amount == null ? {} : { amount_minor: Number(amount), currency: values?.['currency'] ?? undefined }),
  };
}
