/** What main asks about, and what it leaves alone (docs/failover.md#decisions). `decisions.pg.test.ts` has the usual cases. */
import { hash } from 'node:crypto';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { RowValues, StoredRow } from '@proxpanel/contracts/cluster/lost-rows';
import { aMainWithLists, created } from '../../testing/main-with-lists.ts';
import { addAllRows } from './add-all-rows.ts';
import { addLostRow } from './add-lost-row.ts';
import { answerDuplicates } from './answer-duplicates.ts';
import { offerRenewals } from './further-renewals.ts';
import { giveUpRows } from './give-up-rows.ts';
import { readOptions } from './read-options.ts';
import type { Adding } from '../../ports/lost-row-ports.ts';

/** @param rows oldest first, so the last one has the number 0. */
async function aSplit(rows: StoredRow[], tables: Record<string, RowValues[]>) {
  const main = await aMainWithLists();
  onTestFinished(() => main[Symbol.asyncDispose]());
  const { context, world } = main;
  Object.assign(context, { seal: { prove: (_: string, text: string) => hash('sha256', text) } });
  world.moreColumns['subscribers'] = ['note', 'fixed_ip', 'password_sealed', 'expires_at', 'updated_at'];
  world.moreColumns['users'] = ['role', 'is_active', 'password_hash', 'second_factor', 'sessions_valid_from'];
  Object.assign(world.tables, tables);
  const id = main.receive(rows, { uses_journal: true });
  const all = { preview: false, after: 0, with_changes: true, with_questions: true };
  return {
    ...{ context, world, id },
    add: (number: number, body: object = {}) =>
      addLostRow(context, id, { number, with_new_key: true, ...body }, 'rania'),
    addAll: () => addAllRows(context, id, all, 'rania'),
    options: async (number: number) => (await readOptions(context, id, { number })).options,
  };
}

const ANNA = {
  id: '1',
  username: 'anna',
  created_at: 'old',
  row_version: '0',
  note: '',
  fixed_ip: null,
  expires_at: null,
  updated_at: 'then',
  password_sealed: 'hidden:a',
};
const MAINS_ANNA = { ...ANNA, id: '5', created_at: 'main', password_sealed: 'hidden:b' };
const sold = (values: RowValues = {}, more: Partial<StoredRow> = {}): StoredRow =>
  created('subscribers', { ...ANNA, ...values }, { earlier: {}, sealed: { password_sealed: 'secret' }, ...more });

describe('equal rows', () => {
  test.each<[string, StoredRow, RowValues, string, boolean]>([
    ['the same values', sold(), {}, 'secret', true],
    ['another password', sold(), {}, 'other', false],
    ['a list without the password', sold({}, { sealed: {} }), {}, 'secret', false],
    ['no password on the old main', sold({ password_sealed: null }, { sealed: {} }), {}, 'secret', false],
    ['another note', sold({ note: 'x' }), {}, 'secret', false],
    ['a note that the old main wrote later', sold({ note: 'x' }, { earlier: { note: '' } }), {}, 'secret', true],
    ['a note that main has emptied later', sold(), { note: 'x' }, 'secret', false],
  ])('%s', async (_, row, mainsFirst, mainsSecret, isEqual) => {
    const split = await aSplit([row], { subscribers: [MAINS_ANNA] });
    split.world.firstValues.set('subscribers 5', mainsFirst);
    split.world.secrets.set('subscribers 5', { password_sealed: mainsSecret });
    const { duplicates = [], questions = [], skipped } = await split.addAll();
    expect([duplicates.length, questions.length]).toEqual(isEqual ? [1, 0] : [0, 1]);
    expect(skipped).toMatchObject([{ reason: { code: 'DUPLICATE' } }]);
  });

  test('an answer settles only the pair that the admin has seen', async () => {
    const split = await aSplit([sold()], { subscribers: [MAINS_ANNA] });
    split.world.secrets.set('subscribers 5', { password_sealed: 'secret' });
    const answer = (mainsId: string) =>
      answerDuplicates(
        split.context,
        split.id,
        { if_duplicate: 'already_there', rows: [{ number: 0, main_id: mainsId }] },
        'rania',
      );
    expect(await answer('6')).toMatchObject({ skipped: [{ reason: { code: 'ROW_CHANGED' } }] });
    expect(await answer('5')).toMatchObject({ already_there: { subscribers: 1 }, skipped: [] });
    expect(await answer('5')).not.toHaveProperty('already_there');
  });

  test('one answer takes no staff account', async () => {
    const { context, id } = await aSplit([created('users', { id: '3', username: 'karim' })], {});
    const body = { if_duplicate: 'add' as const, rows: [{ number: 0, main_id: '1' }] };
    await expect(answerDuplicates(context, id, body, 'rania')).rejects.toMatchObject({ code: 'NOT_FOUND' });
  });

  test('a name that was sold again waits for its first holder, who alone is the same', async () => {
    const first = sold({ username: 'anna.old' }, { earlier: { username: 'anna' } });
    const split = await aSplit([first, sold({ id: '2', note: 'next' })], { subscribers: [MAINS_ANNA] });
    split.world.secrets.set('subscribers 5', { password_sealed: 'secret' });
    expect(await split.addAll()).toMatchObject({
      duplicates: [{ number: 1, main_id: '5' }],
      questions: [],
      waiting: 1,
    });
    await split.add(1, { if_duplicate: 'already_there' });
    expect(await split.addAll()).toMatchObject({ added: { subscribers: 1 }, skipped: [] });
    expect(split.world.tables['subscribers']?.map(({ username }) => username)).toEqual(['anna.old', 'anna']);
  });
});

