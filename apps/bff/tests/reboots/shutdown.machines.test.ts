/** Each way in which systemd shuts a machine down, on booted pairs. The tests print their write gaps. */
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { monotonicMs } from '@proxpanel/testbed/ha/monotonic';
import type { Member, PairKind } from '@proxpanel/testbed/ha/package-cluster';
import { switchOnce } from '@proxpanel/testbed/ha/package-switchover';
import { blockNamed } from '@proxpanel/testbed/manual-blocks';
import { openWorkspace, type Workspace } from '@proxpanel/testbed/workspace';
import {
  bash,
  boot,
  expectHandOver,
  expectWhole,
  gapSince,
  installProviderPair,
  messagesOf,
  removeProviderPair,
  report,
  reportMessages,
  secondsSince,
  shutDown,
  waitForMessage,
  waitForWrite,
  type ProviderPair,
} from '../support/provider-pair.ts';
import { waitUntilProtected } from '../support/protection.ts';

const LONG_MS = 900_000;

let workspace: Workspace;
let pair: ProviderPair;
let main: Member;
let spare: Member;

function usePair(kind: PairKind): void {
  beforeAll(async () => {
    workspace = await openWorkspace();
    pair = await installProviderPair(workspace, kind);
  }, LONG_MS);
  beforeEach(async () => {
    // A test that has failed may have left one off.
    await Promise.all(pair.members.filter(({ machine }) => !machine.isOn()).map(boot));
    [main, spare] = await waitUntilProtected(pair.members);
    await pair.writer.waitForAcks(100);
  });
  afterEach(() => reportMessages(pair));
  afterAll(() => removeProviderPair(workspace, pair));
}

async function expectClickedSwitchover(label: string): Promise<void> {
  const { seconds } = await switchOnce(main, spare, pair.writer);
  report(`${label}: write gap ${(seconds * 1_000).toFixed(0)} ms`);
  [main, spare] = await expectWhole(pair);
  await waitForMessage(pair, 'Switchover');
  reportMessages(pair);
}

