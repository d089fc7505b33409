import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseEnv } from 'node:util';
import { expect, test } from 'vitest';
import { formatEnvFile } from './env-file.ts';
import { openVariables, panelVariables } from './variables.ts';

test('every variable of docs/settings.md is known, and no other', () => {
  const page = readFileSync(join(import.meta.dirname, '../../../docs/settings.md'), 'utf8');
  const environment = /## Environment(.*?)## The/s.exec(page)?.[1] ?? '';
  const rows = [...environment.matchAll(/^\| (`.*?`) \|/gm)].map(([, cell = '']) => cell);
  const told = rows.flatMap((cell) => [...cell.matchAll(/`(\w+)`/g)].map(([, name = '']) => name));
  const all = { ...Object.fromEntries(told.map((name) => [name, 'x'])), PATH: '/bin' };
  expect(Object.keys(panelVariables(all)).toSorted()).toEqual(told.toSorted());
});

test('a support archive has no value of a secret', () => {
  const shown = openVariables({ PORT: '80', DATABASE_URL: 'postgresql://a:b@c/d', PATH: '/bin', REDIS_URL: undefined });
  expect(shown).toEqual({ PORT: '80', DATABASE_URL: '(hidden)' });
});

test('values with special characters can be read by older panels, which use the parser of Node', () => {
  const odd = { REDIS_URL: 'redis://:a@b', ADMIN_PASSWORD: 'two words # and "more"', DATABASE_URL: 'back\\slash' };
  expect(parseEnv(formatEnvFile(odd))).toEqual(odd);
  expect(formatEnvFile({ A: 'two words' })).toBe('A="two words"\n');
});