describe('a row that waits', () => {
  test('for the deletion that frees its name is asked once that is given up', async () => {
    const deleted = created('subscribers', {}, { act: 'deleted', old: null, main: MAINS_ANNA, earlier: MAINS_ANNA });
    const split = await aSplit([deleted, sold()], { subscribers: [MAINS_ANNA] });
    split.world.secrets.set('subscribers 5', { password_sealed: 'secret' });
    expect(await split.addAll()).toMatchObject({ duplicates: [], questions: [], waiting: 1 });
    expect(await split.options(0)).toMatchObject({ same: null, add: { obstacle: { code: 'DUPLICATE' } } });
    await giveUpRows(split.context, split.id, { number: 1 }, 'rania');
    expect(await split.addAll()).toMatchObject({ waiting: 0 });
  });

  test('for its subscriber is asked once that one is given up', async () => {
    const invoice = created('invoices', { id: '7', subscriber_id: '1', subscriber_name: 'anna', amount_minor: '5' });
    const split = await aSplit([sold({ note: 'x' }), invoice], { subscribers: [MAINS_ANNA] });
    expect(await split.addAll()).toMatchObject({ questions: [{ number: 1 }], waiting: 1 });
    await giveUpRows(split.context, split.id, { number: 1 }, 'rania');
    expect(await split.addAll()).toMatchObject({ questions: [{ number: 0 }], waiting: 0 });
  });
});

test('a changed row whose new name is taken gets another one, and is never the same', async () => {
  const before = { ...ANNA, username: 'omar' };
  const renamed = sold({}, { act: 'changed', main: before, earlier: { username: 'omar' } });
  const split = await aSplit([renamed], {
    subscribers: [before, MAINS_ANNA, { ...MAINS_ANNA, id: '6', username: 'anna-2' }],
  });
  expect(await split.options(0)).toMatchObject({
    same: null,
    add: { taken: [{ column: 'username', suggestion: 'anna-3' }] },
  });
  await expect(split.add(0, { instead: { note: 'x' } })).rejects.toMatchObject({ code: 'INVALID_REQUEST' });
  await split.add(0, { instead: { username: ' anna-3 ' } });
  expect(split.world.tables['subscribers']?.[0]).toMatchObject({ id: '1', username: 'anna-3' });
});

test('without the journal, two renewals to one date are not taken for one', async () => {
  const renewed = { ...ANNA, expires_at: 'February', updated_at: 'on main' };
  const row = created(
    'subscribers',
    { ...renewed, updated_at: 'on old' },
    { act: 'changed', main: renewed, is_changed_on_main: true },
  );
  const split = await aSplit([row], { subscribers: [renewed] });
  expect(await split.addAll()).toMatchObject({ changed: {}, questions: [{ number: 0 }] });
});

test('a key does not make one invoice of main stand for a second row', async () => {
  const invoice = (id: string) => ({ id, subscriber_id: '1', subscriber_name: 'anna', amount_minor: '5' });
  const key = (id: number) => ({
    id: 'k',
    fingerprint: 'f',
    reply: JSON.stringify({ id }),
    expires_at: `204${String(id)}-01-01T00:00:00.000Z`,
  });
  const rows = [created('invoices', invoice('1')), created('invoices', invoice('2'), { requests: [key(2), null] })];
  const split = await aSplit(rows, { invoices: [invoice('9')] });
  split.world.keys.set('k', key(9));
  await split.add(1, { if_duplicate: 'already_there' });
  expect(await split.options(0)).toMatchObject({ same: null, add: { obstacle: null } });
});

