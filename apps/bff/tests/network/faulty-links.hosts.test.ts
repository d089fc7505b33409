/** Faults of the link that leave every process running, and that the panels' own calls do not meet. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { runChecked } from '@proxpanel/testbed/command';
import { makePair, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { evaluateStatus } from '@proxpanel/cli/doctor/status-checks';
import { rehearseReplySchema } from '@proxpanel/contracts/cluster/role-change';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { readStatus, waitForIdleMain, waitForStatus } from '../support/panel-status.ts';
import { askToSwitch } from '../support/switchovers.ts';

let pair: Pair;
beforeAll(async () => {
  pair = await makePair({ mode: 'hosts', timers: 'long' });
}, 180_000);
afterAll(() => pair.testbed.dispose());

async function socketsOf({ host }: TestServer): Promise<string[]> {
  return (await runChecked(host?.wrap(['ss', '-Htnp']) ?? [])).stdout.split('\n');
}

/** Returns the address and port from which the WAL receiver tries to connect. */
async function connectingReceiver(server: TestServer): Promise<string | undefined> {
  const [receiver] = await server.postgres.query<{ pid: number }>(
    "SELECT pid FROM pg_stat_activity WHERE wait_event ILIKE 'LibPQWalReceiverConnect'",
  );
  const socket = (await socketsOf(server)).find((line) => line.includes(`pid=${String(receiver?.pid)},`));
  return socket?.split(/\s+/)[3];
}

test('WAL flows again after the link has lost large packets during a reconnect', { timeout: 300_000 }, async () => {
  const { testbed, one: main, other: secondary } = pair;
  await testbed.cutLargePackets(secondary, main.ports.postgres);
  await main.postgres.query('SELECT pg_terminate_backend(pid) FROM pg_stat_replication');
  const from = await waitFor(() => connectingReceiver(secondary), {
    describe: 'the receiver to hang in its handshake',
  });
  // After about 100 s, main stops repeating its part of the handshake. From then on, no packet would wake the receiver.
  await waitFor(() => socketsOf(main), {
    describe: 'main to give the connection up',
    until: (lines) => !lines.some((line) => line.includes(`${from} `)),
    deadlineMs: 200_000,
    intervalMs: 1_000,
  });
  for (const panel of [pair.onePanel, pair.otherPanel]) {
    const { conditions = [] } = await readStatus(panel);
    const shown = conditions.filter(({ suppressed_by: cause }) => cause === null);
    expect(shown.find(({ code }) => code === 'receiver_error')?.consequence).toContain('TLS handshake');
    expect(JSON.stringify(shown)).not.toContain('firewall');
  }

  await testbed.healLargePackets(secondary, main.ports.postgres);
  await waitFor(() => main.postgres.query("SELECT FROM pg_stat_replication WHERE state = 'streaming'"), {
    describe: 'WAL to flow',
    until: (rows) => rows.length > 0,
    deadlineMs: 45_000,
  });
  await waitUntilSettled(pair);
});

const doctorOf = (status: ClusterStatus): string => JSON.stringify(evaluateStatus(status, true));

test("a secondary's closed ports are At risk, and hold back no switchover", { timeout: 300_000 }, async () => {
  const { testbed, other: secondary, onePanel, otherPanel } = pair;
  const rehearse = async () =>
    rehearseReplySchema.parse(await onePanel.expectOk(onePanel.post('/api/cluster/rehearse', {})));
  const wayBack = (warning: boolean): unknown => expect.objectContaining({ name: 'way_back', ok: true, warning });
  await waitForStatus(onePanel, 'the way back to work', (status) => doctorOf(status).includes('WAL: both ways'));
  expect((await rehearse()).checks).toContainEqual(wayBack(false));

  await testbed.cutPort(secondary, 'postgres');
  await testbed.cutPort(secondary, 'redis');
  for (const panel of [onePanel, otherPanel]) {
    const status = await waitForStatus(
      panel,
      'the warning',
      ({ verdict }) => verdict.code === 'way_back_closed',
      90_000,
    );
    expect(status.verdict).toMatchObject({
      level: 'at_risk',
      consequence: expect.stringContaining('firewall') as string,
    });
    expect(doctorOf(status)).not.toContain('WAL: both ways');
    expect(status.conditions?.map(({ code }) => code)).not.toContain('not_ready');
  }
  expect(await rehearse()).toMatchObject({ ok: true, checks: expect.arrayContaining([wayBack(true)]) as unknown });

  await askToSwitch(pair, pair.one);
  await waitForIdleMain(otherPanel);
  await testbed.healPort(secondary, 'postgres');
  await testbed.healPort(secondary, 'redis');
  expect((await waitUntilSettled(pair)).main).toBe(secondary);
  for (const panel of [onePanel, otherPanel]) {
    await waitForStatus(panel, 'the way back to work', (status) => doctorOf(status).includes('WAL: both ways'));
  }
});
