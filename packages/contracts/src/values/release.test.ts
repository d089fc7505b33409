import { expect, test } from 'vitest';
import { isOlderRelease } from './release.ts';

test.each([
  ['2.2.0', true],
  ['2.2.9+7.5e6f7a8b', true],
  ['1.10.0', true],
  ['2.3.0~950.1a2b3c4d', false],
  ['2.3.0', false],
  ['2.10.0', false],
])('%s is an older release than 2.3.0: %s', (version, expected) => {
  expect(isOlderRelease(version, '2.3.0')).toBe(expected);
});
