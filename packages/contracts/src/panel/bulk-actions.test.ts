import { expect, test } from 'vitest';
import { parseInput } from '../api/parse-input.ts';
import { bulkActionBodySchema } from './bulk-actions.ts';

test.each([0, 3e9, 1e300, 1.5, '1'])('the check of the ids ends at the first %s', (wrong) => {
  let reads = 0;
  const ids = Object.defineProperty([wrong], 1, { get: () => (reads += 1), enumerable: true });
  expect(() => parseInput(bulkActionBodySchema, { action: 'renew', ids })).toThrow(/ids\.0|No row has such a number/);
  // The count of the body's values reads each one once.
  expect(reads).toBe(1);
});
