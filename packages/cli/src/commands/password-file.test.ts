import { expect, test } from 'vitest';
import { parsePasswordFile } from './password-file.ts';

test.each(['', '\n', '\n\n', '\r\n \r\n', '\r'])('the password is the same before %j, in each encoding', (end) => {
  const text = ` Cèdre #1 ${end}`;
  for (const bytes of [Buffer.from(text), Buffer.from(`\ufeff\n${text}`), Buffer.from(`\ufeff${text}`, 'utf16le')]) {
    expect(parsePasswordFile(bytes)).toBe(' Cèdre #1 ');
  }
  expect(parsePasswordFile(Buffer.from(end))).toBeNull();
});

test('a password that nobody could type is refused', () => {
  expect(() => parsePasswordFile(Buffer.from('first\nsecond'))).toThrow('several lines');
  expect(() => parsePasswordFile(Buffer.from('Cèdre #1', 'latin1'))).toThrow('UTF-8');
});