describe('Debian 13', () => {
  usePair({});

  test('a clicked switchover, for comparison', async () => {
    await expectClickedSwitchover('click');
    await expectClickedSwitchover('click');
  });

  test.each([
    ['reboot', 'reboot'],
    ['lxc-stop', 'kill -s RTMIN+3 1'],
    ["Proxmox's Shutdown", 'kill -s RTMIN+4 1'],
    ['Ctrl-Alt-Del', 'kill -s INT 1'],
  ])('%s hands over', (_, command) => expectHandOver(pair, command));

  test('poweroff hands over without logind and D-Bus', async () => {
    await bash(main, 'systemctl mask --runtime --now systemd-logind dbus.socket dbus');
    await expectHandOver(pair, 'poweroff', 'poweroff without logind');
  });

  test('a tunnel, RADIUS, and a PostgreSQL that runs without postgresql.service stop after the panel', async () => {
    // A machine may not change its network, so this unit only has the name of WireGuard's.
    await bash(
      main,
      String.raw`printf '[Service]\nExecStart=/bin/sleep infinity\n' >/run/systemd/system/wg-quick@.service
       systemctl daemon-reload
       systemctl start wg-quick@wg0
       systemctl stop --job-mode=ignore-requirements postgresql.service`,
    );
    await expectHandOver(pair, 'reboot');
    const journal = await bash(main, 'journalctl --boot -1 --output cat _PID=1');
    const afterPanel = journal.slice(journal.lastIndexOf('Stopped proxpanel.service'));
    for (const unit of ['wg-quick@wg0', 'postgresql@17-main', 'freeradius', 'redis-server'])
      expect(afterPanel).toContain(`Stopping ${unit}.service`);
  });

  test('doctor does not promise a hand-over that an unlogged table prevents', async () => {
    const sql = (statement: string) => bash(main, `runuser -u postgres -- psql -XAt proxpanel -c '${statement}'`);
    const expectDoctor = (text: RegExp) =>
      expect
        .poll(() => bash(spare, 'proxpanel-cluster doctor || true'), { timeout: 90_000, interval: 2_000 })
        .toMatch(text);
    await sql('CREATE UNLOGGED TABLE bench.scratch ()');
    await expectDoctor(/OPEN.*Reboots.*cannot happen.*Unlogged tables/);
    await sql('DROP TABLE bench.scratch');
    await expectDoctor(/ok.*Reboots: Main hands over/);
  });

  test('a restart of the panel hands nothing over', async () => {
    await bash(main, 'systemctl restart proxpanel');
    expect((await expectWhole(pair))[0]).toBe(main);
    expect(messagesOf(pair)).toEqual([]);
  });

  test('a secondary that is shut down is not said to take over', async () => {
    await shutDown(spare, 'kill -s RTMIN+4 1');
    await waitForMessage(pair, 'shut down');
    await boot(spare);
    await expectWhole(pair);
    await waitForMessage(pair, 'Protected again');
    expect(messagesOf(pair).join('\n')).not.toContain('may take over');
  });

  test(
    'a busy database of 1 GB hands over',
    async () => {
      const pgbench = 'env PGOPTIONS=--search_path=bench pgbench --username=bench_writer';
      await bash(main, `${pgbench} --host=127.0.0.1 --initialize --init-steps=dtGvp --scale=70 --quiet proxpanel`);
      // From the spare, so that the load lasts until main shuts its database.
      const startLoad = async (): Promise<void> => {
        [main, spare] = await expectWhole(pair);
        reportMessages(pair);
        const { address } = main.machine.host;
        await bash(
          spare,
          `systemd-run --collect ${pgbench} --host=${address} --client=8 --time=600 --no-vacuum proxpanel`,
        );
        const count = `psql -XAt -h ${address} -U bench_writer proxpanel -c 'SELECT count(*) FROM bench.pgbench_history'`;
        const before = Number(await bash(spare, count));
        await expect
          .poll(async () => Number(await bash(spare, count)), { timeout: 240_000, interval: 1_000 })
          .toBeGreaterThan(before + 10_000);
      };
      await startLoad();
      await expectClickedSwitchover('busy 1 GB, click');
      await startLoad();
      await expectHandOver(pair, 'kill -s RTMIN+4 1', 'busy 1 GB, shutdown');
    },
    LONG_MS,
  );

  test(
    'a panel that hangs is ended by the shutdown, and the spare takes over',
    async () => {
      const former = main;
      await bash(former, 'systemctl kill --kill-whom=main --signal=STOP proxpanel');
      const atMs = monotonicMs();
      await shutDown(former, 'poweroff');
      const off = secondsSince(atMs);
      await waitForWrite(pair, spare, 300_000);
      report(`a panel that hangs: off after ${off}, ${gapSince(pair, atMs)}`);
      await boot(former);
      const journal = await bash(former, 'journalctl --boot -1 --unit proxpanel --output cat');
      expect(journal).toContain('status=9/KILL');
      // Neither the watchdog nor the unit's time limit, which both come later.
      expect(journal).not.toMatch(/Watchdog timeout|timed out\. Killing/);
    },
    LONG_MS,
  );
});

describe('Debian 12, installed with 2.1.0', () => {
  usePair({ debian: 12, packageFile: process.env['PROXPANEL_RELEASE_2_1'] });

  test('the update removes the inhibitor', async () => {
    expect(await bash(main, 'systemd-inhibit --list')).toContain('ProxPanel');
    for (const member of [spare, main]) {
      await member.machine.put(process.env['PROXPANEL_PACKAGE'] ?? '', 'root/proxpanel_1_amd64.deb');
      expect(await bash(member, `cd; exec 2>&1; ${blockNamed('update-panel')}`)).not.toContain('daemon-reload');
      expect(await bash(member, 'systemd-inhibit --list')).toContain('No inhibitors');
      expect(await bash(member, 'systemctl list-units --all --type=service,socket')).not.toContain('inhibitor');
      const manager = 'org.freedesktop.login1 /org/freedesktop/login1 org.freedesktop.login1.Manager';
      expect(await bash(member, `busctl get-property ${manager} InhibitDelayMaxUSec`)).toBe('t 5000000');
    }
    await expectWhole(pair);
    await waitForMessage(pair, 'Switchover');
  });

  test.each(['reboot', 'kill -s RTMIN+3 1'])('%s hands over', (command) => expectHandOver(pair, command));
});
