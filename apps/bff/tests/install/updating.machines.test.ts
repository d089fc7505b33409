/**
 * Runs each command of docs/updating.md on two Debian machines while clients write: from the first release to the present
 * version, Debian's own updates, and back to the first release. The clients' acknowledgements show for how long no client could
 * write.
 */
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { plainEnvironment, runChecked } from '@proxpanel/testbed/command';
import { findLostRows } from '@proxpanel/testbed/ha/evaluate';
import { whileWriting, spawnWriters } from '@proxpanel/testbed/ha/writers';
import { openHostNetwork } from '@proxpanel/testbed/hosts';
import { PanelClient } from '@proxpanel/testbed/panel-client';
import { bootMachines, type SystemdMachine } from '@proxpanel/testbed/systemd-machine';
import { openWorkspace, type Workspace } from '@proxpanel/testbed/workspace';
import { waitFor } from '@proxpanel/testbed/wait-for';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { blockNamed } from '@proxpanel/testbed/manual-blocks';
import { withHigherVersion } from '../support/packages.ts';

const LIMIT_MS = 240_000;
/** The clients write a row about every 3 ms. A longer pause than this counts as time without writes. */
const PAUSE_MS = 100;
/** The document's name for the package, in root's directory. */
const PACKAGE = 'root/proxpanel_1_amd64.deb';
/** The first release (packaging/releases.txt), as its own commit builds it. */
const older = process.env['PROXPANEL_RELEASE'] ?? '';

let workspace: Workspace;
let main: SystemdMachine;
let secondary: SystemdMachine;
let gateway: string;
let newer: string;
let password: string;
const commands = {
  update: blockNamed('update-panel'),
  index: blockNamed('apt-index'),
  updateAll: blockNamed('update-from-index'),
  downgrade: blockNamed('downgrade'),
  updateDebian: blockNamed('update-debian'),
};

beforeAll(async () => {
  workspace = await openWorkspace();
  // The release's own commit has the release's version. Its package would be no update.
  newer = await withHigherVersion(
    process.env['PROXPANEL_PACKAGE'] ?? '',
    `${workspace.makeDirectory('package')}/newer`,
  );
  const network = await openHostNetwork(workspace);
  gateway = network.gatewayAddress;
  // The first release is as old as Debian 12.
  [main, secondary] = await bootMachines(workspace, network, ['main', 'secondary'], { debian: 12 });
  const install = async (machine: SystemdMachine) => {
    await machine.put(older, PACKAGE);
    await bash(machine, 'apt-get install --yes ./proxpanel_*');
    await machine.put(newer, PACKAGE);
    // Before the set-up, because the first release can overwrite an edit while it writes its own lines.
    await bash(machine, `sed -i '1i host proxpanel writer ${gateway}/32 trust' /etc/postgresql/15/main/pg_hba.conf`);
  };
  await Promise.all([main, secondary].map(install));
  const said = await bash(main, `proxpanel-setup ${main.host.address}`);
  password = /as admin with the password (\w+)/.exec(said)?.[1] ?? '';
  const line = said.trim().split('\n').at(-1) ?? '';
  await bash(secondary, `proxpanel-setup ${secondary.host.address} --join ${main.host.address}`, `${line.trim()}\n`);
  await sql(main, 'CREATE ROLE writer LOGIN; CREATE TABLE written (id text); GRANT INSERT ON written TO writer');
});

afterAll(() => workspace.dispose());

const bash = (machine: SystemdMachine, script: string, input = '') =>
  machine.check(['bash', '-c', `export DEBIAN_FRONTEND=noninteractive; set -e; cd ~; ${script}`], {
    input,
    timeoutMs: LIMIT_MS,
  });

/** Runs SQL in the panel's database, as PostgreSQL's own user. */
const sql = async (machine: SystemdMachine, statement: string) => {
  const asPostgres = ['setpriv', '--reuid=postgres', '--regid=postgres', '--init-groups'];
  const psql = ['psql', '-XAtq', '-v', 'ON_ERROR_STOP=1', '-d', 'proxpanel', '-c', statement];
  return (await machine.check([...asPostgres, ...psql])).trim();
};

const versionOf = async (machine: SystemdMachine) =>
  (await bash(machine, 'dpkg-query --show proxpanel | cut -f2')).trim();

const redis = async (machine: SystemdMachine, command: string) =>
  (
    await bash(
      machine,
      String.raw`REDISCLI_AUTH=$(sed -n 's/^requirepass "\(.*\)"/\1/p' /etc/redis/redis.conf) redis-cli ${command}`,
    )
  ).trim();

/** What a power cut leaves of the first release's Redis. */
const BREAK_REDIS = `systemctl stop redis-server
truncate --size=+4096 /var/lib/redis/appendonlydir/*.incr.aof
! systemctl start redis-server`;

