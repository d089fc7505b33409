/** All work on a file's content, from its bytes to checked values. It runs in a worker thread (`parser-thread.ts`). */
import type { ImportOptions, ImportWarning } from '@proxpanel/contracts/panel/subscriber-import';
import type { ImportCatalog } from '../import-ports.ts';
import { columnWarnings, mapColumns, type Columns, type UnfitColumns } from './columns.ts';
import type { ReadBytes } from './encoding.ts';
import { markExportTime } from './export-time.ts';
import { createRowReader, type FileRow } from './read-row.ts';
import { scanTable } from './scan-table.ts';
import { openTable, type Table, type TableRow } from './table.ts';
import { findUnfitColumns, type ParserOptions } from './unfit-columns.ts';

/** Small, because the main thread plans and stages a batch without a break. */
const BATCH_ROWS = 500;

/** What the main thread offers. So the key of an upload never leaves it. */
export interface FileSource {
  readonly read: ReadBytes;
}

/** Call the steps in this order. Each may throw AmbiguousFile, or a Fault for the file as a whole. */
export interface FileParser {
  readHeader(): Promise<{ readonly row: number; readonly columns: Columns }>;
  /** Returns the number of rows, and the warnings about the whole file. */
  scan(catalog: ImportCatalog): Promise<{ readonly total: number; readonly warnings: ImportWarning[] }>;
  /** Empty: the end of the file. */
  nextBatch(): Promise<FileRow[]>;
}

export function createFileParser(read: ReadBytes, options: ParserOptions): FileParser {
  let opening: Promise<{ table: Table; columns: Columns; unfit: UnfitColumns }> | undefined;
  let batches: AsyncGenerator<FileRow[], void> | undefined;
  const open = () =>
    (opening ??= openTable(read, options).then(async (table) => {
      const unfit = await findUnfitColumns(table, options);
      const columns = mapColumns(table.header.cells, { ...defaultColumns(table), ...options }, unfit);
      return { table, unfit, columns: markExportTime(columns) };
    }));
  return {
    async readHeader() {
      const { table, columns } = await open();
      return { row: table.header.row, columns };
    },
    async scan(catalog) {
      const { table, columns, unfit } = await open();
      const { total, warning, addressWarnings, ...format } = await scanTable(table, columns, options, catalog.nowMs);
      batches = inBatches(
        table,
        createRowReader(columns, catalog, { ...format, source: table.source, unfit }, options),
      );
      // A router's properties are known, so their reading is no news.
      const warnings = table.source === 'csv' ? columnWarnings(columns, options, unfit) : [];
      if (table.source === 'csv')
        warnings.push(...addressWarnings.map((each) => ({ field: 'fixed_ip' as const, ...each })));
      if (warning !== undefined) warnings.push({ field: 'expires_at', ...warning });
      return {
        total,
        warnings: [...table.warnings, ...warnings.map((each) => ({ row: null, ...each, more_rows: 0 }))],
      };
    },
    nextBatch: async () => (await batches?.next())?.value ?? [],
  };
}

/** On a router, `service` is the protocol, and the profile has the speeds. */
function defaultColumns({ source, header }: Table): Partial<ImportOptions> {
  if (source === 'csv') return {};
  return { username_column: 'name', service_name_column: header.cells.includes('profile') ? 'profile' : '0' };
}

async function* inBatches(table: Table, readRow: (row: TableRow) => FileRow): AsyncGenerator<FileRow[], void> {
  const batch: FileRow[] = [];
  for await (const row of table.rows()) if (batch.push(readRow(row)) === BATCH_ROWS) yield batch.splice(0);
  yield batch;
}
