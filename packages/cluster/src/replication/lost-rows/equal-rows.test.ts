/** Which new rows of the two servers are one row (docs/safety.md#duplicates). `decisions.test.ts` compares values and secrets. */
import { describe, expect, test } from 'vitest';
import type { RowValues, StoredRow } from '@proxpanel/contracts/cluster/lost-rows';
import { created } from '../../testing/main-with-lists.ts';
import { ANNA, aSplit, MAINS_ANNA, sold } from '../../testing/split-in-memory.ts';
import { answerDuplicates } from './answer-duplicates.ts';
import { withSameSale } from './equal-rows.ts';
import { giveUpRows } from './give-up-rows.ts';
import { BATCH_ROWS, type RowTask } from './row-task.ts';

const sale = (from: string, until: string, service: string | null = '1'): RowValues => ({
  service_id: service,
  created_at: `2040-${from}:00.000Z`,
  expires_at: `2040-${until}:00.000Z`,
});
const JANUARY = sale('01-31T10:00', '02-10T10:00');

describe('two sales of one name', () => {
  const adding = {
    renewedExpiry: async (_: string, fromMs: number) => {
      const date = new Date(fromMs);
      return new Date(date.setUTCMonth(date.getUTCMonth() + 1)).toISOString();
    },
  };
  const month = sale('01-20T10:00', '02-20T10:00');

  test.each<[string, RowValues, RowValues, boolean]>([
    ['last equally long', JANUARY, sale('02-01T10:00', '02-11T10:00'), true],
    ['differ by 15 minutes', JANUARY, sale('02-01T10:00', '02-11T10:15'), true],
    ['differ by 16 minutes', JANUARY, sale('02-01T10:00', '02-11T10:16'), false],
    ['last one month each', month, sale('02-01T10:00', '03-01T10:00'), true],
    ['last one month, and two on main', month, sale('02-01T10:00', '04-01T10:00'), false],
    ['last ten days, and one month on main', JANUARY, sale('02-01T10:00', '03-01T10:00'), false],
    ['are of two services', JANUARY, sale('02-01T10:00', '02-11T10:00', '2'), false],
    ['have no service', { ...JANUARY, service_id: null }, sale('02-01T10:00', '02-11T10:00', null), false],
    ['have no known time', { ...month, created_at: null }, { ...JANUARY, created_at: null }, false],
  ])('%s', async (_, old, main, isSame) => {
    const { expires_at: expiry } = await withSameSale({ adding } as unknown as RowTask, old, main);
    expect(expiry).toBe((isSame ? main : old)['expires_at']);
  });

  test('keep main’s expiry, and get the old main’s later note', async () => {
    const mains = { ...MAINS_ANNA, ...sale('02-01T10:00', '02-11T10:00') };
    const split = await aSplit([sold({ ...JANUARY, note: 'later' }, { earlier: { note: '' } })], {
      subscribers: [mains],
    });
    split.world.secrets.set('subscribers 5', { password_sealed: 'secret' });
    expect(await split.addAll()).toMatchObject({ duplicates: [{ number: 0, name: 'anna', main_id: '5' }] });
    await split.add(0, { if_duplicate: 'already_there' });
    expect(split.world.tables['subscribers']).toMatchObject([{ note: 'later', expires_at: mains['expires_at'] }]);
  });

  test('get the old main’s later renewal without a question', async () => {
    const renewed = sold(
      { ...JANUARY, expires_at: '2040-02-20T10:00:00.000Z' },
      { earlier: { expires_at: '2040-02-10T10:00:00.000Z' } },
    );
    const split = await aSplit([renewed], { subscribers: [{ ...MAINS_ANNA, ...sale('02-01T10:00', '02-11T10:00') }] });
    await split.add(0, { if_duplicate: 'already_there' });
    expect(split.world.tables['subscribers']).toMatchObject([{ expires_at: '2040-02-20T10:00:00.000Z' }]);
  });
});

