import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseEnv } from 'node:util';
import { expect, test } from 'vitest';
import { formatEnvFile } from './env-file.ts';
import { mergeVariablesFiles, openVariables, panelVariables } from './variables.ts';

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

test('a restored server keeps its own logins, and gets the key of the backup', () => {
  const own = 'DATABASE_URL=own\nPANEL_ENCRYPTION_KEY=new\n';
  const backup =
    '# ours\nDATABASE_URL=old\nPANEL_ENCRYPTION_KEY=old\nLOG_LEVEL=debug\nARBITER_CA_PATH=/a\nTLS_KEY_PATH=/b\nPORT=443\n';
  expect(parseEnv(mergeVariablesFiles(own, backup))).toEqual({
    DATABASE_URL: 'own',
    PANEL_ENCRYPTION_KEY: 'old',
    LOG_LEVEL: 'debug',
  });
  expect(mergeVariablesFiles('', backup)).toBe('DATABASE_URL=old\nPANEL_ENCRYPTION_KEY=old\nLOG_LEVEL=debug\n');
  expect(mergeVariablesFiles(own, '')).toBe(own);
  expect(mergeVariablesFiles('TLS_KEY_PATH=/own\n', backup)).toContain('TLS_KEY_PATH=/own\n');
});

test.each(['export %=', '  %=', '% = '])('a restore understands lines of the form %j in both files', (form) => {
  const line = (name: string, value: string) => `${form.replace('%', name)}${value}\r\n`;
  const file = (value: string) => line('DATABASE_URL', value) + line('PANEL_ENCRYPTION_KEY', value);
  const merged = mergeVariablesFiles(file('own'), file('old') + line('PORT', '"443"') + line('ARBITER_URL', 'a'));
  expect(parseEnv(merged)).toEqual({ DATABASE_URL: 'own', PANEL_ENCRYPTION_KEY: 'old' });
});
