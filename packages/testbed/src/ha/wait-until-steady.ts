import { findPairFaults } from '../pair-faults.ts';
import { waitFor } from '../wait-for.ts';
import type { HaCluster, HaNode } from './ha-cluster.ts';
import { standingBlockers } from './status-view.ts';

/**
 * Waits until each secondary has settled with main, as `waitUntilSettled` says, and could take over if main died now.
 *
 * @throws TestbedError `DEADLINE` with the remaining problems.
 */
export async function waitUntilSteady(cluster: HaCluster, deadlineMs = 180_000): Promise<HaNode> {
  await waitFor(() => findFaults(cluster), {
    describe: 'a cluster with which nothing is wrong',
    deadlineMs,
    intervalMs: 500,
    until: (faults) => faults.length === 0,
  });
  return cluster.main();
}

/** Returns what is wrong now, one short sentence for each problem. */
export async function findFaults(cluster: HaCluster): Promise<string[]> {
  const writable = await cluster.writable();
  const [main, ...more] = writable;
  if (main === undefined || more.length > 0) return [`writable: ${writable.map(({ server }) => server.name).join()}`];
  const faults: string[] = [];
  const status = await cluster.status(main);
  for (const node of cluster.others(main)) {
    const { server } = node;
    if (!server.postgres.isRunning()) return [`the PostgreSQL of ${server.name} is down`];
    faults.push(...(await findPairFaults(main.server, server, (each) => (each === server ? node : main).panel)));
    const own = await cluster.status(node);
    if (own.cluster?.term !== status.cluster?.term) faults.push(`${server.name} does not know main's term`);
    for (const code of standingBlockers(own)) faults.push(`${server.name}: ${code}`);
  }
  // Main may have no secondary yet.
  if (!status.writes.allowed) faults.push(`${main.server.name}: ${status.writes.sentence}`);
  if (status.arbiter && status.arbiter.state !== 'ok') faults.push(`${main.server.name}: ${status.arbiter.sentence}`);
  if (status.durability && !['async', 'sync'].includes(status.durability.state)) {
    faults.push(`${main.server.name}: ${status.durability.sentence}`);
  }
  return faults;
}

/**
 * Returns the ids of the nodes that get WAL from this server's PostgreSQL now. Each node calls itself `node_<id>` in its
 * connection to main (docs/joining.md#the-script).
 */
export async function streamingNodes({ server }: HaNode): Promise<Set<number>> {
  const rows = await server.postgres.query<{ name: string }>(
    `SELECT application_name AS name FROM pg_stat_replication WHERE state = 'streaming'`,
  );
  return new Set(rows.map(({ name }) => Number(/^node_(\d+)$/.exec(name)?.[1])));
}
