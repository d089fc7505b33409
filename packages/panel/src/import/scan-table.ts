/** The first pass over a table. It finds what the whole file must say before a single row can be read. */
import { Fault } from '@proxpanel/contracts/fault';
import type { Sentence } from '@proxpanel/contracts/messages/say';
import type { Columns } from './columns.ts';
import { surveyDates, type FileDateOrder } from './date-order.ts';
import type { Table } from './table.ts';
import { unescapeFormulas } from './unescape-formulas.ts';
import type { ParserOptions } from './unfit-columns.ts';
import { surveyAddresses } from './unused-addresses.ts';

export interface TableFormat {
  readonly dateOrder: FileDateOrder;
  /** More than the header has if most rows end with a separator. A wider row may have an unquoted separator in a cell. */
  readonly maxCells: number;
  readonly lastRow: number;
}

/** @throws AmbiguousFile; Fault INVALID_REQUEST if there is no row. */
export async function scanTable(
  table: Table,
  columns: Columns,
  options: ParserOptions,
  nowMs: number,
): Promise<TableFormat & { total: number; warning: Sentence | undefined; addressWarnings: Sentence[] }> {
  const index = columns.findIndex(({ field }) => field === 'expires_at');
  let [total, lastRow] = [0, 0];
  const rowsByWidth = new Map<number, number>();
  const dates = surveyDates(nowMs);
  const addresses = surveyAddresses(columns, options);
  for await (const { row, cells } of table.rows()) {
    total += 1;
    lastRow = row;
    rowsByWidth.set(cells.length, (rowsByWidth.get(cells.length) ?? 0) + 1);
    addresses.add(cells);
    const value = unescapeFormulas(cells[index] ?? '');
    if (options.date_order === undefined && value !== '') dates.add({ row, value });
  }
  if (total === 0) throw new Fault('INVALID_REQUEST', 'The file has no rows below its header.');
  const [usualWidth = 0] = [...rowsByWidth].find(([, rows]) => rows > total / 2) ?? [];
  const { order = options.date_order, warning } = dates.settle(options.accept_suspicious === true);
  return {
    total,
    lastRow,
    dateOrder: order,
    maxCells: Math.max(columns.length, usualWidth),
    warning,
    addressWarnings: addresses.warnings(),
  };
}
