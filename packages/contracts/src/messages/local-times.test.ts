import { expect, test } from 'vitest';
import { knownZoneOrUtc, withLocalTimes } from './local-times.ts';

test('an instant in a sentence is shown as a time of day, and with its date on another day', () => {
  const at = new Date(2026, 10, 27, 20, 40, 37);
  const sentence = `Main was last heard at ${at.toISOString()}.`;
  expect(withLocalTimes(sentence, at)).toBe('Main was last heard at 20:40:37.');
  expect(withLocalTimes(sentence, new Date(2026, 10, 28, 3))).toBe('Main was last heard at 2026-11-27 20:40:37.');
  expect(withLocalTimes('Nothing to change.', at)).toBe('Nothing to change.');
});

test('a zone that Node does not know becomes UTC', () => {
  expect(['Asia/Beirut', 'localtime'].map(knownZoneOrUtc)).toEqual(['Asia/Beirut', 'UTC']);
});
