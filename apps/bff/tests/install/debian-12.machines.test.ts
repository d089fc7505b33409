/** docs/install-debian.md on Debian 12, with its own PostgreSQL, Redis and FreeRADIUS: from a mistyped address to the removal. */
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { installPackages } from '@proxpanel/testbed/debian-tree';
import { openHostNetwork } from '@proxpanel/testbed/hosts';
import { blockNamed } from '@proxpanel/testbed/manual-blocks';
import { PanelClient } from '@proxpanel/testbed/panel-client';
import { bootMachines, type SystemdMachine } from '@proxpanel/testbed/systemd-machine';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { openWorkspace, type Workspace } from '@proxpanel/testbed/workspace';

const SECRET = 'a-secret-of-the-router';
const WRONG_ADDRESS = '192.0.2.1';

let workspace: Workspace;
let main: SystemdMachine;
let secondary: SystemdMachine;
let password: string;
let formerSettings: string;
const installMain = blockNamed('install-main');
const installSecondary = blockNamed('install-secondary');
const remove = blockNamed('remove');

async function bash(machine: SystemdMachine, block: string, input = ''): Promise<string> {
  const script = block.replaceAll('203.0.113.10', main.host.address).replaceAll('203.0.113.11', secondary.host.address);
  const prelude = 'export DEBIAN_FRONTEND=noninteractive; apt-get() { command apt-get --yes "$@"; }; set -e; cd ~';
  return (await machine.check(['bash', '-c', `${prelude}\n${script}`], { input, timeoutMs: 400_000 })).trim();
}

const sql = (machine: SystemdMachine, statements: string): Promise<string> =>
  bash(machine, 'setpriv --reuid=postgres --regid=postgres --init-groups psql -XAtq -v ON_ERROR_STOP=1', statements);

const settingsOf = (machine: SystemdMachine): Promise<string> =>
  sql(machine, 'SELECT name, setting FROM pg_file_settings ORDER BY 1, 2; TABLE pg_hba_file_rules');

const panelOf = ({ host }: SystemdMachine) => new PanelClient(`http://${host.managementAddress}`, password).signIn();

const waitUntilHealthy = (machine: SystemdMachine): Promise<string> =>
  waitFor(() => bash(machine, 'proxpanel-cluster status'), { describe: 'all to be well', deadlineMs: 120_000 });

beforeAll(async () => {
  workspace = await openWorkspace();
  [main, secondary] = await bootMachines(workspace, await openHostNetwork(workspace), ['main', 'secondary'], {
    debian: 12,
  });
  const prepare = async (machine: SystemdMachine): Promise<void> => {
    const files = join(workspace.makeDirectory('machines'), machine.host.name);
    await installPackages(files, ['--download-only', 'freeradius', 'freeradius-postgresql', 'freeradius-utils']);
    await machine.put(process.env['PROXPANEL_PACKAGE'] ?? '', 'root/proxpanel_1_amd64.deb');
    await sql(machine, "ALTER SYSTEM SET wal_keep_size = '64MB'; ALTER SYSTEM SET ssl = on");
  };
  await Promise.all([main, secondary].map(prepare));
  formerSettings = await settingsOf(main);
}, 900_000);

afterAll(() => workspace.dispose());

test('set-up corrects a wrong address until a second server has joined', async () => {
  const said = await bash(main, installMain.replace('203.0.113.10', WRONG_ADDRESS));
  password = /as admin with the password (\w+)/.exec(said)?.[1] ?? '';
  const token = await bash(main, 'set -o pipefail; proxpanel-setup 203.0.113.10 | tail -1');
  expect(await bash(secondary, installSecondary, `${token}\n`)).toContain('This server follows main: streaming.');
  await expect(bash(main, `proxpanel-setup ${WRONG_ADDRESS}`)).rejects.toThrow('first switch over');
  expect(await bash(main, 'cat /etc/proxpanel/panel.env /var/lib/proxpanel/node.json')).not.toContain(WRONG_ADDRESS);
});

test('the first set-up has switched on TLS, and no set-up has raised an alert about RADIUS', async () => {
  expect(await bash(main, 'proxpanel-cluster tls')).toBe('TLS between the servers is on.');
  expect(await sql(main, 'SELECT client_dn FROM pg_stat_replication JOIN pg_stat_ssl USING (pid)')).toContain(
    'ProxPanel',
  );
  expect(await bash(secondary, 'grep ^replicaof /etc/redis/redis.conf')).toContain('127.0.0.1');
  for (const machine of [main, secondary]) {
    const log = await bash(machine, 'journalctl -u proxpanel | grep "state of RADIUS"');
    expect(log).toContain('answering');
    expect(log).not.toMatch(/silent|no_database/);
  }
});

test('after a switchover, both servers sign a subscriber in through RADIUS', async () => {
  const panel = await panelOf(main);
  await panel.expectOk(panel.post('/api/nas', { name: 'router', address: '127.0.0.0/24', secret: SECRET }));
  const { id } = await panel.expectOk(
    panel.post<{ id: number }>('/api/services', { name: 'Home', download_kbps: 2_000, upload_kbps: 500 }),
  );
  await panel.expectOk(panel.post('/api/subscribers', { username: 'anna', password: 'anna-password', service_id: id }));
  await waitUntilHealthy(secondary);
  await bash(secondary, 'proxpanel-cluster promote --switchover --yes --confirm secondary');
  for (const machine of [main, secondary]) {
    await waitUntilHealthy(machine);
    const reply = await bash(machine, `radtest anna anna-password 127.0.0.1 1 ${SECRET} 0 127.0.0.1`);
    expect(reply).toContain('Received Access-Accept');
  }
  // The new main accepts only TLS from the other server's FreeRADIUS.
  const start = 'Acct-Status-Type=Start, User-Name=anna, Acct-Session-Id=one, NAS-IP-Address=127.0.0.1';
  await bash(main, `radclient 127.0.0.1 acct ${SECRET}`, start);
  await waitFor(() => sql(secondary, '\\c proxpanel\nSELECT username FROM radacct'), {
    describe: 'the session to reach the new main',
    until: (names) => names === 'anna',
  });
});

test("the removal restores PostgreSQL's settings and pg_hba.conf, and keeps an admin's later change", async () => {
  const panel = await panelOf(secondary);
  await panel.expectOk(panel.post('/api/cluster/disband', {}));
  await waitFor(() => bash(main, 'proxpanel-setup --undo --dry-run'), { describe: 'the news of the disbanding' });
  for (const machine of [main, secondary]) {
    await sql(machine, "ALTER SYSTEM SET checkpoint_timeout = '2min'");
    await bash(machine, remove);
    expect(await sql(machine, 'SHOW checkpoint_timeout; ALTER SYSTEM RESET checkpoint_timeout')).toBe('2min');
    expect(await settingsOf(machine)).toBe(formerSettings);
  }
});
