/** Without the journal, main repeats a change only if it has not touched the row (docs/safety.md#untouched-rows). */
import { describe, expect, test } from 'vitest';
import type { RowValues, StoredRow } from '@proxpanel/contracts/cluster/lost-rows';
import { created } from '../../testing/main-with-lists.ts';
import { ANNA, aSplit } from '../../testing/split-in-memory.ts';

const changed = (values: RowValues, main: RowValues | null, more: Partial<StoredRow> = {}): StoredRow =>
  created('subscribers', { ...ANNA, ...values }, { act: 'changed', main, ...more });
const deleted = (more: Partial<StoredRow> = {}): StoredRow =>
  created('subscribers', {}, { act: 'deleted', old: null, main: ANNA, ...more });
const touched = { is_changed_on_main: true };
const MAINS = { ...ANNA, note: 'main' };

describe('a row that both servers have changed', () => {
  test.each(['old', 'main'] as const)('gets the version of "%s"', async (choice) => {
    const split = await aSplit([changed({ note: 'old' }, MAINS, touched)], { subscribers: [MAINS] });
    expect(await split.keep(0, choice)).toMatchObject({ had_conflict: true });
    expect(split.world.tables['subscribers']).toMatchObject([{ note: choice }]);
  });

  test.each([
    ['before', changed({ note: 'old' }, MAINS, touched), {}],
    ['after', changed({ note: 'old' }, ANNA), { note: '', expires_at: null }],
  ])(
    'shows both expiries, and earlier values only if known (main’s change is from %s the list)',
    async (_, row, earlier) => {
      const split = await aSplit([row], { subscribers: [MAINS] });
      const [old, main] = ['old', 'main'].map((note) => ({ note, expires_at: null }));
      expect(await split.conflicts(0)).toStrictEqual([{ id: expect.any(String) as string, earlier, old, main }]);
    },
  );

  test('offers no choice if its id may be somebody else’s now', async () => {
    const stranger = { ...MAINS, created_at: 'later' };
    const split = await aSplit([changed({ note: 'old' }, stranger, touched)], { subscribers: [stranger] });
    expect(await split.conflicts(0)).toEqual([]);
    await expect(split.add(0)).rejects.toMatchObject({ code: 'ROW_CHANGED' });
  });

  test('needs no choice if the two versions are equal', async () => {
    const split = await aSplit([changed({ note: 'main' }, ANNA, touched)], { subscribers: [MAINS] });
    expect(await split.addAll()).toMatchObject({ changed: { subscribers: 1 }, skipped: [] });
  });

  test('needs a choice if the list also lacks its new password', async () => {
    const row = changed({ note: 'old', password_sealed: 'hidden:new' }, MAINS, touched);
    const split = await aSplit([row], { subscribers: [MAINS] });
    expect(await split.addAll()).toMatchObject({ changed: {}, questions: [{ number: 0 }] });
  });
});

describe('a changed row that main has deleted', () => {
  test('comes back as a whole if the admin says so', async () => {
    const split = await aSplit([changed({ note: 'old' }, null, touched)], {});
    expect(await split.conflicts(0)).toMatchObject([{ old: { ...ANNA, note: 'old' }, main: null }]);
    await split.keep(0, 'old');
    expect(split.world.tables['subscribers']).toMatchObject([{ id: '1', note: 'old', row_version: '1' }]);
  });

  test('gets no invoices unless it is a subscriber', async () => {
    const split = await aSplit([created('services', { id: '1', name: 'Fast' }, { act: 'changed', ...touched })], {});
    await split.keep(0, 'old');
    expect([split.world.tables['services'], split.world.reattached]).toEqual([[{ id: '1', name: 'Fast' }], []]);
  });

  test('stays deleted if it is a session', async () => {
    const session = {
      radacctid: '3',
      acctuniqueid: 'u',
      username: 'anna',
      nasipaddress: '10.0.0.1',
      acctupdatetime: null,
    };
    const split = await aSplit([created('radacct', session, { act: 'changed', ...touched })], {});
    await expect(split.add(0)).rejects.toThrow('Main has no such row any more.');
  });
});

describe('a deletion', () => {
  test.each([
    ['main had changed the row before the list', deleted({ main: MAINS, ...touched }), MAINS],
    ['the id is somebody else’s now', deleted(), { ...ANNA, created_at: 'later' }],
  ])('is not offered if %s', async (_, row, mains) => {
    const split = await aSplit([row], { subscribers: [mains] });
    await expect(split.keep(0, 'old')).rejects.toThrow('change it by hand');
    expect(split.world.tables['subscribers']).toEqual([mains]);
  });

  test('needs a choice if main has changed the row since the list', async () => {
    const split = await aSplit([deleted()], { subscribers: [MAINS] });
    expect(await split.conflicts(0)).toMatchObject([{ earlier: { note: '' }, old: null, main: { note: 'main' } }]);
    await split.keep(0, 'old');
    expect(split.world.tables['subscribers']).toEqual([]);
  });
});

describe('Add all and an invoice that has lost its subscriber on the old main', () => {
  const INVOICE = { id: '7', subscriber_id: '1', subscriber_name: 'anna', amount_minor: '5' };
  const invoice = (values: RowValues, more: Partial<StoredRow> = {}): StoredRow =>
    created('invoices', { ...INVOICE, ...values }, { act: 'changed', main: INVOICE, ...more });
  const detached = invoice({ subscriber_id: null });
  const other = created('services', {}, { act: 'deleted', old: null, main: { id: '1' } });

  test.each<[string, StoredRow[], string | null]>([
    ['keeps the subscriber while the list has a deletion of one', [other, deleted(), detached], '1'],
    ['detaches it if the list deletes no subscriber', [other, changed({ note: 'old' }, ANNA), detached], null],
    [
      'detaches it if the journal shows a change of its own',
      [deleted(), { ...detached, earlier: { subscriber_id: '1' } }],
      null,
    ],
    ['repeats a move to another subscriber', [deleted(), invoice({ subscriber_id: '2' })], '2'],
  ])('%s', async (_, rows, subscriberId) => {
    const split = await aSplit(rows, { subscribers: [ANNA], invoices: [INVOICE] });
    await split.addAll();
    expect(split.world.tables['invoices']).toMatchObject([{ subscriber_id: subscriberId }]);
  });

  test('settles it once main’s invoice is detached too', async () => {
    const split = await aSplit([deleted(), detached], { invoices: [{ ...INVOICE, subscriber_id: null }] });
    expect(await split.addAll()).toMatchObject({ changed: { invoices: 1 }, skipped: [] });
  });
});
