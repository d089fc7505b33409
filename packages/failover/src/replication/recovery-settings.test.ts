import { expect, test } from 'vitest';
import { isHarmful } from './recovery-settings.ts';

test.each([
  ['breaks', true],
  ['broken_command', true],
  ['runs', false],
] as const)('safety.md#recovery-settings: whether a setting with the effect "%s" is harmful', (effect, expected) => {
  expect(isHarmful({ name: 'restore_command', effect, source: null })).toBe(expected);
});
