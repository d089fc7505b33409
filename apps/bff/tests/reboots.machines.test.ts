/** Reboots and power cuts of two Debian machines. Each test begins with a protected pair, and prints its figures. */
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from 'vitest';
import { findWriteGap } from '@proxpanel/testbed/ha/evaluate';
import { monotonicMs } from '@proxpanel/testbed/ha/monotonic';
import { stagger, type Member } from '@proxpanel/testbed/ha/package-cluster';
import { switchOnce } from '@proxpanel/testbed/ha/package-switchover';
import { openWorkspace, type Workspace } from '@proxpanel/testbed/workspace';
import { readStatus, waitForIdleMain, waitForStatus } from './support/panel-status.ts';
import {
  bash,
  boot,
  cutPower,
  expectEveryRow,
  expectRadius,
  expectSale,
  installProviderPair,
  messagesOf,
  report,
  reportMessages,
  secondsSince,
  shutDown,
  waitForMessage,
  waitUntilBothProtected,
  type ProviderPair,
} from './support/provider-pair.ts';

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
  [main, spare] = await waitUntilBothProtected(pair);
  await pair.writer.waitForAcks(100);
});

afterEach(() => reportMessages(pair));

afterAll(async () => {
  await workspace.dispose();
  await pair.receiver.stop();
});

async function waitForWrite({ machine }: Member, deadlineMs = 60_000): Promise<void> {
  await pair.writer.waitForAck(monotonicMs(), { server: machine.host.name, deadlineMs });
}

const gapSince = (atMs: number): string => `write gap ${findWriteGap(pair.writer.acks, atMs).gapMs.toFixed(0)} ms`;

async function expectWholePair(): Promise<void> {
  [main, spare] = await waitUntilBothProtected(pair);
  await waitForWrite(main);
  await expectEveryRow(pair.members, pair.writer);
  await expectSale(main, pair.members);
  await Promise.all(pair.members.map(expectRadius));
}

/** Shuts main down, and boots it when the spare has shown that it serves. */
async function expectHandOver(command: string): Promise<void> {
  const successor = spare;
  const atMs = monotonicMs();
  await shutDown(main, command);
  const off = secondsSince(atMs);
  expect((await readStatus(successor.panel)).writes.allowed).toBe(true);
  await expectSale(successor, [successor]);
  await expectRadius(successor);
  // With the space, the message's link does not count.
  await waitForMessage(pair, ` ${successor.machine.host.address}`);
  await boot(main);
  await expectWholePair();
  report(`${command}: ${gapSince(atMs)}, off after ${off}, protected after ${secondsSince(atMs)}`);
  expect(main.machine.host.name).toBe(successor.machine.host.name);
  await waitForMessage(pair, 'Protected again');
  expect(messagesOf(pair)).toHaveLength(2);
  expect(messagesOf(pair).join('\n')).not.toMatch(/critical/i);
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
  await expectHandOver('reboot');
  reportMessages(pair);
  const setHealthyTime = ({ panel }: Member, ms: number): Promise<unknown> =>
    panel.expectOk(panel.patch('/api/cluster/placement', { healthy_for_ms: ms }));
  const atMs = monotonicMs();
  await setHealthyTime(main, 5_000);
  await waitForWrite(spare);
  await expectWholePair();
  report(`return of the role: ${gapSince(atMs)}`);
  await setHealthyTime(main, 600_000);
  await waitForMessage(pair, 'Switchover');
});

test('write gap: poweroff hands over', () => expectHandOver('poweroff'));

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
  report(`reboot without the spare's Redis: ${gapSince(atMs)}`);
  await waitForMessage(pair, 'Protected again');
  expect(messagesOf(pair).join('\n')).not.toContain('outage is over');
});

test('after a hand-over, the new main resumes by itself after its own reboot', async () => {
  const [former, successor] = [main, spare];
  await shutDown(former, 'poweroff');
  await waitForWrite(successor);
  await shutDown(successor, 'reboot');
  await boot(successor);
  await waitForWrite(successor, 240_000);
  await waitForIdleMain(successor.panel);
  await expectSale(successor, [successor]);
  await boot(former);
  await expectWholePair();
});

test.each([
  { stopsFirst: 'main', stopGapS: 0, bootsFirst: 'main', bootGapS: 10 },
  { stopsFirst: 'spare', stopGapS: 0, bootsFirst: 'spare', bootGapS: 10 },
  { stopsFirst: 'main', stopGapS: 1, bootsFirst: 'spare', bootGapS: 10 },
  { stopsFirst: 'spare', stopGapS: 1, bootsFirst: 'main', bootGapS: 10 },
  { stopsFirst: 'spare', stopGapS: 10, bootsFirst: 'spare', bootGapS: 10 },
  // The server that boots first lacks 10 s of rows, and is alone for longer than a failover takes.
  { stopsFirst: 'main', stopGapS: 10, bootsFirst: 'main', bootGapS: 300 },
])(
  'a UPS stops $stopsFirst $stopGapS s earlier, and $bootsFirst boots $bootGapS s earlier',
  async ({ stopsFirst, stopGapS, bootsFirst, bootGapS }) => {
    const inOrder = (first: string): [Member, Member] => (first === 'main' ? [main, spare] : [spare, main]);
    const former = main;
    const atMs = monotonicMs();
    await stagger(inOrder(stopsFirst), stopGapS * 1_000, (member) => shutDown(member, 'shutdown -h now'));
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
    await waitForWrite(spare, 300_000);
    report(`power cut of main: ${gapSince(atMs)}`);
    await waitForIdleMain(spare.panel);
    await spare.panel.expectOk(spare.panel.post('/api/cluster/former-main-off', {}));
    pair.writer.acks.length = 0;
    await pair.writer.waitForAcks(100);

    await cutPower(spare);
    const poweredMs = monotonicMs();
    await boot(spare);
    await waitForWrite(spare, 240_000);
    report(`power cut of the survivor: writes ${secondsSince(poweredMs)} after the power is back`);
    await expectEveryRow([spare], pair.writer);
    await expectRadius(spare);
  },
  LONG_MS,
);
