/** Runs the real `proxpanel-setup` on a test server. Only its paths, port 443, and what it asks of systemd or docker, are replaced. */
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { formatEnvFile, parseEnvFile } from '@proxpanel/cli/env-file';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { builtBffPath } from '@proxpanel/testbed/bff-process';
import { run, type CommandResult } from '@proxpanel/testbed/command';
import { reservePort, type Reservation } from '@proxpanel/testbed/free-port';
import type { TestServer } from '@proxpanel/testbed/server';
import { createTestbed, type Testbed } from '@proxpanel/testbed/testbed';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { readStatus } from '../support/panel-status.ts';

let testbed: Testbed;
let server: TestServer;
let key: string;
let httpsPort: Reservation<number>;

const at = (name: string): string => join(server.directory, 'package', name);
const storedKey = async () => parseEnvFile(await readFile(at('panel.env'), 'utf8'))['PANEL_ENCRYPTION_KEY'];

async function relocate(script: string, name: string): Promise<void> {
  const text = (await readFile(join(import.meta.dirname, '../../../../packaging', script), 'utf8'))
    .replaceAll('/tmp/first-start.env', at('first-start.env'))
    .replaceAll('--self-signed >', `--self-signed --port ${String(httpsPort.value)} >`)
    .replaceAll('/usr/lib/proxpanel/bin/node', process.execPath)
    .replaceAll('/usr/lib/proxpanel/apps/bff/dist', dirname(builtBffPath))
    .replaceAll(/\/(usr\/lib|etc)\/proxpanel/g, at(''))
    .replaceAll('/var/lib/proxpanel', server.stateDirectory);
  await writeFile(at(name), text, { mode: 0o755 });
}

beforeAll(async () => {
  testbed = await createTestbed({ timers: 'long' });
  server = await testbed.addServer('main');
  key = server.bff.environment['PANEL_ENCRYPTION_KEY'] ?? '';
  const panel = await server.panel().signIn();
  await panel.expectOk(panel.post('/api/subscribers', { username: 'rania', password: 'of-rania' }));
  httpsPort = await reservePort();
  await mkdir(at(''));
  await relocate('debian/proxpanel-setup.sh', 'setup');
  await relocate('debian/env-file.sh', 'env-file');
  await relocate('debian/proxpanel-cluster.sh', 'cli');
  await relocate('docker/with-settings.sh', 'with-settings');
  const done =
    'require_account configure_postgres make_login configure_redis has_users can_sign_in panel_runs start_backups';
  const host = [
    `FIRST_START=${at('first-start.env')} SETUP=proxpanel-setup`,
    ...done.split(' ').map((name) => `${name}() { :; }`),
    'find_postgres() { VERSION=15 CLUSTER=main PORT=5433; }',
    'as_panel() { "$@"; }',
    `proxpanel-cluster() { ${at('cli')} --env-file "$ENV_FILE" "$@"; }`,
    `restart_service() { proxpanel-cluster status --json >${at('at-restart.json')} || true; }`,
  ];
  await writeFile(at('setup-here'), host.join('\n'));
}, 300_000);

afterAll(async () => {
  await testbed.dispose();
  await httpsPort.release();
});

/** Runs the set-up with a settings file that has this line instead of the server's key. */
async function setUpWith(line: string, ...options: string[]): Promise<CommandResult> {
  const { PANEL_ENCRYPTION_KEY: _, ...others } = server.bff.environment;
  await writeFile(at('panel.env'), formatEnvFile(others) + line);
  return run([at('setup'), new URL(server.url).hostname, ...options], { timeoutMs: 110_000 });
}

test('set-up makes no new key for a database with secrets, and refuses a wrong one', async () => {
  const keyless = await setUpWith('');
  expect([keyless.exitCode, keyless.stderr]).toEqual([1, expect.stringContaining('has no PANEL_ENCRYPTION_KEY')]);
  expect(await storedKey()).toBeUndefined();
  const wrong = await setUpWith(`PANEL_ENCRYPTION_KEY=${'1'.repeat(64)}`);
  expect([wrong.exitCode, wrong.stderr]).toEqual([1, expect.stringContaining('opens 0 of 1')]);
});

test('an interrupted first set-up turns on https, and prints how to reach it', async () => {
  await writeFile(at('first-setup-https'), 'on\n');
  await writeFile(at('first-start.env'), 'ADMIN_PASSWORD=c0ffee\n');
  const { stdout, stderr } = await setUpWith(`PANEL_ENCRYPTION_KEY=${key}`);
  const { hostname, port } = new URL(server.url);
  const added = String(httpsPort.value);
  expect(stdout, stderr).toContain(`Sign in at https://${hostname}:${added}/ as admin with the password c0ffee `);
  expect(stdout).toContain(`Open ports: TCP ${port} and ${added} (the page)`);
  expect(stdout).toMatch(/done +https[^]*fingerprint: [\dA-F:]{95}\n[^]*cluster https off\n[^]*\w{64}-\w{64}$/);
  // The later set-ups must leave it off.
  expect(await run([at('cli'), '--env-file', at('panel.env'), 'https', 'off'])).toMatchObject({ exitCode: 0 });
});

test('set-up keeps an exported key, and gives it to the other server', async () => {
  const { stdout, stderr } = await setUpWith(` export PANEL_ENCRYPTION_KEY = "${key}" # keep\r\n`);
  expect(stdout, stderr).toContain(`-${key}`);
  expect(await storedKey()).toBe(key);
});

test('set-up names the open ports and the firewall section, and the join token stays the last line', async () => {
  const { stdout } = await setUpWith(`PANEL_ENCRYPTION_KEY=${key}`);
  const { port } = new URL(server.url);
  expect(stdout).toContain(`Open ports: TCP ${port} (the page), 5433 (PostgreSQL) and 6379 (Redis)`);
  expect(stdout).toContain('docs/security.md#ports');
  expect(stdout.split('\n').at(-1)).toMatch(new RegExp(`^  [0-9a-f]{64}-${key}$`));
});

test('set-up restarts main under a hold, and ends it', async () => {
  await rm(at('at-restart.json'));
  expect(await setUpWith(`PANEL_ENCRYPTION_KEY=${key}`)).toMatchObject({ exitCode: 0 });
  const isHeld = ({ failover, as_of: now }: ClusterStatus) => Date.parse(failover?.hold?.until ?? '') > Date.parse(now);
  expect(isHeld(JSON.parse(await readFile(at('at-restart.json'), 'utf8')) as ClusterStatus)).toBe(true);
  expect(isHeld(await readStatus(await server.panel().signIn()))).toBe(false);
});

test('set-up makes a new key if the admin says that the old one is lost', async () => {
  expect(await setUpWith('', '--key-is-lost')).toMatchObject({ exitCode: 0 });
  expect(await storedKey()).toMatch(/^[0-9a-f]{64}$/);
});

test("the container and the service get the parser's values, and the container's own variables win", async () => {
  await writeFile(at('panel.env'), 'export A = a#b$(id)\r\nB=file\n');
  const { stdout } = await run(['env', 'B=own', at('with-settings'), 'printenv', 'A', 'B']);
  expect(stdout).toBe('a#b$(id)\nown');
  await run([at('env-file'), 'systemd', at('panel.env'), at('copy.env')]);
  expect(await readFile(at('copy.env'), 'utf8')).toBe('A="a#b$(id)"\nB=file\n');
});
