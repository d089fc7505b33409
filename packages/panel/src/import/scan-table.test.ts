import { expect, test } from 'vitest';
import { mapColumns } from './columns.ts';
import { scanTable } from './scan-table.ts';
import { openTable } from './table.ts';

async function scan(date: string) {
  const options = { dry_run: true, update: false };
  const bytes = Buffer.from(`username,expiry\nanna,${date}\n`);
  const table = await openTable((offset, length) => bytes.subarray(offset, offset + length), options);
  return scanTable(table, mapColumns(table.header.cells, options), undefined);
}

test('a date that is wrapped as text settles the order of day and month, or raises the question', async () => {
  expect(await scan('="13/04/2027"')).toMatchObject({ dateOrder: 'dmy' });
  await expect(scan('="03/04/2027"')).rejects.toMatchObject({ question: { option: 'date_order' } });
});
