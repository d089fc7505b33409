/** A provider loses both servers after a failover, and restores the backup from before it (docs/backup.md). */
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ClusterSettings, SettingsPatch } from '@proxpanel/contracts/cluster/settings';
import { settingNames } from '@proxpanel/contracts/cluster/settings-table';
import { installPackages } from '@proxpanel/testbed/debian-tree';
import { installPair, type Member } from '@proxpanel/testbed/ha/package-cluster';
import { openHostNetwork, type HostNetwork } from '@proxpanel/testbed/hosts';
import { blockNamed } from '@proxpanel/testbed/manual-blocks';
import { PanelClient } from '@proxpanel/testbed/panel-client';
import { bootMachine } from '@proxpanel/testbed/systemd-machine';
import { openWorkspace, type Workspace } from '@proxpanel/testbed/workspace';
import { changedSettings } from '../support/changed-settings.ts';
import { readStatus, waitForStatus } from '../support/panel-status.ts';
import { addFirstCustomer, bash, cutPower, expectSale, report } from '../support/provider-pair.ts';
import { waitUntilProtected } from '../support/protection.ts';

const PASSWORD = 'a-password-of-the-admin';
const RADIUS_DOWNLOAD = ['--download-only', 'freeradius', 'freeradius-postgresql', 'freeradius-utils'];
const INSTALL = 'DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends /opt/proxpanel.deb';

let workspace: Workspace;
let network: HostNetwork;
let first: Member;
let second: Member;
let restored: Member;
let saved: ClusterSettings | undefined;
let said: string;
const issued: string[] = [];

beforeAll(async () => {
  workspace = await openWorkspace();
  network = await openHostNetwork(workspace);
  [first, second] = await installPair(workspace, network);
  await addFirstCustomer(first, network.gatewayAddress);
}, 900_000);

afterAll(() => workspace.dispose());

const fileOn = ({ machine }: Member, path: string): string =>
  join(workspace.makeDirectory('machines'), machine.host.name, path);
const settingsOf = async ({ panel }: Member) => (await readStatus(panel)).cluster?.settings;
const change = ({ panel }: Member, patch: SettingsPatch) => panel.expectOk(panel.patch('/api/cluster/settings', patch));

async function bill({ panel }: Member): Promise<string> {
  const body = { subscriber_id: 1, amount_minor: 100 };
  const { number } = await panel.expectOk(panel.post<{ number: string }>('/api/invoices', body));
  issued.push(number);
  return number;
}

async function bootNewServer(name: string): Promise<Member> {
  const machine = await bootMachine(workspace, await network.addHost(name));
  const member = { machine, panel: new PanelClient(`http://${machine.host.managementAddress}`, PASSWORD) };
  await installPackages(fileOn(member, ''), RADIUS_DOWNLOAD);
  await machine.put(fileOn(first, 'opt/proxpanel.deb'), 'opt/proxpanel.deb');
  await bash(member, INSTALL);
  return member;
}

test('every setting is changed and backed up; after a failover and more invoices, both servers are lost', async () => {
  const initial = await settingsOf(first);
  // The skip stays on: restore.pg.test.ts restores a backup without it.
  await change(first, { ...changedSettings(network.gatewayAddress), skip_invoice_numbers: true });
  saved = await settingsOf(first);
  const unchanged = settingNames.filter((name) => JSON.stringify(saved?.[name]) === JSON.stringify(initial?.[name]));
  expect(unchanged).toEqual(['skip_invoice_numbers', 'tls']);
  await bill(first);
  await bash(
    first,
    `echo ${PASSWORD} | proxpanel-cluster user password admin
     printf 'LOG_LEVEL=debug\\nBASH_ENV=/opt/nothing\\nHOOKS_DIR=/opt/hooks\\n' >>/etc/proxpanel/panel.env
     proxpanel-backup on /opt/backups; mv /opt/backups/*.tar /opt/all.tar`,
  );

  // With these, the failover is automatic and skips numbers.
  first.panel = await new PanelClient(first.panel.url, PASSWORD).signIn();
  second.panel = await new PanelClient(second.panel.url, PASSWORD).signIn();
  await change(first, { durability: 'async', auto_failover: true });
  await bill(first);
  await waitUntilProtected([first, second], { deadlineMs: 120_000 });
  await cutPower(first);
  await waitForStatus(second.panel, 'the failover', ({ server }) => server.effective_role === 'main', 240_000);
  await waitForStatus(second.panel, 'writes', ({ writes }) => writes.allowed, 60_000);
  expect(await bill(second)).toMatch(/^INV-1000\d\d$/);
  await cutPower(second);
}, 900_000);

