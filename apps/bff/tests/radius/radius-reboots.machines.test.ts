/** A large provider's RADIUS traffic goes on through the update from 2.2.0, and through reboots of main. */
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { SPOOLS } from '@proxpanel/adapters/radius/radius-settings';
import { monotonicMs } from '@proxpanel/testbed/ha/monotonic';
import type { Member } from '@proxpanel/testbed/ha/package-cluster';
import { blockNamed } from '@proxpanel/testbed/manual-blocks';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { openWorkspace, type Workspace } from '@proxpanel/testbed/workspace';
import { readStatus } from '../support/panel-status.ts';
import { waitUntilProtected } from '../support/protection.ts';
import {
  bash,
  boot,
  expectRadiusStopped,
  expectWhole,
  installProviderPair,
  removeProviderPair,
  report,
  secondsSince,
  shutDown,
  type ProviderPair,
} from '../support/provider-pair.ts';
import { LARGE_PROVIDER } from '../support/radius-traffic.ts';

const LONG_MS = 1_800_000;
/** Ends FreeRADIUS' connections for some seconds, as a demotion does. */
const END_CONNECTIONS = `DO $$ BEGIN FOR round IN 1..1000 LOOP
  PERFORM pg_stat_clear_snapshot();
  PERFORM pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'proxpanel_radius';
  PERFORM pg_sleep(0.005);
END LOOP; END $$`;

let workspace: Workspace;
let pair: ProviderPair;

beforeAll(async () => {
  workspace = await openWorkspace();
  const packageFile = process.env['PROXPANEL_RELEASE_2_2'];
  pair = await installProviderPair(workspace, { packageFile, rate: LARGE_PROVIDER });
}, LONG_MS);

afterEach(() => {
  const { accepted, acknowledged } = pair.traffic;
  report(`so far: ${String(accepted)} sign-ins, ${String(acknowledged.length)} records`);
});

afterAll(() => removeProviderPair(workspace, pair));

async function hangRadius({ machine, panel }: Member): Promise<void> {
  const strike = async () => {
    await machine.check(['runuser', '-u', 'postgres', '--', 'psql', '-X', 'proxpanel', '-c', END_CONNECTIONS]);
    return (await readStatus(panel)).radius?.some(({ is_self, state }) => is_self && state === 'silent');
  };
  await waitFor(strike, { describe: "2.2.0's FreeRADIUS to hang", deadlineMs: 300_000 });
}

test('the update from 2.2.0 ends although a FreeRADIUS hangs, and loses no sign-in', { timeout: LONG_MS }, async () => {
  const [main, spare] = await waitUntilProtected(pair.members);
  await hangRadius(spare);
  for (const member of [spare, main]) {
    const atMs = monotonicMs();
    await member.machine.put(process.env['PROXPANEL_PACKAGE'] ?? '', 'root/proxpanel_1_amd64.deb');
    await member.machine.check(['bash', '-ec', `cd; ${blockNamed('update-panel')}`], { timeoutMs: 600_000 });
    report(`update of ${member.machine.host.name}: ${secondsSince(atMs)}`);
    expect(await bash(member, 'cat /etc/freeradius/proxpanel/*.conf')).not.toMatch(/^open_query/m);
  }
  await expectWhole(pair);
  expect(pair.traffic.failures).toEqual([]);
});

test('systemd restarts a FreeRADIUS whose threads do not end, within seconds', { timeout: LONG_MS }, async () => {
  const [main] = await waitUntilProtected(pair.members);
  const psql = 'runuser -u postgres -- psql -XAt proxpanel -c';
  // The sleep only holds the lock in the background, until the test cancels it.
  await bash(main, `systemd-run --quiet ${psql} 'BEGIN; LOCK TABLE radacct; SELECT pg_sleep(600)'`);
  const waiting =
    "SELECT count(*) FROM pg_stat_activity WHERE usename = 'proxpanel_radius' AND wait_event_type = 'Lock'";
  await waitFor(() => bash(main, `${psql} "${waiting}"`), {
    describe: 'the readers of both servers to wait',
    until: (count) => Number(count) >= 2 * SPOOLS.length,
  });
  await bash(main, 'systemctl restart freeradius');
  expect(await bash(main, 'journalctl --boot _PID=1 UNIT=freeradius.service')).toContain('status=9/KILL');
  await bash(main, `${psql} "SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'PgSleep'"`);
  await expectWhole(pair);
  expect(pair.traffic.failures).toEqual([]);
});

test('10 reboots of main lose no sign-in and no record', { timeout: LONG_MS }, async () => {
  for (let round = 1; round <= 10; round += 1) {
    const [main] = await waitUntilProtected(pair.members);
    const atMs = monotonicMs();
    await shutDown(main, 'reboot');
    const off = secondsSince(atMs);
    await boot(main);
    const stopSeconds = await expectRadiusStopped(main);
    report(`reboot ${String(round)}: off after ${off}, of which FreeRADIUS took ${stopSeconds.toFixed(1)} s`);
    expect((await expectWhole(pair))[0]).not.toBe(main);
    expect(pair.traffic.failures).toEqual([]);
  }
  // Debian's unit and Perl let the sync run.
  for (const member of pair.members) expect(await bash(member, 'pgrep --full [s]ync-spool.pl')).not.toBe('');
});
