/** safety.md#isolation on two servers without an arbiter, with a gateway and a second path between them. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import type { DirectLink, Host } from '@proxpanel/testbed/hosts';
import { waitForWrites } from '@proxpanel/testbed/join-servers';
import { joinPair } from '@proxpanel/testbed/pair';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import { createTestbed, type Testbed } from '@proxpanel/testbed/testbed';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { readStatus } from '../support/panel-status.ts';
import { waitUntilProtected } from '../support/protection.ts';

const LIMIT_MS = 180_000;

let testbed: Testbed;
let main: TestServer;
let secondary: TestServer;
let onMain: PanelClient;
let onSecondary: PanelClient;
let gateway: Host;
let router: Host;
let otherPath: DirectLink;

beforeAll(async () => {
  testbed = await createTestbed({ mode: 'hosts' });
  const environment = { AUTO_FAILOVER: 'true', ISOLATION_CHECKS: undefined };
  [main, secondary] = await Promise.all([
    testbed.addServer('main', { environment }),
    testbed.addServer('secondary', { environment }),
  ]);
  gateway = await testbed.network.addHost('gateway');
  router = await testbed.network.addHost('router');
  if (main.host === undefined || secondary.host === undefined) throw new Error('Each server has a host.');
  for (const host of [main.host, secondary.host]) await host.setGateway(gateway);
  otherPath = await testbed.network.addDirectLink(main.host, secondary.host);
  ({ onePanel: onMain, otherPanel: onSecondary } = await joinPair(main, secondary));
}, LIMIT_MS);

afterAll(() => testbed.dispose());

const waitForStatus = (panel: PanelClient, describe: string, until: (status: ClusterStatus) => boolean) =>
  waitFor(() => panel.expectOk(panel.get<ClusterStatus>('/api/cluster/status')), {
    describe,
    until,
    intervalMs: 500,
    deadlineMs: 90_000,
  });
const blockersOf = ({ failover }: ClusterStatus) => failover?.blockers.map(({ code }) => code).join();
const checksOf = ({ isolation }: ClusterStatus) => isolation?.find(({ node_id: id }) => id === 2)?.checks;
const addRouter = (address: string) =>
  onMain.expectOk(onMain.post('/api/nas', { name: address, address, secret: 'a-secret-of-the-router' }));

test('the gateway and a router become witnesses, but no member and no network', { timeout: LIMIT_MS }, async () => {
  for (const address of [main.address, otherPath.addresses[1], `${gateway.address}/30`, router.address]) {
    await addRouter(address);
  }
  const status = await waitForStatus(onMain, "the secondary's witnesses", (now) => {
    const checks = checksOf(now);
    return (checks?.witnesses.length ?? 0) >= 2 && checks?.other_paths.some(({ answers }) => answers) === true;
  });
  expect(checksOf(status)?.witnesses.map(({ address }) => address)).toEqual([gateway.address, router.address]);
  const refused = await onMain.patch('/api/cluster/settings', { witness_addresses: [otherPath.addresses[1]] });
  expect(refused.body).toMatchObject({ code: 'INVALID_REQUEST', field: 'witness_addresses' });
});

test('if only the link is cut, nobody takes over, and both pages name it', { timeout: LIMIT_MS }, async () => {
  await testbed.cutLink(main, secondary);
  for (const [panel, silent, other] of [
    [onMain, secondary.address, otherPath.addresses[1]],
    [onSecondary, main.address, otherPath.addresses[0]],
  ] as const) {
    const { verdict } = await waitForStatus(panel, 'the cut link', (now) => now.verdict.code === 'link_cut');
    expect(verdict.params).toMatchObject({ address: silent, other_address: other });
  }
  const { promote } = await waitForStatus(
    onSecondary,
    'every usual path to be silent',
    (now) => blockersOf(now) === 'main_answers_elsewhere,main_not_silent_long_enough',
  );
  expect(promote.allowed).toBe(true);
  expect(promote.warnings.map(({ code }) => code)).toContain('main_answers_elsewhere');
  await testbed.healLink(main, secondary);
  await waitUntilProtected([onMain, onSecondary], { deadlineMs: 90_000 });
});

test(
  'a secondary without a network waits, also after a restart, and then catches up',
  { timeout: LIMIT_MS },
  async () => {
    await Promise.all([testbed.cutHost(secondary), otherPath.setCut(true)]);
    await main.postgres.query('CREATE TABLE written AS SELECT 7 AS row');
    await secondary.bff.kill();
    await secondary.bff.start();
    const { promote } = await waitForStatus(onSecondary, 'the block', (now) => blockersOf(now) === 'no_witness');
    expect(promote.allowed).toBe(true);
    await testbed.healHost(secondary);
    await waitUntilProtected([onMain, onSecondary], { deadlineMs: 90_000 });
    const { cluster } = await readStatus(onMain);
    expect(cluster).toMatchObject({ main_node_id: 1, term: 1 });
    await waitFor(() => secondary.postgres.query('SELECT row FROM written'), { describe: 'the row' });
  },
);

test("if main's firewall drops the secondary's calls, its own calls keep it main", { timeout: LIMIT_MS }, async () => {
  const setFirewall = async (drops: boolean) => {
    for (const port of [main.ports.bff, main.postgres.port]) await main.host?.setPortCut(port, drops);
  };
  const setFailoverTime = async (ms: number) => {
    await onMain.expectOk(onMain.patch('/api/cluster/settings', { failover_after_ms: ms }));
    await waitForStatus(onSecondary, 'the setting', (now) => now.cluster?.settings.failover_after_ms === ms);
  };
  // Main reports once its WAL sender has timed out, which takes longer than the short failover time.
  await setFailoverTime(30_000);
  await otherPath.setCut(true);
  await setFirewall(true);
  for (const panel of [onMain, onSecondary]) {
    const { verdict } = await waitForStatus(panel, 'the one-way link', (now) => now.verdict.code === 'link_cut');
    expect(verdict).toMatchObject({ level: 'act_now', params: { address: main.address, other_address: main.address } });
  }
  await waitForStatus(
    onSecondary,
    'the block',
    (now) => blockersOf(now) === 'main_answers_elsewhere,main_not_silent_long_enough',
  );
  await setFirewall(false);
  await waitUntilProtected([onMain, onSecondary], { deadlineMs: 90_000 });
  expect((await readStatus(onMain)).cluster).toMatchObject({ main_node_id: 1, term: 1 });
  await setFailoverTime(6_000);
});

test('if main dies with both witnesses, a router that never was one unblocks', { timeout: LIMIT_MS }, async () => {
  const spare = await testbed.network.addHost('spare');
  await spare.setCableCut(true);
  await addRouter(spare.address);
  await waitFor(() => secondary.postgres.query('SELECT FROM nas_devices'), {
    describe: 'the new router on the secondary',
    until: (rows) => rows.length === 5,
  });
  await Promise.all([testbed.cutHost(main), gateway.setCableCut(true), router.setCableCut(true)]);
  await waitForStatus(onSecondary, 'the block', (now) => blockersOf(now) === 'no_witness');
  await spare.setCableCut(false);
  await waitForWrites(secondary);
});

test(
  'the survivor resumes after its restart, once an admin has confirmed that main is off',
  { timeout: LIMIT_MS },
  async () => {
    await waitForStatus(onSecondary, 'the end of the failover', (now) => now.operation?.state === 'completed');
    await secondary.postgres.stop();
    await secondary.postgres.start();
    const { failover } = await waitForStatus(onSecondary, 'the wait', (now) => now.verdict.code === 'main_waiting');
    expect(failover?.former_main).toEqual({ node_id: 1, is_off: false });
    await onSecondary.expectOk(onSecondary.post('/api/cluster/former-main-off', {}));
    await waitForStatus(onSecondary, 'the resume', (now) => now.operation?.kind === 'resume_main');
    await waitForWrites(secondary);
  },
);
