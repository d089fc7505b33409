import { expect, test } from 'vitest';
import { namedValues } from './row-tables.ts';

const hide = (secret: string): string => `code-${String(secret.length)}`;

function named(values: Readonly<Record<string, string | null>>) {
  const columns = Object.keys(values).map((name) => ({ name, is_key: false, is_counted: false, is_generated: false }));
  return namedValues({ name: 't', sql_name: 't', columns }, Object.values(values), hide);
}

test('no password, hash, sealed value or token of the panel’s tables is in a list', () => {
  const { row } = named({
    username: 'anna',
    password_hash: '$argon2id$x',
    password_sealed: '\\x01',
    secret_sealed: '\\x02',
    api_token: 'abc',
    pass: 'plain',
    second_factor: '{"recovery_hashes":[]}',
    note: 'pays on Monday',
  });
  const hidden = Object.entries(row).filter(([, value]) => value?.startsWith('hidden:code-') === true);
  expect(hidden.map(([name]) => name)).toEqual([
    ...['password_hash', 'password_sealed', 'secret_sealed', 'api_token', 'pass', 'second_factor'],
  ]);
  expect(row).toMatchObject({ username: 'anna', note: 'pays on Monday' });
});

test('a table of FreeRADIUS with its own passwords keeps them out of the list, and its other values in it', () => {
  expect(named({ username: 'anna', attribute: 'Cleartext-Password', value: 'plain' }).row['value']).toBe(
    'hidden:code-5',
  );
  expect(named({ username: 'anna', attribute: 'Framed-Pool', value: 'pool-1' }).row['value']).toBe('pool-1');
});

test('a value that is too long is left out and counted', () => {
  expect(named({ id: '1', note: 'x'.repeat(10_001) })).toEqual({ row: { id: '1' }, shortened: 1 });
});
