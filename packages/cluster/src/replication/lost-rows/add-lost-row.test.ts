/** Main, whose tables are in memory, takes rows of a list (docs/failover.md#add-a-row-to-main). */
import { Readable } from 'node:stream';
import type { AddedRow, LostRow, LostRowList, RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import { expect, test } from 'vitest';
import type { RowAuditEntry, Adding, MainsColumn, MainsTable } from '../../ports/lost-row-ports.ts';
import type { ReplicationContext } from '../context.ts';
import { addAllRows } from './add-all-rows.ts';
import { addLostRow } from './add-lost-row.ts';
import { readAddedRows } from './read-added-rows.ts';

const AT = '2026-01-01T00:00:00.000Z';
const column = (name: string, more: Partial<MainsColumn> = {}): MainsColumn => ({
  name,
  is_key: false,
  is_counted: false,
  is_generated: false,
  may_be_secret: false,
  is_required: false,
  ...more,
});
const id = column('id', { is_key: true, is_counted: true });
const refersTo = (table: string, own: string) => [{ table, columns: [[own, 'id'] as const] }];
const tables: Readonly<Record<string, Pick<MainsTable, 'columns' | 'references'>>> = {
  people: {
    columns: [
      ...[id, column('name'), column('lower', { is_generated: true }), column('open_sessions'), column('boss_id')],
      ...[column('token', { may_be_secret: true }), column('hash', { may_be_secret: true, is_required: true })],
    ],
    references: refersTo('people', 'boss_id'),
  },
  bills: { columns: [id, column('person_id'), column('sum')], references: refersTo('people', 'person_id') },
  words: { columns: [column('place', { is_counted: true }), column('word', { is_key: true })], references: [] },
  pairs: {
    columns: [id, column('a'), column('b')],
    references: [
      {
        table: 'people',
        columns: [
          ['a', 'id'],
          ['b', 'name'],
        ],
      },
    ],
  },
  invoices: { columns: [id, column('sum')], references: [] },
  notes: { columns: [column('note')], references: [] },
  tokens: {
    columns: [column('id', { is_key: true }), column('token', { is_key: true, may_be_secret: true })],
    references: [],
  },
};

const rowOf = (table: string, old: RowValues | null, main: RowValues | null, more: Partial<LostRow> = {}): LostRow => ({
  table,
  act: old === null ? 'deleted' : main === null ? 'created' : 'changed',
  at: null,
  by: null,
  old,
  main,
  is_changed_on_main: false,
  ...more,
});

/** @param stored the rows of main, by table. */
function aMain(listed: LostRow[], stored: Record<string, RowValues[]> = {}, head: Partial<LostRowList> = {}) {
  const [writes, deeds] = [[] as unknown[], [] as RowAuditEntry[]];
  const added = new Map<number, AddedRow>();
  const write = (...what: unknown[]) => Promise.resolve(void writes.push(what));
  const tableOf = (name: string): MainsTable | null => {
    const fits = (key: RowValues) => (row: RowValues) => Object.keys(key).every((each) => row[each] === key[each]);
    const found = tables[name];
    if (found === undefined) return null;
    return {
      ...found,
      lock: (key) => Promise.resolve(stored[name]?.find(fits(key)) ?? null),
      uniques: [],
      checkRemoval: async () => undefined,
      asCreated: async () => null,
      renamedSince: async () => new Map(),
      sameSecrets: async () => [],
      createdSince: () => Promise.resolve([]),
      check: () => Promise.resolve(),
      nextNumber: (counted) => Promise.resolve(`next ${counted}`),
      insert: (values) => write('insert', values),
      update: (key, values) => write('update', key, values),
      remove: (key) => write('remove', key),
    };
  };
  const adding: Omit<Adding, 'accounts'> = {
    table: (name) => Promise.resolve(tableOf(name)),
    readAhead: async () => undefined,
    added: (number) => Promise.resolve(added.get(number) ?? null),
    record: (row, deed) => Promise.resolve(void [added.set(row.number, row), deeds.push(deed)]),
    giveUp: () => write('give up'),
    lockKeys: () => Promise.resolve([]),
    storeKey: (key) => write('key', key),
    findOrigins: async () => new Map(),
    noteOrigins: async () => undefined,
    reattachInvoices: async () => undefined,
    renewedExpiry: async () => null,
    countSessions: (name) => write('count', name),
    bindSession: (id) => write('bind', id),
    findMovedSession: async () => null,
  };
  const gate = { writesAllowed: true };
  const context = {
    roles: { view: () => gate },
    nodeFile: { get: () => ({ membership: { is_active: true } }) },
    seal: { prove: (_: string, text: string) => text },
    clock: { nowMs: () => Date.parse(AT), timeout: () => new AbortController().signal },
    random: { uuid: () => 'a3f0c1de-0000-4000-8000-000000000009' },
    lostRowFiles: {
      list: () => [{ id: 'list', tables: listed.map(({ table }) => ({ name: table, columns: [] })), ...head }],
      rows: () => listed.map((row) => [row]),
    },
    addedRows: {
      change: (_: string, work: (own: typeof adding) => unknown) => work(adding),
      list: () => Readable.from([]),
      givenUp: () => Promise.resolve(new Set()),
    },
  } as unknown as ReplicationContext;
  const add = (number = 0, withNewKey = false) =>
    addLostRow(context, 'list', { number, with_new_key: withNewKey }, 'rania');
  return { add, writes, deeds, gate, context };
}

const anna = { id: '7', name: 'anna' };
const other = { id: '7', name: 'omar' };

test('a created row keeps its key, gets no code as its secret, and is added only once', async () => {
  const all = { ...anna, name: 'hidden:a note', lower: 'x', open_sessions: '2', token: 'hidden:a', hash: 'hidden:b' };
  const { add, writes, deeds } = aMain([rowOf('people', all, null)]);
  const added = { number: 0, at: AT, by: 'rania', new_key: null, missing_secrets: ['token', 'hash'] };
  expect([await add(0, true), await add()]).toEqual([added, added]);
  const values = { id: '7', name: 'hidden:a note' };
  expect(writes).toEqual([['insert', { ...values, token: null, hash: '-4000-8000-000000000009' }]]);
  expect(deeds).toEqual([{ act: 'created', row: 'people 7', changes: values }]);
});

test('a row whose number main has given away gets a new one, but only if the admin agrees', async () => {
  const { add, writes, deeds } = aMain([rowOf('people', anna, other, { act: 'created' })], { people: [other] });
  await expect(add()).rejects.toMatchObject({ code: 'CONFIRMATION_NEEDED', details: { field: 'with_new_key' } });
  expect(await add(0, true)).toMatchObject({ new_key: { id: 'next id' } });
  expect(writes).toEqual([['insert', { ...anna, id: 'next id' }]]);
  expect(deeds[0]?.row).toBe('people next id');
});

test('a bill never goes to the other person who has its person’s number on main', async () => {
  const bill = { id: '1', person_id: '7', sum: '5' };
  const { add, writes } = aMain(
    [
      ...[rowOf('bills', bill, null), rowOf('bills', { ...bill, id: '7' }, { ...bill, id: '7', person_id: '3' })],
      rowOf('people', anna, null),
    ],
    { people: [other], bills: [{ ...bill, id: '7', person_id: '3' }] },
  );
  for (const number of [0, 1]) await expect(add(number)).rejects.toThrow(/new row of "people".*Add that row first/);
  await add(2, true);
  await add(0);
  await add(1);
  expect(writes.slice(1)).toEqual([
    ['insert', { ...bill, person_id: 'next id' }],
    ['update', { id: '7' }, { person_id: 'next id' }],
  ]);
});

test('a reference stays if its row has kept its key, is older than the fork, is the row itself, or is not changed', async () => {
  const [boss, bill] = [
    { ...anna, boss_id: '7' },
    { id: '1', person_id: '7', sum: '5' },
  ];
  const { add, writes } = aMain(
    [
      ...[rowOf('people', boss, null), rowOf('bills', bill, null), rowOf('bills', { ...bill, person_id: '3' }, null)],
      ...[
        rowOf('bills', { ...bill, id: '2' }, { ...bill, id: '2', sum: '4' }),
        rowOf('people', { id: '3' }, { id: '3' }),
      ],
      ...[
        rowOf('bills', { ...bill, person_id: null }, null),
        rowOf('people', { id: null }, null),
        rowOf('people', null, anna),
      ],
    ],
    { bills: [{ ...bill, id: '2', sum: '4' }] },
  );
  for (const number of [3, 2, 5, 0, 1]) await add(number);
  expect(writes).toEqual([
    ['update', { id: '2' }, { sum: '5' }],
    ...[{ ...bill, person_id: '3' }, { ...bill, person_id: null }, boss, bill].map((values) => ['insert', values]),
  ]);
});

test('a reference of two columns counts if one of them changes, and means the row that has both values', async () => {
  const pair = { id: '1', a: '7', b: 'omar' };
  const listed = ['anna', 'lina'].map((b) => rowOf('pairs', { ...pair, b }, pair));
  const { add } = aMain([...listed, rowOf('people', anna, null)], { pairs: [pair] });
  await expect(add(0)).rejects.toThrow('Add that row first');
  await expect(add(1)).resolves.toMatchObject({ number: 1 });
});

test('a change sets only what differs, and no session or new code of a secret on main is in its way', async () => {
  const main = { ...other, boss_id: null, open_sessions: '0', token: 'hidden:a', hash: 'hidden:b' };
  const old = { ...main, name: 'anna', open_sessions: '1', token: null, hash: 'hidden:c' };
  const now = { ...main, open_sessions: '5', token: 'hidden:', hash: 'hidden:' };
  const { add, writes, deeds } = aMain([rowOf('people', old, main), rowOf('people', { ...main, name: 'x' }, main)], {
    people: [now],
  });
  expect(await add()).toMatchObject({ new_key: null, missing_secrets: ['hash'] });
  expect(writes).toEqual([['update', { id: '7' }, { name: 'anna', token: null }]]);
  expect(deeds).toEqual([{ act: 'changed', row: 'people 7', changes: { name: ['omar', 'anna'], token: 'changed' } }]);
  expect(await add(1)).toMatchObject({ missing_secrets: [] });
});

test('a deleted row leaves main, and a created row needs no key', async () => {
  const { add, writes, deeds } = aMain([rowOf('people', null, anna), rowOf('notes', { note: 'a' }, null)], {
    people: [anna],
    notes: [{ note: 'a' }],
  });
  await add(0);
  await add(1);
  expect(writes).toEqual([
    ['remove', { id: '7' }],
    ['insert', { note: 'a' }],
  ]);
  expect(deeds.map(({ row }) => row)).toEqual(['people 7', 'notes']);
});

test.each([
  ['created', rowOf('people', { ...anna, hash: 'hidden:a' }, null), [anna], ['hash']],
  ['changed', rowOf('people', anna, other, { is_changed_on_main: true }), [anna], []],
  ['counted', rowOf('people', { ...anna, open_sessions: '1' }, { ...anna, open_sessions: '0' }), [anna], []],
  ['deleted', rowOf('people', null, anna), [], []],
])('a %s row that is on main already as it should be is only noted', async (_, row, people, secrets) => {
  const { add, writes, deeds } = aMain([row], { people });
  expect(await add()).toMatchObject({ new_key: null, missing_secrets: secrets });
  expect([writes, deeds.length]).toEqual([[], 1]);
});

const third = { id: '7', name: 'lina' };
const both = { is_changed_on_main: true };
const withHash = (hash: string) => ({ ...anna, hash });
test.each([
  ['ROW_CHANGED', /Changed differently/, [rowOf('people', anna, other)], [third]],
  ['ROW_CHANGED', /Changed differently/, [rowOf('people', anna, other, both)], [other]],
  ['ROW_CHANGED', /Deleted on the old main/, [rowOf('people', null, other)], [third]],
  ['ROW_CHANGED', /Changed differently/, [rowOf('people', anna, null, { ...both, act: 'changed' })], [third]],
  ['ROW_CHANGED', /deleted on main/, [rowOf('people', anna, other)], []],
  ['ROW_CHANGED', /change it by hand/, [rowOf('people', { ...anna, created_at: 'later' }, other, both)], [other]],
  ['NOT_AVAILABLE', /Only a secret/, [rowOf('people', withHash('hidden:a'), withHash('hidden:b'))], [anna]],
  ['NOT_AVAILABLE', /created this row again/, [rowOf('people', null, other), rowOf('people', anna, other)], [other]],
  ['NOT_AVAILABLE', /has no key/, [rowOf('notes', { note: 'a' }, { note: 'b' })], []],
  ['NOT_AVAILABLE', /has no key/, [rowOf('tokens', null, { id: '1', token: 'hidden:a' })], []],
  ['NOT_AVAILABLE', /has no key/, [rowOf('people', null, { name: 'anna' })], [anna]],
  ['NOT_AVAILABLE', /has no key/, [rowOf('people', null, null)], [anna]],
  ['NOT_AVAILABLE', /counts these rows/, [rowOf('fup_counters', anna, null)], []],
  ['NOT_AVAILABLE', /cannot change the table "x; DROP"/, [rowOf('x; DROP', anna, null)], []],
  ['DUPLICATE', /same key/, [rowOf('words', { place: '1', word: 'a' }, null)], []],
  ['NOT_FOUND', /no such row/, [], []],
])('nothing is changed: %s, %s (%#)', async (code, sentence, listed, people) => {
  const { add, writes, deeds } = aMain(listed, { people, words: [{ place: '2', word: 'a' }] });
  await expect(add(0, true)).rejects.toMatchObject({ code, message: expect.stringMatching(sentence) as unknown });
  expect([writes, deeds]).toEqual([[], []]);
});

test('a row arrives as a whole or not at all', async () => {
  const headWith = (...names: string[]) =>
    ({
      tables: [
        { name: 'bills', columns: [column('sum')] },
        { name: 'people', columns: names.map((name) => column(name)) },
      ],
    }) as unknown as LostRowList;
  const listed = [rowOf('people', { ...anna, age: '3' }, null)];
  await expect(aMain(listed, {}, headWith('id', 'boss_id')).add()).rejects.toThrow('"boss_id" was too long');
  await expect(aMain(listed, {}, headWith('id', 'age')).add()).rejects.toThrow('has no column "age"');
  await expect(aMain([rowOf('people', null, anna)], {}, headWith('id')).add()).resolves.toMatchObject({ number: 0 });
  await expect(aMain(listed, {}, headWith('id', 'name')).add()).resolves.toMatchObject({ number: 0 });
});

test('a main that has shut its writes takes no row', async () => {
  const { add, writes, gate } = aMain([rowOf('people', anna, null)]);
  gate.writesAllowed = false;
  await expect(add()).rejects.toMatchObject({ code: 'READ_ONLY' });
  expect(writes).toEqual([]);
});

test('a changed password is copied, unless main may have a newer one', async () => {
  const row = { ...rowOf('people', withHash('hidden:new'), withHash('hidden:old')), sealed: { hash: 'sealed' } };
  const { add, writes, deeds } = aMain([row], { people: [withHash('hidden:old')] });
  expect(await add()).toMatchObject({ missing_secrets: [] });
  expect([writes, deeds[0]?.changes]).toEqual([[['update', { id: '7' }, { hash: 'sealed' }]], { hash: 'changed' }]);
  await expect(aMain([row], { people: [withHash('hidden:newer')] }).add()).rejects.toThrow(/Only a secret/);
});

/** Main has given the number 1 to another invoice. */
function withInvoices(count: number) {
  const rows = Array.from({ length: count }, (_, index) =>
    rowOf('invoices', { id: String(count - index), sum: '5' }, null),
  );
  const table = {
    name: 'invoices',
    sql_name: '',
    columns: [id],
    created: count,
    changed: 0,
    deleted: 0,
    newest_at: null,
  };
  const main = aMain(rows, { invoices: [{ id: '1', sum: '9' }] }, { tables: [table] });
  return { ...main, addAll: (after = 0) => addAllRows(main.context, 'list', { preview: false, after }, 'rania') };
}

test('Add all goes on where its time was up, and renumbers only after all free numbers are taken', async () => {
  const { context, addAll, writes } = withInvoices(120);
  context.clock.timeout = () => AbortSignal.abort();
  const counts: number[] = [];
  for (let after: number | null = 0; after !== null;) {
    const result = await addAll(after);
    counts.push(result.added['invoices'] ?? 0);
    after = result.next;
  }
  expect(counts).toEqual([49, 50, 20, 1, 0, 0]);
  expect(writes.at(-1)).toEqual(['insert', { id: 'next id', sum: '5' }]);
});

test('a row that was added from an earlier list of the same divergence is not added again', async () => {
  const { context, add, addAll, writes } = withInvoices(2);
  const lists = context.lostRowFiles.list().flatMap((list) => [list, { ...list, id: 'earlier' }]);
  context.lostRowFiles.list = () => lists;
  context.addedRows.list = () =>
    Readable.from([{ number: 1, at: AT, by: 'rania', new_key: { id: '40' }, missing_secrets: [] }]);
  expect((await readAddedRows(context, 'list')).counts).toEqual({ invoices: 1 });
  await addAll();
  await add(1, true);
  expect(writes).toEqual([['insert', { id: '2', sum: '5' }]]);
});

test('Add all writes nothing on a main that is read-only', async () => {
  const { gate, addAll, writes } = withInvoices(2);
  gate.writesAllowed = false;
  await expect(addAll()).rejects.toMatchObject({ code: 'READ_ONLY' });
  expect(writes).toEqual([]);
});
