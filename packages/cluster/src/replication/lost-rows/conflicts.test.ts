/** Main merges journalled changes with its own (docs/safety.md#conflicts). */
import { hash } from 'node:crypto';
import { expect, onTestFinished, test } from 'vitest';
import type { ConflictChoice, LostRowList, RowValues, StoredRow } from '@proxpanel/contracts/cluster/lost-rows';
import { aMainWithLists, created } from '../../testing/main-with-lists.ts';
import { addAllRows } from './add-all-rows.ts';
import { addLostRow } from './add-lost-row.ts';
import { giveUpRows } from './give-up-rows.ts';
import { asLostRow, createRowCounter } from './lost-row.ts';
import { planMerge } from './plan-merge.ts';
import { readAddedRows } from './read-added-rows.ts';
import { readOptions } from './read-options.ts';
import { requireList } from './read-lost-rows.ts';
import { BATCH_ROWS } from './row-task.ts';
import { pick } from './row-values.ts';
import { settleRepeats } from './settle-repeats.ts';

const day = (number: number): string => `2040-01-${String(number)}T00:00:00.000Z`;
const MORE = {
  note: '',
  service_id: '1',
  reseller_id: '1',
  expires_at: day(10),
  updated_at: 'then',
  password_sealed: 'hidden:a',
};
const ANNA: RowValues = { id: '1', username: 'anna', created_at: 'once', row_version: '3', ...MORE };
const INVOICE = created(
  'invoices',
  { id: '7', subscriber_id: '1', subscriber_name: 'anna', amount_minor: '5' },
  { earlier: {} },
);
const RENEWAL = { expires_at: day(11) };

/** @param values null: she was deleted. */
function changed(values: RowValues | null, more: Partial<StoredRow> = {}): StoredRow {
  const versions =
    values === null
      ? { old: null, earlier: ANNA }
      : { old: { ...ANNA, ...values }, earlier: pick(ANNA, Object.keys(values)) };
  return created('subscribers', ANNA, {
    act: values === null ? 'deleted' : 'changed',
    main: ANNA,
    entries: ['e1'],
    ...versions,
    ...more,
  });
}

/** @param mains what main has changed. null: it has deleted her. */
async function aSplit(rows: StoredRow[], mains: RowValues | null, head: Partial<LostRowList> = {}) {
  const main = await aMainWithLists();
  onTestFinished(() => main[Symbol.asyncDispose]());
  const { context, world } = main;
  Object.assign(context, { seal: { prove: (_: string, text: string) => hash('sha256', text) } });
  world.moreColumns['subscribers'] = Object.keys(MORE);
  world.tables['subscribers'] = mains === null ? [] : [{ ...ANNA, ...mains }];
  const id = main.receive(rows, { uses_journal: true, ...head });
  const number = rows.length - 1;
  const conflicts = async () => (await readOptions(context, id, { number })).conflicts;
  const add = (body: object = {}) => addLostRow(context, id, { number, with_new_key: false, ...body }, 'rania');
  return {
    ...{ ...main, id, conflicts, add },
    anna: () => world.tables['subscribers']?.[0],
    addAll: (list = id) => addAllRows(context, list, { preview: false, after: 0, with_changes: true }, 'rania'),
    keep: async (...choices: ConflictChoice[]) =>
      add({ keep: Object.fromEntries((await conflicts()).map((each, index) => [each.id, choices[index]])) }),
  };
}

test.each([
  ['9', '4'],
  ['4', '9'],
])('merges different fields, and raises row_version above %s and %s', async (own, mains) => {
  const split = await aSplit([changed({ ...RENEWAL, row_version: own, updated_at: 'a' })], {
    note: 'moved',
    row_version: mains,
    updated_at: 'b',
  });
  expect(await split.conflicts()).toEqual([]);
  expect(split.anna()).toMatchObject({ expires_at: day(10) });
  expect(await split.addAll()).toMatchObject({ changed: { subscribers: 1 }, skipped: [] });
  expect(split.anna()).toMatchObject({ ...RENEWAL, note: 'moved', row_version: '10' });
  expect(split.world.audit).toEqual([
    {
      by: 'rania',
      act: 'changed',
      row: 'subscribers 1',
      changes: { expires_at: [day(10), day(11)], done_on: 'Node 1' },
    },
  ]);
});

