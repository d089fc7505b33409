import { expect, test } from 'vitest';
import { formatDuration } from './steps.ts';

test('seconds that round up to a minute count as one', () => {
  expect([1_240, 179_400, 179_600].map(formatDuration)).toEqual(['1.2 s', '2 min 59 s', '3 min 0 s']);
});
