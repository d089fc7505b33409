/** A join from the click until main sees the new server stream, in turn with the same clone by hand. */
import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { runChecked } from '../../command.ts';
import type { Host } from '../../hosts.ts';
import { renewClusterSecret } from '../../join-servers.ts';
import type { TestServer } from '../../server.ts';
import { waitFor } from '../../wait-for.ts';
import { cloneByHand, letBareClonesIn, waitForStandby } from '../bare-clone.ts';
import type { HaCluster, HaNode } from '../ha-cluster.ts';
import { findWriteGap } from '../evaluate.ts';
import { environmentOf } from '../make-cluster.ts';
import { describeMedianRound, type Round } from '../median-round.ts';
import { monotonicMs } from '../monotonic.ts';
import { fillWithProviderData } from '../provider-data.ts';
import { inOneCluster, printed, type Scenario, type ScenarioRun } from '../scenario.ts';

const FAST_LINK_MB = Number(process.env['PROXPANEL_BENCH_JOIN_MB'] ?? 1_100);
const SLOW_LINK_MB = Number(process.env['PROXPANEL_BENCH_SLOW_JOIN_MB'] ?? 500);
const LIMIT_MS = 300_000;

interface Variant {
  name: string;
  link: string;
  databaseMb: number;
  /** The goal: the join's time divided by the time by hand. */
  maxRatio: number;
  shapeLink?: (joining: Host) => Promise<void>;
}

export const joinByClick = joinScenario({
  name: 'join',
  link: 'a fast link',
  databaseMb: FAST_LINK_MB,
  maxRatio: 1.25,
});

export const joinOverSlowLink = joinScenario({
  name: 'join-100mbit',
  link: '100 Mbit/s',
  databaseMb: SLOW_LINK_MB,
  maxRatio: 0.4,
  shapeLink: (joining) => joining.limitDownload(100),
});

function joinScenario(variant: Variant): Scenario {
  const { name, link, databaseMb, maxRatio } = variant;
  return {
    name,
    measures: {
      join: {
        what: `join of ${databaseMb} MB over ${link}, from the click to streaming`,
        unit: 's',
        goal: `at most ${maxRatio} × by hand`,
        isMet: ({ median }, bare) => bare !== undefined && median <= maxRatio * bare.median,
        baseline: { what: 'pg_basebackup and start by hand', recordedAs: 'bare' },
      },
      gap: { what: 'longest write gap on main during it', unit: 's', ...printed },
    },
    run: async (run) => {
      const rounds: Round[] = [];
      await inOneCluster(run, { control: true, secondaries: 0, databaseMb: 0 }, async (cluster, number) => {
        if (number === 1) await prepareMain(await cluster.main(), databaseMb, run);
        rounds.push(await compareOnce(cluster, number, run, variant));
      });
      run.say(describeMedianRound(rounds));
    },
  };
}

async function prepareMain({ server: { postgres } }: HaNode, databaseMb: number, run: ScenarioRun): Promise<void> {
  run.say(`main has ${await fillWithProviderData(postgres, databaseMb)} MB of subscribers and sessions`);
  await letBareClonesIn(postgres);
}

async function compareOnce(cluster: HaCluster, number: number, run: ScenarioRun, variant: Variant): Promise<Round> {
  const main = await cluster.main();
  const bffMainPath = process.env['PROXPANEL_BENCH_BFF'];
  const joining = await cluster.testbed.addServer(`joining-${number}`, {
    environment: environmentOf({ environment: { ...cluster.arbiter?.environment, RUN_SCRIPTS: 'true' } }),
    postgresFsync: true,
    ...(bffMainPath === undefined ? {} : { bffMainPath }),
  });
  if (joining.host === undefined) throw new Error('the server has no host');
  await variant.shapeLink?.(joining.host);
  await using clients = new AsyncDisposableStack();
  const writers = clients.adopt(cluster.startClients({ libpq: true }), (each) => each.stop());
  await writers.waitForAcks(1);
  await flush(main);
  run.record('bare', await cloneByHand(cluster.testbed, main.server, joining));
  const { nodeId, clickedMs, ...round } = await joinOnce(main, joining);
  // Without a later write, a gap that still lasts would not count.
  await writers.waitForAcks(1);
  run.record('gap', findWriteGap(writers.acks, clickedMs).gapMs / 1_000);
  run.say(`round ${number}: ${round.seconds.toFixed(2)} s; ${round.phases}`);
  run.record('join', round.seconds);
  await joining.bff.stop();
  await joining.postgres.stop('immediate');
  await rm(join(joining.directory, 'postgres'), { recursive: true });
  await main.panel.expectOk(main.panel.delete(`/api/cluster/nodes/${nodeId}`));
  return round;
}

/** Otherwise a clone would pay for the writes of the step before it. */
async function flush({ server }: HaNode): Promise<void> {
  await server.postgres.query('CHECKPOINT', [], { timeoutMs: LIMIT_MS });
  await runChecked(['sync'], { timeoutMs: LIMIT_MS });
}

async function joinOnce(main: HaNode, joining: TestServer): Promise<Round & { nodeId: number; clickedMs: number }> {
  const secret = await renewClusterSecret(main.server);
  const body = { main_address: main.server.url, cluster_secret: secret, display_name: joining.name };
  const panel = await joining.panel().signIn();
  await flush(main);
  const clickedAt = Date.now();
  const clickedMs = monotonicMs();
  const reply = await panel.expectOk(panel.post<{ node_id: number }>('/api/cluster/setup-secondary', body));
  const replyMs = Math.round(monotonicMs() - clickedMs);
  await waitForStandby(main.server, `node_${reply.node_id}`);
  const seconds = (monotonicMs() - clickedMs) / 1_000;
  const script = await waitFor(() => readScript(joining), {
    describe: 'the script to end',
    until: ({ finished }) => finished,
  });
  const ends = script.phases.map(({ phase, at }) => `${phase} ${Date.parse(at) - clickedAt}`);
  const clone = script.phases.findLast(({ phase }) => phase === 'base_backup')?.detail ?? '';
  const phases = `ended after (ms): request ${replyMs}, ${ends.join(', ')}; ${clone}`;
  return { nodeId: reply.node_id, clickedMs, seconds, phases };
}

interface Script {
  phases: { phase: string; at: string; detail: string }[];
  finished: boolean;
}

async function readScript({ stateDirectory }: TestServer): Promise<Script> {
  return (JSON.parse(await readFile(join(stateDirectory, 'node.json'), 'utf8')) as { join_script: Script }).join_script;
}