const DIFFERENT = 'Changed differently on both servers.';
test.each<[RowValues, RowValues | null, string]>([
  [{ note: 'a' }, { note: 'b' }, DIFFERENT],
  // Changed, and undone.
  [{ note: '' }, { note: 'b' }, DIFFERENT],
  [RENEWAL, { service_id: '2' }, DIFFERENT],
  [{ reseller_id: '2' }, RENEWAL, DIFFERENT],
  [RENEWAL, { expires_at: null }, DIFFERENT],
  [RENEWAL, { created_at: 'later', username: 'stranger' }, DIFFERENT],
  [{ password_sealed: 'hidden:b' }, { password_sealed: 'hidden:c' }, DIFFERENT],
  [RENEWAL, RENEWAL, 'Renewed on both servers.'],
  [{ ...RENEWAL, updated_at: 'a' }, { ...RENEWAL, updated_at: 'b' }, 'Renewed on both servers.'],
  [RENEWAL, null, 'Changed on the old main, but deleted on main.'],
])('Add all skips %j against %j', async (own, mains, sentence) => {
  const { addAll, anna } = await aSplit([changed(own)], mains);
  const before = anna();
  expect((await addAll()).skipped).toMatchObject([{ name: 'anna', reason: { code: 'ROW_CHANGED', sentence } }]);
  expect(anna()).toEqual(before);
});

test.each<RowValues>([
  { note: 'by hand' },
  { service_id: '2' },
  { expires_at: '2030-01-01T00:00:00Z' },
  { ...RENEWAL, updated_at: 'a' },
])('settles %j without a write if main has the same', async (values) => {
  const { addAll, anna } = await aSplit([changed(values)], values);
  expect(await addAll()).toMatchObject({ changed: { subscribers: 1 }, skipped: [] });
  expect(anna()).toEqual({ ...ANNA, ...values });
});

test.each([
  ['old', 11, { service_id: '1', expires_at: day(11) }],
  ['main', 11, { service_id: '5', expires_at: day(15) }],
  ['renew', 11, { service_id: '5', expires_at: day(20) }],
  ['renew', 17, { service_id: '1', expires_at: day(18) }],
] as const)('two renewals, choice %s, the old main until day %i', async (choice, until, expected) => {
  const split = await aSplit([changed({ expires_at: day(until), note: 'paid' })], {
    service_id: '5',
    expires_at: day(15),
  });
  expect(await split.conflicts()).toMatchObject([
    { earlier: { expires_at: day(10) }, old: { expires_at: day(until) }, main: { expires_at: day(15) } },
  ]);
  expect(await split.keep(choice)).toMatchObject({ had_conflict: true });
  await split.keep(choice);
  expect(split.anna()).toMatchObject({ ...expected, note: 'paid', row_version: '4' });
  expect(split.world.audit).toMatchObject([{ act: 'resolved', changes: { kept: choice } }]);
});

test('needs a choice for each conflict, and writes a password only in its sealed form', async () => {
  const row = changed({ note: 'a', password_sealed: 'hidden:b' }, { sealed: { password_sealed: 'sealed b' } });
  const { keep, anna, world } = await aSplit([row], { note: 'b', password_sealed: 'hidden:c' });
  await expect(keep('main')).rejects.toMatchObject({ code: 'ROW_CHANGED' });
  await expect(keep('renew', 'old')).rejects.toMatchObject({ code: 'INVALID_REQUEST' });
  await keep('main', 'old');
  expect(anna()).toMatchObject({ note: 'b', password_sealed: 'sealed b' });
  expect(world.audit).toMatchObject([{ changes: { password_sealed: 'changed', kept: 'mixed' } }]);
});

test('names a secret that the list does not have', async () => {
  const { add, anna } = await aSplit([changed({ password_sealed: 'hidden:b' })], {});
  expect(await add()).toMatchObject({ missing_secrets: ['password_sealed'] });
  expect(anna()).toEqual(ANNA);
});

test.each(['c', ''])('refuses a choice after main has changed the value to "%s"', async (note) => {
  const { conflicts, add, anna, world } = await aSplit([changed({ note: 'a' })], { note: 'b' });
  const [seen] = await conflicts();
  world.tables['subscribers'] = [{ ...ANNA, note }];
  await expect(add({ keep: { [seen?.id ?? '']: 'main' } })).rejects.toThrow('changed this row again');
  expect(anna()).toMatchObject({ note });
});

