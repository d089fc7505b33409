/** Faults of PostgreSQL's files and processes with the Debian package, whose panel can see neither. */
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { installPackages } from '@proxpanel/testbed/debian-tree';
import { mountFailingDisk } from '@proxpanel/testbed/failing-disk';
import { installPair, type Member } from '@proxpanel/testbed/ha/package-cluster';
import { openHostNetwork, type HostNetwork } from '@proxpanel/testbed/hosts';
import { blockNamed } from '@proxpanel/testbed/manual-blocks';
import { bootMachine, type SystemdMachine } from '@proxpanel/testbed/systemd-machine';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { openWorkspace, type Workspace } from '@proxpanel/testbed/workspace';
import { waitForStatus } from '../support/panel-status.ts';
import { waitUntilProtected } from '../support/protection.ts';

const PRELUDE =
  'cd /; DATA=/var/lib/postgresql/17/main; sql() { runuser -u postgres -- psql -XAtq proxpanel -c "$1"; }';

let workspace: Workspace;
let network: HostNetwork;
let members: [Member, Member];
let main: SystemdMachine;
let secondary: SystemdMachine;

beforeAll(async () => {
  workspace = await openWorkspace();
  network = await openHostNetwork(workspace);
  members = await installPair(workspace, network);
  [{ machine: main }, { machine: secondary }] = members;
});

afterAll(() => workspace.dispose());

const bash = async (machine: SystemdMachine, script: string): Promise<string> =>
  (await machine.check(['bash', '-ec', `${PRELUDE}\n${script}`], { timeoutMs: 180_000 })).trim();

function waitForText(machine: SystemdMachine, text: string, isShown = true): Promise<string> {
  return waitFor(() => bash(machine, 'proxpanel-cluster status --json || true'), {
    describe: text,
    until: (status) => status.includes('"verdict"') && status.includes(text) === isShown,
    intervalMs: 1_000,
  });
}

async function waitForVerdicts(code: string): Promise<void> {
  const hasCode = ({ verdict }: ClusterStatus): boolean => verdict.code === code;
  await Promise.all(members.map(({ panel }) => waitForStatus(panel, code, hasCode, 90_000)));
}

async function waitUntilStreaming(machine: SystemdMachine): Promise<void> {
  await waitFor(() => bash(machine, "sql 'SELECT status FROM pg_stat_wal_receiver'"), {
    describe: `${machine.host.name} to follow`,
    until: (status) => status === 'streaming',
  });
}

const checksumsOf = (machine: SystemdMachine): Promise<string> =>
  bash(machine, "runuser -u postgres -- psql -XAtqc 'SHOW data_checksums'");

/** Returns the path of a table's file, once the secondary has written all of it and no replay would do so again. */
async function settledFileOf(table: string): Promise<string> {
  const lsn = await bash(main, `sql 'VACUUM FREEZE ${table}'; sql CHECKPOINT; sql 'SELECT pg_current_wal_lsn()'`);
  await waitFor(() => bash(secondary, `sql "SELECT pg_last_wal_replay_lsn() >= '${lsn}'"`), {
    describe: 'the replay of the checkpoint',
    until: (answer) => answer === 't',
  });
  return bash(secondary, `sql CHECKPOINT; echo $DATA/$(sql "SELECT pg_relation_filepath('${table}')")`);
}

/** The restart empties PostgreSQL's buffers. Prints the time from the read to the verdict, and clones the secondary again. */
async function expectDamageAfter(what: string, read: () => Promise<void>): Promise<void> {
  await bash(secondary, 'systemctl restart postgresql@17-main');
  await waitUntilStreaming(secondary);
  await waitUntilProtected(members, { deadlineMs: 90_000 });
  await read();
  const readMs = performance.now();
  await waitForVerdicts('data_damaged');
  console.log(`${what}: both servers report damage after ${((performance.now() - readMs) / 1_000).toFixed(1)} s`);
  await bash(secondary, 'proxpanel-cluster clone-again --confirm second --run');
  await waitUntilProtected(members, { deadlineMs: 90_000 });
}

