/** Knows which payments and invoices on main stand for rows of a list. Two equal payments of the old main are two payments. */
import type { AddedRow, LostRow, LostRowList, RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import type { ReplicationContext } from '../context.ts';
import { readAdded } from './added-elsewhere.ts';
import { rowsOf } from './read-lost-rows.ts';
import { pick } from './row-values.ts';

/** The column with the time of creation, by table. */
const TIME_COLUMNS: ReadonlyMap<string, string> = new Map([
  ['invoices', 'issued_at'],
  ['reseller_transactions', 'at'],
]);

/** Returns the party and the amount of a payment or invoice. null: the row is neither. */
export function paymentOf(table: string, row: RowValues): { values: RowValues; timeColumn: string } | null {
  const timeColumn = TIME_COLUMNS.get(table);
  // The invoice of a deleted subscriber has only the name.
  const party = ['reseller_id', 'subscriber_id', 'subscriber_name'].find((name) => row[name] != null);
  if (timeColumn === undefined || party === undefined) return null;
  return { values: pick(row, [party, 'amount_minor']), timeColumn };
}

export interface ClaimedRows {
  /** Reads the list once, if this table has payments. Call it before the transaction, whose locks must not wait for that. */
  load(table: string): Promise<void>;
  add(row: LostRow, added: AddedRow): void;
  /** Returns the first of main's ids that stands for no row of the list. */
  firstOther(table: string, ids: readonly string[]): string | undefined;
}

export function createClaimedRows(context: ReplicationContext, list: LostRowList): ClaimedRows {
  const own = new Set<string>();
  const loads = new Map<string, Promise<void>>();
  const add: ClaimedRows['add'] = ({ table, act, old }, { new_key: newKey }) => {
    if (act === 'created' && TIME_COLUMNS.has(table)) own.add(`${table} ${String((newKey ?? old)?.['id'])}`);
  };
  const addEarlier = async (table: string): Promise<void> => {
    const added = await readAdded(context, list);
    for await (const rows of rowsOf(context, list, table)) {
      for (const row of rows) {
        const found = added.get(row.number);
        if (found !== undefined) add(row, found);
      }
    }
  };
  return {
    add,
    async load(table) {
      if (TIME_COLUMNS.has(table) && !loads.has(table)) loads.set(table, addEarlier(table));
      await loads.get(table);
    },
    firstOther: (table, ids) => ids.find((id) => !own.has(`${table} ${id}`)),
  };
}