test('Add all deletes nothing; a single deletion ignores bookkeeping', async () => {
  const { addAll, add, anna } = await aSplit([changed(null)], { row_version: '9', updated_at: 'now' });
  await addAll();
  expect(anna()).toBeDefined();
  expect(await add()).not.toHaveProperty('had_conflict');
  expect(anna()).toBeUndefined();
});

test.each([
  [null, RENEWAL, 'main', day(11), []],
  [null, RENEWAL, 'old', undefined, []],
  [RENEWAL, null, 'main', undefined, []],
  [RENEWAL, null, 'old', day(11), ['1']],
] as const)('a deletion against a change: %j, %j, choice %s', async (own, mains, choice, expiry, reattached) => {
  const { add, keep, anna, world, conflicts } = await aSplit([changed(own)], mains);
  await expect(add()).rejects.toMatchObject({ code: 'ROW_CHANGED' });
  expect(await conflicts()).toEqual([
    { id: expect.any(String), earlier: { expires_at: day(10) }, old: own, main: mains },
  ]);
  expect(await keep(choice)).toMatchObject({ had_conflict: true });
  expect([anna()?.['expires_at'], world.reattached]).toEqual([expiry, reattached]);
});

test.each(['kept deleted', 'given up'])('adds an invoice without its subscriber once she is %s', async (how) => {
  const { context, id, addAll, keep, world } = await aSplit([changed(RENEWAL), INVOICE], null);
  world.deletedSubscribers.push('1');
  expect((await addAll()).skipped_count).toBe(2);
  expect((await readAddedRows(context, id)).open_changes).toEqual({ subscribers: 1 });
  await (how === 'given up' ? giveUpRows(context, id, { number: 1 }, 'rania') : keep('main'));
  await addAll();
  expect(world.tables['invoices']).toMatchObject([{ id: '7', subscriber_id: null, subscriber_name: 'anna' }]);
});

test("settles the same entries in another server's list by itself, and dependants follow", async () => {
  const rows = [created('subscribers', ANNA, { earlier: {}, entries: ['e1'] })];
  const { context, addAll, receive, world } = await aSplit(rows, { username: 'stranger' });
  await addAll();
  const second = receive([...rows, INVOICE], { node_id: 3 });
  await settleRepeats(context, requireList(context, second));
  expect((await readAddedRows(context, second)).added).toMatchObject([{ was_there: true, new_key: { id: '901' } }]);
  await addAll(second);
  expect(world.tables).toMatchObject({ subscribers: [{}, {}], invoices: [{ subscriber_id: '901' }] });
});

test('a renewal from two lists is one renewal', async () => {
  const { addAll, receive } = await aSplit([changed(RENEWAL)], {});
  await addAll();
  expect(await addAll(receive([changed(RENEWAL)]))).toMatchObject({ already_there: { subscribers: 1 }, skipped: [] });
});

test.each([
  ['note', 'already_there'],
  ['expires_at', 'already_there'],
  ['expires_at', 'add'],
])('of two edits, main has repeated that of %s: "%s" brings only the other', async (repeated, choice) => {
  const both = { ...RENEWAL, note: 'paid' };
  const columns = [[repeated], Object.keys(both).filter((name) => name !== repeated)];
  const row = changed(both, { entries: ['e1', 'e2'], entry_columns: columns });
  const { add, anna, world, context } = await aSplit([row], pick(both, [repeated]));
  const keyAt = (ms: number) => ({
    id: 'k',
    fingerprint: 'f',
    reply: '{}',
    expires_at: new Date(context.clock.nowMs() + 86_400_000 + ms).toISOString(),
  });
  row.requests = [keyAt(1), null];
  world.keys.set('k', keyAt(2));
  await expect(add()).rejects.toMatchObject({ details: { field: 'if_duplicate' } });
  await add({ if_duplicate: choice });
  expect(anna()).toMatchObject(both);
});

test.each([
  [{ note: 'paid' }, 11, []],
  [{ expires_at: day(12) }, 11, [DIFFERENT]],
  [{ expires_at: day(12) }, 12, ['Renewed on both servers.']],
])('main has the first renewal from another list; then %j, and main until day %i', async (later, until, sentences) => {
  const row = changed(
    { ...RENEWAL, ...later },
    { entries: ['e1', 'e2'], entry_columns: [['expires_at'], Object.keys(later)] },
  );
  const { addAll, world } = await aSplit([row], { expires_at: day(until) });
  world.origins.set('e1', '1');
  expect((await addAll()).skipped.map(({ reason }) => reason.sentence)).toEqual(sentences);
});

