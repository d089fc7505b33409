import { expect, test } from 'vitest';
import { readImportFile } from '../testing/import-file.ts';

const fileWith = (cells: readonly string[]): string =>
  `user,WAN\n${cells.map((cell, index) => `u${String(index)},${cell}`).join('\n')}`;

test('warns of an unused column of distinct addresses, and does not store it', async () => {
  const { warnings, values } = await readImportFile(fileWith(['10.0.0.1', '', '10.0.0.2']));
  expect(warnings).toMatchObject([{ field: 'fixed_ip', sentence: expect.stringContaining('"WAN" has IP addresses') }]);
  expect(values[0]).toEqual({ username: 'u0' });
});

test.each([
  ['a repeated address', ['10.0.0.1', '10.0.0.1'], {}],
  ['other values', ['10.0.0.1', 'dynamic'], {}],
  ['no value', [''], {}],
  ['a chosen column', ['10.0.0.1'], { fixed_ip_column: 'WAN' }],
  ['the choice of no column', ['10.0.0.1'], { fixed_ip_column: '0' }],
  ["a reseller's file", ['10.0.0.1'], { isReseller: true }],
])('does not warn with %s', async (_, cells, options) => {
  expect((await readImportFile(fileWith(cells), options)).warnings).toEqual([]);
});
