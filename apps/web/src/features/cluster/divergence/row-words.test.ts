import type { LostRow, LostTable, RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import { expect, test } from 'vitest';
import { dateTimeText } from '../../../ui/format.ts';
import { valuesOf } from './row-words.ts';

function wordsOf(name: string, old: RowValues, main: RowValues | null = null): string[] {
  const columns = Object.keys(old).map((each) => ({ name: each, is_key: each === 'id', is_generated: false }));
  return valuesOf(
    { name, columns } as LostTable,
    { act: main === null ? 'created' : 'changed', old, main } as LostRow,
    { currency: 'USD', names: { service_id: { 1: 'Home 20' }, reseller_id: { 4: 'shop' } } },
  );
}

test('a renewal reads as in the audit log, without the columns that the database maintains', () => {
  const main = { id: '7', username: 'omar', expires_at: null, is_active: 'f', row_version: '1' };
  const old = { ...main, expires_at: '2027-02-01 10:00:00.5+00', is_active: 't', row_version: '2' };
  expect(wordsOf('subscribers', old, main)).toEqual([
    `Expires: never → ${dateTimeText('2027-02-01T10:00:00.5Z')}`,
    'Active: no → yes',
  ]);
});

test('shows staff by their role, not as the disabled viewers that the table has', () => {
  const viewer = { id: '3', username: 'sami', role: 'viewer', is_active: 'true', staff_state: null };
  const staff = { ...viewer, is_active: 'false', staff_state: 'active' };
  expect(wordsOf('users', staff, viewer)).toEqual(['Role: viewer → staff']);
  expect(wordsOf('users', { ...staff, staff_state: 'disabled' }, staff)).toEqual(['Active: yes → no']);
});

test('shows a reference by its name, or by its number if the name is not known', () => {
  const omar = { id: '7', username: 'omar', service_id: '1' };
  expect(wordsOf('subscribers', omar)).toEqual(['Service: “Home 20”']);
  expect(wordsOf('subscribers', { ...omar, service_id: '9' }, omar)).toEqual(['Service: “Home 20” → no. 9']);
  const payment = { id: '3', reseller_id: '4', amount_minor: '5000' };
  expect(wordsOf('reseller_transactions', payment)).toEqual(['Reseller: “shop”', 'Amount: $50.00']);
  expect(wordsOf('reseller_transactions', { ...payment, currency: 'EUR' })).toEqual([
    'Reseller: “shop”',
    'Amount: €50.00',
  ]);
});

test('shows switches, numbers and times with an offset as such', () => {
  const row = { name: 'Tower', coa_enabled: 't', coa_port: '3799', due_at: '2027-02-01 12:00:00+02' };
  expect(wordsOf('nas_devices', row)).toEqual([
    'Disconnect and CoA: yes',
    'CoA port: 3799',
    `Due at: ${dateTimeText('2027-02-01T10:00:00Z')}`,
  ]);
});

test('counts have separators, and dates have one form in any column', () => {
  const row = { port_limit: '4006', day: '2027-01-05', seen: '2027-02-01 12:00:00+02', code: '2027-01-05' };
  expect(wordsOf('tickets', row).map((line) => line.replace(/^.*?: /, ''))).toEqual([
    '4,006',
    '5 Jan 2027',
    dateTimeText('2027-02-01T10:00:00Z'),
    '“2027-01-05”',
  ]);
});

test('an invoice has its number and amount, and a table that the panel does not know keeps its values', () => {
  const invoice = { id: '12', subscriber_id: '7', subscriber_name: 'omar', amount_minor: '2500', status: 'paid' };
  expect(wordsOf('invoices', invoice)).toEqual(['Number: INV-000012', 'Amount: $25.00', 'Status: paid']);
  expect(wordsOf('tickets', { id: '3', due_at: 'soon' })).toEqual(['Id: 3', 'Due at: “soon”']);
});

test('shows a channel and a token with the words of their forms, and without their ids', () => {
  const settings = JSON.stringify({
    name: 'Ops',
    kind: 'email',
    username: 'noc',
    enabled: false,
    to: ['a@b.c', 'd@e.f'],
  });
  expect(wordsOf('notification_targets', { id: 'x', settings, secrets_sealed: 'hidden:a' })).toEqual([
    'Type: E-mail',
    'Username: “noc”',
    'Send messages: no',
    'Recipients: “a@b.c, d@e.f”',
    'Secret: set',
  ]);
  expect(wordsOf('api_tokens', { id: 'x', name: 'billing', scopes: '{metrics,cluster:read}' })).toEqual([
    'Scopes: Read metrics · Read the cluster',
  ]);
});
