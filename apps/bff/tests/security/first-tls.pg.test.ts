/** A new cluster begins with TLS, or says why it does not (docs/security.md#tls). */
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { SetupSecondaryReply, TestConnectionReply } from '@proxpanel/contracts/cluster/membership';
import { configureMain, joinSecondary, waitForWrites } from '@proxpanel/testbed/join-servers';
import type { TestServer } from '@proxpanel/testbed/server';
import { createTestbed, type Testbed } from '@proxpanel/testbed/testbed';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { cli } from '../support/command-line.ts';
import { readNodeFile, waitForStatus } from '../support/panel-status.ts';

let testbed: Testbed;
let main: TestServer;
let other: TestServer;

beforeAll(async () => {
  testbed = await createTestbed({ timers: 'long' });
  [main, other] = await Promise.all([testbed.addServer('main'), testbed.addServer('other')]);
});

afterAll(() => testbed.dispose());

async function setUpMain(...options: string[]): Promise<string> {
  const { stdout, stderr } = await cli(main, 'setup-main', ...options);
  expect(stderr).toBe('');
  await waitForWrites(main);
  return stdout;
}

async function disband(): Promise<void> {
  const panel = await main.panel().signIn();
  await panel.expectOk(panel.post('/api/cluster/disband', {}));
  await waitFor(() => main.postgres.query('SHOW ssl'), {
    describe: 'PostgreSQL to have its own settings of TLS again',
    until: ([row]) => row?.['ssl'] === 'off',
  });
}

async function setCiphers({ postgres }: TestServer, value: string): Promise<void> {
  await postgres.query(`ALTER SYSTEM SET ssl_ciphers TO ${value}`);
  await postgres.query('SELECT pg_reload_conf()');
}

test('--no-tls leaves it off, and needs no reason', async () => {
  expect(await setUpMain('--no-tls')).toMatch(/TLS between the servers is off: [^\n]*\n(?!TLS was left off)/);
  expect(await main.postgres.query('SHOW ssl')).toEqual([{ ssl: 'off' }]);
  await disband();
});

test('a PostgreSQL that refuses the certificate gets a cluster without TLS, and the reason is shown until it is on', async () => {
  // Only the attempt shows this fault.
  await main.postgres.query("ALTER SYSTEM SET ssl_ecdh_curve = 'none'");
  const reason = /TLS was left off.*PostgreSQL does not offer TLS/;
  expect(await setUpMain()).toMatch(reason);
  expect(await main.postgres.query("SELECT settings->>'tls' AS tls FROM cluster_config")).toEqual([{ tls: 'off' }]);
  expect((await cli(main, 'tls')).stdout).toMatch(reason);
  expect((await cli(main, 'setup-list')).stdout).toContain('TLS was left off');

  await main.postgres.query('ALTER SYSTEM RESET ssl_ecdh_curve');
  expect((await cli(main, 'tls', 'on')).stdout).toBe('TLS between the servers is on.');
  expect(readNodeFile(main).membership).not.toHaveProperty('tls_off_reason');
  await disband();
});

test('a server that cannot offer TLS is warned, its join leaves TLS on, and the first clone is encrypted', async () => {
  const { clusterSecret } = await configureMain(main, 'Main');
  expect(readNodeFile(main).membership?.settings.tls).toBe('on');
  await setCiphers(other, "'none-of-them'");
  const panel = await other.panel().signIn();
  const body = { main_address: main.url, cluster_secret: clusterSecret };
  const { ok, checks } = await panel.expectOk(panel.post<TestConnectionReply>('/api/cluster/test-connection', body));
  expect(ok).toBe(true);
  expect(checks.find(({ name }) => name === 'database_port')).toMatchObject({
    warning: true,
    detail: expect.stringMatching(/cannot offer it.*ssl_ciphers/),
    fix: expect.stringContaining('switch TLS off on main'),
  });
  const joined = await panel.expectOk(panel.post<SetupSecondaryReply>('/api/cluster/setup-secondary', body));
  expect(joined.tls_warning).toContain('cannot offer it');

  await setCiphers(other, 'DEFAULT');
  await main.postgres.query('ALTER SYSTEM SET log_connections = on');
  await main.postgres.query('SELECT pg_reload_conf()');
  await joinSecondary(main, other, clusterSecret, 'Other');
  const logins = main.postgres.readLog().match(/replication connection authorized.*/g) ?? [];
  expect(logins.join()).toContain('pg_basebackup');
  expect(logins.filter((line) => !line.includes('SSL enabled'))).toEqual([]);
  await waitForStatus(await other.panel().signIn(), 'TLS to be on', ({ cluster }) => cluster?.settings.tls === 'on');
});
