import { expect, test } from 'vitest';
import { pathState } from './path-state.ts';

test.each([
  [true, true, 'ok'],
  [true, null, 'ok'],
  [null, true, 'ok'],
  [true, false, 'one_way'],
  [false, true, 'one_way'],
  [false, false, 'dead'],
  [false, null, 'dead'],
  [null, false, 'dead'],
  [null, null, 'unknown'],
] as const)('main says %s, the secondary says %s: the path is %s', (main, secondary, state) => {
  expect(pathState(main, secondary, false)).toBe(state);
});

test('only a path that works can be late', () => {
  expect(pathState(true, true, true)).toBe('late');
  expect(pathState(false, null, true)).toBe('dead');
});
