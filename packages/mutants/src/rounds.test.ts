import { expect, test } from 'vitest';
import { inRounds } from './rounds.ts';

test('runs every test once: the small ones beside the mutated file first, other directories last', () => {
  const [far, large, small] = ['tick/a.test.ts#far', 'lease/a.test.ts#large', 'lease/b.test.ts#a/b'] as const;
  const reach = { [far]: { 1: 1 }, [large]: { 1: 2, 2: 2 }, [small]: { 1: 3 } };
  expect(inRounds(reach, ['lease/a.ts'])).toEqual([[small], [large], [], [far]]);
});
