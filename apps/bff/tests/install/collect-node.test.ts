/** The package takes Node from wherever it is installed. Small programs of the system stand in for it. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { cp, mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';

const SCRIPT = join(import.meta.dirname, '../../../../packaging/collect-node.sh');

let home: string;

beforeEach(async () => {
  home = await mkdtemp(join(tmpdir(), 'proxpanel-node-'));
  await cp('/bin/sh', join(home, 'bin/node'), { dereference: true });
});

afterEach(() => rm(home, { recursive: true }));

const collect = (node = join(home, 'bin/node')) =>
  spawnSync('sh', [SCRIPT, node, join(home, 'tree')], { encoding: 'utf8', timeout: 20_000 });

test.each(['LICENSE', 'share/doc/nodejs/LICENSE', 'share/doc/nodejs/copyright'])(
  'finds the licence in %s',
  async (path) => {
    await mkdir(dirname(join(home, path)), { recursive: true });
    await writeFile(join(home, path), 'the terms');
    expect(collect()).toMatchObject({ status: 0, stderr: '' });
    expect(await readFile(join(home, 'tree/usr/share/doc/proxpanel/licenses/nodejs'), 'utf8')).toBe('the terms');
  },
);

test('refuses a Node without a licence, and copies nothing', () => {
  expect(collect()).toMatchObject({ status: 1, stderr: expect.stringMatching(/licence .* was not found/) });
  expect(existsSync(join(home, 'tree'))).toBe(false);
});

test('refuses a Node that needs other libraries of the system, wherever it is installed', async () => {
  await cp('/usr/bin/curl', join(home, 'bin/node'));
  await writeFile(join(home, 'LICENSE'), 'the terms');
  const refusal = { status: 1, stderr: expect.stringMatching(/needs libraries .*libcurl/) };
  expect([collect('/usr/bin/curl'), collect()]).toMatchObject([refusal, refusal]);
});
