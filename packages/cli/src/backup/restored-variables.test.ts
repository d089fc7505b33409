import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseEnv } from 'node:util';
import { expect, test } from 'vitest';
import { restoredVariables } from './restored-variables.ts';

const merge = (own: string, backup: string): string => restoredVariables(own, backup, 'hand').text;

test('a restored server keeps its own logins, and gets the key of the backup', () => {
  const own = 'DATABASE_URL=own\nPANEL_ENCRYPTION_KEY=new\n';
  const backup =
    '# ours\nDATABASE_URL=old\nPANEL_ENCRYPTION_KEY=old\nLOG_LEVEL=debug\nARBITER_CA_PATH=/a\nTLS_KEY_PATH=/b\nPORT=443\n';
  expect(parseEnv(merge(own, backup))).toEqual({
    DATABASE_URL: 'own',
    PANEL_ENCRYPTION_KEY: 'old',
    LOG_LEVEL: 'debug',
  });
  expect(merge('', backup)).toBe('DATABASE_URL=old\nPANEL_ENCRYPTION_KEY=old\nLOG_LEVEL=debug\n');
  expect(merge(own, '')).toBe(own);
  expect(merge('TLS_KEY_PATH=/own\n', backup)).toContain('TLS_KEY_PATH=/own\n');
});

test.each(['export %=', '  %=', '% = '])('a restore understands lines of the form %j in both files', (form) => {
  const line = (name: string, value: string) => `${form.replace('%', name)}${value}\r\n`;
  const file = (value: string) => line('DATABASE_URL', value) + line('PANEL_ENCRYPTION_KEY', value);
  const merged = merge(file('own'), file('old') + line('PORT', '"443"') + line('ARBITER_URL', 'a'));
  expect(parseEnv(merged)).toEqual({ DATABASE_URL: 'own', PANEL_ENCRYPTION_KEY: 'old' });
});

test("variables that are not the panel's are left out, and named", () => {
  const backup = 'LD_PRELOAD=/a.so\nAUTO_FAILOVER=false\nNODE_OPTIONS=-r/b\nconstructor=1\nARBITER_URL=c\n';
  expect(restoredVariables('', backup, 'hand')).toEqual({
    text: 'AUTO_FAILOVER=false\n',
    leftOut: ['LD_PRELOAD', 'NODE_OPTIONS', 'constructor', 'ARBITER_URL'],
  });
});

test.each(['debian', 'docker'] as const)('with %s, a backup names no path and no program', (installedBy) => {
  const names = ['STATE_DIR', 'HOOKS_DIR', 'UPLOADS_DIR', 'SCRIPT_DIR', 'SCRIPT_RUNNER', 'POSTGRES_AGENT'];
  const backup = `${names.map((name) => `${name}=/other\n`).join('')}POSTGRES_CONTROL=pg_ctl:/other\n`;
  const { text, leftOut } = restoredVariables('', backup, installedBy);
  expect(leftOut).toEqual([...names, 'POSTGRES_CONTROL']);
  expect(merge('', backup)).toBe(backup);
  const setup = readFileSync(join(import.meta.dirname, '../../../../packaging/debian/proxpanel-setup.sh'), 'utf8');
  expect(text.trim().split('\n')).toEqual(setup.match(new RegExp(`^(${names.join('|')})=.*`, 'gm')));
  const usual = `${text}POSTGRES_CONTROL=pg_ctlcluster:15/main\n`;
  expect(restoredVariables('', usual, installedBy)).toEqual({ text: usual, leftOut: [] });
});

test("a panel that listened at the old server's address listens at the new one", () => {
  const hostAfter = (host: string) => parseEnv(merge('NODE_ADDRESS=new\n', `NODE_ADDRESS=old\nHOST=${host}\n`))['HOST'];
  expect(['old', '::'].map(hostAfter)).toEqual(['new', '::']);
});
