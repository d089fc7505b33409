/** Files as spreadsheets save them, from their bytes to a subscriber's values. */
import { expect, onTestFinished, test, vi } from 'vitest';
import type { ImportOptions } from '@proxpanel/contracts/panel/subscriber-import';
import { csvLines } from '../csv.ts';
import { CATALOG, readImportFile as read } from '../testing/import-file.ts';
import { scanTable } from './scan-table.ts';
import { openTable } from './table.ts';

const valuesOf = async (...given: Parameters<typeof read>) => (await read(...given)).values;

const HEADER = 'username,password,service_name,expires_at,note\n';
const CLEAN = `${HEADER}anna,007,Home 20,2027-04-03,Café\nomar,x y,,2027-04-13,\n`;
const VALUES = [
  { username: 'anna', password: '007', service_id: 7, expires_at: '2027-04-02T20:00:00.000Z', note: 'Café' },
  { username: 'omar', password: 'x y', service_id: null, expires_at: '2027-04-12T20:00:00.000Z', note: '' },
];
const withDates = (form: string): string => CLEAN.replaceAll(/2027-04-(\d\d)/g, form);

test.each(
  Object.entries({
    'nothing special': CLEAN,
    'a byte order mark and CRLF': `\ufeff${CLEAN.replaceAll('\n', '\r\n')}`,
    'CR alone': CLEAN.replaceAll('\n', '\r'),
    'UTF-16 and tabs': Buffer.from(`\ufeff${CLEAN.replaceAll(',', '\t')}`, 'utf16le'),
    'big-endian UTF-16 without a mark': Buffer.from(CLEAN, 'utf16le').swap16(),
    'semicolons and decimal commas': `sep=;\n${CLEAN.replaceAll(',', ';').replaceAll('\n', ';12,50\n')}`,
    'a title and empty rows': `Subscribers\nUser,admin\n\n${CLEAN.replaceAll('\n', '\n,,,,\n\n')}`,
    'a separator after each row but the header': HEADER + CLEAN.slice(HEADER.length).replaceAll('\n', ',\n'),
    'a repeated header': CLEAN.replace('omar', `${HEADER}omar`),
    'other headings and case': CLEAN.replace(HEADER, 'User Name,PASSWORD,Plan,Expiry,ملاحظات\n').replace('Home', 'HOME'),
    'quotes and padding': CLEAN.replaceAll(/[^,\n]+/g, ' "$&" '),
    'a formula that keeps leading zeros': CLEAN.replace('007', '="007"'),
    'NULL for nothing': CLEAN.replace(',,', ',NULL,'),
    'dotted dates': withDates('$1.04.2027'),
    'the day first': withDates('$1/04/2027'),
    'the month first': withDates('4/$1/27'),
  }),
)('a file with %s gives the same values', async (_, file) => {
  expect(await valuesOf(file)).toEqual(VALUES);
});

test.each<[keyof ImportOptions, string | Buffer, Partial<ImportOptions>]>([
  ['encoding', Buffer.from(CLEAN, 'latin1'), { encoding: 'windows-1252' }],
  ['date_order', CLEAN.replace('2027-04-03', '03/04/2027'), { date_order: 'dmy' }],
  ['username_column', CLEAN.replace('username', 'Name'), { username_column: 'name' }],
  ['note_column', CLEAN.replace('note', 'note,comment'), { note_column: '5' }],
])('an unclear %s is asked for', async (option, file, answer) => {
  await expect(read(file)).rejects.toMatchObject({ question: { option } });
  expect(await valuesOf(file, answer)).toEqual(VALUES);
});

test('a subscriber whose cells look like headings is not taken for the header', async () => {
  const file = 'anna,password,active\nomar,x,active\n';
  await expect(read(file)).rejects.toMatchObject({ question: { option: 'header_row' } });
  expect(await valuesOf(file, { header_row: 0, username_column: '1' })).toEqual([
    { username: 'anna' },
    { username: 'omar' },
  ]);
});

