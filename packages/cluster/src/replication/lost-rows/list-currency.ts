/** The invoices and payments in a list of 2.2.0 name no currency. They are in the one that the old main had. */
import { forkTimeOf, type LostRow, type LostRowList, type LostTable } from '@proxpanel/contracts/cluster/lost-rows';
import { Fault } from '@proxpanel/contracts/fault';
import type { ReplicationContext } from '../context.ts';
import { rowsOf } from './read-lost-rows.ts';

export const lacksCurrency = ({ columns }: Pick<LostTable, 'columns'>): boolean =>
  columns.some(({ name }) => name === 'amount_minor') && !columns.some(({ name }) => name === 'currency');

/** null: the rows name their own, or they are in main's present currency. Faults: those of the database and of the disk. */
export async function currencyOfList(
  context: Pick<ReplicationContext, 'lostRowFiles' | 'addedRows'>,
  list: LostRowList,
): Promise<string | null> {
  if (!list.tables.some(lacksCurrency)) return null;
  if (list.tables.some(({ name }) => name === 'panel_settings')) {
    for await (const rows of rowsOf(context, list, 'panel_settings')) {
      const own = rows[0]?.old?.['currency'];
      if (own != null) return own;
    }
  }
  return context.addedRows.currencyReplacedSince(forkTimeOf(list));
}

/** For reading a list, which must also work while the database is down. */
export async function currencyIfKnown(...call: Parameters<typeof currencyOfList>): Promise<string | null> {
  try {
    return await currencyOfList(...call);
  } catch (error) {
    if (error instanceof Fault && error.code === 'DATABASE_DOWN') return null;
    throw error;
  }
}

/** Gives a new invoice or payment this currency, unless it has one. */
export function withCurrency<Row extends LostRow>(row: Row, currency: string | null): Row {
  if (currency === null || row.act !== 'created' || row.old?.['amount_minor'] === undefined) return row;
  return { ...row, old: { currency, ...row.old } };
}