test('a secondary whose PostgreSQL cannot start is cloned again', async () => {
  await bash(secondary, 'systemctl stop postgresql@17-main; truncate --size=0 $DATA/global/pg_control $DATA/pg_wal/0*');
  await waitForText(main, 'has not come up');
  await bash(main, `sql "INSERT INTO subscribers (username) VALUES ('meanwhile')"`);
  await bash(secondary, 'proxpanel-cluster clone-again --confirm second --no-list --run; ls -d $DATA.before-rejoin-*');
  expect(await bash(secondary, 'sql "SELECT username FROM subscribers"')).toBe('meanwhile');
});

test('a flipped bit on the secondary ends "Protected" once another program has read it', async () => {
  expect([await checksumsOf(main), await checksumsOf(secondary)]).toEqual(['on', 'on']);
  await bash(main, `sql "CREATE TABLE reports AS SELECT 'rania' AS name"`);
  await bash(
    secondary,
    `perl -0777 -ne 'BEGIN { open FILE, "+<", $ARGV[0] } seek FILE, index($_, "rania"), 0; print FILE "s"' ${await settledFileOf('reports')}`,
  );
  await expectDamageAfter('a flipped bit', async () => {
    await expect(bash(secondary, "sql 'TABLE reports'")).rejects.toThrow('invalid page');
  });
});

test('a read error on the secondary ends "Protected" once a list has met it', async () => {
  const columns = 'name, download_kbps, upload_kbps, price_minor, expiry_unit, pool';
  await bash(main, `sql "INSERT INTO services (${columns}) VALUES ('basic', 1, 1, 1, 'month', '')"`);
  const file = await settledFileOf('services');
  await installPackages(join(workspace.makeDirectory('machines'), secondary.host.name), ['e2fsprogs']);
  const disk = await mountFailingDisk('/srv/failing', secondary);
  await bash(secondary, `cp -p ${file} ${disk.directory}/table; ln -sf ${disk.directory}/table ${file}`);
  await disk.fail();
  await expectDamageAfter('a read error', async () => {
    expect((await members[1].panel.get('/api/services')).status).toBe(500);
  });
});

test('troubleshooting.md: a running pair gets data checksums, one server after the other', async () => {
  const steps = blockNamed('checksums-debian');
  const onBoth = async (script: string): Promise<void> => {
    for (const machine of [secondary, main]) {
      await bash(machine, script);
      await waitUntilStreaming(machine);
      await waitUntilProtected(members, { deadlineMs: 90_000 });
      await bash(machine, 'proxpanel-cluster promote --switchover --yes');
      await waitUntilStreaming(machine === main ? secondary : main);
      await waitUntilProtected(members, { deadlineMs: 90_000 });
    }
  };
  const runDoctor = () => main.run(['proxpanel-cluster', 'doctor']);
  await onBoth(steps.replace('--enable', '--disable'));
  expect((await runDoctor()).stdout).toMatch(/^NOTE +checksums +Data checksums are off/m);
  // Neither these steps nor a repeated set-up stop main.
  const startTime = 'sql "SELECT pg_postmaster_start_time()"';
  const startedAt = await bash(main, startTime);
  await bash(main, `${steps}\nproxpanel-setup ${main.host.address}`);
  expect(await bash(main, startTime)).toBe(startedAt);

  await onBoth(steps);
  expect([await checksumsOf(main), await checksumsOf(secondary)]).toEqual(['on', 'on']);
  expect((await runDoctor()).stdout).toContain('checksums are on');
  expect(await bash(secondary, "sql 'TABLE reports'")).toBe('rania');
}, 900_000);

test('a program that was replaced by the same version needs a restart', async () => {
  await bash(secondary, 'cd /usr/lib/postgresql/17/bin; cp -p postgres new; mv new postgres');
  await waitForText(secondary, 'its old program still runs');
  await bash(secondary, 'systemctl restart postgresql@17-main');
  await waitForText(secondary, 'its old program still runs', false);
});

