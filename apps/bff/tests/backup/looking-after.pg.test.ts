/** Tests `doctor`, `backup`, `restore` and `old-data` of `proxpanel-cluster` (docs/command-line.md, docs/backup.md). */
import { mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test, onTestFinished } from 'vitest';
import { packArchive, unpackArchive } from '@proxpanel/cli/archive';
import type { Finding } from '@proxpanel/cli/doctor/finding';
import { formatEnvFile, parseEnvFile } from '@proxpanel/cli/env-file';
import { hasChecksums } from '@proxpanel/testbed/data-checksums';
import { builtBffPath } from '@proxpanel/testbed/bff-process';
import { run } from '@proxpanel/testbed/command';
import { joinSecondary, renewClusterSecret } from '@proxpanel/testbed/join-servers';
import { root } from '@proxpanel/testbed/paths';
import type { TestServer } from '@proxpanel/testbed/server';
import { makePair, panelOf, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { runBackupScript } from '../compatibility/nightly-backup.ts';
import { cli } from '../support/command-line.ts';
import { readNodeFile, readStatus, waitForStatus } from '../support/panel-status.ts';
import { askToSwitch, waitForOperation } from '../support/switchovers.ts';

let pair: Pair;
let main: TestServer;
let secondary: TestServer;
let backup: string;

beforeAll(async () => {
  // One test restarts main's Redis, and the later ones need its data.
  pair = await makePair({ redisSnapshots: true });
  ({ one: main, other: secondary } = pair);

  backup = join(main.directory, 'backup.tar.gz');
}, 300_000);

afterAll(() => pair.testbed.dispose());

async function examine(server: TestServer): Promise<{ findings: Finding[]; bad: string[] }> {
  const { stdout } = await cli(server, 'doctor', '--json');
  const findings = JSON.parse(stdout) as Finding[];
  return { findings, bad: findings.filter(({ state }) => state === 'fault').map(({ sentence }) => sentence) };
}

const listOn = async (server: TestServer, ...words: string[]) => (await cli(server, 'setup-list', ...words)).stdout;

/** All texts in node.json that are a password, a key or a secret. */
function secretsIn(value: unknown, isSecret = false): string[] {
  if (typeof value === 'string') return isSecret && value !== '' ? [value] : [];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([name, inner]) =>
    secretsIn(inner, isSecret || /^(secret|next_secret|password|private_key)$/.test(name)),
  );
}

test('the doctor finds no fault on a healthy cluster, and looks at everything', async () => {
  await expect.poll(async () => (await examine(main)).bad, { timeout: 60_000, interval: 1_000 }).toEqual([]);
  const { findings, bad } = await examine(secondary);
  expect(bad).toEqual([]);
  const topics = ['panel', 'postgresql', 'redis', 'ports', 'clock', 'versions', 'disk', 'slots', 'pg_hba', 'libraries'];
  expect(findings.map(({ topic }) => topic)).toEqual(expect.arrayContaining([...topics, 'control', 'permissions']));
  const checksums = findings.find(({ topic }) => topic === 'checksums');
  expect(checksums?.state).toBe('ok');
  expect(checksums?.sentence).toContain((await hasChecksums(secondary.postgres)) ? 'are on' : 'are off');
});

test('a server sees what the other one lacks, and a declined line holds on both', async () => {
  await writeFile(join(main.stateDirectory, 'backup-schedule'), 'own\n');
  await expect
    .poll(() => listOn(secondary), { timeout: 30_000 })
    .toMatch(/open +backups +None are made on "DC2 Standby"/);
  expect(await listOn(secondary, 'decline', 'Backups')).toMatch(/declined +backups/);
  expect(await listOn(main)).toMatch(/declined +backups[^]*open +https[^]*→ on DC2 Standby: .* https on/);
  expect((await cli(main, 'setup-list', 'decline', 'bakups')).stderr).toContain('Name one or more of these lines');
});

test('a support archive has none of the secrets of its server', async () => {
  const file = join(main.directory, 'support.tar.gz');
  const { stdout } = await cli(main, 'doctor', '--bundle', file);
  expect(stdout).toContain('no password and no key');
  const files = await unpackArchive(await readFile(file));
  expect([...files.keys()]).toEqual(['doctor.txt', 'status.json', 'variables.txt', 'panel.log', 'system.txt']);
  const text = [...files.values()].map((bytes) => Buffer.from(bytes).toString('utf8')).join('\n');
  const { DATABASE_URL = '', REDIS_URL = '', ADMIN_PASSWORD = '' } = main.bff.environment;
  const secrets = [...secretsIn(readNodeFile(main)), ADMIN_PASSWORD, DATABASE_URL, REDIS_URL].flatMap((secret) => [
    secret,
    ...(secret.includes('://') ? [new URL(secret).password] : secret.split('.')),
  ]);
  expect(secrets.length).toBeGreaterThan(8);
  for (const secret of secrets.filter((each) => each !== '')) expect(text).not.toContain(secret);
});

