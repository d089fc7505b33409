/** Reads a file for the import with the code of a release, or with today's. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { ImportCatalog } from '@proxpanel/panel/import-ports';
import type { FileRow } from '@proxpanel/panel/import/read-row';
import type { Table } from '@proxpanel/panel/import/table';
import type { readImportFile } from '@proxpanel/panel/testing/import-file';
import type { ImportFile } from './import-files.ts';
import { importFrom } from './releases.ts';

/** The subscribers' values, or why none is stored. */
export type ImportResult = FileRow['values'][] | 'invalid' | 'question';

const SOURCES = 'packages/panel/src/import';
const READER = 'packages/panel/src/testing/import-file.ts';
const CATALOG: ImportCatalog = {
  timeZone: 'Asia/Dubai',
  nowMs: Date.parse('2026-12-31'),
  services: ['Home 20', 'باقة A', 'باقه A'].map((name, index) => ({ id: index + 1, name, expiresAt: null })),
  resellers: [{ id: 1, name: 'north' }],
};

/** The first three releases had none. */
export const withImport = (releases: readonly string[]): string[] => releases.slice(3);

export async function readImport(tree: string, file: ImportFile): Promise<ImportResult> {
  try {
    const rows = await (existsSync(join(tree, READER)) ? readRows : readRowsInSteps)(tree, file);
    return rows.some(({ errors }) => errors.length > 0) ? 'invalid' : rows.map(({ values }) => values);
  } catch (error) {
    if (error instanceof Error && 'question' in error) return 'question';
    throw error;
  }
}

async function readRows(tree: string, { text, options }: ImportFile): Promise<FileRow[]> {
  const reader = await importFrom<{ readImportFile: typeof readImportFile }>(tree, READER);
  return (await reader.readImportFile(text, options, CATALOG)).rows;
}

/** The steps of `importSubscribers` in ff7b3c7b, which has no separate parser. */
async function readRowsInSteps(tree: string, { text, options = {} }: ImportFile): Promise<FileRow[]> {
  const call = async <Result>(file: string, name: string, ...values: unknown[]): Promise<Result> => {
    const module = await importFrom<Record<string, unknown>>(tree, `${SOURCES}/${file}.ts`);
    return (module[name] as (...given: unknown[]) => Result)(...values);
  };
  const read = (at: number, length: number): Buffer => Buffer.from(text).subarray(at, at + length);
  const table = await call<Table>('table', 'openTable', read, options);
  const columns = await call('columns', 'mapColumns', table.header.cells, options);
  await call('columns', 'requireClearMapping', columns);
  const format = await call('scan-table', 'scanTable', table, columns, options.date_order);
  const readRow = await call<(row: unknown) => FileRow>('read-row', 'createRowReader', columns, CATALOG, format);
  const rows: FileRow[] = [];
  for await (const row of table.rows()) rows.push(readRow(row));
  return rows;
}
