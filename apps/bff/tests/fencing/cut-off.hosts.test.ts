/** safety.md#cut-off on two servers without an arbiter: main loses its uplink, and keeps its clerks. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { runChecked } from '@proxpanel/testbed/command';
import { monotonicMs } from '@proxpanel/testbed/ha/monotonic';
import type { Host } from '@proxpanel/testbed/hosts';
import { waitForWrites } from '@proxpanel/testbed/join-servers';
import { makePair, type Pair } from '@proxpanel/testbed/pair';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { hostOf } from '../guarantees/site.ts';
import { cli } from '../support/command-line.ts';
import { findLostSales, startClerks, waitUntilRepliesWait } from '../support/confirmed-sales.ts';
import { addGateway, waitForStop, waitUntilArmed } from '../support/cut-off.ts';
import { startOrdinaryWork } from '../support/ordinary-work.ts';
import { expectRefusal, readNodeFile, waitForStatus } from '../support/panel-status.ts';
import { findMissingRecords } from '../support/radius-traffic.ts';
import { meStatus, signIn } from '../support/sessions.ts';

const LIMIT = { timeout: 180_000 };
const PASSWORD = 'a long password of a clerk';
let pair: Pair;
let gateway: Host;

beforeAll(async () => {
  const environment = { AUTO_FAILOVER: 'true', ISOLATION_CHECKS: undefined, FAILOVER_AFTER_MS: '600000' };
  pair = await makePair({ mode: 'hosts', timers: 'product', environment });
  gateway = await addGateway(pair);
}, LIMIT.timeout);
beforeEach(async () => {
  await waitUntilRepliesWait(pair, pair.one);
  await waitUntilArmed(pair.one, pair.onePanel);
}, LIMIT.timeout);
afterAll(() => pair.testbed.dispose());

const sell = (username: string) => pair.onePanel.post('/api/subscribers', { username }, { timeoutMs: 60_000 });

async function importByCommand(username: string) {
  const file = join(pair.one.directory, 'subscribers.csv');
  await writeFile(file, `username,password\n${username},secret\n`);
  return cli(pair.one, 'import', file);
}

test('no sale is refused if only the secondary is cut off', LIMIT, async () => {
  await pair.testbed.cutHost(pair.other);
  expect((await sell('maya')).status).toBe(201);
  await waitForStatus(pair.onePanel, 'the silence', ({ verdict }) => verdict.code === 'main_alone_cut_off');
  expect((await sell('nour')).status).toBe(201);
  await pair.testbed.healHost(pair.other);
});

test('main refuses sales, locks people out, and resumes by itself', LIMIT, async () => {
  const { one: main, onePanel: panel, testbed } = pair;
  const own = { own_password: main.adminPassword };
  await panel.expectOk(panel.post('/api/people', { username: 'rana', role: 'viewer', password: PASSWORD, ...own }));
  await testbed.cutHost(main);
  const [sale, command] = await Promise.all([sell('omar'), importByCommand('sami')]);
  expectRefusal(sale, 'OUTCOME_UNKNOWN');
  expect(command).toMatchObject({ exitCode: 1, stderr: expect.stringMatching(/may have been saved|lost its network/) });
  await waitForStop(panel);
  expectRefusal(await sell('lina'), 'READ_ONLY', 'lost its network');
  expect(await importByCommand('lina')).toMatchObject({ stderr: expect.stringContaining('lost its network') });

  const session = await signIn(main, 'rana', PASSWORD);
  await panel.expectOk(panel.patch('/api/people/rana', { is_active: false, ...own }));
  expect(await meStatus(main, session)).toBe(401);
  expect(await cli(main, 'user', 'password', 'rana')).toMatchObject({ exitCode: 0 });
  expect(await cli(main, 'user', 'sign-out', 'rana')).toMatchObject({ exitCode: 0 });

  await testbed.healHost(main);
  const { events } = await waitForStatus(panel, 'the resume', (now) =>
    now.events.some(({ type }) => type === 'sales_resumed'),
  );
  expect(events.map(({ type }) => type)).toContain('sales_stopped');
  expect((await sell('lina')).status).toBe(201);
});

test('"Sell anyway" lets main sell, and a restart of the panel brings the stop back', LIMIT, async () => {
  const { one: main, onePanel: panel, testbed } = pair;
  await testbed.cutHost(main);
  await waitForStop(panel);
  const before = readNodeFile(main).membership;
  expect((await cli(main, 'status')).stdout).toContain('sell-anyway');
  expect((await cli(main, 'sell-anyway')).stderr).toContain('may be selling too');
  expect(await cli(main, 'sell-anyway', '--yes')).toMatchObject({ exitCode: 0 });
  expect((await sell('hadi')).status).toBe(201);
  expect(readNodeFile(main).membership).toEqual(before);
  await main.bff.restart();
  expect((await sell('karim')).status).toBeOneOf([503, 504]);
  await waitForStop(panel);
  await testbed.healHost(main);
});

test('FreeRADIUS signs subscribers in and stores their accounting during a stop', LIMIT, async () => {
  const { one: main, other, onePanel: panel, testbed } = pair;
  // This router's firewall lets only RADIUS through. If it answered a probe, main would not count as cut off.
  const probes = `ip daddr ${testbed.network.gatewayAddress} meta l4proto { icmp, tcp } ct state new drop`;
  const firewall = `table ip router { chain output { type filter hook output priority 0; ${probes}; }; }`;
  await runChecked(hostOf(main).wrap(['nft', firewall]));
  await using work = await startOrdinaryWork(pair);
  await Promise.all([testbed.cutHost(other), gateway.setCableCut(true)]);
  await waitForStop(panel);

  await work.waitForSignIn(main);
  const { acknowledged } = work.traffic;
  const known = acknowledged.length;
  await waitFor(() => acknowledged.length > known + 20, { describe: 'new accounting' });
  const sent = { acknowledged: acknowledged.slice(known) };
  await expect.poll(() => findMissingRecords(main, sent), { interval: 250, timeout: 30_000 }).toEqual([]);
  expectRefusal(await sell('ziad'), 'READ_ONLY', 'lost its network');

  await Promise.all([testbed.healHost(other), gateway.setCableCut(false)]);
  await work.waitForSale(main);
  await work.stopRadius();
});

test('the secondary takes over with every confirmed sale, and the old main sells no more', LIMIT, async () => {
  const { one: main, other, onePanel, otherPanel, testbed } = pair;
  await onePanel.expectOk(onePanel.patch('/api/cluster/settings', { failover_after_ms: 20_000 }));
  await waitForStatus(otherPanel, 'the setting', ({ cluster }) => cluster?.settings.failover_after_ms === 20_000);
  await waitUntilArmed(other, otherPanel);
  const clerks = startClerks({ ...pair, panels: new Map([[main, onePanel]]) });
  try {
    await clerks.waitForAcks(20);
    await testbed.cutHost(main);
    await waitForWrites(other);
    await testbed.healHost(main);
    await waitFor(() => main.postgres.isInRecovery().catch(() => false), { describe: 'the fence', deadlineMs: 60_000 });
    const fencedMs = monotonicMs();
    await waitFor(() => clerks.attempts.some(({ sentMs }) => sentMs > fencedMs), { describe: 'one more attempt' });
  } finally {
    await clerks.stop();
  }
  process.stdout.write(`${JSON.stringify(clerks.outcomes)}\n`);
  expect(await findLostSales(clerks, other)).toEqual([]);
});
