/** All work on a file's content, from its bytes to checked values. It runs in a worker thread (`parser-thread.ts`). */
import type { ImportOptions } from '@proxpanel/contracts/panel/subscriber-import';
import type { ImportCatalog } from '../import-ports.ts';
import { mapColumns, type Columns } from './columns.ts';
import type { ReadBytes } from './encoding.ts';
import { createRowReader, type FileRow } from './read-row.ts';
import { scanTable } from './scan-table.ts';
import { openTable, type Table, type TableRow } from './table.ts';

/** Small, because the main thread plans and stages a batch without a break. */
const BATCH_ROWS = 500;

/** What the main thread offers. So the key of an upload never leaves it. */
export interface FileSource {
  readonly read: ReadBytes;
}

/** Call the steps in this order. Each may throw AmbiguousFile, or a Fault for the file as a whole. */
export interface FileParser {
  readHeader(): Promise<{ readonly row: number; readonly columns: Columns }>;
  /** Returns the number of rows. */
  scan(catalog: ImportCatalog): Promise<number>;
  /** Empty: the end of the file. */
  nextBatch(): Promise<FileRow[]>;
}

export function createFileParser(read: ReadBytes, options: ImportOptions): FileParser {
  let opening: Promise<{ table: Table; columns: Columns }> | undefined;
  let batches: AsyncGenerator<FileRow[], void> | undefined;
  const open = () =>
    (opening ??= openTable(read, options).then((table) => ({
      table,
      columns: mapColumns(table.header.cells, options),
    })));
  return {
    async readHeader() {
      const { table, columns } = await open();
      return { row: table.header.row, columns };
    },
    async scan(catalog) {
      const { table, columns } = await open();
      const { total, ...format } = await scanTable(table, columns, options.date_order);
      batches = inBatches(table, createRowReader(columns, catalog, format));
      return total;
    },
    nextBatch: async () => (await batches?.next())?.value ?? [],
  };
}

async function* inBatches(table: Table, readRow: (row: TableRow) => FileRow): AsyncGenerator<FileRow[], void> {
  const batch: FileRow[] = [];
  for await (const row of table.rows()) if (batch.push(readRow(row)) === BATCH_ROWS) yield batch.splice(0);
  yield batch;
}
