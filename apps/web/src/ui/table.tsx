import type { ReactNode } from 'react';

export interface Column<Row> {
  key: string;
  title: string;
  cell: (row: Row) => ReactNode;
  /** True: hidden on a narrow screen. */
  onlyWide?: boolean;
  /** True: hidden on a tablet too, where the menu leaves little room. */
  onlyDesktop?: boolean;
  /** True: aligned to the right. Use it for numbers. */
  alignEnd?: boolean;
  /** How the rows are sorted by this column now, and what a click does. Missing: this column cannot sort. */
  order?: { direction: 'ascending' | 'descending' | 'none'; onPress: () => void };
  /** True: only screen readers get the title. Use it for a column of buttons. */
  hideTitle?: boolean;
  /** A control in place of the title, such as a checkbox for all rows. It must have a label. */
  head?: ReactNode;
}

interface TableProps<Row> {
  label: string;
  columns: readonly Column<Row>[];
  rows: readonly Row[];
  rowKey: (row: Row) => string | number;
}

function cellClass<Row>({ onlyWide = false, onlyDesktop = false, alignEnd = false }: Column<Row>): string {
  const shown = `${onlyWide ? 'hidden md:table-cell' : ''} ${onlyDesktop ? 'hidden lg:table-cell' : ''}`;
  return `${shown} ${alignEnd ? 'text-end' : 'text-start'} px-2 py-1.5 first:ps-0 last:pe-0`;
}

const signs = { ascending: '▲', descending: '▼', none: '' } as const;

/** A table. If the screen is too narrow, the table scrolls, not the page. The padding keeps focus rings whole at the edges. */
export function Table<Row>({ label, columns, rows, rowKey }: TableProps<Row>) {
  return (
    <div role="region" aria-label={label} tabIndex={0} className="relative -m-1 overflow-x-auto p-1">
      <table className="w-full border-collapse text-start">
        <thead>
          <tr className="border-b border-line text-sm text-muted">
            {columns.map((column) => (
              <th
                key={column.key}
                scope="col"
                aria-sort={column.order === undefined ? undefined : column.order.direction}
                className={`${cellClass(column)} font-medium whitespace-nowrap`}
              >
                <Title column={column} />
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr key={rowKey(row)} className="border-b border-line last:border-0 hover:bg-sunken/50">
              {columns.map((column) => (
                <td key={column.key} className={cellClass(column)}>
                  {column.cell(row)}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

function Title<Row>({ column }: { column: Column<Row> }) {
  if (column.head !== undefined) return column.head;
  if (column.hideTitle === true) return <span className="sr-only">{column.title}</span>;
  const { order } = column;
  if (order === undefined) return column.title;
  return (
    <button type="button" className="min-h-(--touch) font-medium hover:text-ink" onClick={order.onPress}>
      {column.title} <span aria-hidden="true">{signs[order.direction]}</span>
    </button>
  );
}
