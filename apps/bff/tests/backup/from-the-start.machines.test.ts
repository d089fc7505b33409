/** The README's three commands and nothing else: https, encrypted replication, and a backup on each server. */
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { findWriteGap } from '@proxpanel/testbed/ha/evaluate';
import { monotonicMs } from '@proxpanel/testbed/ha/monotonic';
import { installPair, startWriter, type Member } from '@proxpanel/testbed/ha/package-cluster';
import type { Writers } from '@proxpanel/testbed/ha/writers';
import { openHostNetwork, type HostNetwork } from '@proxpanel/testbed/hosts';
import { blockNamed } from '@proxpanel/testbed/manual-blocks';
import { bootMachine } from '@proxpanel/testbed/systemd-machine';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { openWorkspace, type Workspace } from '@proxpanel/testbed/workspace';
import { readStatus } from '../support/panel-status.ts';
import { promote } from '../support/promotions.ts';
import { waitUntilProtected } from '../support/protection.ts';
import { addFirstCustomer, bash, boot, cutPower, report, secondsSince, shutDown } from '../support/provider-pair.ts';

const LONG = { timeout: 1_800_000 };
const BACKUPS = '/var/backups/proxpanel';
const PSQL = 'cd / && runuser -u postgres -- psql -XAtq -v ON_ERROR_STOP=1 proxpanel -c';

let workspace: Workspace;
let network: HostNetwork;
let members: [Member, Member];
let writer: Writers;

beforeAll(async () => {
  workspace = await openWorkspace();
  network = await openHostNetwork(workspace);
  const gateway = await network.addHost('gateway');
  members = await installPair(workspace, network, { varMegabytes: 8_000 });
  for (const { machine } of members) await machine.host.setGateway(gateway);
  await addFirstCustomer(members[0], network.gatewayAddress);
  writer = startWriter(workspace, members);
}, LONG.timeout);

afterAll(() => workspace.dispose());

const sql = (member: Member, statement: string) => bash(member, `${PSQL} "${statement}"`);
const filesOn = async (member: Member) => (await bash(member, `ls ${BACKUPS}`)).split('\n').filter(Boolean);
const countEvents = async (member: Member, condition: string) =>
  Number(await sql(member, `SELECT count(*) FROM cluster_events WHERE ${condition}`));
const FAILED = "details ->> 'state' = 'failed'";

/** Waits for the backup that runs, or starts one. Returns all that it has printed. */
function runTimer({ machine }: Member): Promise<string> {
  const script = 'systemctl start proxpanel-backup; journalctl --sync; journalctl -I -u proxpanel-backup -o cat';
  return machine.check(['bash', '-c', script], { timeoutMs: LONG.timeout });
}

async function beginDump(member: Member): Promise<void> {
  await bash(member, 'systemctl stop proxpanel-backup; systemctl start --no-block proxpanel-backup');
  const copying =
    "SELECT count(*) FROM pg_stat_activity WHERE application_name = 'proxpanel-dump' AND query ~ '^COPY public.history'";
  await waitFor(async () => (await sql(member, copying)) === '1', { describe: 'the dump', deadlineMs: 240_000 });
}

async function gapOf(successor: Member, fault: () => Promise<unknown>): Promise<string> {
  await writer.waitForAck(monotonicMs(), { deadlineMs: 60_000 });
  const atMs = monotonicMs();
  await fault();
  await writer.waitForAck(monotonicMs(), { server: successor.machine.host.name, deadlineMs: 300_000 });
  return `${(findWriteGap(writer.acks, atMs).gapMs / 1_000).toFixed(2)} s`;
}

test('both pages are https, replication is encrypted, and each timer waits for its first night', LONG, async () => {
  const [main] = await waitUntilProtected(members);
  for (const member of members) {
    expect(
      await bash(
        member,
        `curl -sk -H 'Accept: text/html' -o /dev/null -w '%{http_code}' https://${member.machine.host.address}/`,
      ),
    ).toBe('200');
    expect(await bash(member, 'systemctl is-active proxpanel-backup.timer')).toBe('active');
    expect(await filesOn(member)).toEqual([]);
  }
  expect(await sql(main, 'SELECT ssl FROM pg_stat_replication JOIN pg_stat_ssl USING (pid)')).toBe('t');
  const list = await bash(main, 'proxpanel-cluster setup-list');
  for (const line of [/done +backups/, /open +offsite/, /done +https/, /done +tls/]) expect(list).toMatch(line);
});

