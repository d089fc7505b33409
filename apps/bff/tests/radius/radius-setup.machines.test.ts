/**
 * RADIUS on two Debian machines, from set-up to purge (docs/radius-setup.md). The first machine begins with a release, whose admin
 * set RADIUS up by hand. The second gets it from proxpanel-setup.
 */
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { installPackages } from '@proxpanel/testbed/debian-tree';
import { openHostNetwork } from '@proxpanel/testbed/hosts';
import { blockNamed } from '@proxpanel/testbed/manual-blocks';
import { PanelClient } from '@proxpanel/testbed/panel-client';
import { bootMachines, type SystemdMachine } from '@proxpanel/testbed/systemd-machine';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { openWorkspace, type Workspace } from '@proxpanel/testbed/workspace';
import { readRejects, record } from '../support/radius.ts';

const DIRECTORY = '/etc/freeradius/proxpanel';
const SECRET = 'a-secret-of-the-router';

let workspace: Workspace;
let first: SystemdMachine;
let second: SystemdMachine;
let token: string;
let password: string;
let annaId: number;

const bash = async (machine: SystemdMachine, script: string, input = ''): Promise<string> => {
  const prelude = 'export DEBIAN_FRONTEND=noninteractive; apt-get() { command apt-get --yes "$@"; }; set -e; cd ~';
  return (
    await machine.check(['bash', '-c', `${prelude}; exec 2>&1\n${script}`], { input, timeoutMs: 400_000 })
  ).trim();
};
const unitOf = (machine: SystemdMachine, property: string) =>
  bash(machine, `systemctl show --property=${property} --value freeradius`);
const signIn = (machine: SystemdMachine, port: number) =>
  bash(
    machine,
    `radtest anna anna-password 127.0.0.1:${String(port)} 1 ${SECRET} 0 127.0.0.1 | sed -n '/^Received/,$p'`,
  );
const setUp = (options = '') => bash(second, `proxpanel-setup ${second.host.address} ${options}`, `${token}\n`);
const panelOf = (machine: SystemdMachine) =>
  new PanelClient(`http://${machine.host.managementAddress}`, password).signIn();

beforeAll(async () => {
  workspace = await openWorkspace();
  [first, second] = await bootMachines(workspace, await openHostNetwork(workspace), ['first', 'second']);
  const prepare = async (machine: SystemdMachine, version: string): Promise<void> => {
    const files = join(workspace.makeDirectory('machines'), machine.host.name);
    await installPackages(files, ['--download-only', 'freeradius', 'freeradius-postgresql', 'freeradius-utils']);
    await machine.put(process.env['PROXPANEL_RELEASE'] ?? '', 'root/old.deb');
    await machine.put(process.env['PROXPANEL_PACKAGE'] ?? '', 'root/new.deb');
    await bash(machine, `apt-get install ./${version}.deb`);
  };
  await Promise.all([prepare(first, 'old'), prepare(second, 'new')]);
  const said = await bash(first, `proxpanel-setup ${first.host.address}`);
  password = /as admin with the password (\w+)/.exec(said)?.[1] ?? '';
  token = said.split('\n').at(-1) ?? '';
  const panel = await panelOf(first);
  await panel.expectOk(panel.post('/api/nas', { name: 'router', address: '127.0.0.0/24', secret: SECRET }));
  const service = await panel.expectOk(
    panel.post<{ id: number }>('/api/services', { name: 'Home', download_kbps: 2_000, upload_kbps: 500 }),
  );
  const anna = { username: 'anna', password: 'anna-password', service_id: service.id };
  ({ id: annaId } = await panel.expectOk(panel.post<{ id: number }>('/api/subscribers', anna)));
  const byHand = blockNamed('radius-by-hand');
  await bash(first, byHand.replace('radius --directory', 'radius --port 1645 --spool /var/spool/own --directory'));
});

afterAll(() => workspace.dispose());

