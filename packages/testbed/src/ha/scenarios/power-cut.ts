/** Main has a power cut and loses its unsynced data. When the old main comes back, the secondary is already main. */
import { waitFor } from '../../wait-for.ts';
import { bootHost, cutPower } from '../faults.ts';
import { mergeAcks, type HaCluster, type HaNode } from '../ha-cluster.ts';
import { findCutOffRows, findLostRows } from '../evaluate.ts';
import { monotonicMs } from '../monotonic.ts';
import { inFreshClusters, none, pairOf, printed, type Figures, type Scenario, type ScenarioRun } from '../scenario.ts';
import { streamingNodes } from '../wait-until-steady.ts';
import type { Writers } from '../writers.ts';

async function cutAndReturn(cluster: HaCluster, run: ScenarioRun, busy: boolean): Promise<void> {
  const [old, secondary] = await pairOf(cluster);
  const before = cluster.startClients();
  await before.waitForAcks(150);
  if (!busy) await stopAndSettle(old, before);
  const cutMs = await cutPower(cluster, old);
  // Until its network was cut, main could still acknowledge writes. If it acknowledges a write after this time, it has taken
  // writes again after its return.
  const offMs = monotonicMs();
  const clients = busy ? before : cluster.startClients();
  // This client tries only the old main. It shows whether the old main takes writes again.
  const temptation = cluster.startClients({ targets: [old], clients: 1 });
  let isBack: boolean;
  try {
    await clients.waitForAck(cutMs, { server: secondary.server.name });
    await bootHost(cluster, old);
    isBack = await waitForReturn(cluster, old.nodeId);
    await clients.waitForAcks(500);
  } finally {
    await Promise.all([clients.stop(), temptation.stop()]);
  }
  const acks = mergeAcks(...new Set([before, clients, temptation]));
  const kept = await cluster.idsOn(await cluster.main());
  const late = findCutOffRows(acks, { server: old.server.name, eventMs: offMs, kept });
  const { divergence } = await cluster.status(old);
  const how = isBack ? 'streams by itself' : `waits for an admin: ${divergence?.reason ?? 'no reason given'}`;
  run.say(`${old.server.name} ${how}; ${findLostRows(acks, kept).length} acknowledged rows lost`);
  run.record('wrote', late.rows);
  run.record('back', isBack ? 1 : 0);
  run.record('told', isBack || divergence ? 1 : 0);
}

/** Stops the clients and waits until the secondary has all WAL of main. */
async function stopAndSettle({ server }: HaNode, clients: Writers): Promise<void> {
  await clients.stop();
  await waitFor(
    () =>
      server.postgres.query<{ settled: boolean }>(
        'SELECT flush_lsn >= pg_current_wal_lsn() AS settled FROM pg_stat_replication',
      ),
    { describe: 'the secondary to have all', until: ([row]) => row?.settled === true, intervalMs: 10 },
  );
}

async function waitForReturn(cluster: HaCluster, nodeId: number): Promise<boolean> {
  const main = await cluster.main();
  try {
    await waitFor(async () => (await streamingNodes(main)).has(nodeId), {
      describe: 'the old main to stream',
      deadlineMs: 60_000,
    });
    return true;
  } catch {
    // Perhaps the old main may not stream, because its history differs from the new main's. The caller then checks whether
    // the old main reports this.
    return false;
  }
}

const always = { goal: 'in each round', isMet: ({ min }: Figures) => min === 1 };

function powerCut(name: string, title: string, busy: boolean): Scenario {
  return {
    name,
    measures: {
      wrote: { what: `${title}: rows that the returned main acknowledged`, unit: 'rows', ...none },
      back: { what: `${title}: it streams by itself`, unit: 'rounds', ...(busy ? printed : always) },
      told: { what: `${title}: it streams, or says why it must not`, unit: 'rounds', ...always },
    },
    run: (run) => inFreshClusters(run, { perishableDisks: true }, (cluster) => cutAndReturn(cluster, run, busy)),
  };
}

export const powerCutIdle = powerCut('power-cut', 'power cut, its history allows', false);
export const powerCutBusy = powerCut('power-cut-busy', 'power cut under writers', true);
