/**
 * Runs the commands of docs/updating.md on a pair that is in use: from Debian 12 to 13, then from PostgreSQL 15 to 17, back, and to
 * 17 again.
 */
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { installPackages, runOutside } from '@proxpanel/testbed/debian-tree';
import { WRITER_TABLE } from '@proxpanel/testbed/ha/ha-cluster';
import { installPair, startWriter, type Member } from '@proxpanel/testbed/ha/package-cluster';
import { whileWriting } from '@proxpanel/testbed/ha/writers';
import { openHostNetwork } from '@proxpanel/testbed/hosts';
import { blockNamed } from '@proxpanel/testbed/manual-blocks';
import type { SystemdMachine } from '@proxpanel/testbed/systemd-machine';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { openWorkspace, type Workspace } from '@proxpanel/testbed/workspace';
import {
  addFirstCustomer,
  expectEveryRecord,
  expectEveryRow,
  expectSale,
  report,
  startTraffic,
} from '../support/provider-pair.ts';

const TEST_LIMIT_MS = 1_800_000;
/** Without `set -e`, like the shell into which an admin pastes a block. */
const PRELUDE =
  'cd ~; export DEBIAN_FRONTEND=noninteractive; apt-get() { command apt-get --yes --no-install-recommends "$@"; }';
/** As after Debian's installer. With the machines' own locale, C, no index would depend on the C library. */
const USE_ENGLISH = `echo 'en_US.UTF-8 UTF-8' >/etc/locale.gen && locale-gen &&
  pg_dropcluster --stop 15 main && pg_createcluster --locale en_US.UTF-8 15 main && systemctl start postgresql@15-main`;
/** Fills apt's lists and its cache, and leaves its sources as they are. */
const DOWNLOAD_DEBIAN_13 = `set -e; sed s/bookworm/trixie/ /etc/apt/sources.list >/opt/trixie.list
  apt='apt-get --yes --quiet=2 --no-install-recommends -o Dir::Etc::sourcelist=/opt/trixie.list -o APT::Get::List-Cleanup=0'
  $apt update; $apt --download-only full-upgrade`;

let workspace: Workspace;
let main: Member;
let secondary: Member;
const commands = {
  upgradeDebian: blockNamed('debian-upgrade'),
  reindex: blockNamed('debian-reindex'),
  install: blockNamed('postgresql-install'),
  upgrade: blockNamed('postgresql-upgrade-main'),
  analyze: blockNamed('postgresql-analyze'),
  joinAgain: blockNamed('postgresql-join-again'),
  dropOld: blockNamed('postgresql-drop-old'),
  back: blockNamed('postgresql-roll-back'),
  saveSecond: blockNamed('postgresql-promote-second'),
  setAside: blockNamed('postgresql-set-aside'),
};

const filesOf = ({ host }: SystemdMachine): string => join(workspace.makeDirectory('machines'), host.name);

beforeAll(async () => {
  workspace = await openWorkspace();
  const network = await openHostNetwork(workspace);
  const prepare = async (machine: SystemdMachine): Promise<void> => {
    await installPackages(filesOf(machine), ['locales']);
    await machine.check(['sh', '-c', USE_ENGLISH], { timeoutMs: 120_000 });
  };
  [main, secondary] = await installPair(workspace, network, { debian: 12, hasRadius: true, prepare });
  await addFirstCustomer(main, network.gatewayAddress);
  await Promise.all(
    [main, secondary].map(({ machine }) => runOutside(filesOf(machine), ['sh', '-c', DOWNLOAD_DEBIAN_13])),
  );
}, 900_000);

afterAll(() => workspace.dispose());

/** Runs commands of the manual, with the addresses of the machines. */
async function follow({ machine }: Member, block: string, input = ''): Promise<string> {
  const script = block
    .replaceAll('203.0.113.10', main.machine.host.address)
    .replaceAll('203.0.113.11', secondary.machine.host.address);
  return (
    await machine.check(['bash', '-c', `${PRELUDE}\n${script}`], { input: `${input}\n`, timeoutMs: 600_000 })
  ).trim();
}

const lastLineOf = (text: string): string => text.split('\n').at(-1)?.trim() ?? '';

