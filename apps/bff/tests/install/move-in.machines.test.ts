/**
 * A new user's way on Debian machines, by the commands of the manual: two servers, an arbiter, an import, a backup, the loss of
 * both servers, and a restore. Prints the commands and their minutes.
 */
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { noisePng } from '@proxpanel/panel/testing/png';
import { installPackages } from '@proxpanel/testbed/debian-tree';
import { openHostNetwork, type HostNetwork } from '@proxpanel/testbed/hosts';
import { blockNamed } from '@proxpanel/testbed/manual-blocks';
import { PanelClient } from '@proxpanel/testbed/panel-client';
import { bootMachine, type SystemdMachine } from '@proxpanel/testbed/systemd-machine';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { openWorkspace, type Workspace } from '@proxpanel/testbed/workspace';
import { readStatusOn } from '../support/panel-status.ts';
import { waitUntilProtected } from '../support/protection.ts';

const LIMIT_MS = 400_000;
const ROUTER_SECRET = 'a-secret-of-the-router';
const setUpArbiter = blockNamed('arbiter-set-up');
const connect = blockNamed('arbiter-connect');
const removeLogin = blockNamed('arbiter-remove-login');
const transcript: string[] = [];

let workspace: Workspace;
let network: HostNetwork;
let main: SystemdMachine;
let secondary: SystemdMachine;
let arbiter: SystemdMachine;
let tokens: string;
let password: string;

beforeAll(async () => {
  workspace = await openWorkspace();
  network = await openHostNetwork(workspace);
  [main, secondary, arbiter] = await Promise.all([
    bootServer('dc1'),
    bootServer('dc2'),
    boot('arbiter', ['etcd-server', 'etcd-client', 'openssl']),
  ]);
});

afterAll(async () => {
  process.stdout.write(`${transcript.join('\n')}\n`);
  await workspace.dispose();
});

/** The machines reach no mirror, so apt finds these packages in its cache. */
async function boot(name: string, packages: readonly string[]): Promise<SystemdMachine> {
  const machine = await bootMachine(workspace, await network.addHost(name));
  await installPackages(join(workspace.makeDirectory('machines'), name), ['--download-only', ...packages]);
  return machine;
}

async function bootServer(name: string): Promise<SystemdMachine> {
  const machine = await boot(name, ['freeradius', 'freeradius-postgresql', 'freeradius-utils']);
  await machine.put(process.env['PROXPANEL_PACKAGE'] ?? '', 'root/proxpanel_1_amd64.deb');
  return machine;
}

/** Runs commands as root in root's directory, with the addresses of the machines. */
async function bash(machine: SystemdMachine, block: string, input = ''): Promise<string> {
  const places = { '10': main, '11': secondary, '9': arbiter, '12': machine };
  const script = block.replaceAll(/203\.0\.113\.(\d+)/g, (_, last: keyof typeof places) => places[last].host.address);
  const prelude = 'export DEBIAN_FRONTEND=noninteractive; apt-get() { command apt-get --yes "$@"; }; set -e; cd ~';
  return (await machine.check(['bash', '-c', `${prelude}\n${script}`], { input, timeoutMs: LIMIT_MS })).trim();
}

/** Like `bash`, for a step that the user takes. */
async function follow(machine: SystemdMachine, block: string, input = ''): Promise<string> {
  const startMs = performance.now();
  const said = await bash(machine, block, input);
  const minutes = ((performance.now() - startMs) / 60_000).toFixed(1);
  transcript.push(`${minutes} min on ${machine.host.name}:\n${block.trim().replaceAll(/^/gm, '    ')}`);
  return said;
}

/** Copies a file into root's directory of another machine. */
const copy = (from: SystemdMachine, path: string, to: SystemdMachine) =>
  to.put(join(workspace.makeDirectory('machines'), from.host.name, path), 'root');

const tokenOf = (name: string) => tokens.split('\n').find((line) => line.startsWith(`${name}: `)) ?? '';
const pidOf = (machine: SystemdMachine, unit: string) => bash(machine, `systemctl show -P MainPID ${unit}`);
const sql = (machine: SystemdMachine, statement: string) =>
  bash(machine, 'cd /; runuser -u postgres -- psql -XAtq -v ON_ERROR_STOP=1 proxpanel', statement);

