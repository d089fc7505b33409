/** Main's host or database dies. Measures how long clients cannot write. */
import { bootHost, killHost } from '../faults.ts';
import { findLostRows, findOverlap, findWriteGap } from '../evaluate.ts';
import type { ClusterOptions } from '../make-cluster.ts';
import { monotonicMs } from '../monotonic.ts';
import {
  inFreshClusters,
  none,
  observeEvent,
  pairOf,
  printed,
  type Measure,
  type Scenario,
  type ScenarioRun,
} from '../scenario.ts';
import type { HaCluster } from '../ha-cluster.ts';

function measuresOf(title: string, gap: Pick<Measure, 'goal' | 'isMet'>): Record<string, Measure> {
  return {
    gap: { what: `${title}: writes again`, unit: 's', ...gap },
    lost: { what: `${title}: acknowledged rows lost`, unit: 'rows', ...printed },
    both: { what: `${title}: rows of both at once`, unit: 'rows', ...none },
  };
}

interface Loss {
  /** Causes main's failure. Returns when it happened (`monotonicMs`). */
  strike: (cluster: HaCluster) => Promise<number>;
  deadlineMs: number;
}

async function loseMain(cluster: HaCluster, run: ScenarioRun, { strike, deadlineMs }: Loss): Promise<void> {
  const [, secondary] = await pairOf(cluster);
  const clients = cluster.startClients();
  const { acks, eventMs, kept, main } = await observeEvent(cluster, {
    writers: [clients],
    event: () => strike(cluster),
    aftermath: async (atMs) => {
      // Ignore the first 500 ms: answers that main sent before its death may arrive later.
      await clients.waitForAck(atMs + 500, { deadlineMs, server: secondary.server.name });
      await clients.waitForAcks(150);
    },
  });
  const { gapMs, endedAfterMs } = findWriteGap(acks, eventMs);
  const lost = findLostRows(acks, kept).length;
  run.say(`writes again on ${main.server.name} after ${Math.round(endedAfterMs)} ms; ${lost} acknowledged rows lost`);
  run.record('gap', gapMs / 1_000);
  run.record('lost', lost);
  run.record('both', findOverlap(acks, eventMs).rows);
}

function hostKilled(
  name: string,
  title: string,
  options: ClusterOptions,
  gap: Pick<Measure, 'goal' | 'isMet'>,
): Scenario {
  return {
    name,
    measures: measuresOf(title, gap),
    run: (run) =>
      inFreshClusters(run, options, async (cluster) => {
        const [main] = await pairOf(cluster);
        const deadlineMs = options.arbiter === false ? 240_000 : 60_000;
        await loseMain(cluster, run, { strike: () => killHost(cluster, main), deadlineMs });
        // Boot the old main again while the clients write. Its return must not interrupt them.
        await bootHost(cluster, main);
      }),
  };
}

export const hostKilledWithArbiter = hostKilled(
  'host-killed',
  "main's host killed, lease 10 s",
  {},
  {
    goal: 'median within 11 s, each within 12 s',
    isMet: ({ median, max }) => median <= 11 && max <= 12,
  },
);

/** Expected until clients can write again: 2 min of silence, plus one probe interval of 30 s, plus the promotion. */
export const hostKilledAlone = hostKilled(
  'host-killed-alone',
  "no arbiter, main's host killed",
  { arbiter: false },
  {
    goal: 'each within 2 min + one probe (30 s) + 5 s',
    isMet: ({ max }) => max <= 155,
  },
);

export const databaseKilled: Scenario = {
  name: 'database-killed',
  measures: measuresOf("main's PostgreSQL killed", { goal: 'each within 5 s', isMet: ({ max }) => max <= 5 }),
  run: (run) =>
    inFreshClusters(run, {}, async (cluster) => {
      const [{ server }] = await pairOf(cluster);
      const strike = async () => {
        const atMs = monotonicMs();
        await server.postgres.kill();
        return atMs;
      };
      await loseMain(cluster, run, { strike, deadlineMs: 60_000 });
    }),
};
