import { expect, test } from 'vitest';
import { isTooOldToCopy } from './redis-versions.ts';

test.each([
  ['Redis 7.0.15', 'Redis 8.0.2', true],
  ['Redis 7.0.15', 'Redis 7.2.0', true],
  ['Redis 7.2.11', 'Redis 7.4.0', true],
  ['Redis 6.2.7', 'Redis 7.0.0', true],
  ['Redis 7.0.15', 'Valkey 8.1.1', true],
  ['Valkey 8.1.1', 'Redis 8.0.2', true],
  ['Redis 8.0.2', 'Redis 7.0.15', false],
  ['Redis 7.0.11', 'Redis 7.0.15', false],
  ['Redis 7.4.0', 'Redis 8.0.2', false],
  ['Redis 7.2.0', 'Valkey 8.1.1', false],
  ['Redis 7.0.15', 'Redis 10.0.0', true],
  ['Redis 7.2.0', 'Redis 7.10.0', true],
  ['Redis 7.0.15', 'Another Redis 9.0', false],
  ['Redis unknown', 'Redis 8.0.2', false],
  ['Redis 7.0.15', 'Another 9.0', false],
])('%s is too old to copy %s: %s', (replica, main, expected) => {
  expect(isTooOldToCopy(replica, main)).toBe(expected);
});
