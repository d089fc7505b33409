import { expect, test } from 'vitest';
import { areCompatible } from './panel-versions.ts';

test.each([
  ['2.0.0', '2.0.0', true],
  ['2.0.0~950.1a2b3c4d', '2.1.0+7.5e6f7a8b', true],
  ['2.9.0', '20.9.0', false],
  ['1.0.0', '2.0.0', false],
])('%s and %s', (one, other, expected) => {
  expect(areCompatible(one, other)).toBe(expected);
  expect(areCompatible(other, one)).toBe(expected);
});
