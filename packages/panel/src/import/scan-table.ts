/** The first pass over a table. It finds what the whole file must say before a single row can be read. */
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import { parseDate, type DateOrder } from '@proxpanel/contracts/values/date';
import type { Columns } from './columns.ts';
import { AmbiguousFile } from './question.ts';
import type { Table } from './table.ts';
import { unescapeFormulas } from './unescape-formulas.ts';

export interface TableFormat {
  readonly dateOrder: DateOrder | undefined;
  /** More than the header has if most rows end with a separator. A wider row may have an unquoted separator in a cell. */
  readonly maxCells: number;
}

/**
 * One date such as 13/04/2027 settles the order of day and month for the file.
 *
 * @throws AmbiguousFile; Fault INVALID_REQUEST if there is no row.
 */
export async function scanTable(
  table: Table,
  columns: Columns,
  given: DateOrder | undefined,
): Promise<TableFormat & { total: number }> {
  const index = columns.findIndex(({ field }) => field === 'expires_at');
  let total = 0;
  const rowsByWidth = new Map<number, number>();
  let dateOrder = given;
  let unclear: { row: number; value: string } | undefined;
  for await (const { row, cells } of table.rows()) {
    total += 1;
    rowsByWidth.set(cells.length, (rowsByWidth.get(cells.length) ?? 0) + 1);
    const value = unescapeFormulas(cells[index] ?? '');
    if (dateOrder !== undefined || value === '') continue;
    const date = parseDate(value);
    if ('time' in date) dateOrder = date.provenOrder;
    else if (date.problem === 'ambiguous') unclear ??= { row, value };
  }
  if (total === 0) throw new Fault('INVALID_REQUEST', 'The file has no rows below its header.');
  const [usualWidth = 0] = [...rowsByWidth].find(([, rows]) => rows > total / 2) ?? [];
  const maxCells = Math.max(columns.length, usualWidth);
  if (dateOrder !== undefined || unclear === undefined) return { total, dateOrder, maxCells };
  const { value } = unclear;
  throw new AmbiguousFile({
    ...say('Row {row} has the date "{value}". Does the day or the month come first?', unclear),
    option: 'date_order',
    choices: (['dmy', 'mdy'] as const).map((order) => {
      const date = parseDate(value, order);
      return { value: order, example: 'time' in date ? date.time.slice(0, 10) : '' };
    }),
  });
}