describe('a staff account', () => {
  const account = (username: string): RowValues => ({
    ...{ id: '3', username, role: 'admin', is_active: 'true' },
    ...{ password_hash: 'hidden:a', second_factor: null, sessions_valid_from: 'first' },
  });
  const changed = (main: RowValues, values: RowValues, sealed?: Record<string, string>): StoredRow =>
    created(
      'users',
      { ...main, sessions_valid_from: 'second', ...values },
      { act: 'changed', main, ...(sealed && { sealed }) },
    );

  test.each([
    ['of somebody else', 'karim', ['3', '4'], 'unknown'],
    ['of the admin who adds it', 'rania', ['3', '4'], 'kept'],
    ['of the last admin', 'karim', ['3'], 'kept'],
  ])('whose new password the list lacks, %s', async (_, name, admins, password) => {
    const split = await aSplit([changed(account(name), { password_hash: 'hidden:b' })], { users: [account(name)] });
    split.world.admins = admins;
    expect(await split.options(0)).toMatchObject({ add: { missing_secrets: ['password_hash'] } });
    expect(split.world.endedSessions).toEqual([]);
    expect(await split.add(0)).toMatchObject({ missing_secrets: ['password_hash'] });
    expect(split.world.endedSessions).toEqual([`3 ${password}`]);
  });

  test('that both sides have created does not lock its own admin out', async () => {
    const split = await aSplit([created('users', { ...account('rania'), id: '8', password_hash: 'hidden:b' })], {
      users: [account('rania')],
    });
    const [conflict] = (await split.options(0))?.same?.conflicts ?? [];
    await split.add(0, { if_duplicate: 'already_there', keep: { [conflict?.id ?? '']: 'old' } });
    expect(split.world.endedSessions).toEqual(['3 kept']);
  });

  test('whose password plain SQL has changed on main since the list needs a choice', async () => {
    const row = changed(account('karim'), { password_hash: 'hidden:b' }, { password_hash: 'hash b' });
    const split = await aSplit([row], { users: [{ ...account('karim'), password_hash: 'hidden:c' }] });
    await expect(split.add(0)).rejects.toMatchObject({ code: 'ROW_CHANGED', details: { field: 'keep' } });
  });

  test.each<[string, StoredRow]>([
    ['demoted', changed(account('karim'), { role: 'viewer' })],
    ['deleted', created('users', {}, { act: 'deleted', old: null, main: account('karim') })],
  ])('is not %s if it is the last admin', async (_, row) => {
    const split = await aSplit([row], { users: [account('karim')] });
    split.world.admins = ['3'];
    await expect(split.add(0)).rejects.toMatchObject({ code: 'IN_USE' });
    split.world.admins = ['3', '4'];
    await split.add(0);
    expect(split.world.tables['users']?.filter(({ role }) => role === 'admin')).toEqual([]);
  });
});

describe('two renewals', () => {
  const DAY_MS = 86_400_000;
  const day = (number: number): string => new Date(number * DAY_MS).toISOString();
  const NOW_MS = 50 * DAY_MS;
  const adding: Pick<Adding, 'renewedExpiry'> = {
    renewedExpiry: async (_, fromMs, atMs = NOW_MS) => new Date(Math.max(fromMs, atMs) + 30 * DAY_MS).toISOString(),
  };
  const version = (expiry: number, service = '1') => ({
    service_id: service,
    expires_at: day(expiry),
    updated_at: day(49),
  });

  test.each<[string, number, RowValues, boolean, number | undefined]>([
    ['once on the other side', 60, version(90), true, undefined],
    ['once and a day', 60, version(91), true, undefined],
    ['twice', 60, version(120), true, 210],
    ['twice, after the expiry', 10, version(109), true, 210],
    ['twice, with another service', 60, version(120, '2'), true, undefined],
    ['twice, of which main has one', 60, version(120), false, undefined],
  ])('%s', async (_, before, old, areApart, all) => {
    const versions = { earlier: { expires_at: day(before) }, old, main: version(150) };
    const offers = await offerRenewals(adding as Adding, versions, 'main', areApart);
    expect([offers.renews_to, offers.renews_all_to]).toEqual([day(180), all === undefined ? all : day(all)]);
  });
});