test('on a disk that is 70 % full, backups keep fewer or are skipped, and stay under 80 %', LONG, async () => {
  const [main] = await waitUntilProtected(members);
  // 130 MB, of which a dump has half.
  await sql(
    main,
    'CREATE TABLE history AS SELECT (SELECT string_agg(md5(i || chr(j)), chr(32)) FROM generate_series(65, 90) AS j) FROM generate_series(1, 150000) AS i',
  );
  const fillTo = (
    percent: number,
  ) => `rm -f /var/filler; read -r used free < <(df -B1 --output=used,avail /var | tail -1)
    fallocate --length $(((used + free) * ${String(percent)} / 100 - used)) /var/filler`;
  await waitUntilProtected(members);
  await Promise.all(
    members.map(async (member) => {
      await bash(
        member,
        `${fillTo(70)}; systemd-run --quiet --unit=meter sh -c 'while df --output=pcent /var; do sleep 0.1; done >/run/meter'`,
      );
      let said = '';
      for (let night = 0; night < 6; night += 1) said += await runTimer(member);
      expect(said.match(/^Saved: /gm), said).toHaveLength(6);
      expect(said).toContain('Deleted for room');
      const kept = await filesOn(member);
      await bash(member, fillTo(78));
      expect(await runTimer(member)).toContain('It was skipped, because it would fill the disk');
      expect(await filesOn(member)).toEqual(kept);
      const peak = await bash(member, "systemctl stop meter; grep -o '[0-9]*' /run/meter | sort -n | tail -1");
      report(`${member.machine.host.name}: kept ${String(kept.length)} of 6, fullest ${peak} %`);
      expect(Number(peak)).toBeLessThan(80);
    }),
  );
  const codes = async () => (await readStatus(main.panel)).conditions?.map(({ code }) => code) ?? [];
  await waitFor(codes, {
    describe: 'both skips',
    until: (now) => now.filter((code) => code === 'backup_failed').length === 2,
  });
  expect(await codes()).not.toContain('disk_full');
  expect(await countEvents(main, "type ~ 'switchover|failover'")).toBe(0);
  await sql(main, `DROP TABLE history; DELETE FROM cluster_events WHERE ${FAILED}`);
  for (const member of members) await bash(member, `rm /var/filler ${BACKUPS}/*`);
});

test(
  "the secondary's dump of 1 GB holds back no switchover, shutdown or failover, and raises no alert",
  LONG,
  async () => {
    await sql(
      members[0],
      'CREATE TABLE history AS SELECT repeat(md5(i::text), 28) FROM generate_series(1, 1100000) AS i',
    );
    report(`database: ${await sql(members[0], "SELECT pg_size_pretty(pg_database_size('proxpanel'))")}`);
    await sql(members[0], 'VACUUM history');
    for (const isDumping of [false, true]) {
      const [, spare] = await waitUntilProtected(members);
      if (isDumping) await beginDump(spare);
      const gap = await gapOf(spare, () => promote(spare.panel, { mode: 'switchover', confirm: undefined }));
      report(`switchover ${isDumping ? 'with' : 'without'} a dump: ${gap}`);
      // This waits for the second try, if a dump was ended.
      expect(await runTimer(spare)).toContain('Saved: ');
    }

    const [main, spare] = await waitUntilProtected(members);
    await beginDump(spare);
    const atMs = monotonicMs();
    await shutDown(spare, 'reboot');
    report(`shutdown during a dump: ${secondsSince(atMs)}`);
    await boot(spare);
    expect(await bash(spare, 'journalctl --boot -1 -o cat _PID=1 UNIT=proxpanel-backup.service')).not.toContain(
      'timed out',
    );

    await waitUntilProtected(members);
    await beginDump(spare);
    report(`failover with a dump: ${await gapOf(spare, () => cutPower(main))}`);
    expect(await runTimer(spare)).toContain('Saved: ');
    expect(await countEvents(spare, FAILED)).toBe(0);
    await sql(spare, 'DROP TABLE history');
    await boot(main);
    // The writer's last row may exist only there.
    const rejoin = async () => {
      const self = (await readStatus(main.panel)).nodes.find(({ is_self: isSelf }) => isSelf);
      if (self?.status === 'diverged') await bash(main, 'proxpanel-cluster rejoin --yes --run');
      return self?.is_main === false && self.status === 'online';
    };
    await waitFor(rejoin, { describe: 'the old main to follow', intervalMs: 1_000, deadlineMs: 600_000 });
    await bash(spare, 'proxpanel-cluster resume');
  },
);

test(
  "after main is destroyed, the survivor's own file brings back subscribers, and makes a new server",
  LONG,
  async () => {
    const [main, survivor] = await waitUntilProtected(members);
    await bash(main, 'proxpanel-cluster seed --subscribers 500 --beside-real-ones');
    for (const member of members) expect(await runTimer(member)).toContain('passed its test restore');
    const file = `${BACKUPS}/${String((await filesOn(survivor)).at(-1))}`;
    report(`failover without a dump: ${await gapOf(survivor, () => cutPower(main))}`);
    await sql(survivor, 'DELETE FROM subscribers');
    const undelete = `proxpanel-backup undelete ${file} --deleted-after '10 minutes ago' --yes`;
    expect(await bash(survivor, undelete)).toContain('Brought back: 501 subscribers');

    const machine = await bootMachine(workspace, await network.addHost('fresh'));
    await machine.put(
      join(workspace.makeDirectory('machines'), survivor.machine.host.name, file),
      'root/proxpanel-1.tar',
    );
    await machine.put(process.env['PROXPANEL_PACKAGE'] ?? '', 'root/proxpanel_1_amd64.deb');
    await cutPower(survivor);
    const fresh = { ...survivor, machine };
    const restore = `${blockNamed('restore').trim().replace('203.0.113.12', machine.host.address)} --no-radius`;
    const said = await bash(
      fresh,
      `cd; export DEBIAN_FRONTEND=noninteractive; apt-get() { command apt-get --yes "$@"; }; ${restore}`,
    );
    expect(said).toMatch(/done +backups.*done +https.*done +tls.*\w{64}-\w{64}$/s);
    expect(await sql(fresh, 'SELECT count(*) FROM subscribers')).toBe('501');
    expect(await filesOn(fresh)).toEqual([]);
    expect(await runTimer(fresh)).toContain('Saved: ');
  },
);