test('a restore that is killed twice skips once, and ends with what to check', async () => {
  restored = await bootNewServer('restored');
  const { address } = restored.machine.host;
  await restored.machine.put(fileOn(first, 'opt/all.tar'), 'opt/proxpanel-1.tar');
  const restore = `proxpanel-backup restore /opt/proxpanel-1.tar ${address}`;
  const killWhen = (sign: string): string =>
    `setsid ${restore} >/opt/said & until ${sign}; do kill -0 $!; sleep 0.01; done; kill -KILL -- -$!; cat /opt/said`;
  await bash(restored, killWhen('pgrep -x pg_restore'));
  // Its set-up has started the panel, and has not yet made it main.
  const before = await bash(restored, killWhen('grep -qs RADIUS /opt/said && test -e /etc/freeradius/proxpanel'));
  expect(before).toContain('left out. Set those that you still need: BASH_ENV, HOOKS_DIR');
  expect(await bash(restored, 'grep -E "^(LOG_LEVEL|BASH_ENV|HOOKS_DIR)" /etc/proxpanel/panel.env')).toBe(
    'LOG_LEVEL=debug',
  );
  await expect(bash(restored, restore)).rejects.toThrow('run: proxpanel-setup ADDRESS');
  said = await bash(restored, `systemctl restart proxpanel; proxpanel-setup ${address}`);
  report(said.replace(/\w{64}-\w{64}/, 'TOKEN'));

  expect(said).toContain(`https is on: https://${address}/`);
  expect(said).toContain('The next invoice is INV-1000002.');
  expect(said).toContain(`The witnesses are ${network.gatewayAddress}`);
  expect(said.split('\n').slice(-5).join('\n')).toMatch(/as old as the backup.*--join .*\w{64}-\w{64}$/s);
  await restored.panel.signIn();
  expect(await settingsOf(restored)).toEqual(saved);
  expect(await bill(restored), 'sync lets the lone server write').toBe('INV-1000002');
  expect(await bash(restored, `proxpanel-setup ${address}`)).not.toContain('after the restore');
}, 900_000);

test('after the join, both servers have the settings, sync is in force, and no invoice number repeats', async () => {
  const joined = await bootNewServer('joined');
  const setup = ['proxpanel-setup', joined.machine.host.address, '--join', restored.machine.host.address];
  await joined.machine.check(setup, { input: `${String(said.split('\n').at(-1))}\n`, timeoutMs: 240_000 });
  await joined.panel.signIn();
  const standby = `cd /; runuser -u postgres -- psql -XAtc "SELECT sync_state, ssl FROM pg_stat_replication JOIN pg_stat_ssl USING (pid)"`;
  await expect.poll(() => bash(restored, standby), { timeout: 120_000, interval: 1_000 }).toMatch(/^(sync|quorum)\|t$/);
  for (const member of [restored, joined]) expect(await settingsOf(member)).toEqual(saved);

  await expectSale(restored, [restored, joined]);
  await bill(restored);
  await bash(restored, blockNamed('next-invoice'));
  expect(await bill(restored)).toBe('INV-2000000');
  report(issued.join(' '));
  expect(new Set(issued).size).toBe(issued.length);
}, 900_000);
