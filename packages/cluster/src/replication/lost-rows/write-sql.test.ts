/** Tests the SQL for rows of an old main. `lost-rows.pg.test.ts` runs such a file on a real main. */
import type { LostRow, LostRowList, LostTable } from '@proxpanel/contracts/cluster/lost-rows';
import { expect, test } from 'vitest';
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
    lines.indexOf('BEGIN;') + 1,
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
async function fileOf(tables: readonly LostTable[], rows: readonly LostRow[], gaps: LostRowList['gaps'] = []) {
  const rowsIn = async function* ({ name }: LostTable) {
    yield [];
    yield rows.filter((each) => each.table === name);
  };
  let text = '';
  for await (const piece of asSql({ ...list, gaps }, tables, rowsIn)) text += piece;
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