const sql = (member: Member, statement: string): Promise<string> =>
  follow(member, 'cd /; runuser -u postgres -- psql -XAtq -v ON_ERROR_STOP=1 proxpanel', statement);

const majorOf = async (member: Member): Promise<string | undefined> =>
  (await sql(member, 'SHOW server_version')).split('.')[0];

const clustersOf = async (member: Member): Promise<string[]> =>
  (await follow(member, 'pg_lsclusters --no-header')).match(/^\d+ [a-z]+/gm) ?? [];

async function disband({ panel }: Member): Promise<void> {
  await panel.signIn();
  await panel.expectOk(panel.post('/api/cluster/disband', {}));
}

const waitForText = (member: Member, text: RegExp, isShown = true): Promise<string> =>
  waitFor(() => follow(member, 'proxpanel-cluster status --json || true'), {
    describe: `${member.machine.host.name} ${isShown ? 'to show' : 'not to show'} ${String(text)}`,
    until: (status) => status.includes('"verdict"') && text.test(status) === isShown,
    summarise: (status) => status.match(/"sentence": ?".*?[^\\]"/g),
    intervalMs: 1_000,
    deadlineMs: 180_000,
  });

async function waitUntilHealthy(): Promise<void> {
  for (const member of [main, secondary]) {
    const describe = `a good verdict on ${member.machine.host.name}`;
    await waitFor(() => follow(member, 'proxpanel-cluster status'), {
      describe,
      intervalMs: 1_000,
      deadlineMs: 180_000,
    });
  }
}

/** Runs `work` while a client writes and a router signs in. Afterwards both servers must have every row and every record. */
async function inUse(name: string, work: () => Promise<void>): Promise<void> {
  const members = [main, secondary];
  const writer = startWriter(workspace, members, name);
  await using traffic = startTraffic(members);
  await whileWriting([writer], async () => {
    await work();
    await writer.waitForAcks(20);
  });
  await traffic.stop();
  expect(traffic.failures).toEqual([]);
  const heard = writer.acks.map(({ heardMs }) => heardMs);
  const longestMs = heard.reduce((longest, ms, index) => Math.max(longest, ms - (heard[index - 1] ?? ms)), 0);
  report(
    `${name}: longest write gap ${longestMs.toFixed(0)} ms, ${String(heard.length)} rows, ${String(traffic.accepted)} logins`,
  );
  await expectEveryRow(members, writer);
  await expectEveryRecord([secondary, main], traffic);
}

async function upgradeSecondary(): Promise<void> {
  await follow(secondary, commands.upgradeDebian);
  await secondary.machine.reboot();
  expect(await follow(secondary, 'cat /etc/debian_version')).toMatch(/^13\./);
  expect(await follow(secondary, 'ls /usr/lib/postgresql/*/bin/postgres')).toBe('/usr/lib/postgresql/15/bin/postgres');
  await waitFor(() => sql(secondary, 'SELECT status FROM pg_stat_wal_receiver'), {
    describe: 'the upgraded server to follow',
    until: (status) => status === 'streaming',
  });
}

/** The rows of "A mixed pair", while main has Debian 13. */
async function expectLimitsOfMixedPair(): Promise<void> {
  // Redis 7 may still follow without a snapshot. After a write of its own, it needs one.
  const password = String.raw`REDISCLI_AUTH=$(sed -n 's/^requirepass "\(.*\)"/\1/p' /etc/redis/redis.conf)`;
  await follow(secondary, `${password} redis-cli`, 'REPLICAOF NO ONE\nSET own write');
  await waitFor(() => follow(secondary, `grep "Can't handle RDB format version" /var/log/redis/redis-server.log`), {
    describe: "Redis 7 to refuse main's snapshot",
    intervalMs: 1_000,
  });
  for (const member of [main, secondary])
    await waitForText(member, /Redis 7\.0\.\d+ on first is too old to copy Redis 8\.\d+\.\d+ on second\./);
  await expect(follow(main, 'proxpanel-cluster promote --switchover --yes')).rejects.toThrow('sorts text with glibc');
}

