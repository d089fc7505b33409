import { expect, test } from 'vitest';
import { typedText } from './typed-text.ts';

test.each(['+964 770 123 4567', '(01) 234-567', '+961 (1)234 567', '+9647701234567', '08:00-17:00', 'B2-14a'])(
  'isolates %s beside Arabic',
  (number) => {
    expect(typedText(`هاتف ${number} مساءً`)).toContain(` \u2066${number}\u2069 `);
  },
);

test('separates groups of Arabic digits', () => {
  expect(typedText('٠٧٧٠ ١٢٣')).toContain('٠٧٧٠\u200e ١٢٣');
});

test('leaves English text on an English page unchanged', () => {
  expect(typedText('Call 0770 123')).toBe('Call 0770 123');
});