test.each<[string, StoredRow, object]>([
  ['is found with the journal', sold(), { added: {}, skipped: [{ reason: { code: 'SUSPECTED_DUPLICATE' } }] }],
  ['is not found without it', created('subscribers', ANNA), { added: { subscribers: 1 }, without_secret: 1 }],
])('an equal row that main has renamed %s', async (_, row, result) => {
  const split = await aSplit([row], { subscribers: [{ ...MAINS_ANNA, username: 'anna.k' }] });
  split.world.firstValues.set('subscribers 5', { username: 'anna' });
  split.world.secrets.set('subscribers 5', { password_sealed: 'secret' });
  expect(await split.addAll()).toMatchObject(result);
});

test('a row is not equal if only one of two secrets is the same', async () => {
  const row = sold({ coa_password: 'hidden:c' }, { sealed: { password_sealed: 'secret', coa_password: 'one' } });
  const split = await aSplit([row], { subscribers: [{ ...MAINS_ANNA, coa_password: 'hidden:d' }] });
  split.world.secrets.set('subscribers 5', { password_sealed: 'secret', coa_password: 'other' });
  expect(await split.addAll()).toMatchObject({ duplicates: [], questions: [{ number: 0 }] });
});

test.each(['anna', 'anna.k'])('main’s row "%s" stands for one of two sales of its first name', async (username) => {
  const first = sold({ username: 'anna.old' }, { earlier: { username: 'anna' } });
  const split = await aSplit([first, sold({ id: '2' })], { subscribers: [{ ...MAINS_ANNA, username }] });
  split.world.firstValues.set('subscribers 5', { username: 'anna' });
  split.world.secrets.set('subscribers 5', { password_sealed: 'secret' });
  await split.add(0, { if_duplicate: 'already_there' });
  await expect(split.add(1, { if_duplicate: 'already_there' })).rejects.toMatchObject({ code: 'NOT_AVAILABLE' });
});

test('main’s row does not stand for one sale by its first name, and for another by its present one', async () => {
  const split = await aSplit([sold(), sold({ id: '2', username: 'omar' })], {
    subscribers: [{ ...MAINS_ANNA, username: 'omar' }],
  });
  split.world.firstValues.set('subscribers 5', { username: 'anna' });
  split.world.secrets.set('subscribers 5', { password_sealed: 'secret' });
  await split.add(1, { if_duplicate: 'already_there' });
  await expect(split.add(0, { if_duplicate: 'already_there' })).rejects.toMatchObject({ code: 'NOT_AVAILABLE' });
});

test('a rule is the same as main’s rule of that name only in the same service', async () => {
  const rule = (id: string, service: string) => ({ id, service_id: service, name: 'night' });
  const split = await aSplit([created('bandwidth_rules', rule('1', '2'))], {
    bandwidth_rules: [rule('5', '1'), rule('6', '2')],
  });
  split.world.tableParts['bandwidth_rules'] = { uniques: [['service_id', 'name']] };
  expect(await split.addAll()).toMatchObject({ duplicates: [{ main_id: '6' }] });
  await expect(split.add(0, { if_duplicate: 'add' })).rejects.toMatchObject({ code: 'DUPLICATE' });
});

test.each([
  ['notification_channels', false, { conflicts: [{ old: { url: 'old' }, main: { url: 'main' } }] }],
  ['sign_ins', false, null],
  ['invoices', true, null],
])('whether the same id in %s may be the same row', async (table, isCounted, same) => {
  const row = { id: '1', url: 'old', subscriber_id: null, subscriber_name: null, amount_minor: null };
  const split = await aSplit([created(table, row)], { [table]: [{ ...row, url: 'main' }] });
  const plain = { is_generated: false, may_be_secret: false, is_required: false };
  const columns = Object.keys(row).map((name) => ({
    ...plain,
    name,
    is_key: name === 'id',
    is_counted: name === 'id' && isCounted,
  }));
  split.world.tableParts[table] = { columns };
  expect(await split.options(0)).toMatchObject({ same, main: same && { url: 'main' } });
  await expect(split.add(0, { if_duplicate: 'already_there' })).rejects.toMatchObject({
    code: same ? 'ROW_CHANGED' : 'NOT_AVAILABLE',
  });
});

