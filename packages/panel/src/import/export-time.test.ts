import { expect, test } from 'vitest';
import { readImportFile } from '../testing/import-file.ts';
import { readExportTime } from './export-time.ts';

const EXPORTED_MS = Date.parse('2026-11-10T09:30:45.678Z');
const NOW_MS = Date.parse('2026-12-31');

test.each([
  ['2026-11-10T09:30:45.678Z', '2026-11-10T09:30:45.678Z'],
  ['2026-11-10 12:30+03:00', '2026-11-10T09:30:00.000Z'],
  ['2026-11-10 09:30:46', '2026-11-09T19:29:46.000Z'],
  ['2026-11-10 23:31', '2026-11-10T09:30:00.000Z'],
  ['10.11.2026', '2026-11-09T09:59:00.000Z'],
  ['11/10/2026 9:30 AM', '2026-10-10T19:29:00.000Z'],
  ['10/11/26 9:30', '2026-10-10T19:29:00.000Z'],
])('reads %s as %s, which is not after the export', (text, time) => {
  expect(readExportTime(text, NOW_MS)).toBe(Date.parse(time));
  expect(Date.parse(time)).toBeLessThanOrEqual(EXPORTED_MS);
});

test.each(['46336.396', '########', '30:45.7', '2027-01-01T00:00:00Z'])('%s is no time of export', (text) => {
  expect(readExportTime(text, NOW_MS)).toBeNull();
});

test('each row has its own time, and only an unreadable one gets a warning', async () => {
  const file = 'user,Exported At\na,2026-11-10T09:30:45.678Z\nb,\nc,soon\nd,2026-11-10T09:30:45.678Z';
  const { columns, rows, errors, warnings } = await readImportFile(file);
  expect(columns[1]).toEqual({ name: 'Exported At', field: null, is_export_time: true });
  expect(rows.map((row) => row.exportedAtMs)).toEqual([EXPORTED_MS, undefined, undefined, EXPORTED_MS]);
  expect({ errors, warnings }).toMatchObject({ errors: [], warnings: [{ row: 4 }] });
});