async function expectRedisWithSnapshots(): Promise<void> {
  for (const machine of [main, secondary]) {
    expect(await redis(machine, 'CONFIG GET appendonly')).toBe('appendonly\nno');
    expect(await bash(machine, 'ls /var/lib/redis')).not.toContain('appendonlydir');
    expect(await redis(machine, 'GET earlier')).toBe('kept');
  }
}

/** One of these events is written with each promotion: planned, unplanned, or after a restart of main. */
const PROMOTION_EVENTS = "'switchover_completed', 'failover_completed', 'main_resumed'";

/**
 * Runs `work` while clients write, and prints for how long none could. No row may be lost. Returns the event type of each
 * promotion in this time.
 */
async function withoutWrites(what: string, work: () => Promise<void>): Promise<string[]> {
  const since = await sql(main, 'SELECT now()');
  const writers = spawnWriters({
    workspace,
    config: {
      targets: [main, secondary].map(({ host }) => ({ name: host.name, host: host.address, port: 5432 })),
      clients: 4,
      perSecond: 80,
      prefix: what,
      connectTimeoutMs: 1_000,
      statementTimeoutMs: 2_000,
      retryPauseMs: 25,
      user: 'writer',
      database: 'proxpanel',
      table: 'written',
    },
  });
  await whileWriting([writers], work);
  const heard = writers.acks.map(({ heardMs }) => heardMs).sort((one, other) => one - other);
  const pauses = heard.map((ms, index) => ms - (heard[index - 1] ?? ms)).filter((ms) => ms > PAUSE_MS);
  const awayMs = pauses.reduce((sum, ms) => sum + ms, 0);
  const list = pauses.map((ms) => ms.toFixed(0)).join(' + ');
  console.log(
    `${what}: no writes for ${Math.max(0, ...pauses).toFixed(0)} ms at most, ${awayMs.toFixed(0)} ms in all (${list})`,
  );
  const isMain = (await sql(main, 'SELECT pg_is_in_recovery()')) === 'f';
  const rows = new Set((await sql(isMain ? main : secondary, 'SELECT id FROM written')).split('\n'));
  expect(findLostRows(writers.acks, rows)).toEqual([]);
  const promotions = `SELECT type FROM cluster_events WHERE type IN (${PROMOTION_EVENTS}) AND at > '${since}' ORDER BY at`;
  return (await sql(isMain ? main : secondary, promotions)).split('\n').filter(Boolean);
}

test('one command on each server updates the pair from the first release; another one gives main its role back', async () => {
  const early = await main.run(['bash', '-c', `cd ~; ${commands.update}`], { timeoutMs: LIMIT_MS });
  expect(early.stderr).toContain(`First run this command on: ${(await bash(secondary, 'uname -n')).trim()}`);
  await redis(main, 'SET earlier kept');
  await bash(secondary, BREAK_REDIS);
  const promotions = await withoutWrites('update', async () => {
    expect(await bash(secondary, commands.update)).toContain('Now run this command on:');
    expect(await bash(main, commands.update)).toContain('All servers have version');
    await bash(main, 'proxpanel-cluster promote --switchover --yes');
  });
  expect(promotions).toEqual(['switchover_completed', 'switchover_completed']);
  expect(await versionOf(main)).toBe(await versionOf(secondary));
  expect(await sql(main, 'SELECT pg_is_in_recovery()')).toBe('f');
  expect(await bash(main, 'proxpanel-cluster setup-list')).toMatch(/open +reboots/);
  await expectRedisWithSnapshots();
  // May be repeated, and then changes nothing.
  expect(await bash(main, commands.update)).toContain('All servers have version');
});

/** What Debian's updates do in a night with a new libc6: they restart all services. */
const INSTALL_UPDATES = `#!/bin/sh
setpriv --reuid=postgres --regid=postgres --init-groups psql -XAtqc 'SELECT pg_is_in_recovery()' >/run/was-standby
date +%s%3N >/run/updated
systemctl restart postgresql@15-main redis-server proxpanel
date +%s%3N >>/run/updated
`;

async function prepareUpdates(machine: SystemdMachine): Promise<void> {
  const write = (path: string, text: string) =>
    bash(machine, `mkdir -p $(dirname ${path}); cat >${path}; chmod 0755 ${path}`, text);
  await write('/etc/apt/apt.conf.d/20auto-upgrades', 'APT::Periodic::Unattended-Upgrade "1";\n');
  await write('/usr/bin/unattended-upgrade', '#!/bin/sh\necho "Packages that will be upgraded: libc6"\n');
  await write('/usr/local/bin/install-updates', INSTALL_UPDATES);
  const unit = '[Service]\nExecStart=\nExecStart=/usr/local/bin/install-updates\n';
  await write('/etc/systemd/system/apt-daily-upgrade.service.d/test.conf', unit);
  await bash(machine, 'systemctl daemon-reload');
}

