import { expect, test } from 'vitest';
import { createRepeatFinder } from './find-repeats.ts';

const added = (row: number, username: string, address: string | null = null) =>
  ({ row, username, action: 'added', fixed_ip: address }) as const;

test('a repeat names the first row with its name, a similar name, or its address', () => {
  const find = createRepeatFinder();
  expect(find(added(1, 'anna', '10.0.0.1'))).toEqual([]);
  expect(find({ ...added(2, 'Anna'), action: 'updated' })).toEqual([]);
  expect(find(added(3, 'anna'))).toEqual([{ row: 3, field: 'username', value: 'anna', earlier: 1 }]);
  expect(find(added(4, 'Anna', '10.0.0.1'))).toEqual([
    { row: 4, field: 'username', value: 'Anna', earlier: 2 },
    { row: 4, field: 'similar', value: 'anna', earlier: 1 },
    { row: 4, field: 'fixed_ip', value: '10.0.0.1', earlier: 1 },
  ]);
});

test('names that share a bucket are told apart', () => {
  const find = createRepeatFinder();
  const rows = Array.from({ length: 20_000 }, (_, row) => added(row, `user${String(row)}`));
  expect(rows.flatMap(find)).toEqual([]);
  expect(rows.flatMap(find).map(({ earlier }) => earlier)).toEqual(rows.map(({ row }) => row));
});
