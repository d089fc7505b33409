import { expect, test } from 'vitest';
import { decodeEnvFile, formatEnvFile, parseEnvFile, withVariables } from './env-file.ts';

test.each([
  ['export A=1', '1'],
  [' \tA = 1 ', '1'],
  ['A=0\nA=1', '1'],
  ['A=', ''],
  ['A= # none', ''],
  ["A=1 # it's one", '1'],
  ['A="1" # "one"', '1'],
  ['A=Cedar2026#dc1', 'Cedar2026#dc1'],
  ['A=two words=$HOME', 'two words=$HOME'],
  ["A=it's", "it's"],
  ['A="never closed', '"never closed'],
  [String.raw`A='a\b # c'`, String.raw`a\b # c`],
  [String.raw`A="a\"b\\c\n"`, String.raw`a"b\c\n`],
  [`A='it'"'s"`, "it's"],
  ['A=a,\\\nb', 'a,b'],
  ['A="a\nC=b"', 'a\nC=b'],
  ['A=1\n# A=2\n; A=3\nno assignment', '1'],
])('%j is %j, and leaves the next line alone', (line, value) => {
  expect(parseEnvFile(`${line}\nB="2"`)).toEqual({ A: value, B: '2' });
  expect(parseEnvFile(formatEnvFile({ A: value }))).toEqual({ A: value });
});

test('a file from Windows reads alike', () => {
  const text = '\ufeffA=ب\r\nB="2"\r\n';
  for (const bytes of [Buffer.from(text), Buffer.from(text, 'utf16le'), Buffer.from(text, 'utf16le').swap16()]) {
    expect(parseEnvFile(decodeEnvFile(bytes))).toEqual({ A: 'ب', B: '2' });
  }
});

test('a change keeps comments and other lines', () => {
  expect(withVariables('# ours\n export A = 1 # why\n\nexport B=2', { A: '$&', C: '3' })).toBe(
    '# ours\n# why\nA="$&"\n\nexport B=2\nC=3\n',
  );
  expect(parseEnvFile(withVariables('A=1\\', { B: '2' }))).toEqual({ A: '1', B: '2' });
});