test(
  "the doctor on main exits with 1 without the secondary's panel, and without main's Redis",
  { tags: 'long', timeout: 300_000 },
  async () => {
    const { one, other, onePanel: panel } = pair;
    const waitForCondition = (code: string) =>
      waitForStatus(panel, code, ({ conditions = [] }) => conditions.some((each) => each.code === code));
    await other.bff.stop();
    await waitForCondition('node_offline');
    expect((await cli(one, 'doctor')).exitCode).toBe(1);
    await other.bff.start();
    await waitForStatus(panel, 'the secondary', ({ verdict }) => verdict.level === 'by_hand');
    await one.redis.stop();
    onTestFinished(() => one.redis.start());
    await waitForCondition('redis_down');
    expect((await cli(one, 'doctor')).exitCode).toBe(1);
  },
);

test('the doctor works while PostgreSQL is down, and says so', async () => {
  const lone = await pair.testbed.addServer('lone');
  await lone.postgres.stop();
  expect((await examine(lone)).bad).toEqual(expect.arrayContaining([expect.stringMatching(/PostgreSQL/)]));
  expect((await cli(lone, 'doctor')).exitCode).toBe(2);
  await lone.kill();
});

test('what a join has kept is listed, and deleted after a yes', async () => {
  expect((await cli(secondary, 'old-data')).stdout).toContain('.before-join-');
  expect((await cli(secondary, 'old-data', '--delete')).exitCode).toBe(1);
  const state = `${secondary.postgres.dataDirectory}.join-state`;
  const finished = await readFile(state, 'utf8');
  await writeFile(state, finished.replace('phase=finished', 'phase=moved'));
  expect((await cli(secondary, 'old-data', '--delete', '--yes')).stderr).toContain('A join has not ended yet');
  await writeFile(state, finished);
  expect((await cli(secondary, 'old-data', '--delete', '--yes')).stdout).toContain('Deleted.');
  expect((await cli(secondary, 'old-data')).stdout).toContain('No join has left old data.');
  expect(await secondary.postgres.isInRecovery()).toBe(true);
});

test('a backup of another tool is known on both servers, whichever has told it', async () => {
  const consequence = async (server: TestServer) => {
    const { verdict } = await readStatus(panelOf(pair, server));
    return verdict.consequence;
  };
  await expect.poll(() => consequence(secondary), { timeout: 30_000 }).toContain('No backup is known.');
  expect((await cli(secondary, 'backup-done', '--tool', 'pg_dump', '--size', '5 GB')).exitCode).toBe(1);
  expect((await cli(secondary, 'backup-done', '--tool', 'pg_dump', '--size', '5000000')).stderr).toBe('');
  for (const server of [main, secondary]) {
    await expect.poll(() => consequence(server), { timeout: 30_000 }).toContain('The last backup was made');
  }
  await rm(join(main.stateDirectory, 'backup-schedule'));
  await expect.poll(() => listOn(main), { timeout: 30_000 }).toMatch(/done +backups +pg_dump makes/);
});

test('a failed or overdue backup is a condition on both servers, until one is verified or they are turned off', async () => {
  const panels = [...pair.panels.values()];
  const expectWarnings = async (...expected: RegExp[]) => {
    for (const panel of panels) {
      const warnings = async () =>
        (await readStatus(panel)).conditions
          ?.filter(({ code }) => code.startsWith('backup_'))
          .map(({ sentence, consequence }) => `${sentence} ${consequence}`);
      await expect
        .poll(warnings, { timeout: 30_000 })
        .toEqual(expected.map((text): unknown => expect.stringMatching(text)));
    }
  };
  await cli(secondary, 'backup-failed', `No space\nleft. ${'x'.repeat(900)}`);
  await expectWarnings(/failed: No space left\. x+ .*again\.$/);
  await cli(main, 'backup-done', '--tool', 'pg_dump', '--verified');
  await expectWarnings();
  for (const panel of panels)
    expect(JSON.stringify((await readStatus(panel)).verdict)).toContain('A test restore last succeeded');

  const twoDaysAgo = JSON.stringify({ verified_at: new Date(Date.now() - 2 * 86_400_000) });
  await main.postgres.query("UPDATE cluster_events SET details = details || $1 WHERE type = 'nightly_backup'", [
    twoDaysAgo,
  ]);
  await expectWarnings(/overdue.* 2 days ago/);
  await cli(main, 'backup-failed', 'Not mounted.');
  await expectWarnings(/Not mounted.* 2 days ago/);
  await cli(main, 'backup-failed', '--clear');
  await expectWarnings();
});

