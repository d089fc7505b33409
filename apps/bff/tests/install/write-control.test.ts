/** The control file of the Debian package, with the maintainer from the build's environment. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';

const SCRIPT = join(import.meta.dirname, '../../../../packaging/debian/write-control.sh');

let tree: string;

beforeEach(async () => {
  tree = await mkdtemp(join(tmpdir(), 'proxpanel-control-'));
  await mkdir(join(tree, 'DEBIAN'));
});

afterEach(() => rm(tree, { recursive: true }));

const write = (variables: Readonly<Record<string, string>>) =>
  spawnSync('sh', [SCRIPT, tree, '2.1.0~5.1a2b3c4d', 'amd64'], {
    env: { PATH: process.env['PATH'], ...variables },
    encoding: 'utf8',
    timeout: 20_000,
  });

test.each([
  [{}, 'ProxPanel <maintainer@example.org>'],
  [{ DEBFULLNAME: '', DEBEMAIL: '' }, 'ProxPanel <maintainer@example.org>'],
  [{ DEBFULLNAME: 'فريق الشبكة', DEBEMAIL: 'noc@example.net' }, 'فريق الشبكة <noc@example.net>'],
  [{ DEBFULLNAME: 'R&D A/S \\1', DEBEMAIL: 'r&d@example.net' }, 'R&D A/S \\1 <r&d@example.net>'],
  [{ DEBEMAIL: 'Network Team <noc@example.net>' }, 'Network Team <noc@example.net>'],
  [{ DEBFULLNAME: 'Packagers', DEBEMAIL: 'Network Team <noc@example.net>' }, 'Packagers <noc@example.net>'],
])('with %j the maintainer is %s', async (variables, maintainer) => {
  expect(write(variables)).toMatchObject({ status: 0, stderr: '' });
  const control = await readFile(join(tree, 'DEBIAN/control'), 'utf8');
  expect(control).toContain(`Version: 2.1.0~5.1a2b3c4d\nArchitecture: amd64\nMaintainer: ${maintainer}\n`);
  expect(control).toMatch(/^Installed-Size: \d+$/m);
});

test.each([
  ['DEBFULLNAME', 'Network\nTeam'],
  ['DEBFULLNAME', 'Network Team\r'],
  ['DEBFULLNAME', 'Network Team <noc@example.net>'],
  ['DEBEMAIL', 'noc@example.net\n'],
  ['DEBEMAIL', 'Network\nTeam <noc@example.net>'],
  ['DEBEMAIL', 'noc@example.net,sales@example.net'],
  ['DEBEMAIL', 'noc'],
])('refuses %s=%j', (name, value) => {
  expect(write({ [name]: value })).toMatchObject({ status: 1, stderr: expect.stringContaining(name) });
  expect(existsSync(join(tree, 'DEBIAN/control'))).toBe(false);
});