test.each([
  ['no header', 'anna,x\nomar,y\nuser,pass\nlina,z\n'],
  ['a header with fewer known words', 'login,password,state\nanna,x,\nuser,pass,active\nlina,z,\n'],
])('a subscriber named "user" does not hide the rows above it in a file with %s', async (_, file) => {
  await expect(read(file)).rejects.toMatchObject({ question: { option: 'header_row' } });
});

test('a file of many chunks is read from a source that never waits', async () => {
  const bytes = Buffer.from(HEADER + 'anna,007,,,\n'.repeat(5_000));
  const options = { dry_run: true, update: false };
  const table = await openTable((at, length) => bytes.subarray(at, at + length), options);
  expect(await scanTable(table, [], options, 0)).toMatchObject({ total: 5_000 });
});

test('rows of another width cost no error each', async () => {
  const captures = vi.spyOn(Error, 'captureStackTrace');
  onTestFinished(() => captures.mockRestore());
  expect(await valuesOf(CLEAN + '\n,\n'.repeat(1_000))).toEqual(VALUES);
  expect(captures.mock.calls.length).toBeLessThan(100);
});

test('a row of separators is refused early, although quoted line breaks keep its lines short', async () => {
  const bytes = Buffer.from(HEADER + '\n'.repeat(70_000) + `${','.repeat(4_000)}"\n"`.repeat(1_000));
  const options = { dry_run: true, update: false };
  const table = await openTable((at, length) => bytes.subarray(at, at + length), options);
  await expect(table.rows().next()).rejects.toThrow('too long');
});

test('a time zone that only PostgreSQL knows is named once a date needs it', async () => {
  await expect(read(CLEAN, {}, { ...CATALOG, timeZone: 'localtime' })).rejects.toThrow('Choose a business time zone');
});

test('Windows-1252 is not read as Latin-1', async () => {
  const file = Buffer.from('user,note\na,\x80', 'latin1');
  expect(await valuesOf(file, { encoding: 'windows-1252' })).toEqual([{ username: 'a', note: '€' }]);
});

test.each(['=1+1', 'x;@y\n-z', `it's "5"`, '="007"', '＝1'])("the export's escaping of %j is undone", async (note) => {
  const file = `username,note\n${csvLines([['+15550100', note]])}`;
  expect(await valuesOf(file)).toEqual([{ username: '+15550100', note }]);
});

test.each([
  ['b,x,Gold,,', 'service_name', 'no service "Gold"'],
  ['b,x,,46480,', 'expires_at', 'not a date'],
  ['b,x,,04/13/2027,', 'expires_at', 'other order'],
  ['9.6171E+11,x,,,', 'username', 'rounded'],
  ['b,x,,,one,two', null, 'separators'],
  ['b,x', null, 'separators'],
  ['b,x,Home 20,,,', null, 'separators'],
  ['Total,,,,', null, 'totals'],
])('%s is an error of its row', async (line, field, cause) => {
  const { errors } = await read(`${HEADER}a,x,,13/04/2027,"two\nlines"\n\n${line}`);
  expect(errors).toMatchObject([{ row: 4, field, sentence: expect.stringContaining(cause) }]);
});

test.each([
  ['empty', ''],
  ['no rows', HEADER],
  ['workbook', 'PK\x03\x04'],
  ['not text', `${CLEAN}\0`],
  ['Row 4 has a quotation mark', `${CLEAN}b,"open,,,\nc,x,,,\n`],
  ['Row 4 has a quotation mark', `${CLEAN}b,x,,,"open\nc,x,,,"closed"\n`],
  ['1024 columns', CLEAN + ','.repeat(2_000)],
  ['too long', CLEAN + '\n'.repeat(1_000) + 'x'.repeat(100_000)],
])('a file is refused with "%s"', async (cause, file) => {
  await expect(read(file)).rejects.toThrow(cause);
});
