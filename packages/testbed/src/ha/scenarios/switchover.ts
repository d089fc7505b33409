/** Switchovers. No row may be lost. Measures how long clients cannot write. */
import { setTimeout as delay } from 'node:timers/promises';
import { waitFor } from '../../wait-for.ts';
import { askForSwitchover, describePhases, waitForCompletion } from '../change-main.ts';
import { retirePanels, switchByHand } from '../bare-change.ts';
import type { HaCluster, HaNode } from '../ha-cluster.ts';
import { findLostRows, findOverlap, findWriteGap } from '../evaluate.ts';
import { makeCluster } from '../make-cluster.ts';
import { describeMedianRound, type Round } from '../median-round.ts';
import { monotonicMs } from '../monotonic.ts';
import { initialisePgbench, startPgbench } from '../pgbench.ts';
import {
  inOneCluster,
  none,
  observeEvent,
  pairOf,
  printed,
  type Measure,
  type Scenario,
  type ScenarioRun,
} from '../scenario.ts';
import { streamingNodes, waitUntilSteady } from '../wait-until-steady.ts';

function measuresOf(title: string, gap: Pick<Measure, 'goal' | 'isMet' | 'baseline'>): Record<string, Measure> {
  return {
    gap: { what: `${title}: write gap`, unit: 's', ...gap },
    back: {
      what: `${title}: old main streams again`,
      unit: 's',
      goal: 'within 3 s',
      isMet: ({ max }) => max <= 3,
    },
    lost: { what: `${title}: acknowledged rows lost`, unit: 'rows', ...none },
    both: { what: `${title}: rows of both at once`, unit: 'rows', ...none },
  };
}

/**
 * Changes main once, so the next round goes in the opposite direction. Some rounds call main's API, the others the
 * candidate's.
 */
async function changeOnce(cluster: HaCluster, round: number, run: ScenarioRun, libpq = false): Promise<Round> {
  await waitUntilSteady(cluster);
  const [from, to] = await pairOf(cluster);
  const via = round % 4 < 2 ? from : to;
  const clients = cluster.startClients({ clients: 1, libpq });
  let backSeconds = Infinity;
  let phases = '';
  const observed = await observeEvent(cluster, {
    writers: [clients],
    event: async () => {
      const atMs = monotonicMs();
      const id = await askForSwitchover(cluster, to, via);
      // Read the operation only after the new main has acknowledged a write. Requests before that would slow down the change
      // that is measured.
      const first = await clients.waitForAck(atMs, { server: to.server.name });
      await waitForStreamingFrom(to, from);
      backSeconds = (monotonicMs() - first.heardMs) / 1_000;
      const operations = [await waitForCompletion(from.panel, id), await waitForCompletion(to.panel, id)];
      phases = operations.map(describePhases).join(' | ');
      return atMs;
    },
    aftermath: async () => clients.waitForAcks(150),
  });
  const { gapMs } = findWriteGap(observed.acks, observed.eventMs);
  const overlap = findOverlap(observed.acks, observed.eventMs);
  const lost = findLostRows(observed.acks, observed.kept).length;
  run.say(
    `round ${round}, by the page of ${via.server.name}: gap ${Math.round(gapMs)} ms, streams again after ${Math.round(backSeconds * 1_000)} ms; ${phases}`,
  );
  run.record('gap', gapMs / 1_000);
  run.record('back', backSeconds);
  run.record('lost', lost);
  run.record('both', overlap.rows);
  return { seconds: gapMs / 1_000, phases };
}

async function waitForStreamingFrom(main: HaNode, old: HaNode): Promise<void> {
  await waitFor(async () => (await streamingNodes(main)).has(old.nodeId), {
    describe: `${old.server.name} to stream from ${main.server.name}`,
    intervalMs: 50,
  });
}

const nearHand: Pick<Measure, 'goal' | 'isMet' | 'baseline'> = {
  goal: 'at most 1.25 × by hand',
  isMet: ({ median }, bare) => bare !== undefined && median <= 1.25 * bare.median,
  baseline: { what: 'stop and pg_promote by hand', recordedAs: 'bare' },
};

/** A provider switches over rarely, so the panels have never run this code before. */
export const coldSwitchover: Scenario = {
  name: 'switchover-cold',
  measures: measuresOf('first switchover of new panels, libpq', nearHand),
  run: (run) => compareWithHand(run, { arbiter: true }),
};

export const coldSwitchoverAlone: Scenario = {
  name: 'switchover-cold-alone',
  measures: measuresOf('first switchover of new panels, libpq, no arbiter', nearHand),
  run: (run) => compareWithHand(run, { arbiter: false }),
};

/** Alternates between a cluster with panels and one without, so that both meet the same load of the machine. */
async function compareWithHand(run: ScenarioRun, { arbiter }: { arbiter: boolean }): Promise<void> {
  await using bare = await makeCluster({ control: true, arbiter: false });
  await retirePanels(bare);
  const rounds: Round[] = [];
  await inOneCluster(run, { control: true, arbiter }, async (cluster, round) => {
    // A new cluster has just started its panels.
    if (round > 1) await restartPanels(cluster);
    rounds.push(await changeOnce(cluster, round, run, true));
    const gapMs = await switchByHand(bare);
    run.say(`round ${round}, by hand: gap ${Math.round(gapMs)} ms`);
    run.record('bare', gapMs / 1_000);
  });
  run.say(describeMedianRound(rounds));
}

async function restartPanels({ nodes }: HaCluster): Promise<void> {
  await Promise.all(nodes.map(({ server }) => server.bff.restart()));
  await Promise.all(nodes.map(({ panel }) => panel.signIn()));
}

export const switchoverUnderLoad: Scenario = {
  name: 'switchover-load',
  measures: {
    ...measuresOf('switchover under pgbench, 1 GB', printed),
    back: { what: 'switchover under pgbench, 1 GB: old main streams again', unit: 's', ...printed },
  },
  run: (run) =>
    inOneCluster(run, { control: true, databaseMb: 0 }, async (cluster, round) => {
      if (round === 1) await initialisePgbench(await cluster.main());
      await waitUntilSteady(cluster);
      const load = await startPgbench(await cluster.main());
      // Wait until PostgreSQL has many changed pages in memory. Otherwise the checkpoint has nothing to write.
      await delay(10_000, undefined, { signal: run.signal });
      await changeOnce(cluster, round, run);
      // The old main has closed pgbench's connections. Now end the program itself.
      await load.end('SIGTERM');
    }),
};