test('an update whose configuration does not start is rolled back; the next try keeps ports, spool and edits', async () => {
  // Passes the check, and fails at the start.
  const refuseNew = `[Service]\nExecStartPre=/bin/test ! -e ${DIRECTORY}/generated.json\n`;
  const dropIns = '/etc/systemd/system/freeradius.service.d';
  await bash(first, `mkdir ${dropIns}; cat >${dropIns}/test.conf`, refuseNew);
  await bash(first, `sed -i 's/\tauth = no/\tauth = yes/' ${DIRECTORY}/radiusd.conf`);
  const readFiles = (): Promise<string> => bash(first, `cat ${DIRECTORY}/{radiusd,servers}.conf`);
  const old = await readFiles();
  // As release 2.2.0 leaves it.
  const line = '2020-01-05 14:02:11 expired: User-Name = "anna" from 10.0.0.1  \n';
  await bash(first, 'install -o freerad -g freerad -m 600 /dev/null /var/spool/own/rejects.1.log');
  await bash(first, 'cat >/var/spool/own/rejects.1.log', line);
  expect(await bash(first, 'apt-get install ./new.deb')).toContain('It did not start');
  expect(await signIn(first, 1645)).toContain('Access-Accept');
  expect(await readFiles()).toBe(old);

  await bash(first, `rm -r ${dropIns}; dpkg-reconfigure proxpanel`);
  expect(await readFiles()).not.toBe(old);
  expect(await signIn(first, 1645)).toContain('Message-Authenticator');
  expect(await bash(first, `cat ${DIRECTORY}/radiusd.conf`)).toMatch(/\/var\/spool\/own\n[^]*\tauth = yes/);
  await bash(first, 'setpriv --reuid=proxpanel --regid=proxpanel --clear-groups ls -lR /var/spool/own');
});

test('a join needs no restart of FreeRADIUS; --no-radius lasts until --radius', async () => {
  const pid = await unitOf(first, 'MainPID');
  await setUp(`--join ${first.host.address} --no-radius`);
  await waitFor(() => bash(first, `grep -F ,${second.host.address} ${DIRECTORY}/pg_service.conf`), {
    describe: 'the new member',
  });
  expect(await unitOf(first, 'MainPID')).toBe(pid);
  await setUp();
  expect(await unitOf(second, 'LoadState')).toBe('not-found');
  expect(await setUp('--radius')).toMatch(/RADIUS is on\.[^]*Open ports: .*; UDP 1812 and 1813/);
  expect(await signIn(second, 1812)).toContain('Access-Accept');
  const started = await unitOf(second, 'MainPID');
  await setUp();
  expect(await unitOf(second, 'MainPID')).toBe(started);
});

test("under Debian's units, the panel reads both servers' reject logs, also a rotated one", async () => {
  const spool = '/var/spool/proxpanel-radius';
  await bash(
    second,
    `install -o freerad -g proxpanel -m 640 /dev/null ${spool}/rejects.log; truncate -s 20M ${spool}/rejects.log`,
  );
  await bash(second, `radtest Anna wrong 127.0.0.1 1 ${SECRET} 0 127.0.0.1 || true`);
  await waitFor(() => bash(second, `ls ${spool}/rejects.1.log`), { describe: 'the rotation' });
  await bash(second, `radtest ANNA wrong 127.0.0.1 1 ${SECRET} 0 127.0.0.1 || true`);
  await bash(first, `radtest anna wrong 127.0.0.1:1645 1 ${SECRET} 0 127.0.0.1 || true`);
  expect(await readRejects(await panelOf(first), annaId)).toMatchObject({
    rejects: [{ username: 'anna' }, { username: 'ANNA' }, { username: 'Anna' }, { reason: 'expired' }],
    servers: [{ state: 'read' }, { state: 'read' }],
  });

  const readableBy = (user: string): Promise<string> =>
    bash(
      second,
      `cd ${spool}; setpriv --reuid=${user} --regid=$(id -g ${user}) --init-groups find . -type f -readable | sort`,
    );
  expect(await readableBy('proxpanel')).toBe('./rejects.1.log\n./rejects.log');
  for (const user of ['postgres', 'redis', 'nobody']) expect(await readableBy(user), user).toBe('');
});