describe('a row that main has under the same id, with the same values', () => {
  test('gets the password that the SQL file lacked', async () => {
    const split = await aSplit([sold()], { subscribers: [{ ...ANNA, password_sealed: null }] });
    expect(await split.add(0)).toMatchObject({ missing_secrets: [], new_key: null });
    expect(split.world.tables['subscribers']).toEqual([{ ...ANNA, password_sealed: 'secret' }]);
  });

  test('keeps main’s newer password', async () => {
    const mains = { ...ANNA, password_sealed: 'hidden:newer' };
    const split = await aSplit([sold()], { subscribers: [mains] });
    await split.add(0);
    expect(split.world.tables['subscribers']).toEqual([mains]);
  });

  test.each([
    ['the same secret', 'hidden:b', 'secret', 1],
    ['no secret', null, null, 1],
    ['another secret', 'hidden:b', 'other', 2],
  ])('and has no time of creation: main’s has %s', async (_, code, secret, count) => {
    const row = created('targets', { id: '1', password: 'hidden:a' }, { sealed: { password: 'secret' } });
    const split = await aSplit([row], { targets: [{ id: '1', password: code }] });
    split.world.secrets.set('targets 1', { password: secret });
    await split.add(0);
    expect(split.world.tables['targets']).toHaveLength(count);
  });
});

describe('one answer for many payments', () => {
  const payment = (id: number, amount: number, at = '2040-01-01T10:00:00.000Z') => ({
    ...{ id: String(id), reseller_id: '3', amount_minor: String(amount), at },
  });

  /** The old main's payment `n` has the id and amount `n`. Main's have the ids from 2 on. */
  async function aSplitWithPayments(count: number) {
    const amounts = Array.from({ length: count }, (_, index) => index + 1);
    const split = await aSplit(
      amounts.map((amount) => created('reseller_transactions', payment(amount, amount))),
      {
        reseller_transactions: amounts.map((amount) => payment(amount + 1, amount, '2040-01-01T11:00:00.000Z')),
        users: [{ id: '3', username: 'north' }],
      },
    );
    const answer = (choice: 'add' | 'already_there', numbers: number[]) => {
      const rows = numbers.map((number) => ({ number, main_id: String(count - number + 1) }));
      return answerDuplicates(split.context, split.id, { if_duplicate: choice, rows }, 'rania');
    };
    return { ...split, answer };
  }

  test('shows the reseller, the amount and both times', async () => {
    const split = await aSplitWithPayments(1);
    const money = {
      amount_minor: 1,
      old_id: '1',
      old_at: '2040-01-01T10:00:00.000Z',
      main_at: '2040-01-01T11:00:00.000Z',
    };
    expect((await split.addAll()).duplicates).toEqual([
      { number: 0, table: 'reseller_transactions', name: 'north', main_id: '2', money },
    ]);
  });

  test('settles only the named rows that are not given up', async () => {
    const split = await aSplitWithPayments(4);
    await giveUpRows(split.context, split.id, { number: 2 }, 'rania');
    expect(await split.answer('already_there', [0, 2, 3])).toMatchObject({ changed: {}, skipped: [] });
    expect(split.world.added).toMatchObject([
      { number: 3, was_there: true },
      { number: 0, was_there: true },
    ]);
  });

  test('adds each row once, oldest first, also in several batches', async () => {
    const count = BATCH_ROWS + 1;
    const split = await aSplitWithPayments(count);
    const numbers = Array.from({ length: count }, (_, index) => index);
    expect(await split.answer('add', numbers)).toMatchObject({
      added: { reseller_transactions: count },
      renumbered: count - 1,
    });
    expect(split.world.added.map(({ number }) => number)).toEqual(numbers.toReversed());
  });

  test('changes nothing if it names a row that the list lacks', async () => {
    const split = await aSplitWithPayments(2);
    await expect(split.answer('add', [0, 2])).rejects.toMatchObject({ code: 'NOT_FOUND' });
    expect(split.world.added).toEqual([]);
  });
});

test('one answer takes no changed row', async () => {
  const split = await aSplit(
    [sold({ note: 'x' }, { act: 'changed', main: ANNA }), sold({ id: '2', username: 'omar' })],
    {},
  );
  const rows = [0, 1].map((number) => ({ number, main_id: '1' }));
  await expect(answerDuplicates(split.context, split.id, { if_duplicate: 'add', rows }, 'rania')).rejects.toMatchObject(
    { code: 'NOT_FOUND' },
  );
});
