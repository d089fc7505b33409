/** Switchovers and kills of main under a steady load, evaluated by what the router has seen. */
import { setTimeout as delay } from 'node:timers/promises';
import { report, say } from '@proxpanel/testbed/bench-report';
import { askForSwitchover, waitForCompletion } from '@proxpanel/testbed/ha/change-main';
import { bootHost, killHost } from '@proxpanel/testbed/ha/faults';
import type { HaCluster, HaNode } from '@proxpanel/testbed/ha/ha-cluster';
import { acknowledge } from '@proxpanel/testbed/ha/repair';
import { streamingNodes, waitUntilSteady } from '@proxpanel/testbed/ha/wait-until-steady';
import { waitForWrites } from '@proxpanel/testbed/join-servers';
import { entryOf, StrictRouter } from '@proxpanel/testbed/router/strict-router';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { drain, LONG, SECRET, type Provider } from './provider.ts';
import { startLoad, type LoadResult } from './steady-load.ts';

export interface Rounds {
  readonly durability: 'sync' | 'async';
  readonly perSecond: number;
  readonly switchovers: number;
  readonly kills: number;
}

/** Longer than the pause of a spool's reader, so that each change hits accounting that flows. */
const CALM_MS = 6_000;

export async function measureRoleChanges(provider: Provider, rounds: Rounds): Promise<void> {
  const { cluster, radiusOf } = provider;
  const { durability } = rounds;
  const first = await waitUntilSteady(cluster);
  await first.panel.expectOk(first.panel.patch('/api/cluster/settings', { durability }));
  await waitFor(async () => (await cluster.status(first)).durability?.state === durability, { describe: durability });
  using router = new StrictRouter({ entries: cluster.nodes.map(radiusOf).map(entryOf), secret: SECRET });
  await router.reboot();
  const endLoad = startLoad(router, provider.subscribers, rounds.perSecond);
  for (let round = 0; round < rounds.switchovers + rounds.kills; round += 1) {
    await delay(CALM_MS);
    const [main, other] = await pairOf(cluster);
    const isKill = round >= rounds.switchovers;
    say(`${durability}: ${isKill ? 'kill of' : 'switchover from'} ${main.server.name}`);
    if (isKill) {
      await killHost(cluster, main);
      await waitForWrites(other.server);
      await bringBack(provider, main, other);
    } else await waitForCompletion(main.panel, await askForSwitchover(cluster, other, main));
    await waitUntilSteady(cluster);
  }
  const result = await endLoad();
  const seconds = await drain(cluster.nodes.map(radiusOf));
  const row = (what: string, unit: string, value: number, mustBeZero: boolean): void =>
    report({
      what: `${durability}: ${what}`,
      unit,
      samples: [value],
      goal: mustBeZero ? '0' : '',
      isMet: () => !mustBeZero || value === 0,
    });
  const acknowledged = result.sessions.reduce((sum, each) => sum + Number(each.hasStart) + Number(each.hasStop), 0);
  row('accepted', 'sign-ins', result.signIns.accepted, false);
  row('refused', 'sign-ins', result.signIns.rejected, true);
  row('unanswered', 'sign-ins', result.signIns.unanswered, true);
  row('longest wait', 'ms', result.longestWaitMs, false);
  row('acknowledged', 'records', acknowledged, false);
  row('not acknowledged', 'records', 2 * result.sessions.length - acknowledged, true);
  row('missing, wrong or doubled', 'sessions', await countWrong(await cluster.main(), result), durability === 'sync');
  row('daily counters differ from the sessions by', 'bytes', await readCounterError(await cluster.main()), true);
  row('spools empty after', 's', seconds, false);
}

export async function bringBack({ cluster, radiusOf }: Provider, old: HaNode, main: HaNode): Promise<void> {
  await bootHost(cluster, old);
  await radiusOf(old).start();
  const hasDiverged = async (): Promise<boolean> => (await cluster.status(old)).divergence != null;
  await waitFor(async () => (await hasDiverged()) || (await streamingNodes(main)).has(old.nodeId), {
    describe: 'the old main to be compared',
    deadlineMs: 120_000,
    intervalMs: 500,
  });
  if (await hasDiverged()) await old.panel.expectOk(old.panel.post('/api/cluster/rejoin', {}, LONG));
  await acknowledge(main);
}

export async function pairOf(cluster: HaCluster): Promise<[main: HaNode, other: HaNode]> {
  const main = await waitUntilSteady(cluster);
  return [main, cluster.others(main)[0] as HaNode];
}

async function countWrong({ server }: HaNode, { sessions }: LoadResult): Promise<number> {
  const rows = await server.postgres.query<{ id: string; down: number; up: number; cause: string | null }>(
    `SELECT acctsessionid AS id, acctoutputoctets::float8 AS down, acctinputoctets::float8 AS up, acctterminatecause AS cause
       FROM radacct`,
    [],
    LONG,
  );
  const stored = Map.groupBy(rows, ({ id }) => id);
  return sessions.filter(({ session, hasStart, hasStop }) => {
    const [row, twin] = stored.get(session.id) ?? [];
    if (row === undefined) return hasStart || hasStop;
    const isStopped =
      row.cause === 'User-Request' && row.down === session.downloadBytes && row.up === session.uploadBytes;
    return twin !== undefined || (hasStop && !isStopped);
  }).length;
}

async function readCounterError({ server }: HaNode): Promise<number> {
  const [row] = await server.postgres.query<{ bytes: number | null }>(
    `SELECT abs((SELECT sum(download_bytes + upload_bytes) FROM fup_counters)
       - (SELECT sum(acctoutputoctets + acctinputoctets) FROM radacct))::float8 AS bytes`,
  );
  return row?.bytes ?? NaN;
}
