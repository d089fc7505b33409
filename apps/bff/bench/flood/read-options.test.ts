import { expect, test } from 'vitest';
import { readOptions } from './read-options.ts';

test('the documented flags are read', () => {
  expect(readOptions('--only sign-ins --room tight --seconds 5 --skip-proof'.split(' '))).toEqual({
    seconds: 5,
    only: ['sign-ins'],
    resources: ['tight'],
    skipsProof: true,
  });
});
