/** Main's machine gets another address while its secondary follows it (docs/joining.md#another-address-for-a-server). */
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from 'vitest';
import { findWriteGap } from '@proxpanel/testbed/ha/evaluate';
import { monotonicMs } from '@proxpanel/testbed/ha/monotonic';
import { startWriter, type Member } from '@proxpanel/testbed/ha/package-cluster';
import { switchOnce } from '@proxpanel/testbed/ha/package-switchover';
import { openWorkspace, type Workspace } from '@proxpanel/testbed/workspace';
import { readStatus, waitForIdleMain, waitForStatus } from '../support/panel-status.ts';
import {
  bash,
  boot,
  expectEveryRecord,
  expectEveryRow,
  expectRadius,
  installProviderPair,
  removeProviderPair,
  report,
  reportMessages,
  secondsSince,
  shutDown,
  type ProviderPair,
} from '../support/provider-pair.ts';
import { waitUntilProtected } from '../support/protection.ts';

let workspace: Workspace;
let pair: ProviderPair;
let main: Member;
let spare: Member;

beforeAll(async () => {
  workspace = await openWorkspace();
  pair = await installProviderPair(workspace);
}, 900_000);

beforeEach(async () => {
  [main, spare] = await waitUntilProtected(pair.members);
  await pair.writer.waitForAcks(100);
});

afterEach(() => reportMessages(pair));

afterAll(() => removeProviderPair(workspace, pair));

/** The writer learns the new address at once, so main gets rows that a takeover would lose. */
async function moveMain(): Promise<void> {
  const { host } = main.machine;
  await host.changeAddress();
  await host.setGateway(pair.gateway);
  await pair.writer.stop();
  const writer = startWriter(workspace, pair.members, `w${monotonicMs().toFixed(0)}`);
  for (const ack of pair.writer.acks) writer.acks.push(ack);
  pair = { ...pair, writer };
}

async function expectRepair(afterCommand?: () => Promise<void>): Promise<void> {
  const { address, spareAddress: former, name } = main.machine.host;
  const atMs = monotonicMs();
  expect(await bash(main, `proxpanel-setup ${address}`)).toContain('RADIUS is on.');
  await afterCommand?.();
  const [{ machine }] = await waitUntilProtected(pair.members);
  expect(machine.host.name).toBe(name);
  await pair.writer.waitForAcks(100);
  report(
    `protected ${secondsSince(atMs)} after the command; write gap ${findWriteGap(pair.writer.acks, atMs).gapMs.toFixed(0)} ms`,
  );
  await expectEveryRow(pair.members, pair.writer);
  await expectEveryRecord([main, spare], pair.traffic);
  const files =
    '/etc/proxpanel/panel.env /etc/freeradius/proxpanel /etc/postgresql/17/main/pg_hba.conf /etc/redis/redis.conf';
  for (const member of pair.members) {
    await expectRadius(member);
    await expect.poll(() => bash(member, `grep -rlwF ${former} ${files} || true`), { timeout: 60_000 }).toBe('');
  }
}

test('a running main is not deposed, and one command repairs the pair', async () => {
  await bash(main, `echo NODE_API_URL=http://${main.machine.host.address} >>/etc/proxpanel/panel.env`);
  await moveMain();
  const movedMs = monotonicMs();
  for (const { panel } of [main, spare]) {
    await waitForStatus(panel, '"Act now"', ({ verdict }) => verdict.level === 'act_now', 120_000);
  }
  const { server } = await waitForStatus(
    spare.panel,
    'the time of a failover to pass',
    (status) => status.server.effective_role === 'main' || monotonicMs() - movedMs > 160_000,
    200_000,
  );
  expect(server.effective_role).toBe('secondary');
  for (const { panel } of [main, spare]) {
    const { verdict } = await readStatus(panel);
    report(`${verdict.sentence} ${verdict.consequence}`);
    expect(verdict.level).toBe('act_now');
  }
  await expect(bash(main, 'proxpanel-setup 192.0.2.1')).rejects.toThrow('no network card has 192.0.2.1');
  await expectRepair();
}, 900_000);

test('the command also repairs a main that once joined, and has booted read-only with the new address', async () => {
  await switchOnce(main, spare, pair.writer);
  [main, spare] = await waitUntilProtected(pair.members);
  // Main keeps its role. It then stays read-only, because the spare's firewall does not know the new address yet.
  await bash(main, 'proxpanel-cluster hold --for 1h');
  await shutDown(main, 'reboot');
  await moveMain();
  const { address } = main.machine.host;
  await spare.machine.host.setPeerCut(address, true);
  await boot(main);
  await waitForStatus(main.panel, 'main to wait', ({ verdict }) => verdict.code === 'main_waiting');
  await expectRepair(async () => {
    await spare.machine.host.setPeerCut(address, false);
    await waitForIdleMain(main.panel);
    await bash(main, 'proxpanel-cluster hold --end');
  });
}, 900_000);