test('after a switchover, the old main delivers its accounting', async () => {
  await waitFor(() => bash(second, 'proxpanel-cluster status'), { describe: 'all to be well', deadlineMs: 120_000 });
  await bash(second, 'proxpanel-cluster promote --switchover --yes --confirm second');
  await bash(first, `radclient -r 20 127.0.0.1:1646 acct ${SECRET}`, record('anna', 'after', 'Start'));
  const psql = 'cd /; setpriv --reuid=postgres --regid=postgres --init-groups psql -XAtq proxpanel';
  await waitFor(() => bash(second, psql, 'SELECT acctsessionid FROM radacct'), {
    describe: 'the record on the new main',
    until: (id: string) => id === 'after',
  });
});

test('the last server that answers is not updated', async () => {
  await waitFor(() => bash(first, 'proxpanel-cluster status'), { describe: 'all to be well', deadlineMs: 120_000 });
  await bash(second, 'systemctl stop freeradius');
  await waitFor(() => bash(first, 'proxpanel-cluster status --json | grep radius_silent'), {
    describe: 'the notice',
    deadlineMs: 120_000,
  });
  await expect(bash(first, 'proxpanel-cluster update --downgrade old.deb')).rejects.toThrow('Only this server answers');
  await bash(second, 'systemctl start freeradius');
});

test('a server that has left stays off through an update, until an admin turns it on', async () => {
  await bash(first, 'proxpanel-cluster leave --yes');
  await waitFor(() => unitOf(first, 'UnitFileState'), { describe: 'the stop', until: (state) => state === 'disabled' });
  expect(await bash(first, 'dpkg-reconfigure proxpanel')).toContain('RADIUS is off.');
  expect(await unitOf(first, 'ActiveState')).toBe('inactive');
  await bash(first, 'proxpanel-cluster radius --on; proxpanel-cluster radius --members');
  expect(await signIn(first, 1645)).toContain('Access-Accept');
});

test('a purge stops FreeRADIUS and deletes its key, but not its spool', async () => {
  await bash(first, 'apt-get purge proxpanel; test -d /var/spool/own/0');
  expect((await first.run(['grep', '-rlFf', '-', '/etc/freeradius'], { input: token.slice(-64) })).exitCode).toBe(1);
  expect(await unitOf(first, 'ActiveState')).toBe('inactive');
});

test("a main that disbands goes on; after --undo, set-up leaves an admin's own FreeRADIUS alone", async () => {
  const panel = await panelOf(second);
  await panel.expectOk(panel.post('/api/cluster/disband', {}));
  expect(await bash(second, 'proxpanel-cluster radius --members')).toBe('RADIUS is on.');
  await bash(second, 'proxpanel-setup --undo');
  expect(await unitOf(second, 'ActiveState')).toBe('inactive');
  const clients = '/etc/freeradius/3.0/clients.conf';
  const link = '/etc/freeradius/3.0/mods-enabled/sql';
  await bash(second, `echo '# ours' >>${clients}`);
  expect(await setUp()).toContain(`${clients} was edited`);
  await bash(second, `sed -i '$d' ${clients}; ln -s ../mods-available/sql ${link}`);
  expect(await setUp()).toContain(`${link} was added`);
  expect(await unitOf(second, 'ActiveState')).toBe('inactive');
  await bash(second, `rm ${link}`);
  expect(await setUp()).toContain('RADIUS is on.');
  expect(await signIn(second, 1812)).toContain('Access-Accept');
});

test('--undo and purge leave a unit alone that an admin has given another configuration', async () => {
  const panel = await panelOf(second);
  await panel.expectOk(panel.post('/api/cluster/disband', {}));
  await bash(second, "echo '# ours' >/etc/default/freeradius; systemctl restart freeradius");
  await bash(second, 'proxpanel-setup --undo; apt-get purge proxpanel');
  expect(await bash(second, 'cat /etc/default/freeradius')).toBe('# ours');
  expect(await unitOf(second, 'ActiveState')).toBe('active');
});
