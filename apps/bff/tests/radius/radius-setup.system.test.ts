/** The generated configuration follows members and versions, with a real FreeRADIUS (docs/radius-setup.md). */
import { readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { releasedTexts } from '@proxpanel/adapters/radius/recognise-configuration';
import { joinPair } from '@proxpanel/testbed/pair';
import { startRadius, type RadiusServer } from '@proxpanel/testbed/radius-server';
import { createTestbed, type Testbed } from '@proxpanel/testbed/testbed';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { readRadiusInstallation } from '@proxpanel/adapters/radius/setup/installation';

let testbed: Testbed;
let radius: RadiusServer;
let current: Record<string, string>;

beforeAll(async () => {
  testbed = await createTestbed({ timers: 'long' });
  radius = await startRadius(await testbed.addServer('main'));
  current = await readFiles();
}, 240_000);

afterAll(() => testbed.dispose());

const read = (name: string): Promise<string> => readFile(join(radius.directory, name), 'utf8');
const write = (name: string, text: string): Promise<void> => writeFile(join(radius.directory, name), text);
const edit = async (name: string, from: string | RegExp, to: string): Promise<void> =>
  write(name, (await read(name)).replace(from, to));
const refresh = (...words: readonly string[]) => radius.runBare(['--refresh', ...words]);
const problem = async () => (await readRadiusInstallation(radius.server.bff.environment['STATE_DIR'] ?? ''))?.problem;

async function readFiles(): Promise<Record<string, string>> {
  const files: Record<string, string> = {};
  for (const name of await readdir(radius.directory)) files[name] = await read(name);
  return files;
}

/** Leaves the directory as a release wrote it. Variant 0 is the newest, and -1 the oldest on a machine without IPv6. */
async function writeRelease(variant: number, kept: readonly string[] = []): Promise<void> {
  const { directory, spoolDirectory, port, accountingPort } = radius;
  for (const name of await readdir(directory)) {
    const text = releasedTexts(name, { directory, spoolDirectory, authenticationPort: port, accountingPort }).at(
      variant,
    );
    if (text !== undefined) await write(name, text);
    else if (name !== 'pg_service.conf' && !kept.includes(name)) await rm(join(directory, name));
  }
}

test.each([
  ['the newest release', 0, []],
  ['the oldest release', -1, []],
  ['a downgrade', 0, ['generated.json']],
])('the files of %s become the present ones, with their ports and spool', async (_name, variant, kept) => {
  await writeRelease(variant, kept);
  expect(await refresh()).toMatchObject({ exitCode: 0, stderr: '' });
  expect(await readFiles()).toEqual(current);
});

test('a hand edit outlasts an update, also if it was saved on Windows', async () => {
  await writeRelease(0);
  await edit('radiusd.conf', '\tauth = no', '\tauth = yes # سجل');
  await edit('radiusd.conf', /\n/g, '\r\n');
  await edit('radiusd.conf', /^/, '\uFEFF');
  await refresh();
  expect(await radius.configure()).toContain('nothing was changed');
  expect(await read('radiusd.conf')).toBe(current['radiusd.conf']?.replace('\tauth = no', '\tauth = yes # سجل'));
});

test('a conflict changes nothing and is reported, until an admin sets the edit aside', async () => {
  await writeRelease(0);
  await edit('rejected-attributes', 'Message-Authenticator', 'Class');
  const before = await readFiles();
  expect((await refresh()).exitCode).toBe(1);
  expect(await readFiles()).toEqual(before);
  expect(await problem()).toContain('(rejected-attributes) conflict');
  await refresh('--force');
  expect(await readFiles()).toEqual({ ...current, 'rejected-attributes.edited': before['rejected-attributes'] });
  expect(await problem()).toBeNull();
});

test('what FreeRADIUS refuses is rolled back', async () => {
  await writeRelease(0);
  await edit('radiusd.conf', 'name = freeradius', '$&\n$INCLUDE missing.conf');
  const before = await readFiles();
  expect((await refresh()).stderr).toMatch(/refused the new one.*missing\.conf/);
  expect(await readFiles()).toEqual(before);
});

test('options that contradict each other are refused', async () => {
  for (const words of [[], ['--on', '--off'], ['--refresh', '--port', '1645']]) {
    expect((await radius.runBare(words)).exitCode, words.join(' ')).toBe(3);
  }
});

test('a join changes pg_service.conf by itself, and no other file', async () => {
  await writeRelease(0);
  const before = await readFiles();
  const secondary = await testbed.addServer('secondary');
  await joinPair(radius.server, secondary);
  const services = await waitFor(() => read('pg_service.conf'), {
    describe: 'the new member in pg_service.conf',
    until: (text: string) => text.includes(`,${String(secondary.postgres.port)}\n`),
  });
  expect(await readFiles()).toEqual({ ...before, 'pg_service.conf': services });
});

test('a panel that cannot reach the directory reports a change of members, until an admin has followed it', async () => {
  // This panel runs as root, whom no mode keeps out.
  await rename(radius.directory, `${radius.directory}.away`);
  const panel = await radius.server.panel().signIn();
  await panel.expectOk(panel.post('/api/cluster/disband', {}));
  await waitFor(problem, { describe: 'the report', until: (text) => text?.includes('cannot reach') === true });
  await rename(`${radius.directory}.away`, radius.directory);
  await refresh();
  expect(await problem()).toBeNull();
});