test(
  'from Debian 12 to 13, one server after the other; no row is lost, and RADIUS always answers',
  async () => {
    await expect(follow(main, commands.upgradeDebian), 'on main').rejects.toThrow('ended with 1');
    expect(await follow(main, 'cat /etc/apt/sources.list')).not.toContain('trixie');
    await expectSale(main, [main, secondary]);
    const indexFile = `SELECT pg_relation_filenode('${WRITER_TABLE}_pkey')`;
    const formerFile = await sql(main, indexFile);
    await inUse('debian', async () => {
      await upgradeSecondary();
      await waitForText(main, /sorts text with glibc 2\.36, .* with glibc 2\.41/);
      await waitForText(secondary, /"link_up": ?true/);
      await follow(secondary, 'proxpanel-cluster promote --switchover --yes --confirm second');
      [main, secondary] = [secondary, main];
      await waitForText(main, /REINDEX DATABASE/);
      await follow(main, commands.reindex);
      await waitForText(main, /REINDEX DATABASE/, false);
      await expectLimitsOfMixedPair();

      await upgradeSecondary();
      await follow(main, 'proxpanel-cluster resume');
      await waitUntilHealthy();
    });
    expect(await sql(secondary, indexFile)).not.toBe(formerFile);
    await main.panel.signIn();
    await expectSale(main, [main, secondary]);
  },
  TEST_LIMIT_MS,
);

test(
  'the move to PostgreSQL 17 can be rolled back, on either server',
  async () => {
    for (const member of [main, secondary]) {
      await installPackages(filesOf(member.machine), ['--download-only', 'postgresql-17']);
      await follow(member, commands.install);
      expect(await clustersOf(member)).toEqual(['15 main']);
    }
    await expect(follow(main, commands.dropOld), 'too early').rejects.toThrow('ended with 1');
    expect(await follow(main, 'proxpanel-cluster tls')).toContain('is on.');
    await disband(main);
    await sql(main, "CREATE TABLE written AS SELECT 'before' AS id");
    await follow(main, commands.upgrade);
    expect(await majorOf(main)).toBe('17');
    expect(await follow(main, 'proxpanel-cluster tls')).toContain('is on.');

    await disband(main);
    const token = lastLineOf(await follow(main, commands.back));
    expect(await majorOf(main)).toBe('15');
    // The second server has all rows from before the upgrade. It could be main now, if main's machine had failed.
    for (const member of [main, secondary]) expect(await sql(member, 'TABLE written')).toBe('before');
    await follow(secondary, commands.saveSecond);
    await sql(secondary, "INSERT INTO written VALUES ('saved')");
    await disband(secondary);

    await follow(secondary, 'proxpanel-setup 203.0.113.11 --join 203.0.113.10 --replace-data', token);
    await follow(main, commands.setAside);
    await waitUntilHealthy();
    await main.panel.signIn();
    await expectSale(main, [main, secondary]);
  },
  TEST_LIMIT_MS,
);

test(
  'from PostgreSQL 15 to 17 on both servers; no row is lost, and RADIUS always answers',
  async () => {
    await inUse('postgresql', async () => {
      await disband(main);
      const token = lastLineOf(await follow(main, commands.upgrade));
      await follow(main, commands.analyze);
      expect(await sql(main, "SELECT reltuples > 0 FROM pg_class WHERE oid = 'written'::regclass")).toBe('t');
      expect(await follow(secondary, commands.joinAgain, token)).toContain('This server follows main: streaming.');
      await waitUntilHealthy();
    });
    for (const member of [main, secondary]) {
      expect(await clustersOf(member)).toContain('15 main');
      await follow(member, commands.dropOld);
      expect(await majorOf(member)).toBe('17');
    }
    await follow(secondary, 'proxpanel-cluster promote --switchover --yes');
    await waitUntilHealthy();
    await secondary.panel.signIn();
    await expectSale(secondary, [main, secondary]);
  },
  TEST_LIMIT_MS,
);

test('no block drops or stops a database that is already in 17', async () => {
  await follow(main, commands.install);
  for (const name of ['upgrade', 'joinAgain', 'dropOld', 'back', 'setAside'] as const) {
    await expect(follow(main, commands[name]), name).rejects.toThrow('ended with');
    expect(await sql(main, 'TABLE written'), name).toBe('before');
  }
  expect(await clustersOf(main)).toEqual(['17 main', '17 unused']);
});
