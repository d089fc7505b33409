/** Reboots and power cuts of two Debian machines. Each test begins with a protected pair, and prints its figures. */
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from 'vitest';
import { monotonicMs } from '@proxpanel/testbed/ha/monotonic';
import { stagger, type Member } from '@proxpanel/testbed/ha/package-cluster';
import { switchOnce } from '@proxpanel/testbed/ha/package-switchover';
import { openWorkspace, type Workspace } from '@proxpanel/testbed/workspace';
import { readStatus, waitForIdleMain, waitForStatus } from '../support/panel-status.ts';
import {
  bash,
  boot,
  cutPower,
  expectEveryRow,
  expectHandOver,
  expectRadius,
  expectSale,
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

beforeAll(async () => {
  workspace = await openWorkspace();
  pair = await installProviderPair(workspace);
}, LONG_MS);

beforeEach(async () => {
  // A test that has failed may have left one off.
  await Promise.all(pair.members.filter(({ machine }) => !machine.isOn()).map(boot));
  [main, spare] = await waitUntilProtected(pair.members);
  await pair.writer.waitForAcks(100);
});

afterEach(() => reportMessages(pair));

afterAll(() => removeProviderPair(workspace, pair));

async function expectWholePair(): Promise<void> {
  [main, spare] = await expectWhole(pair);
}

test('write gap: clicked switchovers, for comparison', async () => {
  for (let round = 1; round <= 4; round += 1) {
    const { seconds } = await switchOnce(main, spare, pair.writer);
    report(`clicked switchover: write gap ${(seconds * 1_000).toFixed(0)} ms`);
    await expectWholePair();
  }
  await expect.poll(() => messagesOf(pair), { timeout: 60_000 }).toHaveLength(4);
});

test('write gap: reboot hands over, and the role returns', async () => {
  await expectHandOver(pair, 'reboot');
  [main, spare] = [spare, main];
  reportMessages(pair);
  const setHealthyTime = ({ panel }: Member, ms: number): Promise<unknown> =>
    panel.expectOk(panel.patch('/api/cluster/placement', { healthy_for_ms: ms }));
  const atMs = monotonicMs();
  await setHealthyTime(main, 5_000);
  await waitForWrite(pair, spare);
  await expectWholePair();
  report(`return of the role: ${gapSince(pair, atMs)}`);
  await setHealthyTime(main, 600_000);
  await waitForMessage(pair, 'Switchover');
});

test('write gap: poweroff hands over', () => expectHandOver(pair, 'poweroff'));

test("reboot hands over although the spare's Redis is down", async () => {
  const successor = spare;
  await bash(successor, 'systemctl stop redis-server');
  await waitForMessage(pair, 'not ready');
  const atMs = monotonicMs();
  await shutDown(main, 'reboot');
  expect((await readStatus(successor.panel)).writes.allowed).toBe(true);
  await expectRadius(successor);
  await boot(main);
  await bash(successor, 'systemctl start redis-server');
  await expectWholePair();
  report(`reboot without the spare's Redis: ${gapSince(pair, atMs)}`);
  await waitForMessage(pair, 'Protected again');
  expect(messagesOf(pair).join('\n')).not.toContain('outage is over');
});

test('after a hand-over, the new main resumes by itself after its own reboot', async () => {
  const [former, successor] = [main, spare];
  await shutDown(former, 'poweroff');
  await waitForWrite(pair, successor);
  await shutDown(successor, 'reboot');
  await boot(successor);
  await waitForWrite(pair, successor, 240_000);
  await waitForIdleMain(successor.panel);
  await expectSale(successor, [successor]);
  await boot(former);
  await expectWholePair();
});

const UPS_ROUNDS = [
  { stopsFirst: 'main', stopGapS: 0, bootsFirst: 'main', bootGapS: 10 },
  { stopsFirst: 'spare', stopGapS: 0, bootsFirst: 'spare', bootGapS: 10 },
  { stopsFirst: 'main', stopGapS: 1, bootsFirst: 'spare', bootGapS: 10 },
  { stopsFirst: 'spare', stopGapS: 1, bootsFirst: 'main', bootGapS: 10 },
  { stopsFirst: 'spare', stopGapS: 10, bootsFirst: 'spare', bootGapS: 10 },
  // The server that boots first lacks 10 s of rows, and is alone for longer than a failover takes.
  { stopsFirst: 'main', stopGapS: 10, bootsFirst: 'main', bootGapS: 300 },
];
const roundsWith = (command: string) => UPS_ROUNDS.map((round) => ({ ...round, command }));

// A UPS's own program, and the host of two containers.
test.each([...roundsWith('shutdown -h now'), ...roundsWith('kill -s RTMIN+4 1')])(
  'a UPS stops $stopsFirst $stopGapS s earlier, and $bootsFirst boots $bootGapS s earlier ($command)',
  async ({ stopsFirst, stopGapS, bootsFirst, bootGapS, command }) => {
    const inOrder = (first: string): [Member, Member] => (first === 'main' ? [main, spare] : [spare, main]);
    const former = main;
    const atMs = monotonicMs();
    await stagger(inOrder(stopsFirst), stopGapS * 1_000, (member) => shutDown(member, command));
    const off = secondsSince(atMs);
    await stagger(inOrder(bootsFirst), bootGapS * 1_000, boot);
    const bootedMs = monotonicMs();
    await pair.writer.waitForAck(bootedMs, { deadlineMs: 240_000 });
    const writes = secondsSince(bootedMs);
    await expectWholePair();
    const role = main === former ? 'stayed' : 'moved';
    report(
      `UPS: off after ${off}; writes ${writes} and protected ${secondsSince(bootedMs)} after the boots; the role ${role}`,
    );
  },
  LONG_MS,
);

test('main boots without its panel: "Act now", and no all-clear', async () => {
  // Without its panel, main does not hand over.
  await bash(main, 'systemctl disable --now proxpanel');
  await shutDown(main, 'reboot');
  reportMessages(pair);
  await boot(main);
  const bootedMs = monotonicMs();
  const levels = new Set<string>();
  try {
    const { verdict } = await waitForStatus(
      spare.panel,
      'the advice to start the panel',
      (status) => {
        levels.add(status.verdict.level);
        return (
          status.verdict.level === 'act_now' && /systemctl (re)?start proxpanel/.test(JSON.stringify(status.verdict))
        );
      },
      120_000,
    );
    report(`no panel: "${verdict.sentence}" ${secondsSince(bootedMs)} after the boot`);
    expect(JSON.stringify(verdict)).not.toContain('pg_promote');
    await waitForMessage(pair, 'Start the panel');
    // Good news would follow the end of the first alarm within a minute.
    await waitForStatus(
      spare.panel,
      'two minutes without a panel',
      (status) => {
        levels.add(status.verdict.level);
        return monotonicMs() - bootedMs > 120_000;
      },
      180_000,
    );
    expect(levels).not.toContain('protected');
    expect(messagesOf(pair).join('\n')).not.toMatch(/Protected|outage is over|Main takes writes|Nothing was lost/);
  } finally {
    await bash(main, 'systemctl enable --now proxpanel');
  }
  await expectWholePair();
  await waitForMessage(pair, 'Protected again');
});

// Last, because an asynchronous failover may leave rows on the old main, which then waits for an admin.
test(
  'after a confirmed power cut of main, the survivor writes again after its own',
  async () => {
    const atMs = monotonicMs();
    await cutPower(main);
    await waitForWrite(pair, spare, 300_000);
    report(`power cut of main: ${gapSince(pair, atMs)}`);
    await waitForIdleMain(spare.panel);
    await spare.panel.expectOk(spare.panel.post('/api/cluster/former-main-off', {}));
    pair.writer.acks.length = 0;
    await pair.writer.waitForAcks(100);

    await cutPower(spare);
    const poweredMs = monotonicMs();
    await boot(spare);
    await waitForWrite(pair, spare, 240_000);
    report(`power cut of the survivor: writes ${secondsSince(poweredMs)} after the power is back`);
    await expectEveryRow([spare], pair.writer);
    await expectRadius(spare);
  },
  LONG_MS,
);