test('a sale that was repeated a moment later is no second renewal', async () => {
  const { add } = await aSplit([changed(RENEWAL, { act: 'created' })], {
    id: '40',
    row_version: '0',
    expires_at: '2040-01-10T00:00:05Z',
  });
  await expect(add({ if_duplicate: 'already_there' })).rejects.toThrow(DIFFERENT);
});

test.each([
  ['services', 'expiry_value', 'expiry_unit'],
  ['bandwidth_rules', 'from_time', 'to_time'],
])('in %s, %s and %s conflict together', (table, one, other) => {
  const versions = { earlier: { [one]: 'a' }, old: { [one]: 'b', [other]: 'a' }, main: { [one]: 'a', [other]: 'b' } };
  expect(planMerge(table, versions)).toEqual({ taken: [], conflicts: [{ columns: [one, other] }] });
});

test('a new row from an earlier list gets the changes that a later list has', async () => {
  const { addAll, receive, world } = await aSplit([created('subscribers', ANNA, { earlier: {}, entries: ['e1'] })], {
    username: 'stranger',
  });
  await addAll();
  await addAll(
    receive([changed(RENEWAL, { act: 'created', at: day(10), entries: ['e1', 'e2'] })], { uses_journal: true }),
  );
  expect(world.tables['subscribers']).toMatchObject([{ expires_at: day(10) }, { id: '901', ...RENEWAL }]);
});

test('an invoice that is already there gets its later payment', async () => {
  const paid = { ...INVOICE, old: { ...INVOICE.old, status: 'paid', issued_at: 'a' }, earlier: { status: 'open' } };
  const { add, world } = await aSplit([paid], {});
  world.moreColumns['invoices'] = ['status', 'issued_at'];
  world.tables['invoices'] = [{ ...INVOICE.old, id: '100', status: 'open', issued_at: 'b' }];
  expect(await add({ if_duplicate: 'already_there' })).toMatchObject({ new_key: { id: '100' } });
  expect(world.tables['invoices']).toMatchObject([{ id: '100', status: 'paid', issued_at: 'b' }]);
});

test("a subscriber who was entered on both servers is main's on the admin's word, with her invoices", async () => {
  const { add, addAll, world } = await aSplit([created('subscribers', ANNA, { earlier: {} }), INVOICE], { id: '40' });
  expect(await add({ if_duplicate: 'already_there' })).toMatchObject({ was_there: true, new_key: { id: '40' } });
  await addAll();
  expect(world.tables['invoices']).toMatchObject([{ subscriber_id: '40' }]);
});

test('with a gap, no payment goes to another reseller of the same id', async () => {
  const reseller = { username: 'new shop', created_at: 'a' };
  const payment = created(
    'reseller_transactions',
    { id: '1', reseller_id: '5', amount_minor: '9' },
    { earlier: {}, reseller },
  );
  const { add, world } = await aSplit([payment], {}, { gaps: [{ code: 'start_removed', sentence: '' }] });
  world.tables['users'] = [{ id: '5', username: 'other shop', created_at: 'b', role: 'reseller' }];
  await expect(add()).rejects.toThrow('Main has no reseller "new shop"');
  world.tables['users'].push({ id: '6', username: 'new shop', created_at: 'c', role: 'reseller' });
  await add();
  expect(world.tables['reseller_transactions']).toMatchObject([{ reseller_id: '6' }]);
});

test.each<[RowValues | null, RowValues | null, boolean]>([
  [RENEWAL, RENEWAL, true],
  [{ service_id: '2' }, { service_id: '2' }, true],
  [{ note: 'a' }, {}, true],
  [{ note: 'a', username: 'anna.k' }, { note: 'b' }, true],
  [{ reseller_id: null }, { reseller_id: null }, false],
  [{ note: '' }, { note: 'b' }, true],
  [{ note: '' }, {}, false],
  [{ note: 'a' }, null, true],
  [null, {}, true],
  [{ note: 'a', updated_at: 'a' }, { note: 'a', updated_at: 'b' }, false],
  [{ row_version: '4' }, null, false],
  [null, null, false],
])('%j against %j is listed: %s, and is no gap', (own, mains, isListed) => {
  const found = { ...changed(own), place: null, may_be_new: false };
  const row = asLostRow(found, {
    act: found.act,
    main: mains === null ? null : { ...ANNA, ...mains },
    is_changed_on_main: true,
  });
  const counter = createRowCounter();
  counter.add(found, row);
  expect([row !== null, counter.unknownRows()]).toEqual([isListed, 0]);
});

