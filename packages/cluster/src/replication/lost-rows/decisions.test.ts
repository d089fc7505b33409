/** What main asks about, and what it leaves alone (docs/failover.md#decisions). `decisions.pg.test.ts` has the usual cases. */
import { describe, expect, test } from 'vitest';
import type { RowValues, StoredRow } from '@proxpanel/contracts/cluster/lost-rows';
import { created } from '../../testing/main-with-lists.ts';
import { ANNA, aSplit, MAINS_ANNA, sold } from '../../testing/split-in-memory.ts';
import { answerDuplicates } from './answer-duplicates.ts';
import { offerRenewals } from './further-renewals.ts';
import { giveUpRows } from './give-up-rows.ts';
import type { Adding } from '../../ports/lost-row-ports.ts';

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

  test('one answer takes no panel account', async () => {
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
  test('for the change that frees its name is asked once that is given up', async () => {
    const renamed = sold({ ...MAINS_ANNA, username: 'omar' }, { act: 'changed', earlier: { username: 'anna' } });
    const split = await aSplit([renamed, sold()], { subscribers: [MAINS_ANNA] });
    expect(await split.addAll({ with_changes: false })).toMatchObject({ questions: [], waiting: 1 });
    await giveUpRows(split.context, split.id, { number: 1 }, 'rania');
    expect(await split.addAll()).toMatchObject({ questions: [{ number: 0 }], waiting: 0 });
  });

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

test('two subscribers who swap their names do not wait for each other', async () => {
  const renamed = (id: string, from: string, username: string) =>
    sold({ id, username }, { act: 'changed', earlier: { username: from } });
  const split = await aSplit([renamed('1', 'anna', 'omar'), renamed('2', 'omar', 'anna')], {
    subscribers: [ANNA, { ...ANNA, id: '2', username: 'omar' }],
  });
  expect(await split.addAll()).toMatchObject({ questions: [{ number: 1 }, { number: 0 }], waiting: 0 });
});

test('Add all repeats no change unless it is asked to', async () => {
  const split = await aSplit([sold({ note: 'x' }, { act: 'changed', earlier: { note: '' } })], { subscribers: [ANNA] });
  await split.addAll({ with_changes: undefined });
  expect(split.world.tables['subscribers']).toEqual([ANNA]);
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

describe('a panel account', () => {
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

describe('several renewals on each server', () => {
  const day = (number: number): string => `2040-01-${String(number)}T00:00:00.000Z`;
  // This service is valid for one day.
  const version = (expiry: number) => ({ ...ANNA, service_id: '1', row_version: '2', expires_at: day(expiry) });
  const edits = { entries: ['e1', 'e2'], entry_columns: [['expires_at'], ['expires_at']] };
  const renewed = (more: Partial<StoredRow>) =>
    sold(version(12), { act: 'changed', earlier: { expires_at: day(10) }, ...more });

  test.each([{}, edits])('are added up on request (%j)', async (more) => {
    const split = await aSplit([renewed(more)], { subscribers: [version(13)] });
    expect(await split.conflicts(0)).toMatchObject([{ renews_to: day(14), renewals: 2, renews_all_to: day(15) }]);
    await split.keep(0, 'renew_all');
    expect(split.world.tables['subscribers']).toMatchObject([{ expires_at: day(15) }]);
  });

  test('are not added up if main has one of them already', async () => {
    const split = await aSplit([renewed(edits)], { subscribers: [version(13)] });
    split.world.origins.set('e1', '1');
    await expect(split.keep(0, 'renew_all')).rejects.toMatchObject({ code: 'INVALID_REQUEST' });
  });

  test('raise the row’s version also if main’s values stay, so that no open form saves over them', async () => {
    const split = await aSplit([renewed({})], { subscribers: [version(13)] });
    await split.keep(0, 'main');
    expect(split.world.tables['subscribers']).toMatchObject([{ expires_at: day(13), row_version: '3' }]);
  });
});

describe('a payment from a list with a gap', () => {
  const gaps = [{ code: 'too_many', sentence: 'Too many.' }];
  const reseller = { username: 'north', created_at: 'old' };
  const paid = (more: Partial<StoredRow>) =>
    created('reseller_transactions', { id: '1', reseller_id: '3', amount_minor: '5' }, more);
  const south = { id: '3', username: 'south', role: 'reseller', created_at: 'main' };

  test('keeps its reseller’s id if the list does not name the reseller', async () => {
    const split = await aSplit([paid({})], { users: [south] }, { gaps });
    await split.add(0);
    expect(split.world.tables['reseller_transactions']).toMatchObject([{ reseller_id: '3' }]);
  });

  test('follows a listed reseller to another name and id', async () => {
    const split = await aSplit(
      [created('users', { ...south, ...reseller }), paid({ reseller })],
      { users: [south] },
      { gaps },
    );
    await split.add(1, { instead: { username: 'north-2' } });
    await split.add(0);
    expect(split.world.tables['reseller_transactions']).toMatchObject([{ reseller_id: '901' }]);
  });
});
