/** A runaway log fills the disk of two Debian machines as installed, while staff sell. Each test prints its figures. */
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import type { Writers } from '@proxpanel/testbed/ha/writers';
import { monotonicMs } from '@proxpanel/testbed/ha/monotonic';
import type { Member } from '@proxpanel/testbed/ha/package-cluster';
import { openWorkspace, type Workspace } from '@proxpanel/testbed/workspace';
import { readStatus, waitForStatus } from '../support/panel-status.ts';
import {
  bash,
  expectEveryRow,
  expectRadius,
  installProviderPair,
  removeProviderPair,
  report,
  reportMessages,
  secondsSince,
  waitForMessage,
  type ProviderPair,
} from '../support/provider-pair.ts';
import { startSelling } from '../support/ordinary-work.ts';
import { waitUntilProtected } from '../support/protection.ts';

const LONG_MS = 900_000;
const LOG = '/var/log/runaway.log';

let workspace: Workspace;
let pair: ProviderPair;
let selling: Writers;

const waitForSale = ({ machine }: Member) =>
  selling.waitForAck(monotonicMs(), { server: machine.host.name, deadlineMs: 120_000 });

/** The log goes on growing, so it takes every block that becomes free. */
async function fillDisk(member: Member): Promise<void> {
  await bash(
    member,
    `fallocate -l $(($(df --output=avail -B1 /var | tail -1) - 5000000)) ${LOG}
     cat /dev/zero >>${LOG} || true
     systemd-run --unit=runaway sh -c 'while sleep 0.1; do cat /dev/zero >>${LOG}; done 2>/dev/null'`,
  );
}

const freeDisk = (member: Member) => bash(member, `systemctl stop runaway; rm ${LOG}`);

async function expectEverySale(member: Member): Promise<void> {
  const sold = selling.ids;
  const kept = await bash(
    member,
    'cd /; runuser -u postgres -- psql -XAt proxpanel -c "SELECT username FROM subscribers"',
  );
  expect(kept.split('\n')).toEqual(expect.arrayContaining(sold));
}

beforeAll(async () => {
  workspace = await openWorkspace();
  pair = await installProviderPair(workspace, { varMegabytes: 3_000 });
  selling = startSelling(pair.members.map(({ machine, panel }) => [machine.host.name, panel]));
}, LONG_MS);

afterEach(() => reportMessages(pair));

afterAll(async () => {
  await selling.stop();
  await removeProviderPair(workspace, pair);
});

test('with both disks full main keeps its role, people are told, and selling resumes when space is freed', async () => {
  const [main, spare] = await waitUntilProtected(pair.members);
  await Promise.all([main, spare].map(fillDisk));
  const fullMs = monotonicMs();
  for (const { panel } of [main, spare]) {
    const { verdict } = await waitForStatus(panel, 'the true cause', (status) => status.verdict.code === 'cannot_save');
    report(`${secondsSince(fullMs)}: ${verdict.sentence} ${verdict.consequence}`);
  }
  await waitForMessage(pair, 'Nobody can save');
  await Promise.all([main, spare].map(freeDisk));
  const freedMs = monotonicMs();
  await waitForSale(main);
  report(`selling resumed ${secondsSince(freedMs)} after space was freed`);
  expect(await waitUntilProtected(pair.members)).toEqual([main, spare]);
  await expectEverySale(main);
  await expectRadius(spare);
});

test('a main whose disk fills hands over every row without a click, and follows when space is freed', async () => {
  const [main, spare] = await waitUntilProtected(pair.members);
  await fillDisk(main);
  const fullMs = monotonicMs();
  await waitForSale(spare);
  report(`selling resumed ${secondsSince(fullMs)} after the disk was full`);
  await expectEverySale(spare);
  await expectEveryRow([spare], pair.writer);
  await expectRadius(spare);
  report(`the old main says: ${(await readStatus(main.panel)).verdict.sentence}`);
  await freeDisk(main);
  const freedMs = monotonicMs();
  await expectRadius(main);
  report(`the old main followed ${secondsSince(freedMs)} after space was freed`);
  await expectEveryRow([main], pair.writer);
});
