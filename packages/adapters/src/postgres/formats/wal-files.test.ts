import { parseLsn } from '@proxpanel/failover/replication/lsn';
import { expect, test } from 'vitest';
import { partsOfWal, segmentOf } from './wal-files.ts';

test('the name of a file says where it begins', () => {
  expect(segmentOf('0000000200000003', 16 * 1024 ** 2)).toBe(parseLsn('2/3000000'));
});

test('each part of the WAL is read on the timeline on which it was written', () => {
  const forks = [
    { timeline: 1, left_at_lsn: '0/100' },
    { timeline: 2, left_at_lsn: '0/300' },
  ];
  const parts = (from: bigint, to: bigint) => partsOfWal({ timeline: 3, forks }, from, to);
  expect(parts(0x200n, 0x400n)).toEqual([
    { timeline: 2, from: 0x200n, to: 0x300n },
    { timeline: 3, from: 0x300n, to: 0x400n },
  ]);
  expect(parts(0x50n, 0x80n)).toEqual([{ timeline: 1, from: 0x50n, to: 0x80n }]);
  expect(partsOfWal({ timeline: 1, forks: null }, 5n, 9n)).toEqual([{ timeline: 1, from: 5n, to: 9n }]);
});
