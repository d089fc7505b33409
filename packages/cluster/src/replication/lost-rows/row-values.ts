/** Compares the values of a listed row with main's table. Pure functions. */
import { Fault } from '@proxpanel/contracts/fault';
import { HIDDEN, type LostRowList, type RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import { say } from '@proxpanel/contracts/messages/say';
import type { MainsTable } from '../../ports/lost-row-ports.ts';

type Table = Pick<MainsTable, 'columns'>;

/** The database counts a subscriber's open sessions from `radacct`. Main's own count is right, and changes with each session. */
const COUNTED_COLUMN = 'open_sessions';

/** Returns whether the row has only a code in this column. A note may begin with the same word, and is no secret. */
export function isHidden({ columns }: Table, row: RowValues, name: string): boolean {
  return (
    columns.some((column) => column.name === name && column.may_be_secret) && row[name]?.startsWith(HIDDEN) === true
  );
}

/** Returns the columns of a row that a statement may set. */
export function writableIn({ columns }: Table, row: RowValues): string[] {
  return columns
    .filter(
      ({ name, is_generated: isGenerated }) => !isGenerated && name !== COUNTED_COLUMN && Object.hasOwn(row, name),
    )
    .map(({ name }) => name);
}

/**
 * Returns the columns in which `other` differs from `row`. The secrets of `row` do not count: their codes change with the cluster's
 * secret.
 */
export function differing(table: Table, row: RowValues, other: RowValues): string[] {
  return writableIn(table, row).filter((name) => !isHidden(table, row, name) && row[name] !== other[name]);
}

/** Returns only these columns of a row. */
export function pick(row: RowValues, names: readonly string[]): RowValues {
  return Object.fromEntries(Object.entries(row).filter(([name]) => names.includes(name)));
}

/** Returns a row without these columns. */
export function omit(row: RowValues, names: readonly string[]): RowValues {
  return Object.fromEntries(Object.entries(row).filter(([name]) => !names.includes(name)));
}

/** Returns the key of a row. null: the table has no key, or the list does not have all of its values. */
export function keyOf(table: Table, row: RowValues | null): RowValues | null {
  const names = table.columns.filter((column) => column.is_key).map(({ name }) => name);
  if (row === null || names.length === 0) return null;
  return names.every((name) => row[name] != null && !isHidden(table, row, name)) ? pick(row, names) : null;
}

/**
 * Refuses a row that would arrive on main only in part.
 *
 * @throws Fault NOT_AVAILABLE.
 */
export function requireWholeRow(list: LostRowList, table: Table, tableName: string, row: RowValues): void {
  for (const { name } of list.tables.find((each) => each.name === tableName)?.columns ?? []) {
    if (!Object.hasOwn(row, name)) {
      throw new Fault('NOT_AVAILABLE', say('The value of "{name}" was too long for the list.', { name }));
    }
    if (!table.columns.some((column) => column.name === name)) {
      throw new Fault('NOT_AVAILABLE', say('Main’s table has no column "{name}".', { name }));
    }
  }
}
