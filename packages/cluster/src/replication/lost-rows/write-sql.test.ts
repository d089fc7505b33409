/** Tests the SQL for rows of an old main. `lost-rows.pg.test.ts` runs such a file on a real main. */
import type { LostRow, LostRowList, LostTable, RowValues, StoredRow } from '@proxpanel/contracts/cluster/lost-rows';
import { describe, expect, test } from 'vitest';
import { asSql } from './write-sql.ts';

const column = { is_key: false, is_counted: false, is_generated: false };
const table: LostTable = {
  name: 'users',
  sql_name: 'public.users',
  created: 1,
  changed: 1,
  deleted: 0,
  newest_at: null,
  columns: [
    { ...column, name: 'id', is_key: true, is_counted: true },
    { ...column, name: 'odd "name"' },
    { ...column, name: 'password' },
    { ...column, name: 'name_key', is_generated: true },
  ],
};
const values = { id: '7', 'odd "name"': `it's \\`, password: 'hidden:abc', name_key: 'x' };
const row: LostRow = {
  table: 'users',
  act: 'created',
  at: null,
  by: null,
  old: values,
  main: null,
  is_changed_on_main: false,
};
const list: LostRowList = {
  id: 'a3f0c1de-0000-4000-8000-000000000003',
  node_id: 1,
  node_name: 'Beirut\nDC1',
  fork_lsn: '0/1',
  last_lsn: '0/2',
  made_at: '2026-12-24T01:00:00.000Z',
  tables: [table],
  gaps: [],
};

async function linesOf(...rows: LostRow[]): Promise<string[]> {
  const rowsIn = async function* () {
    yield rows;
  };
  let text = '';
  for await (const piece of asSql(list, [table], rowsIn)) text += piece;
  const lines = text.split('\n');
  return lines.slice(
    lines.indexOf('BEGIN;') + 2,
    lines.findIndex((line) => line.includes('setval')),
  );
}

test('a new row is inserted with quoted texts, without its secret, and without computed columns', async () => {
  expect(await linesOf(row)).toEqual([
    `INSERT INTO public.users ("id", "odd ""name""", "password") OVERRIDING SYSTEM VALUE VALUES ('7', 'it''s \\', NULL);`,
  ]);
});

test('only what differs is updated', async () => {
  const main = { ...values, 'odd "name"': null, password: 'hidden:other' };
  expect(await linesOf({ ...row, act: 'changed', main })).toEqual([
    `UPDATE public.users SET "odd ""name""" = 'it''s \\' WHERE "id" = '7';`,
  ]);
  expect(await linesOf({ ...row, act: 'changed', main: { ...values, password: 'hidden:other' } })).toEqual([
    `-- Only a secret differs in public.users WHERE "id" = '7'`,
  ]);
});

test('what a person must decide is one line of comment, whatever the row contains', async () => {
  const old = { ...values, 'odd "name"': 'a\n; DROP TABLE users; --\r\nb' };
  const lines = await linesOf(
    { ...row, old, main: values, is_changed_on_main: true },
    { ...row, act: 'deleted', old: null, main: values },
    // It was created and deleted again, and main has given its key to another row.
    { ...row, old: null, main: values, is_changed_on_main: true },
    { ...row, act: 'changed', old, main: null, is_changed_on_main: true },
  );
  expect(lines).toHaveLength(4);
  expect(lines.filter((line) => !line.startsWith('-- '))).toEqual([]);
});

/** Returns the lines of the whole file. Each table has those of `rows` that have its name. */
async function fileOf(tables: readonly LostTable[], rows: readonly StoredRow[], gaps: LostRowList['gaps'] = []) {
  const rowsIn = async function* ({ name }: LostTable) {
    yield [];
    yield rows.filter((each) => each.table === name);
  };
  let text = '';
  for await (const piece of asSql({ ...list, tables: [...tables], gaps }, tables, rowsIn)) text += piece;
  return text.split('\n');
}