test("main writes again although an orphan ignores systemd's signal", async () => {
  expect(await bash(main, '/usr/lib/proxpanel/ask-agent orphans 17 main')).toBe('');
  // This search takes many minutes, and checks for no signal.
  await bash(
    main,
    `systemd-run --quiet --uid=postgres psql -c "SELECT strpos(repeat('a', 9000000), 'b' || repeat('a', 900000))"
     until sql "SELECT query FROM pg_stat_activity WHERE query_start < now() - '2 s'::interval AND state = 'active'" | grep strpos; do sleep 0.1; done
     kill -KILL $(head -n 1 $DATA/postmaster.pid)`,
  );
  await waitFor(() => bash(main, `sql "INSERT INTO subscribers (username) VALUES ('afterwards') RETURNING id"`), {
    describe: 'main to take writes',
    deadlineMs: 40_000,
    intervalMs: 500,
  });
});

test("only a backup on the database's disk gets a remark", async () => {
  expect(await bash(secondary, 'proxpanel-backup on /var/backups/proxpanel')).toContain('same disk as the database');
  const elsewhere = 'mount -t tmpfs -o mode=700 none /mnt; proxpanel-backup on /mnt';
  expect(await bash(secondary, elsewhere)).not.toContain('same disk');
});

describe('data checksums on a new server', () => {
  const ENABLE = '/usr/lib/proxpanel/enable-checksums';
  const AS_POSTGRES = 'runuser -u postgres --';
  let fresh: SystemdMachine;

  beforeAll(async () => {
    fresh = await bootMachine(workspace, await network.addHost('fresh'));
    await fresh.put(process.env['PROXPANEL_PACKAGE'] ?? '', 'opt/proxpanel.deb');
    await bash(
      fresh,
      'DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends /opt/proxpanel.deb',
    );
  });

  async function expectUntouched(command: string): Promise<void> {
    const pid = await bash(fresh, 'head -n 1 $DATA/postmaster.pid');
    await bash(fresh, command);
    expect([await bash(fresh, 'head -n 1 $DATA/postmaster.pid'), await checksumsOf(fresh)]).toEqual([pid, 'off']);
  }

  test('stay off in a dry run', () =>
    expectUntouched(`proxpanel-setup ${fresh.host.address} --dry-run | grep checksums`));

  test('stay off if another database has a table, or cannot be asked', async () => {
    await bash(
      fresh,
      `${AS_POSTGRES} createdb dbname=postgres; PGDATABASE=dbname=postgres ${AS_POSTGRES} psql -c 'CREATE TABLE theirs ()'`,
    );
    await expectUntouched(ENABLE);
    await bash(fresh, `${AS_POSTGRES} psql -c 'ALTER DATABASE "dbname=postgres" ALLOW_CONNECTIONS false'`);
    await expectUntouched(ENABLE);
    await bash(fresh, `${AS_POSTGRES} dropdb dbname=postgres`);
  });

  test('stay off on a standby', async () => {
    await bash(fresh, `${AS_POSTGRES} touch $DATA/standby.signal; systemctl restart postgresql@17-main`);
    await expectUntouched(ENABLE);
    await bash(fresh, `${AS_POSTGRES} psql -c 'SELECT pg_promote()'`);
  });

  test('stay off if pg_checksums fails, and PostgreSQL runs again', async () => {
    await bash(fresh, `${AS_POSTGRES} createdb "it's empty"; echo 'no page' >$DATA/base/1/99999`);
    expect(await bash(fresh, `${ENABLE}; rm $DATA/base/1/99999`)).toContain('may still be OFF');
    expect(await checksumsOf(fresh)).toBe('off');
  });

  test('are on after a restore that was killed while PostgreSQL stopped, and repeated', async () => {
    await bash(main, 'proxpanel-backup on /opt/backups; mv /opt/backups/*.tar /opt/all.tar');
    await fresh.put(join(workspace.makeDirectory('machines'), main.host.name, 'opt/all.tar'), 'opt/all.tar');
    const restore = `proxpanel-backup restore /opt/all.tar ${fresh.host.address} --apart --no-radius`;
    await bash(
      fresh,
      `setsid ${restore} & while test -e $DATA/postmaster.pid; do kill -0 $!; sleep 0.01; done; kill -KILL -- -$!; ${restore}`,
    );
    expect(await checksumsOf(fresh)).toBe('on');
    expect(await bash(fresh, "sql 'TABLE reports'")).toBe('rania');
  });
});
