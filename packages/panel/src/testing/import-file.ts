/** For tests: reads a file of the import as its worker thread does. */
import type { ImportCatalog } from '../import-ports.ts';
import { requireClearMapping } from '../import/columns.ts';
import { createFileParser } from '../import/file-parser.ts';
import type { FileRow } from '../import/read-row.ts';
import type { ParserOptions } from '../import/unfit-columns.ts';

export const CATALOG: ImportCatalog = {
  timeZone: 'Asia/Dubai',
  nowMs: Date.parse('2026-12-31'),
  services: [
    { id: 7, name: 'Home 20', expiresAt: null },
    { id: 8, name: 'باقة الأسرة', expiresAt: null },
  ],
  resellers: [],
};

export async function readImportFile(file: string | Buffer, given: Partial<ParserOptions> = {}, catalog = CATALOG) {
  const bytes = Buffer.from(file);
  // Short reads split characters and line ends.
  const read = (at: number, length: number): Buffer => bytes.subarray(at, at + Math.min(length, 61));
  const parser = createFileParser(read, { dry_run: true, update: false, ...given });
  const { columns } = await parser.readHeader();
  requireClearMapping(columns, given);
  const { warnings } = await parser.scan(catalog);
  const rows: FileRow[] = [];
  for (let batch = await parser.nextBatch(); batch.length > 0; batch = await parser.nextBatch()) rows.push(...batch);
  const [values, errors] = [rows.map((row) => row.values), rows.flatMap((row) => row.errors)];
  return { columns, rows, values, errors, warnings: [...warnings, ...rows.flatMap((row) => row.warnings)] };
}