/** Changes with each crash, restart and promotion of a PostgreSQL. */
const readDatabaseLives = () =>
  Promise.all(
    [main, secondary].map((machine) =>
      sql(machine, "SELECT pid, pg_is_in_recovery() FROM pg_stat_activity WHERE backend_type = 'checkpointer'"),
    ),
  );

const BY_ARBITER = {
  read: readStatusOn,
  code: 'protected_arbiter',
  deadlineMs: 120_000,
  also: (status: ClusterStatus) => status.arbiter?.lease_node_id === 1,
} as const;

test('two servers are installed', async () => {
  const first = blockNamed('install-main');
  const second = blockNamed('install-secondary');
  const said = await follow(main, first);
  password = /as admin with the password (\w+)/.exec(said)?.[1] ?? '';
  expect(await follow(secondary, second, `${said.split('\n').at(-1) ?? ''}\n`)).toContain('streaming');
});

test('a machine with a panel, or with data of another etcd, does not become the arbiter', async () => {
  await copy(main, '/usr/sbin/proxpanel-arbiter', arbiter);
  await expect(bash(main, 'proxpanel-arbiter 203.0.113.10 dc1')).rejects.toThrow('use a third machine');
  await bash(arbiter, 'mkdir -p /var/lib/etcd/default');
  await expect(bash(arbiter, setUpArbiter)).rejects.toThrow('has an etcd already');
  await bash(arbiter, 'test ! -e /etc/proxpanel-arbiter; rmdir /var/lib/etcd/default /var/lib/etcd');
});

test('one command makes the arbiter; a repetition keeps its tokens and its process', async () => {
  tokens = await follow(arbiter, setUpArbiter);
  const pid = await pidOf(arbiter, 'etcd');
  expect(await bash(arbiter, setUpArbiter)).toBe(tokens);
  expect(await pidOf(arbiter, 'etcd')).toBe(pid);
  expect(await bash(arbiter, `cat /proc/${pid}/environ`)).toContain('ETCD_AUTO_COMPACTION_RETENTION=10000');
  const hashCosts = String.raw`grep -ahoE '\$2a\$[0-9]{2}' /var/lib/etcd/proxpanel/member/snap/db | sort -u`;
  expect(await bash(arbiter, hashCosts)).toBe('$2a$04');
  const etcdctl = `ETCDCTL_USER=proxpanel-dc1:$(cat /etc/proxpanel-arbiter/proxpanel-dc1.password) \\
    etcdctl --endpoints https://127.0.0.1:2379 --cacert /var/lib/etcd/arbiter.crt`;
  await expect(bash(arbiter, `${etcdctl} put /other 1`)).rejects.toThrow('permission denied');
});

test('a revoked token and a dry run change nothing on a server', async () => {
  const readState = () => Promise.all([bash(main, 'sha256sum /etc/proxpanel/*.env'), pidOf(main, 'proxpanel')]);
  const before = await readState();
  const revoked = tokenOf('dc2');
  await bash(arbiter, removeLogin);
  tokens = await bash(arbiter, setUpArbiter);
  await expect(bash(main, connect, revoked)).rejects.toThrow('cannot use the arbiter');
  await bash(main, 'proxpanel-setup --arbiter --dry-run', tokenOf('dc1'));
  expect(await readState()).toEqual(before);
});

test('one command connects each server, without a failover or a crash of PostgreSQL', async () => {
  const before = await readDatabaseLives();
  expect(await follow(secondary, connect, tokenOf('dc2'))).toContain('until main has its token');
  expect(await follow(main, connect, tokenOf('dc1'))).toContain('refuses callers without a login');
  await waitUntilProtected([main, secondary], BY_ARBITER);
  const { failover, as_of: asOf } = await readStatusOn(main);
  expect(Date.parse(failover?.hold?.until ?? ''), 'the end of the pause').toBeLessThan(Date.parse(asOf));
  expect(await bash(main, 'systemctl is-active proxpanel-guard@17-main')).toBe('active');
  const pid = await pidOf(main, 'proxpanel');
  await bash(main, 'cat >token; proxpanel-setup --arbiter token', tokenOf('dc1'));
  expect(await pidOf(main, 'proxpanel')).toBe(pid);
  expect(await readDatabaseLives()).toEqual(before);
});

