import { expect, test } from 'vitest';
import { created } from '../../testing/main-with-lists.ts';
import { ANNA, aSplit, sold } from '../../testing/split-in-memory.ts';
import { readProgress } from './read-added-rows.ts';
import { readOpenRows } from './read-open-rows.ts';

const [BEFORE, AFTER] = [{ expires_at: '2040-01-10T00:00:00.000Z' }, { expires_at: '2040-02-10T00:00:00.000Z' }];
const NONE = { created: 0, changed: 0, deleted: 0, renewed: 0, changed_later: 0, amount_minor: 0 };

test('names each row that an admin would give up, renewals first', async () => {
  const split = await aSplit(
    [
      sold({ username: 'renewed', ...AFTER }, { act: 'changed', main: { ...ANNA, ...BEFORE }, earlier: BEFORE }),
      sold({ username: 'sold and renewed', ...AFTER }, { earlier: BEFORE }),
      sold({}, { act: 'deleted', old: null, main: ANNA, earlier: ANNA }),
      sold({ username: 'sold' }),
      sold({ username: 'added' }),
    ],
    {},
  );
  await split.add(0);
  expect(await readProgress(split.context, split.id)).toEqual({ settled: 1 });
  expect((await readOpenRows(split.context, split.id)).tables).toEqual([
    {
      ...{ ...NONE, name: 'subscribers', created: 2, changed: 1, deleted: 1, renewed: 2, changed_later: 1 },
      rows: [
        { number: 3, act: 'created', name: 'sold and renewed', is_renewed: true },
        { number: 4, act: 'changed', name: 'renewed', is_renewed: true },
        { number: 1, act: 'created', name: 'sold', is_renewed: false },
        { number: 2, act: 'deleted', name: 'anna', is_renewed: false },
      ],
    },
  ]);
});

test('adds up the money of all new rows, and names only 200', async () => {
  const reseller = { username: 'north', created_at: 'once' };
  const paid = created('reseller_transactions', { id: '1', reseller_id: '3', amount_minor: '5' }, { reseller });
  const split = await aSplit([{ ...paid, act: 'changed' }, ...Array.from({ length: 201 }, () => paid)], {});
  const [table] = (await readOpenRows(split.context, split.id)).tables;
  expect(table).toMatchObject({ created: 201, changed: 1, amount_minor: 1005, rows: { length: 200 } });
  expect(table?.rows[0]).toMatchObject({ name: 'north', amount_minor: 5 });
});
