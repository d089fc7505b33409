/** Tests bootstrap.sh in a repository that has everything already, so that nothing is installed. */
import { execFile } from 'node:child_process';
import { copyFile, mkdir, mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';

const script = join(import.meta.dirname, '../bootstrap.sh');

/** Makes a repository whose command `check` prints "checked", and whose `package` prints the version of the linked Node. */
async function makeRepository() {
  const root = await mkdtemp(join(tmpdir(), 'proxpanel-bootstrap-'));
  const [, version = ''] = /^PNPM_VERSION=(.+)$/m.exec(await readFile(script, 'utf8')) ?? [];
  const files = {
    'pnpm-lock.yaml': '',
    '.tools/node_modules/pnpm/package.json': JSON.stringify({ version }, null, 2),
    '.tools/node_modules/.bin/pnpm': '#!/bin/sh\nrm node_modules/.bin/node',
    'packaging/debian/build.sh': 'node_modules/.bin/node --version',
    'packages/testbed/version-of-commit.sh': '',
    'packages/testbed/src/commands/check.ts': "process.stdout.write('checked');",
    'packages/testbed/src/commands/install.ts': '',
    'packages/testbed/require-node.sh': await readFile(join(script, '../require-node.sh'), 'utf8'),
    'node_modules/.bootstrap-stamp': '',
  };
  for (const [name, text] of Object.entries(files)) {
    await mkdir(dirname(join(root, name)), { recursive: true });
    await writeFile(join(root, name), text, { mode: 0o755 });
  }
  await copyFile(script, join(root, 'packages/testbed/bootstrap.sh'));
  await mkdir(join(root, 'node_modules/.bin'));
  await mkdir(join(root, 'machine'));
  await symlink(process.execPath, join(root, 'machine/node'));
  return { root, [Symbol.asyncDispose]: () => rm(root, { recursive: true, force: true }) };
}

test('the second command finds the Node that the first one has linked', async () => {
  await using repository = await makeRepository();
  const { root } = repository;
  // npm puts node_modules/.bin in front of the PATH of each script.
  const PATH = [join(root, 'node_modules/.bin'), join(root, 'machine'), '/usr/bin', '/bin'].join(':');
  const run = () =>
    promisify(execFile)('sh', [join(root, 'packages/testbed/bootstrap.sh'), 'check'], {
      env: { PATH },
      timeout: 30_000,
    });
  for (const _ of ['first', 'second', 'third']) expect(await run()).toMatchObject({ stdout: 'checked' });
});

test('the package gets Node although pnpm removes its link, as it does in a moved checkout', async () => {
  await using repository = await makeRepository();
  const { root } = repository;
  const { stdout } = await promisify(execFile)('sh', [join(root, 'packages/testbed/bootstrap.sh'), 'package'], {
    env: { PATH: [join(root, 'machine'), '/usr/bin', '/bin'].join(':') },
    timeout: 30_000,
  });
  expect(stdout.trim()).toBe(process.version);
});

test('every file of the pnpm that is installed has a known hash', async () => {
  const [, version = ''] = /^PNPM_VERSION=(.+)$/m.exec(await readFile(script, 'utf8')) ?? [];
  const lock = JSON.parse(await readFile(join(import.meta.dirname, '../pnpm/package-lock.json'), 'utf8')) as {
    packages: Record<string, { version?: string; integrity?: string }>;
  };
  const { '': _root, ...packages } = lock.packages;
  expect(packages['node_modules/pnpm']?.version).toBe(version);
  for (const [name, { integrity }] of Object.entries(packages)) expect(integrity, name).toMatch(/^sha512-/);
});