test('an etcd of somebody else is left alone; a rebuilt arbiter keeps its tokens, and main its writes', async () => {
  const before = await readDatabaseLives();
  await bash(arbiter, 'rm -r /etc/systemd/system/etcd.service.d');
  await expect(bash(arbiter, setUpArbiter)).rejects.toThrow('has an etcd already (it is installed)');
  await bash(arbiter, 'apt-get purge etcd-server; rm -rf /var/lib/etcd; chown -R nobody /etc/proxpanel-arbiter');
  expect(await bash(arbiter, setUpArbiter)).toBe(tokens);
  expect(await bash(arbiter, 'stat -c %U:%a /etc/proxpanel-arbiter')).toBe('root:700');
  await waitUntilProtected([main, secondary], BY_ARBITER);
  expect(await readDatabaseLives()).toEqual(before);
});

test('20 000 subscribers are imported, and reach the secondary', async () => {
  const importFile = blockNamed('import-file');
  const panel = await new PanelClient(`http://${main.host.managementAddress}`, password).signIn();
  await panel.expectOk(panel.post('/api/nas', { name: 'router', address: '127.0.0.0/24', secret: ROUTER_SECRET }));
  await panel.expectOk(panel.post('/api/services', { name: 'Home', download_kbps: 2_000, upload_kbps: 500 }));
  const rows = Array.from({ length: 20_000 }, (_, index) => {
    const address = [100, 64, Math.floor(index / 250), (index % 250) + 1].join('.');
    return `user${String(index)};secret-${String(index)};Home;31.01.2035;${address}\r\n`;
  });
  await bash(main, 'cat >subscribers.csv', `Login;Password;Plan;Expiry;Static IP\r\n${rows.join('')}`);
  const before = await readDatabaseLives();
  await follow(main, importFile);
  await waitFor(() => sql(secondary, 'SELECT count(*) FROM subscribers'), {
    describe: 'the subscribers on the secondary',
    until: (count) => count === '20000',
  });
  expect(await readDatabaseLives()).toEqual(before);
});

test('both servers are lost; a new one is restored with the logo, and signs a subscriber in', async () => {
  const turnOn = blockNamed('backup-on');
  const restore = blockNamed('restore');
  const logo = Buffer.from(noisePng(400, 300));
  const { url, token = '' } = await new PanelClient(`http://${main.host.managementAddress}`, password).signIn();
  const headers = { authorization: `Bearer ${token}`, 'content-type': 'image/png' };
  expect((await fetch(`${url}/api/uploads/logo`, { method: 'PUT', headers, body: logo })).status).toBe(200);
  expect(await follow(main, turnOn)).toContain('passed its test restore');
  await follow(secondary, turnOn);
  const fresh = await bootServer('fresh');
  await copy(main, await bash(main, 'ls /mnt/backups/proxpanel-*.tar'), fresh);
  // The guard must stop too, or it writes standby.signal again while its directory is being removed.
  for (const machine of [secondary, main]) {
    await bash(
      machine,
      "systemctl stop 'proxpanel*' freeradius 'postgresql*'; rm -r /etc/proxpanel /var/lib/{proxpanel,postgresql}",
    );
  }

  await follow(fresh, restore);
  expect(await sql(fresh, 'SELECT count(*) FROM subscribers')).toBe('20000');
  expect(await bash(fresh, 'proxpanel-cluster tls')).toContain('is on');
  const served = await fetch(`http://${fresh.host.managementAddress}/api/uploads/logo`);
  expect(logo.equals(Buffer.from(await served.arrayBuffer())), 'the restored logo').toBe(true);
  const reply = await follow(fresh, `radtest user19999 secret-19999 127.0.0.1 1 ${ROUTER_SECRET} 0 127.0.0.1`);
  expect(reply).toMatch(/Received Access-Accept.*Framed-IP-Address = 100\.64\.79\.250/s);
  expect(await follow(fresh, connect, tokenOf('dc1'))).toContain('This server uses the arbiter');
});
