/**
 * A new user on Debian 13 follows only what the product prints: to an empty set-up list, through the replacement of a server
 * and a failover, and back from a mistake. Default timers, no arbiter.
 */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, assert, beforeAll, expect, test } from 'vitest';
import { plainEnvironment, runChecked } from '@proxpanel/testbed/command';
import { startDaemon } from '@proxpanel/testbed/daemon';
import { installPackages } from '@proxpanel/testbed/debian-tree';
import { openHostNetwork, type Host, type HostNetwork } from '@proxpanel/testbed/hosts';
import { PanelClient } from '@proxpanel/testbed/panel-client';
import { startHttpReceiver, type HttpReceiver } from '@proxpanel/testbed/receivers';
import { bootMachine, type SystemdMachine } from '@proxpanel/testbed/systemd-machine';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { openWorkspace, type Workspace } from '@proxpanel/testbed/workspace';
import { readStatus } from '../support/panel-status.ts';

const SECRET = 'a-secret-of-the-router';
/** Begins every subscriber's name. */
const NAME = 'quixotic';
const INSTALL = 'apt-get install ./proxpanel_*_amd64.deb';
const PRELUDE =
  'export DEBIAN_FRONTEND=noninteractive; apt-get() { command apt-get --yes "$@"; }; set -eo pipefail; cd ~';

let workspace: Workspace;
let network: HostNetwork;
let router: Host;
let receiver: HttpReceiver;
let beirut: SystemdMachine;
let tripoli: SystemdMachine;
let sidon: SystemdMachine;
let password: string;
let serviceId: number;
let key: string;
const subscriberIds: number[] = [];
const typed: string[] = [];

async function bash(machine: SystemdMachine, script: string, input = ''): Promise<string> {
  return (await machine.check(['bash', '-c', `${PRELUDE}\n${script}`], { input, timeoutMs: 600_000 })).trim();
}

/** Runs one command of the user, and adds it to the transcript. A key that it shows is saved and pasted back. */
async function type(machine: SystemdMachine, command: string, input = ''): Promise<string> {
  typed.push(command);
  const paste = `until grep -s ^AGE-SECRET said >key.txt || [[ -e ended ]]; do sleep 0.2; done; cat key.txt`;
  const pasting = `{ ${paste}; } | { trap 'touch ended' EXIT; ${command} >said; }; cat said`;
  const said = await bash(machine, command.endsWith('--encrypt') ? pasting : command, input);
  if (command !== INSTALL) process.stdout.write(`${machine.host.name}# ${command}\n${said}\n\n`);
  return said;
}

async function boot(name: string): Promise<SystemdMachine> {
  const host = await network.addHost(name);
  await host.setGateway(router);
  const machine = await bootMachine(workspace, host, { debian: 13 });
  const files = join(workspace.makeDirectory('machines'), name);
  await installPackages(files, ['--download-only', 'freeradius', 'freeradius-postgresql', 'freeradius-utils']);
  await machine.put(process.env['PROXPANEL_PACKAGE'] ?? '', 'root/proxpanel_1_amd64.deb');
  return machine;
}

const panelOf = ({ host }: SystemdMachine) => new PanelClient(`http://${host.managementAddress}`, password).signIn();

/** Installs and joins as main's set-up has said it. */
async function joinAs(machine: SystemdMachine, mainSaid: string): Promise<string> {
  const [command = '', token] = mainSaid.split('\n').slice(-2);
  await type(machine, INSTALL);
  return type(machine, command.trim().replace('ITS-ADDRESS', machine.host.address), `${token}\n`);
}

/** Runs each command of a printed set-up list on the server that it names. */
async function follow(said: string, ...machines: SystemdMachine[]): Promise<void> {
  for (const [, name, command = ''] of said.matchAll(/→ on (\S+): (.+)/g)) {
    await type(
      machines.find(({ host }) => host.name === name) ?? assert.fail(`no server ${name}`),
      command.replace('DIRECTORY', '/mnt/backups'),
    );
  }
}

async function waitForEmptyList(machine: SystemdMachine): Promise<void> {
  const panel = await panelOf(machine);
  const left = async () => (await readStatus(panel)).setup?.filter(({ state }) => state !== 'done');
  await expect.poll(left, { timeout: 240_000, interval: 2_000 }).toEqual([]);
}

async function addSubscriber(panel: PanelClient, username: string): Promise<number> {
  const body = { username, password: `${username}-password`, service_id: serviceId };
  return (await panel.expectOk(panel.post<{ id: number }>('/api/subscribers', body))).id;
}

/** Sends a request as the router. radclient fails unless it is accepted. */
const askRadius = ({ host }: SystemdMachine, kind: 'auth' | 'acct', attributes: string) =>
  runChecked(router.wrap(['radclient', host.address, kind, SECRET]), { input: `${attributes}\n` });

const signIn = (machine: SystemdMachine, name: string) =>
  askRadius(machine, 'auth', `User-Name=${name}, User-Password=${name}-password, Message-Authenticator=0x00`);

const capturePath = (): string => join(workspace.directory, 'members.pcap');

beforeAll(async () => {
  workspace = await openWorkspace();
  network = await openHostNetwork(workspace);
  router = await network.addHost('router');
  receiver = await startHttpReceiver(undefined, network.gatewayAddress);
  [beirut, tripoli] = await Promise.all([boot('beirut'), boot('tripoli')]);
  const capture = ['tcpdump', '-U', '-Z', 'root', '-B', '65536', '-i', 'eth0', '-w', capturePath()];
  await startDaemon(beirut.host.wrap([...capture, `not host ${router.address}`]), {
    name: 'tcpdump',
    workspace,
    cwd: workspace.directory,
    environment: plainEnvironment,
    logPath: `${capturePath()}.log`,
  });
}, 900_000);