test('the file says what is missing, and lets main count on after the new rows', async () => {
  const gap = { code: 'too_many', sentence: '3 newer changes\r\nare missing.' };
  const seen: LostTable = { ...table, name: 'seen', sql_name: 'public.seen', created: 0 };
  const changed = { ...row, act: 'changed', old: { id: '8', 'odd "name"': null }, main: values } as const;
  expect(await fileOf([table, seen], [row, { ...changed, table: 'seen' }], [gap])).toEqual([
    '-- Rows that only Beirut DC1 had. Read this file before you run it on main.',
    expect.stringMatching(/^-- Lines that begin/),
    expect.stringMatching(/^-- Passwords/),
    '-- A statement does nothing if main may have its row already. The page Recovery asks about such rows.',
    '-- 3 newer changes are missing.',
    `SET timezone = 'UTC';`,
    ...['SET standard_conforming_strings = on;', 'BEGIN;'],
    "SET LOCAL proxpanel.request_key = 'recovery';",
    expect.stringMatching(/^INSERT INTO public.users /),
    `SELECT setval(pg_get_serial_sequence('public.users', 'id'), greatest((SELECT max("id") FROM public.users), ` +
      `pg_sequence_last_value(pg_get_serial_sequence('public.users', 'id')::regclass), 1));`,
    // Main knows the row by its old key.
    `UPDATE public.seen SET "id" = '8', "odd ""name""" = NULL WHERE "id" = '7';`,
    ...['COMMIT;', ''],
  ]);
});

test.each([
  ['the table has none', { is_key: false }, { id: '7' }],
  ['it is a secret', {}, { id: 'hidden:abc' }],
  ['a part of it is empty', {}, { id: null }],
  ['a part of it is missing', {}, {}],
])('a row is changed by hand if its key does not find it: %s', async (_, change, main) => {
  const columns = ['id', 'realm'].map((name) => ({ ...column, name, is_key: true, ...change }));
  const old = { id: '7', realm: 'a' };
  const lines = await fileOf([{ ...table, columns }], [{ ...row, act: 'changed', old, main: { realm: 'b', ...main } }]);
  expect(lines).toContain('-- public.users has no key. Change this row by hand: {"id":"7","realm":"a"}');
  expect(lines.filter((line) => line.startsWith('UPDATE'))).toEqual([]);
});

test('a comment about a secret stays one line, and a key of two columns finds one row', async () => {
  const realm = { ...column, name: 'realm', is_key: true };
  const main = { ...values, realm: 'a\nb', password: 'hidden:other' };
  const columns = [...table.columns, realm];
  const lines = await fileOf([{ ...table, columns }], [{ ...row, act: 'changed', old: { ...main, ...values }, main }]);
  expect(lines).toContain(`-- Only a secret differs in public.users WHERE "id" = '7' AND "realm" = 'a b'`);
});

test('a row whose secret is required is only a comment', async () => {
  const lines = await fileOf([{ ...table, required: ['password'] }], [row]);
  expect(lines.filter((line) => line.includes('INSERT'))).toEqual([
    expect.stringMatching(/^-- This row needs a secret/),
  ]);
});

