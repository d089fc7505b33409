/** What the wait for a secondary costs, beside the last release and beside `sync`. The three pairs take turns. */
import { randomUUID } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { medianOf, report, say } from '@proxpanel/testbed/bench-report';
import { delayLink } from '@proxpanel/testbed/ha/delay-link';
import type { HaCluster } from '@proxpanel/testbed/ha/ha-cluster';
import { makeCluster } from '@proxpanel/testbed/ha/make-cluster';
import { waitUntilSteady } from '@proxpanel/testbed/ha/wait-until-steady';
import { throughPanel } from '@proxpanel/testbed/ha/write-targets';
import { startWriters } from '@proxpanel/testbed/ha/writers';
import { buildRelease, mainPathIn, releases } from '../../tests/compatibility/releases.ts';
import { importByApi } from '../../tests/support/imports.ts';
import { importFileOf } from '../panel/import-file.ts';

const ROUNDS = 5;
const ROUND_MS = 4_000;
const IMPORTED = 10_000;
const KINDS = ['default', 'release', 'sync'] as const;

type Each<Value> = Record<(typeof KINDS)[number], Value>;

export async function measureCost(): Promise<void> {
  const common = { arbiter: false, databaseMb: 0 };
  await using waiting = await makeCluster(common);
  await using release = await makeCluster({
    ...common,
    bffMainPath: mainPathIn(await buildRelease(releases.at(-1) ?? '')),
  });
  await using sync = await makeCluster({ ...common, durability: 'sync' });
  const clusters = { default: waiting, release, sync };

  await measureSingleWrite(clusters, 'fast link');
  const rates = await inTurns(clusters, async (cluster) => (await sell(cluster, 16)).perSecond);
  compare('16 clients, fast link', 'writes/s', rates, ['release', '≥ 0.9 ×', (ratio) => ratio >= 0.9]);
  compare('import, fast link', 'ms', await inTurns(clusters, timeImport), [
    'release',
    '≤ 1.2 ×',
    (ratio) => ratio <= 1.2,
  ]);

  for (const cluster of Object.values(clusters)) await delayLink(cluster, 50);
  await measureSingleWrite(clusters, '50 ms');
  const farRates = await inTurns(clusters, async (cluster) => (await sell(cluster, 50)).perSecond);
  compare('50 clients, 50 ms', 'writes/s', farRates, ['sync', '≥ 2 ×', (ratio) => ratio >= 2]);
}

async function measureSingleWrite(clusters: Each<HaCluster>, link: string): Promise<void> {
  const times = await inTurns(clusters, async (cluster) => (await sell(cluster, 1)).medianMs);
  const isMet = (): boolean => medianOf(times.default) <= medianOf(times.sync) + 10;
  compare(`single write, ${link}`, 'ms', times, ['sync', '≤ 10 ms more', isMet]);
}

/** The first round only warms up. */
async function inTurns(
  clusters: Each<HaCluster>,
  measure: (cluster: HaCluster) => Promise<number>,
): Promise<Each<number[]>> {
  const samples: Each<number[]> = { default: [], release: [], sync: [] };
  for (let round = 0; round <= ROUNDS; round += 1) {
    for (const kind of round % 2 === 0 ? KINDS : KINDS.toReversed()) {
      const sample = await measure(clusters[kind]);
      say(`${kind}: ${sample.toFixed(1)}`);
      if (round > 0) samples[kind].push(sample);
      await waitUntilSteady(clusters[kind]);
    }
  }
  return samples;
}

async function sell(cluster: HaCluster, clients: number): Promise<{ perSecond: number; medianMs: number }> {
  const { panel, server } = await cluster.main();
  const beganMs = performance.now();
  const writers = startWriters({
    targets: [throughPanel(server.name, panel)],
    prefix: randomUUID().slice(0, 8),
    clients,
  });
  await delay(ROUND_MS);
  await writers.stop();
  const { acks, attempts, outcomes } = writers;
  if (acks.length !== attempts.length) throw new Error(`Sales were refused: ${JSON.stringify(outcomes)}`);
  return {
    perSecond: (acks.length * 1_000) / (performance.now() - beganMs),
    medianMs: medianOf(acks.map(({ sentMs, heardMs }) => heardMs - sentMs)),
  };
}

async function timeImport(cluster: HaCluster): Promise<number> {
  const { panel, server } = await cluster.main();
  await panel.post('/api/services', { name: 'Home 20', download_kbps: 20_000, upload_kbps: 5_000 });
  await server.postgres.query("DELETE FROM subscribers WHERE username LIKE 'u.%'", [], { timeoutMs: 60_000 });
  await waitUntilSteady(cluster);
  const file = importFileOf(IMPORTED);
  const beganMs = performance.now();
  const line = await importByApi(panel, file);
  if (line.type !== 'report' || line.counts.added !== IMPORTED) throw new Error(JSON.stringify(line));
  return performance.now() - beganMs;
}

type Goal = readonly [beside: 'release' | 'sync', text: string, isMet: (ratio: number) => boolean];

function compare(what: string, unit: string, samples: Each<number[]>, [beside, goal, isMet]: Goal): void {
  for (const kind of ['release', 'sync'] as const) {
    const baseline = { what: kind === 'sync' ? 'sync' : 'last release', samples: samples[kind] };
    const row = { what, unit, samples: samples.default, baseline };
    report({ ...row, goal: kind === beside ? goal : '', isMet: ({ ratio }) => kind !== beside || isMet(ratio) });
  }
}
