/** A join from the click until main sees the new server stream, in turn with the same clone by hand. */
import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { runChecked } from '../../command.ts';
import { renewClusterSecret } from '../../join-servers.ts';
import type { TestServer } from '../../server.ts';
import { waitFor } from '../../wait-for.ts';
import { cloneByHand, letBareClonesIn, waitForStandby } from '../bare-clone.ts';
import type { HaCluster, HaNode } from '../ha-cluster.ts';
import { environmentOf } from '../make-cluster.ts';
import { describeMedianRound, type Round } from '../median-round.ts';
import { inOneCluster, type Scenario, type ScenarioRun } from '../scenario.ts';

const DATABASE_MB = Number(process.env['PROXPANEL_BENCH_JOIN_MB'] ?? 1_100);
const LIMIT_MS = 300_000;

export const joinByClick: Scenario = {
  name: 'join',
  measures: {
    join: {
      what: `join of ${DATABASE_MB} MB, from the click to streaming`,
      unit: 's',
      goal: 'at most 1.25 × by hand',
      isMet: ({ median }, bare) => bare !== undefined && median <= 1.25 * bare.median,
      floor: { what: 'pg_basebackup and start by hand', recordedAs: 'bare' },
    },
  },
  run: async (run) => {
    const rounds: Round[] = [];
    await inOneCluster(run, { control: true, secondaries: 0, databaseMb: DATABASE_MB }, async (cluster, number) => {
      rounds.push(await compareOnce(cluster, number, run));
    });
    run.say(describeMedianRound(rounds));
  },
};

async function compareOnce(cluster: HaCluster, number: number, run: ScenarioRun): Promise<Round> {
  const main = await cluster.main();
  if (number === 1) await letBareClonesIn(main.server.postgres);
  const bffMainPath = process.env['PROXPANEL_BENCH_BFF'];
  const joining = await cluster.testbed.addServer(`joining-${number}`, {
    environment: environmentOf({ environment: { ...cluster.arbiter?.environment, RUN_SCRIPTS: 'true' } }),
    postgresFsync: true,
    ...(bffMainPath === undefined ? {} : { bffMainPath }),
  });
  await using clients = new AsyncDisposableStack();
  await clients.adopt(cluster.startClients({ libpq: true }), (writers) => writers.stop()).waitForAcks(1);
  await flush(main);
  run.record('bare', await cloneByHand(cluster.testbed, main.server, joining));
  const { nodeId, ...round } = await joinOnce(main, joining);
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

async function joinOnce(main: HaNode, joining: TestServer): Promise<Round & { nodeId: number }> {
  const secret = await renewClusterSecret(main.server);
  const body = { main_address: main.server.url, cluster_secret: secret, display_name: joining.name };
  const panel = await joining.panel().signIn();
  await flush(main);
  const clickedAt = Date.now();
  const clickedMs = performance.now();
  const reply = await panel.expectOk(panel.post<{ node_id: number }>('/api/cluster/setup-secondary', body));
  const replyMs = Math.round(performance.now() - clickedMs);
  await waitForStandby(main.server, `node_${reply.node_id}`);
  const seconds = (performance.now() - clickedMs) / 1_000;
  const script = await waitFor(() => readScript(joining), {
    describe: 'the script to end',
    until: ({ finished }) => finished,
  });
  const ends = script.phases.map(({ phase, at }) => `${phase} ${Date.parse(at) - clickedAt}`);
  return { nodeId: reply.node_id, seconds, phases: `ended after (ms): request ${replyMs}, ${ends.join(', ')}` };
}

interface Script {
  phases: { phase: string; at: string }[];
  finished: boolean;
}

async function readScript({ stateDirectory }: TestServer): Promise<Script> {
  return (JSON.parse(await readFile(join(stateDirectory, 'node.json'), 'utf8')) as { join_script: Script }).join_script;
}
