/** How one row of a list is written into main's database (docs/failover.md#add-a-row-to-main). */
import type { AddedRow, LostRow, LostTable, RowValues } from '@proxpanel/contracts/lost-rows';

export type MainsColumn = LostTable['columns'][number] & {
  /** A list may have only a code in place of this column's value. */
  readonly may_be_secret: boolean;
  readonly is_required: boolean;
};

/** A foreign key. */
export interface Reference {
  /** The table to which it refers, as a list names it. */
  readonly table: string;
  /** Each own column, with the column of that table. */
  readonly columns: readonly (readonly [own: string, theirs: string])[];
}

/**
 * One table as main's own catalog describes it. Another server has sent the list, so no name of a list goes into a statement. Each
 * method throws a Fault with one sentence if a constraint refuses the row.
 */
export interface MainsTable {
  readonly columns: readonly MainsColumn[];
  readonly references: readonly Reference[];
  /** Returns the row with this key, with codes in place of its secrets. Nobody else can change it until the transaction ends. */
  lock(key: RowValues): Promise<RowValues | null>;
  /** Returns the next number that the database counts for this column. */
  nextNumber(column: string): Promise<string>;
  /** Afterwards, the database never gives a number of this row to another row. */
  insert(values: RowValues): Promise<void>;
  update(key: RowValues, values: RowValues): Promise<void>;
  remove(key: RowValues): Promise<void>;
}

/** What the audit log says about an added row. */
export interface AddedDeed {
  readonly act: LostRow['act'];
  /** The table and the key, such as `subscribers 13`. */
  readonly row: string;
  /** Each column with its value, or with [before, after]. Never a secret. */
  readonly changes: Readonly<Record<string, unknown>>;
}

/** One transaction on main. No other row of a list is added at the same time. */
export interface Adding {
  /** null: main has no such table, or the panel may not change it. */
  table(name: string): Promise<MainsTable | null>;
  /** null: this row of the list was not added yet. */
  added(number: number): Promise<AddedRow | null>;
  /** Notes that the row was added, also in the audit log. */
  record(added: AddedRow, deed: AddedDeed): Promise<void>;
}

export interface AddedRowsPort {
  list(listId: string): Promise<AddedRow[]>;
  /** Saves everything that `work` does, or nothing. The commit waits for the standbys, as each commit of the panel does. */
  change(listId: string, work: (adding: Adding) => Promise<AddedRow>): Promise<AddedRow>;
}