describe('a statement about an invoice or a payment', () => {
  const tableOf = (name: string, names: string[], more: Partial<LostTable> = {}): LostTable => ({
    ...{ ...table, name, sql_name: name, ...more },
    columns: names.map((each) => ({ ...column, name: each, is_key: each === 'id' })),
  });
  const references = [
    { table: 'subscribers', sql_name: 'subscribers', columns: [['subscriber_id', 'id']] as [string, string][] },
  ];
  const tables = [
    tableOf('services', ['id']),
    tableOf('subscribers', ['id', 'username']),
    tableOf('invoices', ['id', 'subscriber_id', 'amount_minor'], { references }),
    tableOf('reseller_transactions', ['id', 'reseller_id', 'amount_minor']),
  ];
  const INVOICE = { id: '7', subscriber_id: '1', amount_minor: '5' };
  const rowOf = (name: string, old: RowValues, more: Partial<StoredRow> = {}): StoredRow => ({
    ...row,
    table: name,
    old,
    ...more,
  });
  const changed = (old: RowValues, more: Partial<StoredRow> = {}) =>
    rowOf('invoices', { ...INVOICE, ...old }, { act: 'changed', main: INVOICE, ...more });
  const statementOf = async (rows: StoredRow[], gaps: LostRowList['gaps'] = [], of = tables) =>
    (await fileOf(of, rows, gaps)).find((line) => /^(INSERT INTO|UPDATE) (invoices|reseller)/.test(line));

  test('inserts nothing if main may have the payment, or lacks the subscriber', async () => {
    const requests = [{ id: 'k', fingerprint: 'f', reply: '{}', expires_at: list.made_at }, null];
    expect(await statementOf([rowOf('invoices', INVOICE, { requests })])).toBe(
      `INSERT INTO invoices ("id", "subscriber_id", "amount_minor") OVERRIDING SYSTEM VALUE SELECT '7', '1', '5' ` +
        `WHERE EXISTS (SELECT FROM subscribers WHERE "id" = '1') ` +
        `AND NOT EXISTS (SELECT FROM public.idempotency_keys WHERE id IN ('k')) ` +
        `AND NOT EXISTS (SELECT FROM invoices WHERE "subscriber_id" = '1' AND "amount_minor" = '5' ` +
        `AND "issued_at" > '${list.made_at}' AND xmin <> pg_current_xact_id()::xid) ON CONFLICT DO NOTHING;`,
    );
  });

  test.each<[string, RowValues, Partial<StoredRow>, string]>([
    ['a new subscriber by name', { id: '2', username: 'anna', note: 'x' }, {}, ` AND "username"::text = 'anna'`],
    [
      'a new row without a name by all its known values',
      { id: '2', note: 'x', empty: null, password: 'hidden:a' },
      {},
      ` AND "id"::text = '2' AND "note"::text = 'x'`,
    ],
    ['a subscriber from before the fork by the id alone', { id: '2', username: 'anna' }, { act: 'changed' }, ''],
  ])('finds %s', async (_, parent, more, identity) => {
    expect(await statementOf([rowOf('subscribers', parent, more), changed({ subscriber_id: '2' })])).toBe(
      `UPDATE invoices SET "subscriber_id" = '2' WHERE "id" = '7' AND EXISTS (SELECT FROM subscribers WHERE "id" = '2'${identity});`,
    );
  });

  test('checks its subscriber also if the list has none', async () => {
    expect(await statementOf([changed({ subscriber_id: '2' })], [], tables.slice(2))).toContain(
      `FROM subscribers WHERE "id" = '2'`,
    );
  });

  test('checks no subscriber that it does not set', async () => {
    expect(await statementOf([changed({ amount_minor: '6' })])).toBe(
      `UPDATE invoices SET "amount_minor" = '6' WHERE "id" = '7';`,
    );
    expect(await statementOf([changed({ subscriber_id: null })])).toBe(
      `UPDATE invoices SET "subscriber_id" = NULL WHERE "id" = '7';`,
    );
  });

  test('checks a reference of two columns if one changes, and none is empty', async () => {
    const columns: [string, string][] = [
      ['subscriber_id', 'id'],
      ['amount_minor', 'price'],
    ];
    const twoColumns = [
      tableOf('invoices', Object.keys(INVOICE), {
        references: [{ table: 'subscribers', sql_name: 'subscribers', columns }],
      }),
    ];
    expect(await statementOf([changed({ amount_minor: '6' })], [], twoColumns)).toContain(
      `"id" = '1' AND "price" = '6'`,
    );
    expect(await statementOf([changed({ amount_minor: null })], [], twoColumns)).not.toContain('EXISTS');
  });

  test('does not undo what only main has changed', async () => {
    const journalled = changed(
      { amount_minor: '6' },
      { main: { ...INVOICE, subscriber_id: '2' }, earlier: { amount_minor: '5' } },
    );
    expect(await statementOf([journalled])).toBe(`UPDATE invoices SET "amount_minor" = '6' WHERE "id" = '7';`);
  });

  test('checks who its reseller is only if the list has a gap', async () => {
    const gaps = [{ code: 'too_many', sentence: 'Too many.' }];
    const payment = { id: '1', reseller_id: '3', amount_minor: '5' };
    const reseller = { username: 'north', created_at: 'once' };
    const paid = rowOf('reseller_transactions', payment, { reseller });
    expect(await statementOf([paid], gaps)).toContain(
      `EXISTS (SELECT FROM public.users WHERE id = '3' AND created_at = 'once')`,
    );
    expect(await statementOf([paid])).not.toContain('public.users');
    expect(await statementOf([rowOf('reseller_transactions', payment)], gaps)).not.toContain('public.users');
    const corrected: StoredRow = { ...paid, act: 'changed', main: { ...payment, amount_minor: '4' } };
    expect(await statementOf([corrected], gaps)).not.toContain('public.users');
  });
});
