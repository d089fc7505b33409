/** Knows which rows of main stand for new rows of a list. Each stands for at most one: two equal payments of the old main stay two. */
import {
  UNIQUE_NAMES,
  type AddedRow,
  type LostRowList,
  type NumberedRow,
  type RowValues,
} from '@proxpanel/contracts/cluster/lost-rows';
import type { ReplicationContext } from '../context.ts';
import { readAdded } from './added-elsewhere.ts';
import { rowsOf } from './read-lost-rows.ts';
import { pick } from './row-values.ts';

/** The column with the time of creation, by table. */
const TIME_COLUMNS: ReadonlyMap<string, string> = new Map([
  ['invoices', 'issued_at'],
  ['reseller_transactions', 'at'],
]);

/**
 * Returns the party and the amount of a payment or invoice. null: the row is neither. The currency is left out, because one server may
 * have corrected its label.
 */
export function paymentOf(table: string, row: RowValues): { values: RowValues; timeColumn: string } | null {
  const timeColumn = TIME_COLUMNS.get(table);
  // The invoice of a deleted subscriber has only the name.
  const party = ['reseller_id', 'subscriber_id', 'subscriber_name'].find((name) => row[name] != null);
  if (timeColumn === undefined || party === undefined) return null;
  return { values: pick(row, [party, 'amount_minor']), timeColumn };
}

type Claimant = Pick<NumberedRow, 'table' | 'number'>;

export interface ClaimedRows {
  /**
   * Reads the list once, if this table can have duplicates. Call it before the transaction, whose locks must not wait for that.
   * Returns the rows of all tables that it has found added, by number.
   */
  load(table: string): Promise<ReadonlyMap<number, AddedRow>>;
  add(row: NumberedRow, added: AddedRow): void;
  /** Keeps main's row for this one until the call ends, because an admin will be asked about the two. */
  reserve(row: Claimant, id: string): void;
  /** Returns the number of another row of the list for which main's row stands, or is kept. */
  rivalOf(row: Claimant, id: string): number | undefined;
}

const mayHaveDuplicates = (table: string): boolean => TIME_COLUMNS.has(table) || UNIQUE_NAMES.has(table);

export function createClaimedRows(context: ReplicationContext, list: LostRowList): ClaimedRows {
  const claims = new Map<string, number>();
  const loads = new Map<string, ReturnType<typeof readAdded>>();
  let earlier: ReturnType<typeof readAdded> | undefined;
  const reserve: ClaimedRows['reserve'] = ({ table, number }, id) => void claims.set(`${table} ${id}`, number);
  const add: ClaimedRows['add'] = (row, { new_key: newKey }) => {
    if (row.act === 'created' && mayHaveDuplicates(row.table)) reserve(row, String((newKey ?? row.old)?.['id']));
  };
  const addEarlier = async (table: string): ReturnType<typeof readAdded> => {
    const added = await (earlier ??= readAdded(context, list));
    if (added.size === 0) return added;
    for await (const rows of rowsOf(context, list, table)) {
      for (const row of rows) {
        const found = added.get(row.number);
        if (found !== undefined) add(row, found);
      }
    }
    return added;
  };
  return {
    add,
    reserve,
    async load(table) {
      if (mayHaveDuplicates(table) && !loads.has(table)) loads.set(table, addEarlier(table));
      return (await loads.get(table)) ?? new Map();
    },
    rivalOf({ table, number }, id) {
      const claimant = claims.get(`${table} ${id}`);
      return claimant === number ? undefined : claimant;
    },
  };
}
