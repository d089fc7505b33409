/** What four clerks notice when the secondary fails or main is cut off, at the default timers. */
import { rm } from 'node:fs/promises';
import { setTimeout as delay } from 'node:timers/promises';
import { report, say } from '@proxpanel/testbed/bench-report';
import { bootHost, cutPower, startServices } from '@proxpanel/testbed/ha/faults';
import { ACKNOWLEDGED } from '@proxpanel/testbed/ha/generate-writes';
import type { HaCluster, HaNode } from '@proxpanel/testbed/ha/ha-cluster';
import { makeCluster } from '@proxpanel/testbed/ha/make-cluster';
import { monotonicMs } from '@proxpanel/testbed/ha/monotonic';
import { waitUntilSteady } from '@proxpanel/testbed/ha/wait-until-steady';
import { throughPanel } from '@proxpanel/testbed/ha/write-targets';
import { startWriters } from '@proxpanel/testbed/ha/writers';
import type { Host } from '@proxpanel/testbed/hosts';
import { pauseBackend } from '@proxpanel/testbed/pause-backend';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { pairOf } from '../radius/role-changes.ts';

const CLERKS = 4;
/** Longer than the time after which main's PostgreSQL drops a silent secondary. */
const OUTAGE_MS = 14_000;
/** Long enough for main to wait for the secondary again. */
const CALM_MS = 8_000;
/** A slower sale counts as a pause. */
const PAUSE_MS = 1_000;
const FLAPS = 3;

export async function measureOutages(arbiter: boolean): Promise<void> {
  await using cluster = await makeCluster({
    arbiter,
    databaseMb: 0,
    perishableDisks: true,
    environment: { ISOLATION_CHECKS: 'true' },
  });
  const [main, secondary] = await pairOf(cluster);
  const { server, disk } = secondary;
  const { testbed } = cluster;
  const [gateway, farRouter] = [await testbed.network.addHost('gateway'), await testbed.network.addHost('router')];
  if (!arbiter) await chooseWitnesses(cluster, main, [gateway, farRouter]);

  async function measure(fault: string, outages: number, strike: () => Promise<unknown>): Promise<void> {
    await waitUntilSteady(cluster);
    await delay(CALM_MS);
    const what = `${arbiter ? 'arbiter' : 'no arbiter'}, secondary ${fault}`;
    say(what);
    const targets = [throughPanel(main.server.name, main.panel, { timeoutMs: 90_000 })];
    const clerks = startWriters({ targets, prefix: fault.replaceAll(' ', '-'), clients: CLERKS, perSecond: 10 });
    await clerks.waitForAcks(20);
    await strike()
      .then(() => delay(CALM_MS))
      .finally(() => clerks.stop());
    const waitsMs = clerks.attempts.map(({ sentMs, heardMs }) => heardMs - sentMs);
    const row = rowsOf(what);
    row('refused', 'sales', clerks.attempts.length - clerks.acks.length, 0);
    row('pauses', 'per clerk', waitsMs.filter((ms) => ms > PAUSE_MS).length / CLERKS, outages);
    row('longest wait', 'ms', Math.max(...waitsMs), outages === 0 ? PAUSE_MS : 6_000);
  }

  await measure('stops in order', 0, async () => {
    await server.postgres.stop();
    await delay(CALM_MS);
    await server.postgres.start();
  });
  await measure('hangs', 1, async () => {
    using _receiver = await pauseBackend(server.postgres, 'walreceiver');
    await delay(OUTAGE_MS);
  });
  await measure('flaps', FLAPS, async () => {
    for (let flap = 0; flap < FLAPS; flap += 1) {
      await testbed.cutLink(main.server, server);
      await delay(CALM_MS);
      await testbed.healLink(main.server, server);
      await delay(CALM_MS);
    }
  });
  await measure('loses power', 1, async () => {
    await Promise.all([cutPower(cluster, secondary), farRouter.setCableCut(true)]);
    await delay(OUTAGE_MS);
    await farRouter.setCableCut(false);
    await bootHost(cluster, secondary);
  });
  await measure('fills its disk', 1, async () => {
    const filler = await disk?.fillUp();
    await delay(OUTAGE_MS);
    await rm(filler ?? '');
    await startServices(secondary);
  });
  if (!arbiter) await measureCutOffMain(cluster, main);
}

async function chooseWitnesses(cluster: HaCluster, main: HaNode, hosts: readonly Host[]): Promise<void> {
  const settings = { witness_addresses: hosts.map(({ address }) => address) };
  await main.panel.expectOk(main.panel.patch('/api/cluster/settings', settings));
  await waitFor(() => cluster.status(main), {
    describe: 'the witnesses',
    deadlineMs: 180_000,
    intervalMs: 1_000,
    until: ({ isolation = [] }) => isolation.every(({ checks }) => checks?.witnesses.length === hosts.length),
  });
}

async function measureCutOffMain(cluster: HaCluster, { server, panel }: HaNode): Promise<void> {
  await waitUntilSteady(cluster);
  await delay(CALM_MS);
  const targets = [throughPanel(server.name, panel, { timeoutMs: 90_000 })];
  const clerks = startWriters({ targets, prefix: 'cut-off', clients: CLERKS, perSecond: 10 });
  try {
    await clerks.waitForAcks(20);
    await cluster.testbed.cutHost(server);
    const cutMs = monotonicMs();
    await delay(2 * OUTAGE_MS);
    const healMs = monotonicMs();
    await cluster.testbed.healHost(server);
    const { heardMs: resumedMs } = await clerks.waitForAck(healMs);
    const refusal = clerks.attempts.find(({ outcome }) => outcome !== ACKNOWLEDGED);
    const confirmed = clerks.acks.filter(({ sentMs, heardMs }) => sentMs > cutMs && heardMs < healMs).length;
    const row = rowsOf('no arbiter, main is cut off');
    row('confirmed', 'sales', confirmed, 0);
    row('first refusal', 'ms', (refusal?.heardMs ?? Infinity) - cutMs, 15_000);
    row('first sale after the repair', 'ms', resumedMs - healMs, 6_000);
  } finally {
    await clerks.stop();
  }
}

function rowsOf(what: string): (name: string, unit: string, value: number, limit: number) => void {
  return (name, unit, value, limit) =>
    report({
      what: `${what}: ${name}`,
      unit,
      samples: [value],
      goal: `≤ ${String(limit)}`,
      isMet: () => value <= limit,
    });
}