test("the backups' recipient is set on main, reaches the secondary, and stops an older program there", async () => {
  const recipient = (await run(['sh', '-c', 'age-keygen | age-keygen -y'])).stdout.trim();
  const choose = (server: TestServer, wanted: string) => {
    const script = `WANTED=${wanted} REPLACE_KEY=no MARKED_RECIPIENT=''
      read_recipient; choose_recipient; [[ -z $WANTED ]] || store_recipient; say_recipient`;
    return runBackupScript(root, script, server.directory, server);
  };
  expect((await choose(secondary, recipient)).stderr).toContain('only main can change that');
  // In a transaction that is never committed, because the next heartbeat would correct the row.
  const withOlderMember = `in_database() {
      { say "BEGIN; UPDATE cluster_nodes SET version = '2.0.0' WHERE role = 'secondary';"; cat; } | "$@"
    }; refuse_mixed_versions`;
  expect((await runBackupScript(root, withOlderMember, main.directory, main)).stderr).toContain(
    'DC2 Standby has another',
  );
  expect((await choose(main, recipient)).stdout).toContain(`encrypted to ${recipient}`);
  await expect.poll(async () => (await choose(secondary, 'new')).stdout, { timeout: 30_000 }).toContain(recipient);

  const ofOlderProgram = join(secondary.directory, 'tmp.AbCdE12345');
  await mkdir(ofOlderProgram);
  const { stderr } = await cli(secondary, 'backup', join(ofOlderProgram, 'panel.tar.gz'));
  expect([stderr, await readdir(ofOlderProgram)]).toEqual([expect.stringContaining('encrypts its backups'), []]);
  expect((await choose(main, 'off')).stdout).toContain('not encrypted');
});

test('safety.md#restores: a restored server is in no cluster, and main goes on', async () => {
  expect((await cli(main, 'backup', backup)).exitCode).toBe(0);
  expect((await cli(main, 'backup', backup)).stderr).toContain('exist');
  const third = await pair.testbed.addServer('third');
  await third.bff.stop();
  const before = readNodeFile(third);
  const refused = await cli(third, 'restore', backup);
  expect([refused.exitCode, refused.stderr]).toEqual([1, expect.stringContaining('its cluster lives')]);
  expect(readNodeFile(third)).toEqual(before);

  expect((await cli(third, 'restore', backup, '--apart')).stderr).toBe('');
  const restored = readNodeFile(third);
  expect(restored.membership).toBeNull();
  const mains = readNodeFile(main);
  expect(restored.server_id).not.toBe(mains.server_id);
  expect(restored.cluster_database).toEqual(mains.cluster_database);
  expect(JSON.stringify(restored)).not.toContain(mains.membership?.secret);
  await third.bff.start();
  await third.bff.waitUntilReady();
  const status = await readStatus(await third.panel().signIn());
  expect(status.server.role).toBe('standalone');
  expect(status.verdict.sentence).toContain('restored from a backup');
  // As if its database had the old server's reports.
  await cli(third, 'backup-done', '--tool', 'pg_dump', '--verified');
  const panel = await third.panel().signIn();
  await panel.expectOk(panel.post('/api/cluster/setup-main', {}));
  const told = async () => JSON.stringify((await readStatus(panel)).verdict);
  await expect.poll(told, { timeout: 30_000 }).toContain('Backups are off; the last one is');
  expect((await readStatus(await main.panel().signIn())).writes.allowed).toBe(true);
  expect((await cli(main, 'restore', backup, '--apart')).stderr).toContain('in a cluster');
  await third.kill();
});

/** Runs the command line with a settings file as it is, and without the shell's variables. */
const cliWith = (file: string, ...words: string[]) =>
  run([process.execPath, join(builtBffPath, '../cli.js'), '--env-file', file, ...words]);

