import { expect, test } from 'vitest';
import { diskFullInMs } from './wal-fills-disk.ts';

const MINUTE_MS = 60_000;
const history = [
  { lsn: 0n, atMs: 0 },
  { lsn: 90_000_000_000n, atMs: MINUTE_MS },
  { lsn: 90_000_500_000n, atMs: 62 * MINUTE_MS },
  { lsn: 90_001_000_000n, atMs: 70 * MINUTE_MS },
];

test('the writes of the last hour go on as they were until the disk is full', () => {
  // 0.5 MB in 10 minutes; the burst of the first minute is more than an hour ago.
  expect(diskFullInMs(history, 5_000_000, 72 * MINUTE_MS)).toBe(100 * MINUTE_MS);
  // An estimate has whole minutes, and a disk that is almost full still has one.
  expect(diskFullInMs(history, 5_010_000, 72 * MINUTE_MS)).toBe(100 * MINUTE_MS);
  expect(diskFullInMs(history, 1, 72 * MINUTE_MS)).toBe(MINUTE_MS);
});

test('too little is known: no history, no size, a history of seconds, a main that writes nothing', () => {
  expect(diskFullInMs([], 1, 0)).toBeNull();
  expect(diskFullInMs(history, null, 72 * MINUTE_MS)).toBeNull();
  expect(diskFullInMs(history.slice(0, 2), 1, MINUTE_MS - 1)).toBeNull();
  expect(diskFullInMs(history.slice(0, 1), 1, 5 * MINUTE_MS)).toBeNull();
  // The newest writes are more than an hour old.
  expect(diskFullInMs(history.slice(0, 2), 1, 62 * MINUTE_MS)).toBeNull();
});

test('a history of exactly a minute is enough, and writes count for exactly an hour', () => {
  const [first, second] = history;
  expect(first && second && diskFullInMs([first, second], 90_000_000_000, MINUTE_MS)).toBe(MINUTE_MS);
  expect(first && second && diskFullInMs([first, second], 90_000_000_000, 60 * MINUTE_MS)).toBe(60 * MINUTE_MS);
});