afterAll(async () => {
  await receiver.stop();
  await workspace.dispose();
});

test('at most 12 commands lead from nothing to an empty set-up list', async () => {
  await type(beirut, INSTALL);
  const first = await type(beirut, `proxpanel-setup ${beirut.host.address}`);
  password = /as admin with the password (\w+)/.exec(first)?.[1] ?? '';
  const panel = await panelOf(beirut);
  const service = { name: 'Home', download_kbps: 2_000, upload_kbps: 500 };
  serviceId = (await panel.expectOk(panel.post<{ id: number }>('/api/services', service))).id;
  for (let index = 0; index < 600; index++) subscriberIds.push(await addSubscriber(panel, `${NAME}${index}`));

  const list = await joinAs(tripoli, first);
  expect(list).toMatch(/done +radius[^]*open +routers[^]*open +notifications[^]*done +tls/);
  for (const machine of [beirut, tripoli]) await bash(machine, 'mount -t tmpfs -o mode=700 share /mnt');
  await follow(list, beirut, tripoli);
  key = await bash(beirut, 'cat key.txt');

  await panel.expectOk(panel.post('/api/nas', { name: 'router', address: router.address, secret: SECRET }));
  await signIn(beirut, `${NAME}0`);
  const channels = '/api/cluster/notifications/channels';
  const channel = { kind: 'webhook', name: 'NOC', url: receiver.url };
  const { id } = await panel.expectOk(panel.post<{ id: string }>(channels, channel));
  await panel.expectOk(panel.post(`${channels}/${id}/test`, {}));

  for (const machine of [beirut, tripoli]) await waitForEmptyList(machine);
  expect(await type(tripoli, 'proxpanel-cluster setup-list')).toContain('nothing is open');
  // A new machine also needs `apt-get update`.
  expect(typed.length + 2).toBeLessThanOrEqual(12);
});

test('a replacement server is told what it lacks', async () => {
  const panel = await panelOf(beirut);
  // A forwarded write and accounting on the secondary cross the link too.
  await addSubscriber(await panelOf(tripoli), `${NAME}-forwarded`);
  await askRadius(tripoli, 'acct', `User-Name=${NAME}0, Acct-Status-Type=Start, Acct-Session-Id=1`);
  const sessions = "runuser -u postgres -- psql -XAt proxpanel -c 'SELECT count(*) FROM radacct'";
  await expect.poll(() => bash(beirut, `cd /; ${sessions}`), { timeout: 60_000 }).toBe('1');
  await bash(beirut, 'install -D /bin/true /etc/proxpanel/hooks.d/move-address');

  await tripoli.powerOff();
  await panel.expectOk(panel.delete('/api/cluster/nodes/2'));
  sidon = await boot('sidon');
  const list = await joinAs(sidon, await type(beirut, `proxpanel-setup ${beirut.host.address}`));
  expect(list).toMatch(/done +backups/);
  expect(list).toMatch(/open +hooks +"sidon" lacks move-address/);
  await follow(list, sidon);
  await bash(sidon, 'install -D /bin/true /etc/proxpanel/hooks.d/move-address');
  await waitForEmptyList(sidon);
});

test("the members' link has carried two clones, and no subscriber's name", async () => {
  const capture = await readFile(capturePath(), 'latin1');
  process.stdout.write(`captured: ${capture.length} bytes\n`);
  expect(capture.length).toBeGreaterThan(5_000_000);
  // A compressed clone would hide the names too, but not the start of its connection.
  for (const text of [NAME, 'replication\0true', 'BASE_BACKUP']) expect(capture.includes(text), text).toBe(false);
});

test('after a failover, the replacement makes encrypted backups', async () => {
  await waitFor(() => bash(sidon, 'proxpanel-cluster status'), { describe: 'protection', deadlineMs: 120_000 });
  await beirut.host.setCableCut(true);
  await beirut.powerOff();
  const panel = await panelOf(sidon);
  await expect.poll(async () => (await readStatus(panel)).writes.allowed, { timeout: 300_000 }).toBe(true);
  await bash(sidon, 'systemctl is-active proxpanel-backup.timer && systemctl start proxpanel-backup.service');
  expect(await bash(sidon, 'ls /var/backups/proxpanel')).toMatch(/^proxpanel-\w+-sidon\.encrypted\.tar$/);
});

test('500 deleted subscribers come back from that backup, and sign in', async () => {
  const panel = await panelOf(sidon);
  for (const id of subscriberIds.slice(0, 500)) {
    const path = `/api/subscribers/${id}`;
    const { row_version: version } = await panel.expectOk(panel.get<{ row_version: number }>(path));
    await panel.expectOk(panel.delete(path, { row_version: version }));
  }
  await expect(signIn(sidon, `${NAME}7`)).rejects.toThrow('Access-Reject');
  await bash(sidon, 'cat >key.txt', key);
  const today = await bash(sidon, 'date --date="1 hour ago" "+%F %H:%M"');
  const command = `proxpanel-backup undelete /var/backups/proxpanel/*.tar --deleted-after "${today}" --key key.txt --yes`;
  expect(await type(sidon, command)).toContain('500');
  await signIn(sidon, `${NAME}7`);
  await panel.expectOk(panel.get(`/api/subscribers/${subscriberIds[499]}`));
});