test('the doctor tries the key on the stored secrets', async () => {
  const panel = await main.panel().signIn();
  await panel.expectOk(panel.post('/api/subscribers', { username: 'rania', password: 'of-rania' }));
  const file = join(main.directory, 'key.env');
  const stateWith = async (line: string) => {
    await writeFile(file, formatEnvFile(main.bff.environment) + line);
    const findings = JSON.parse((await cliWith(file, 'doctor', '--json')).stdout) as Finding[];
    return findings.find(({ topic }) => topic === 'key')?.state;
  };
  expect(await stateWith('')).toBe('ok');
  expect(await stateWith(`PANEL_ENCRYPTION_KEY=${'1'.repeat(64)}`)).toBe('fault');
  expect(await stateWith('PANEL_ENCRYPTION_KEY=')).toBe('fault');
  await main.postgres.query(
    String.raw`INSERT INTO nas_devices (name, address, type, secret_sealed) VALUES ('r', '192.0.2.1', 'mikrotik', '\x01')`,
  );
  expect(await stateWith('')).toBe('warning');
});

test('a restore brings an exported key, and changes nothing while a locale is missing', async () => {
  const at = (name: string) => join(main.directory, name);
  await writeFile(at('old.env'), formatEnvFile(main.bff.environment).replaceAll(/^(\w+)=/gm, ' export $1 = '));
  expect((await cliWith(at('old.env'), 'backup', at('exported.tar.gz'))).stderr).toBe('');
  const files = new Map(await unpackArchive(await readFile(at('exported.tar.gz'))));
  // The only form that older panels restore.
  expect(String(files.get('panel.env'))).toMatch(/^PANEL_ENCRYPTION_KEY=\w{64}$/m);
  const [database] = await main.postgres.query<{ datctype: string }>(
    'SELECT datctype FROM pg_database WHERE datname = current_database()',
  );
  expect(String(files.get('backup.json'))).toContain(JSON.stringify(database?.datctype));
  files.set('backup.json', Buffer.from(JSON.stringify({ locales: ['C', 'zz_ZZ.UTF-8'] })));
  await writeFile(at('foreign.tar.gz'), await packArchive(files, 0));

  // PostgreSQL is asked, or else the machine: a new server has no such database yet.
  for (const url of [main.postgres.url(), main.postgres.url('missing')]) {
    const own = formatEnvFile({ DATABASE_URL: url, STATE_DIR: at('new'), UPLOADS_DIR: at('new/uploads') });
    await writeFile(at('new.env'), own);
    const { exitCode, stderr } = await cliWith(at('new.env'), 'restore', at('foreign.tar.gz'), '--apart');
    expect([exitCode, stderr]).toEqual([1, expect.stringMatching(/locale zz_ZZ.UTF-8, which .* && locale-gen && /)]);
    expect(await readFile(at('new.env'), 'utf8')).toBe(own);
    expect(await readdir(main.directory)).not.toContain('new');
  }
  expect((await cliWith(at('new.env'), 'restore', at('exported.tar.gz'), '--apart')).stderr).toBe('');
  const { PANEL_ENCRYPTION_KEY } = main.bff.environment;
  expect(parseEnvFile(await readFile(at('new.env'), 'utf8'))).toMatchObject({ PANEL_ENCRYPTION_KEY });
});

test(
  'a server that has lost node.json joins again under the same name, and the old entry is removed',
  { tags: 'long' },
  async () => {
    const own = join(main.directory, 'before-the-loss.tar.gz');
    expect((await cli(main, 'backup', own)).exitCode).toBe(0);
    await waitForOperation(pair, main, await askToSwitch(pair, main));
    expect((await waitUntilSettled(pair)).main).toBe(secondary);
    const { node_id: lost } = readNodeFile(main).membership ?? {};
    await main.bff.stop();
    await rm(join(main.stateDirectory, 'node.json'));
    // The database has main's logins. The backup has them too, so this server can sign in to its database.
    expect((await cli(main, 'restore', own, '--apart')).stderr).toBe('');
    await main.bff.start();
    await main.bff.waitUntilReady();
    expect((await readStatus(await main.panel().signIn())).database.state).toBe('recovery');

    const joined = await joinSecondary(secondary, main, await renewClusterSecret(secondary), 'DC1 Primary');
    const panel = await secondary.panel().signIn();
    await panel.expectOk(panel.delete(`/api/cluster/nodes/${String(lost)}`));
    const isOnline = async () =>
      (await readStatus(panel)).nodes
        .filter(({ status }) => status !== 'removed')
        .map(({ id, status }) => [id, status]);
    await expect.poll(isOnline, { timeout: 60_000 }).toEqual([
      [readNodeFile(secondary).membership?.node_id, 'online'],
      [joined.nodeId, 'online'],
    ]);
  },
);
