/** Tests that the work on a wrong body is bounded. */
import { expect, test } from 'vitest';
import { z } from 'zod';
import { heartbeatUrlBodySchema } from '../cluster/notifications.ts';
import { apiUrlSchema, hostSchema } from '../primitives.ts';
import { parseInput } from './parse-input.ts';

const zeros = (length: number): number[] => Array.from({ length }, () => 0);

test('a list is read only up to its first entry of a wrong type', () => {
  let checked = 0;
  const entry = z.preprocess((value) => ((checked += 1), value), z.string());
  expect(() => parseInput(z.object({ list: z.array(entry) }), { list: ['a', ...zeros(100)] })).toThrow(
    'list.1 must be a string.',
  );
  expect(checked).toBe(2);
});

test('a body has at most 25 000 values, however they are nested', () => {
  expect(parseInput(z.unknown(), zeros(25_000))).toHaveLength(25_000);
  const deep: unknown = JSON.parse('['.repeat(100_000) + ']'.repeat(100_000));
  for (const body of [zeros(25_001), { a: zeros(15_000), b: [{ ...zeros(10_000) }] }, deep])
    expect(() => parseInput(z.unknown(), body)).toThrow('more than 25000 values');
});

// The later checks take quadratic time: minutes for the longest host that fits into a body.
test.each([
  ['host', hostSchema],
  ["member's URL", apiUrlSchema],
  ["channel's URL", heartbeatUrlBodySchema.shape.url],
])('a %s that is too long meets no other check', (_, schema) => {
  expect(schema.safeParse('!'.repeat(2_001)).error?.issues).toMatchObject([{ code: 'too_big' }]);
});
