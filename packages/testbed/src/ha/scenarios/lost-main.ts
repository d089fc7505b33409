/** Main's host or database dies. Measures how long clients cannot write. */
import { bootHost, killHost } from '../faults.ts';
import { findLostRows, findOverlap, findWriteGap } from '../evaluate.ts';
import type { ClusterOptions } from '../make-cluster.ts';
import { monotonicMs } from '../monotonic.ts';
import { initialisePgbench, startPgbench } from '../pgbench.ts';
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
import type { TestServer } from '../../server.ts';
import { waitFor } from '../../wait-for.ts';
import { waitUntilSteady } from '../wait-until-steady.ts';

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
  /** True: after the failure, the other server must be main. */
  another: boolean;
  deadlineMs: number;
}

async function loseMain(cluster: HaCluster, run: ScenarioRun, { strike, another, deadlineMs }: Loss): Promise<void> {
  const [, secondary] = await pairOf(cluster);
  const clients = cluster.startClients();
  const { acks, eventMs, kept, main } = await observeEvent(cluster, {
    writers: [clients],
    event: () => strike(cluster),
    aftermath: async (atMs) => {
      // Ignore the first 500 ms: answers that main sent before its death may arrive later.
      await clients.waitForAck(atMs + 500, { deadlineMs, ...(another ? { server: secondary.server.name } : {}) });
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
        await loseMain(cluster, run, { strike: () => killHost(cluster, main), another: true, deadlineMs });
        // Boot the old main again while the clients write. Its return must not interrupt them.
        await bootHost(cluster, main);
      }),
  };
}

export const hostKilled10s = hostKilled(
  'host-killed',
  "main's host killed, lease 10 s",
  {},
  {
    goal: 'median within 11 s, each within 12 s',
    isMet: ({ median, max }) => median <= 11 && max <= 12,
  },
);

export const hostKilled3s = hostKilled(
  'host-killed-3s',
  "main's host killed, lease 3 s",
  { leaseTtlMs: 3_000 },
  {
    goal: 'each within 4.5 s',
    isMet: ({ max }) => max <= 4.5,
  },
);

/**
 * While clients write all the time, the secondary always lacks the newest WAL. Such a small amount must not prevent a
 * failover (docs/safety.md#fresh).
 */
export const hostKilledUnderLoad: Scenario = {
  name: 'host-killed-load',
  measures: measuresOf("main's host killed under pgbench, lease 3 s", {
    goal: 'each within 10 s',
    isMet: ({ max }) => max <= 10,
  }),
  run: (run) =>
    inFreshClusters(run, { leaseTtlMs: 3_000, databaseMb: 0 }, async (cluster) => {
      const [main] = await pairOf(cluster);
      await initialisePgbench(main, 5);
      await waitUntilSteady(cluster);
      const load = await startPgbench(main, 200);
      await loseMain(cluster, run, { strike: () => killHost(cluster, main), another: true, deadlineMs: 60_000 });
      await load.end('SIGKILL');
    }),
};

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

function databaseKilled(name: string, title: string, options: ClusterOptions, limitSeconds: number): Scenario {
  return {
    name,
    measures: measuresOf(title, {
      goal: `each within ${limitSeconds} s`,
      isMet: ({ max }) => max <= limitSeconds,
    }),
    run: (run) =>
      inFreshClusters(run, options, async (cluster) => {
        const [{ server }] = await pairOf(cluster);
        const strike = async () => {
          const atMs = monotonicMs();
          await server.postgres.kill();
          return atMs;
        };
        await loseMain(cluster, run, { strike, another: options.control !== true, deadlineMs: 60_000 });
      }),
  };
}

/**
 * Main's disk is full. This one disk contains the data, the WAL and the panel's files. A full disk is the most common
 * failure (docs/safety.md#room).
 */
export const diskFull: Scenario = {
  name: 'disk-full',
  measures: measuresOf("main's only disk is full", printed),
  run: (run) =>
    inFreshClusters(run, { perishableDisks: true, diskMb: 500, databaseMb: 0 }, async (cluster) => {
      const [{ server, disk }] = await pairOf(cluster);
      const strike = async () => {
        await disk?.fillUp();
        const atMs = monotonicMs();
        await waitFor(() => fillWal(server), { describe: 'PostgreSQL to have no space for its WAL', intervalMs: 50 });
        return atMs;
      };
      await loseMain(cluster, run, { strike, another: true, deadlineMs: 60_000 });
    }),
};

/** Writes 16 MB of WAL. Returns true if PostgreSQL refuses this, because the disk is then full. */
async function fillWal({ postgres }: TestServer): Promise<boolean> {
  const fill = "SELECT pg_logical_emit_message(false, 'fill', repeat('x', 4000000)) FROM generate_series(1, 4)";
  return postgres.query(fill).then(
    () => false,
    () => true,
  );
}

export const databaseKilled3s = databaseKilled('database-killed', "main's PostgreSQL killed", {}, 5);

export const databaseKilled1s = databaseKilled(
  'database-killed-1s',
  "main's PostgreSQL killed, DB_DOWN_AFTER_MS 1 000",
  { environment: { DB_DOWN_AFTER_MS: '1000' } },
  2.5,
);

export const databaseKilledControl = databaseKilled(
  'database-killed-control',
  "main's PostgreSQL killed, with control",
  { control: true },
  5,
);
