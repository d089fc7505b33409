import { expect, test } from 'vitest';
import { mergeServiceFile } from './merge-service-file.ts';
import { renderServiceFile } from './render-service-file.ts';

const render = (...hosts: readonly string[]): string =>
  renderServiceFile({
    directory: '/raddb',
    spoolDirectory: '/spool',
    authenticationPort: 1,
    accountingPort: 2,
    hasIpv6: false,
    account: null,
    isRejectLogShared: false,
    login: { user: 'radius', password: 'secret' },
    databaseName: 'panel',
    local: { host: 'one', port: 5432 },
    members: hosts.map((host) => ({ host, port: 5432 })),
    encryptionKey: '00',
  });

test.each(['\n', '\r\n'])("the members change, and an admin's lines stay (line end %j)", (lineEnd) => {
  const edit = (text: string): string =>
    `${text.replace(/connect_timeout=\d+/, 'connect_timeout=99')}# Our CA\nsslrootcert=/ca.pem\n\n[billing]\nhost=elsewhere\n`;
  const merged = mergeServiceFile(edit(render('one')).replaceAll('\n', lineEnd), render('one', 'two'));
  expect(merged).toBe(edit(render('one', 'two')));
  expect(mergeServiceFile(merged, render('one', 'two'))).toBe(merged);
});

test('no generated value is taken for an edit, so a later version can change each', () => {
  const later = render('one').replaceAll(/=.*/g, '=later');
  expect(mergeServiceFile(render('one'), later)).toBe(later);
  expect(mergeServiceFile('', later)).toBe(later);
});
