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
  /** True: where the table is narrow, a row's cells stand one below the other. The first one is its heading, and the others have their titles. */
  stacks?: boolean;
}

function cellClass<Row>({ onlyWide = false, onlyDesktop = false, alignEnd = false }: Column<Row>): string {
  const shown = `${onlyWide ? 'hidden md:table-cell' : ''} ${onlyDesktop ? 'hidden lg:table-cell' : ''}`;
  return `${shown} ${alignEnd ? 'text-end' : 'text-start'} px-2 py-1.5 first:ps-0 last:pe-0`;
}

const STACKED_TABLE =
  '@max-3xl:block @max-3xl:[&_thead]:sr-only @max-3xl:[&_tbody]:block @max-3xl:[&_tbody_tr]:block @max-3xl:[&_tbody_tr]:py-2';
const STACKED_CELL =
  '@max-3xl:flex @max-3xl:flex-wrap @max-3xl:items-baseline @max-3xl:gap-x-2 @max-3xl:px-0 @max-3xl:py-1 ' +
  '@max-3xl:data-title:before:text-sm @max-3xl:data-title:before:text-muted @max-3xl:data-title:before:content-[attr(data-title)]';

const signs = { ascending: '▲', descending: '▼', none: '' } as const;

/** A table. If the screen is too narrow, the table scrolls, not the page. The padding keeps focus rings whole at the edges. */
export function Table<Row>({ label, columns, rows, rowKey, stacks = false }: TableProps<Row>) {
  return (
    <div
      role="region"
      aria-label={label}
      tabIndex={0}
      className={`relative -m-1 overflow-x-auto p-1 ${stacks ? '@container' : ''}`}
    >
      <table className={`w-full border-collapse text-start ${stacks ? STACKED_TABLE : ''}`}>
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
              {columns.map((column, index) => (
                <td
                  key={column.key}
                  data-title={stacks && index > 0 && column.hideTitle !== true ? column.title : undefined}
                  className={`${cellClass(column)} ${stacks ? STACKED_CELL : ''}`}
                >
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
