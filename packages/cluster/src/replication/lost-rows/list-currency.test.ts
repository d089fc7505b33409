import { Readable } from 'node:stream';
import { expect, test } from 'vitest';
import type { RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import { aMainWithLists, created } from '../../testing/main-with-lists.ts';
import { addAllRows } from './add-all-rows.ts';
import { giveUpRows } from './give-up-rows.ts';
import { currencyOfList } from './list-currency.ts';
import { requireList, storedRowsOf } from './read-lost-rows.ts';
import { readOpenRows } from './read-open-rows.ts';
import { asSql } from './write-sql.ts';

const PAYMENTS = 'reseller_transactions';
const ALL = { preview: false, after: 0, with_changes: true, with_questions: true };
const paid = (id: number, amount: number, more: RowValues = {}) =>
  created(PAYMENTS, { id: String(id), reseller_id: '3', amount_minor: String(amount), ...more });
const settings = created('panel_settings', { currency: 'USD' }, { act: 'changed', main: { currency: 'LBP' } });

test.each([
  ['main has changed the currency since the fork', [], 'EUR', 'EUR'],
  ['the old main has changed it', [settings], 'EUR', 'USD'],
  ['nobody has changed it', [], null, undefined],
])("a payment in a list of 2.2.0 gets the old main's currency if %s", async (_, more, replaced, currency) => {
  await using main = await aMainWithLists();
  const { context, world } = main;
  world.replacedCurrency = replaced;
  const list = requireList(context, main.receive([...more, paid(1, 40)]));
  const rowsIn = ({ name }: { name: string }) => storedRowsOf(context, list, name);
  const file = await Readable.from(asSql(list, list.tables, rowsIn, await currencyOfList(context, list))).toArray();
  expect(/SELECT '1', '3', '40'(?:, '(\w+)')? WHERE/.exec(file.join(''))?.slice(1)).toEqual([currency]);
  expect((await readOpenRows(context, list.id)).tables[0]?.currency).toBe(currency);
  await addAllRows(context, list.id, ALL, 'rania');
  expect(world.tables[PAYMENTS]?.map((row) => row['currency'])).toEqual([currency]);
});

test('payments in two currencies are summed apart, and keep them when they are added or given up', async () => {
  await using main = await aMainWithLists();
  const { context, world } = main;
  world.moreColumns[PAYMENTS] = ['currency'];
  world.replacedCurrency = 'JOD';
  const [euros, pounds] = [{ currency: 'EUR' }, { currency: 'LBP' }];
  const id = main.receive([paid(1, 40, euros), paid(2, 5, euros), paid(3, 900, pounds)]);
  expect((await readOpenRows(context, id)).tables).toMatchObject([
    { amount_minor: 900, ...pounds, other_sums: [{ amount_minor: 45, ...euros }], rows: [pounds, euros, euros] },
  ]);
  await giveUpRows(context, id, { number: 1 }, 'rania');
  expect(world.audit).toMatchObject([{ changes: { amount_minor: 5, ...euros } }]);
  await addAllRows(context, id, ALL, 'rania');
  expect(world.tables[PAYMENTS]).toMatchObject([euros, pounds]);
});

test('an equal amount with another label may be a duplicate, and the question names both currencies', async () => {
  await using main = await aMainWithLists();
  main.world.moreColumns[PAYMENTS] = ['currency'];
  main.world.tables[PAYMENTS] = [{ id: '8', reseller_id: '3', amount_minor: '40', currency: 'LBP' }];
  const id = main.receive([paid(1, 40, { currency: 'EUR' })]);
  expect((await addAllRows(main.context, id, ALL, 'rania')).duplicates).toMatchObject([
    { money: { amount_minor: 40, old_currency: 'EUR', main_currency: 'LBP' } },
  ]);
});
