/** Finds a subscriber whom a column that is not imported may block (docs/import.md#suspicious-values). */
import { say } from '@proxpanel/contracts/messages/say';
import type { ImportError, ImportOptions } from '@proxpanel/contracts/panel/subscriber-import';
import { unusedStateColumns, type Columns, type UnfitColumns } from './columns.ts';
import { shown, suspicion } from './findings.ts';
import { isEmptyCell, type TableRow } from './table.ts';
import { unescapeFormulas } from './unescape-formulas.ts';
import { isOppositeHeading, parseIsActive } from './words.ts';

interface StateColumn {
  readonly heading: string;
  readonly isOpposite: boolean;
}

/** The check is for a row that would be active. It returns a suspicious error, a warning, or nothing. */
export function createOtherStatesCheck(
  columns: Columns,
  options: ImportOptions,
  unfit: UnfitColumns,
): (row: TableRow) => ImportError | undefined {
  const others = new Map(
    unusedStateColumns(columns, options, unfit).map((index) => {
      const name = columns[index]?.name ?? '';
      return [index, { heading: shown(name).value, isOpposite: isOppositeHeading(name) }];
    }),
  );
  return ({ row, cells }) => {
    const doubts = cells.flatMap((cell, index) => {
      const column = others.get(index);
      return column === undefined ? [] : (doubtOf(row, column, unescapeFormulas(cell)) ?? []);
    });
    return doubts.find(({ suspicious }) => suspicious === true) ?? doubts[0];
  };
}

function doubtOf(row: number, { heading, isOpposite }: StateColumn, text: string): ImportError | undefined {
  const isActive = isEmptyCell(text) ? true : parseIsActive(text, isOpposite);
  if (isActive === true) return undefined;
  if (isActive === null) {
    const values = { heading, ...shown(text) };
    const cause = say('The column "{heading}" may block this subscriber, but "{value}" is neither yes nor no.', values);
    return suspicion(row, 'is_active', cause);
  }
  const cause = say('The column "{heading}" says that this subscriber is not active, but is not stored.', { heading });
  // A heading such as "User Status" may only say who is online.
  return isOpposite ? suspicion(row, 'is_active', cause) : { row, field: 'is_active', ...cause };
}
