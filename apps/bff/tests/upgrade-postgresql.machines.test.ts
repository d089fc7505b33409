/**
 * Runs each command of docs/updating.md#upgrading-postgresql on two Debian machines: from PostgreSQL 15 to 17, back, and to 17 again.
 * Clients write to main meanwhile, and no row may be lost.
 */
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { runChecked } from '@proxpanel/testbed/command';
import { installPackages, outside } from '@proxpanel/testbed/debian-tree';
import { findLostRows } from '@proxpanel/testbed/ha/evaluate';
import { startWriters, whileWriting } from '@proxpanel/testbed/ha/writers';
import { openHostNetwork } from '@proxpanel/testbed/hosts';
import { blockNamed } from '@proxpanel/testbed/manual-blocks';
import { PanelClient } from '@proxpanel/testbed/panel-client';
import { bootMachines, type SystemdMachine } from '@proxpanel/testbed/systemd-machine';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { openWorkspace, type Workspace } from '@proxpanel/testbed/workspace';

const LIMIT_MS = 240_000;
/** Without `set -e`, like the shell into which an admin pastes a block. */
const PRELUDE =
  'cd ~; export DEBIAN_FRONTEND=noninteractive; apt-get() { command apt-get --yes --no-install-recommends "$@"; }';

/** Debian 12 has no PostgreSQL 17, so the machines get Debian 13's packages. */
const ADD_DEBIAN_13 =
  'sed s/bookworm/trixie/ /etc/apt/sources.list >/etc/apt/sources.list.d/trixie.list && apt-get update';

let workspace: Workspace;
let main: SystemdMachine;
let secondary: SystemdMachine;
let gateway: string;
let password: string;
const commands = {
  install: blockNamed('postgresql-install'),
  upgrade: blockNamed('postgresql-upgrade-main'),
  analyze: blockNamed('postgresql-analyze'),
  joinAgain: blockNamed('postgresql-join-again'),
  dropOld: blockNamed('postgresql-drop-old'),
  back: blockNamed('postgresql-roll-back'),
  saveSecond: blockNamed('postgresql-promote-second'),
  setAside: blockNamed('postgresql-set-aside'),
};

beforeAll(async () => {
  workspace = await openWorkspace();
  const network = await openHostNetwork(workspace);
  gateway = network.gatewayAddress;
  [main, secondary] = await bootMachines(workspace, network, ['main', 'secondary']);
  const prepare = async (machine: SystemdMachine) => {
    await machine.put(process.env['PROXPANEL_PACKAGE'] ?? '', 'root/proxpanel.deb');
    await follow(machine, 'apt-get install ./proxpanel.deb');
  };
  await Promise.all([main, secondary].map(prepare));
  const said = await follow(main, 'proxpanel-setup 203.0.113.10');
  password = /as admin with the password (\w+)/.exec(said)?.[1] ?? '';
  await follow(secondary, 'proxpanel-setup 203.0.113.11 --join 203.0.113.10', lastLineOf(said));
  for (const { host } of [main, secondary]) {
    const files = join(workspace.makeDirectory('machines'), host.name);
    await runChecked([...outside, 'chroot', files, 'sh', '-c', ADD_DEBIAN_13], { timeoutMs: LIMIT_MS });
    await installPackages(files, ['--download-only', 'postgresql-17']);
  }
});

afterAll(() => workspace.dispose());

/** Runs commands of the document, with the addresses of the machines. */
function follow(machine: SystemdMachine, block: string, input = ''): Promise<string> {
  const script = block.replaceAll('203.0.113.10', main.host.address).replaceAll('203.0.113.11', secondary.host.address);
  return machine.check(['bash', '-c', `${PRELUDE}\n${script}`], { input: `${input}\n`, timeoutMs: LIMIT_MS });
}

const lastLineOf = (text: string) => text.trim().split('\n').at(-1)?.trim() ?? '';

/** Runs SQL in the panel's database, as PostgreSQL's own user. */
const sql = async (machine: SystemdMachine, statement: string) => {
  const psql = ['psql', '-XAtq', '-v', 'ON_ERROR_STOP=1', '-d', 'proxpanel', '-c', statement];
  return (await machine.check(['runuser', '-u', 'postgres', '--', ...psql])).trim();
};

const majorOf = async (machine: SystemdMachine) => (await sql(machine, 'SHOW server_version')).split('.')[0];

const clustersOf = async (machine: SystemdMachine): Promise<string[]> =>
  (await follow(machine, 'pg_lsclusters --no-header')).match(/^\d+ [a-z]+/gm) ?? [];

