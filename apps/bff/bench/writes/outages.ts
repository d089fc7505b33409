/** What four clerks notice when the secondary fails, at the default timers. */
import { rm } from 'node:fs/promises';
import { setTimeout as delay } from 'node:timers/promises';
import { report, say } from '@proxpanel/testbed/bench-report';
import { bootHost, cutPower, startServices } from '@proxpanel/testbed/ha/faults';
import { makeCluster } from '@proxpanel/testbed/ha/make-cluster';
import { waitUntilSteady } from '@proxpanel/testbed/ha/wait-until-steady';
import { throughPanel } from '@proxpanel/testbed/ha/write-targets';
import { startWriters } from '@proxpanel/testbed/ha/writers';
import { pauseBackend } from '@proxpanel/testbed/pause-backend';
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
  await using cluster = await makeCluster({ arbiter, databaseMb: 0, perishableDisks: true });
  const [main, secondary] = await pairOf(cluster);
  const { server, disk } = secondary;
  const { testbed } = cluster;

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
    const row = (name: string, unit: string, value: number, limit: number): void =>
      report({
        what: `${what}: ${name}`,
        unit,
        samples: [value],
        goal: `≤ ${String(limit)}`,
        isMet: () => value <= limit,
      });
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
    await cutPower(cluster, secondary);
    await delay(OUTAGE_MS);
    await bootHost(cluster, secondary);
  });
  await measure('fills its disk', 1, async () => {
    const filler = await disk?.fillUp();
    await delay(OUTAGE_MS);
    await rm(filler ?? '');
    await startServices(secondary);
  });
}