test("Debian's updates at the same minute restart one server after the other, and never main", async () => {
  await Promise.all([main, secondary].map(prepareUpdates));
  const promotions = await withoutWrites('debian', async () => {
    await Promise.all([main, secondary].map((machine) => bash(machine, 'systemctl start apt-daily-upgrade.service')));
  });
  // One switchover or two, depending on which server goes first.
  expect(new Set(promotions)).toEqual(new Set(['switchover_completed']));
  const times = await Promise.all(
    [main, secondary].map(async (machine) => {
      expect((await machine.check(['cat', '/run/was-standby'])).trim()).toBe('t');
      return (await machine.check(['cat', '/run/updated'])).trim().split('\n').map(Number);
    }),
  );
  const [first, second] = times.sort(([one = 0], [other = 0]) => one - other);
  expect(first?.[1]).toBeLessThan(second?.[0] ?? 0);

  // In either order, the role comes back without a preferred main.
  await bash(main, 'proxpanel-cluster prefer --healthy-for 5s');
  await waitFor(() => main.run(['proxpanel-cluster', 'status', '--json']), {
    describe: 'main to get its role back',
    deadlineMs: LIMIT_MS,
    intervalMs: 1_000,
    until: ({ stdout }) => {
      const { writes, placement } = JSON.parse(stdout) as ClusterStatus;
      return writes.allowed && placement?.return_node_id === null;
    },
  });

  expect(await bash(main, commands.updateDebian)).toContain('The pause has ended');
  expect(await sql(main, 'SELECT pg_is_in_recovery()')).toBe('t');
});

test('both servers go back to the version before', async () => {
  for (const machine of [main, secondary]) await machine.put(older, PACKAGE);
  const isMain = (await sql(main, 'SELECT pg_is_in_recovery()')) === 'f';
  const [last, first] = isMain ? [main, secondary] : [secondary, main];
  await withoutWrites('downgrade', async () => {
    await bash(first, commands.downgrade);
    expect(await bash(last, commands.downgrade)).toContain('All servers have version');
  });
  expect(await versionOf(main)).toBe(await versionOf(secondary));
  await Promise.all([main, secondary].map((machine) => bash(machine, 'systemctl restart redis-server')));
  await expectRedisWithSnapshots();
});

test('one command, or a click on the page, updates both servers from an index that the right key has signed', async () => {
  const index = workspace.makeDirectory('index');
  const options = { environment: { ...plainEnvironment, GNUPGHOME: workspace.makeDirectory('keys') } };
  const sign = async (name: string) => {
    await runChecked(['sh', join(import.meta.dirname, '../../../../packaging/debian/index.sh'), index, name], options);
    for (const file of ['Packages', 'InRelease', 'newer.deb']) {
      for (const machine of [main, secondary]) await machine.put(join(index, file), `srv/${file}`);
    }
  };
  await runChecked(['cp', newer, join(index, 'newer.deb')]);
  for (const name of ['owner', 'impostor']) {
    await runChecked(['gpg', '--batch', '--passphrase', '', '--quick-generate-key', name], options);
  }
  const key = (await runChecked(['gpg', '--armor', '--export', 'owner'], options)).stdout;
  const source = commands.index.replace(/https:.*/, 'file:/srv/');
  for (const machine of [main, secondary]) {
    await bash(machine, 'cat >/etc/apt/keyrings/proxpanel.asc', key);
    await bash(machine, 'cat >/etc/apt/sources.list.d/proxpanel.sources', source);
  }
  const before = await versionOf(main);
  await sign('impostor');
  expect((await secondary.run(['bash', '-c', commands.updateAll], { timeoutMs: LIMIT_MS })).exitCode).not.toBe(0);
  expect(await versionOf(secondary)).toBe(before);

  await sign('owner');
  const panel = await new PanelClient(`http://${main.host.managementAddress}`, password).signIn();
  const { newest } = await panel.expectOk(panel.get<{ newest: string }>('/api/cluster/updates'));
  expect(newest).toBe((await runChecked(['dpkg-deb', '--field', newer, 'Version'])).stdout.trim());
  // Debian's updates would install it on main first.
  expect(await bash(main, 'apt-get --simulate upgrade')).not.toContain('Inst proxpanel');
  await withoutWrites('index', async () => {
    expect(await bash(main, commands.updateAll)).toContain(`All servers have version ${newest}`);
  });
  expect(await versionOf(main)).toBe(newest);
});
