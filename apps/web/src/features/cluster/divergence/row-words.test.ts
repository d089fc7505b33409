import type { LostRow, LostTable, RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import { expect, test } from 'vitest';
import { dateTimeText } from '../../../ui/format.ts';
import { valuesOf } from './row-words.ts';

function wordsOf(name: string, old: RowValues, main: RowValues | null = null): string[] {
  const columns = Object.keys(old).map((each) => ({ name: each, is_key: each === 'id', is_generated: false }));
  return valuesOf({ name, columns } as LostTable, { act: main === null ? 'created' : 'changed', old, main } as LostRow);
}

test('a renewal reads as in the audit log, without the columns that the database maintains', () => {
  const main = { id: '7', username: 'omar', expires_at: null, is_active: 'f', row_version: '1' };
  const old = { ...main, expires_at: '2027-02-01 10:00:00.5+00', is_active: 't', row_version: '2' };
  expect(wordsOf('subscribers', old, main)).toEqual([
    `Expires: nothing → ${dateTimeText('2027-02-01T10:00:00.5Z')}`,
    'Active: no → yes',
  ]);
});

test('an invoice has its number and amount, and a table that the panel does not know keeps its values', () => {
  const invoice = { id: '12', subscriber_name: 'omar', amount_minor: '2500', status: 'paid' };
  expect(wordsOf('invoices', invoice)).toEqual([
    'Number: “INV-000012”',
    expect.stringMatching(/^Amount: 25\.00/),
    'Status: paid',
  ]);
  expect(wordsOf('tickets', { id: '3', due_at: 'soon' })).toEqual(['Id: 3', 'Due at: “soon”']);
});