async function disband(machine: SystemdMachine): Promise<void> {
  const panel = await new PanelClient(`http://${machine.host.managementAddress}`, password).signIn();
  await panel.expectOk(panel.post('/api/cluster/disband', {}));
}

/** Upgrades main while clients write. Returns the line for the second server. */
async function upgradeMain(prefix: string): Promise<string> {
  const writers = startWriters({
    workspace,
    config: {
      targets: [{ name: 'main', host: main.host.address, port: 5432 }],
      clients: 2,
      perSecond: 40,
      prefix,
      connectTimeoutMs: 1_000,
      statementTimeoutMs: 2_000,
      retryPauseMs: 25,
      user: 'writer',
      database: 'proxpanel',
      table: 'written',
    },
  });
  let said = '';
  await whileWriting([writers], async () => {
    said = await follow(main, commands.upgrade);
    await writers.waitForAcks(20);
  });
  const heard = writers.acks.map(({ heardMs }) => heardMs).sort((first, second) => first - second);
  const longestMs = Math.max(...heard.map((ms, index) => ms - (heard[index - 1] ?? ms)));
  console.log(`${prefix}: no writes for ${(longestMs / 1_000).toFixed(1)} s`);
  expect(findLostRows(writers.acks, new Set((await sql(main, 'SELECT id FROM written')).split('\n')))).toEqual([]);
  expect(await majorOf(main)).toBe('17');
  return lastLineOf(said);
}

test('from PostgreSQL 15 to 17 and back, and to 17 again with the second server; no row is lost', async () => {
  for (const machine of [main, secondary]) {
    await follow(machine, commands.install);
    expect(await clustersOf(machine)).toEqual(['15 main']);
  }
  await expect(follow(main, commands.dropOld), 'too early').rejects.toThrow('ended with 1');
  await sql(main, 'CREATE ROLE writer LOGIN; CREATE TABLE written (id text); GRANT INSERT ON written TO writer');
  await main.check([
    'sed',
    '-i',
    `1i host proxpanel writer ${gateway}/32 trust`,
    '/etc/postgresql/15/main/pg_hba.conf',
  ]);
  await sql(main, 'SELECT pg_reload_conf()');

  expect(await follow(main, 'proxpanel-cluster tls')).toContain('is on.');
  await disband(main);
  await upgradeMain('first');
  expect(await follow(main, 'proxpanel-cluster tls')).toContain('is off');
  const before = "SELECT count(*) FROM written WHERE id LIKE 'first%'";
  expect(Number(await sql(secondary, before))).toBeGreaterThan(0);

  await disband(main);
  await follow(main, commands.back);
  expect(await majorOf(main)).toBe('15');
  // The second server has all rows from before the upgrade. It could be main now, if main's machine had failed.
  expect(await sql(main, before)).toBe(await sql(secondary, before));
  await follow(secondary, commands.saveSecond);
  await sql(secondary, "INSERT INTO written VALUES ('saved')");
  await disband(secondary);

  await disband(main);
  await follow(main, commands.setAside);
  const line = await upgradeMain('second');
  await follow(main, `proxpanel-cluster tls on && ${commands.analyze}`);
  expect(await sql(main, "SELECT reltuples > 0 FROM pg_class WHERE relname = 'written'")).toBe('t');

  expect(await follow(secondary, commands.joinAgain, line)).toContain('This server follows main: streaming.');
  for (const machine of [main, secondary]) {
    expect(await clustersOf(machine)).toContain('15 main');
    await waitFor(() => follow(machine, 'proxpanel-cluster status'), { describe: 'a good verdict', intervalMs: 1_000 });
    await follow(machine, commands.dropOld);
  }
  await sql(main, "INSERT INTO written VALUES ('last')");
  await waitFor(() => sql(secondary, "SELECT id FROM written WHERE id = 'last'"), {
    describe: 'the row on the second server',
    until: (id: string) => id === 'last',
  });
  expect(await majorOf(secondary)).toBe('17');
  await secondary.check(['proxpanel-cluster', 'promote', '--switchover', '--yes'], { timeoutMs: LIMIT_MS });
  await waitFor(() => sql(main, 'SELECT status FROM pg_stat_wal_receiver'), {
    describe: 'the old main to follow',
    until: (status: string) => status === 'streaming',
  });
}, 1_800_000);

test('no block drops or stops a database that is already in 17', async () => {
  await follow(main, commands.install);
  for (const name of ['upgrade', 'joinAgain', 'dropOld', 'back', 'setAside'] as const) {
    await expect(follow(main, commands[name]), name).rejects.toThrow('ended with');
    expect(await sql(main, "SELECT id FROM written WHERE id = 'last'"), name).toBe('last');
  }
  expect(await clustersOf(main)).toEqual(['17 main', '17 unused']);
});