test.each([
  ['changed', 'note', 'another', 'add', '2'],
  ['changed', 'note', 'another', 'already_there', ''],
  ['created', 'note', 'another', 'already_there', '2'],
  ['changed', 'service_id', 'the same', 'add', '2'],
] as const)(
  'a %s row whose key for %s main has for %s request: "%s"',
  async (act, column, fingerprint, choice, value) => {
    const row = changed(
      { [column]: '2', ...RENEWAL },
      { act, entries: ['e1', 'e2'], entry_columns: [[column], ['expires_at']] },
    );
    const { add, anna, world, context } = await aSplit([row], {});
    const key = {
      id: 'k',
      fingerprint: 'the same',
      reply: '{}',
      expires_at: new Date(context.clock.nowMs()).toISOString(),
    };
    row.requests = [key, null];
    world.keys.set('k', { ...key, fingerprint, expires_at: new Date(context.clock.nowMs() + 1).toISOString() });
    expect(await add({ if_duplicate: choice })).not.toHaveProperty('was_there');
    expect(anna()).toMatchObject({ [column]: value, ...RENEWAL });
  },
);

test.each([
  ['changed', '0', 11, 'old'],
  ['created', '1', 11, 'old'],
  ['changed', '0', 12, 'main'],
] as const)(
  'a %s row without an earlier expiry; main has version %s until day %i: renews %s',
  async (act, version, until, renews) => {
    const row = changed({ expires_at: day(12), note: 'a' }, { act, earlier: { expires_at: null, note: '' } });
    const { context, id } = await aSplit([row], { row_version: version, expires_at: day(until), note: 'b' });
    const { conflicts } = await readOptions(context, id, {
      number: 0,
      if_duplicate: act === 'created' ? 'already_there' : 'add',
    });
    expect(conflicts.map((each) => each.renews)).toEqual([undefined, renews]);
  },
);

test('a deletion that main has made meanwhile needs no choice', async () => {
  const { add } = await aSplit([changed(null)], null);
  expect(await add()).not.toHaveProperty('had_conflict');
});

test('a new row that was added from another list and deleted comes back under that id', async () => {
  const { keep, anna, world } = await aSplit([changed(RENEWAL, { act: 'created', entries: ['e1', 'e2'] })], null);
  world.origins.set('e1', '40');
  expect(await keep('old')).toMatchObject({ new_key: { id: '40' } });
  expect(anna()).toMatchObject({ id: '40', ...RENEWAL });
});

test('a new row is listed if main has another one under its id, although the journal shows no later change', () => {
  const found = { ...created('subscribers', ANNA, { earlier: {} }), place: null, may_be_new: false };
  const version = { act: 'created', main: { ...ANNA, username: 'omar' }, is_changed_on_main: true } as const;
  expect(asLostRow(found, version)).toMatchObject({ old: ANNA });
});

test('a list counts its renewals, and a session that both servers have deleted is no gap', () => {
  const counter = createRowCounter();
  const place = { place: null, may_be_new: false };
  for (const row of [changed(RENEWAL), changed(RENEWAL)]) counter.add({ ...row, ...place }, row);
  counter.add({ ...created('radacct', {}, { act: 'deleted', old: null }), ...place }, null);
  expect(counter.tables([{ name: 'subscribers', sql_name: 'subscribers', columns: [] }])).toMatchObject([
    { renewed: 2 },
  ]);
  expect(counter.unknownRows()).toBe(0);
});

test('main notes by itself only the rows of which it has every entry, also in several batches', async () => {
  const whole = Array.from({ length: BATCH_ROWS + 1 }, () => changed({ note: 'a' }));
  const { context, world, id } = await aSplit([changed({ note: 'b' }, { entries: ['e1', 'e2'] }), ...whole], {});
  world.origins.set('e1', '9');
  await settleRepeats(context, requireList(context, id));
  expect(world.added).toMatchObject(whole.map((_, number) => ({ number, was_there: true, new_key: null })));
});
