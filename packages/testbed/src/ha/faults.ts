/**
 * Simulates failures of a server. The other servers are not told about the failure: as with a dead host, its connections are
 * not closed.
 */
import { run } from '../command.ts';
import { TestbedError } from '../errors.ts';
import { findPostmaster, waitUntilPidIsFree } from '../postmaster.ts';
import { isAlive, readProcess, signalProcess, type ProcessIdentity } from '../processes.ts';
import { waitFor } from '../wait-for.ts';
import type { HaCluster, HaNode } from './ha-cluster.ts';
import { monotonicMs } from './monotonic.ts';

type Network = Pick<HaCluster, 'testbed'>;
type Victim = Pick<HaNode, 'server' | 'disk'>;

/**
 * Simulates the death of a host. Cuts its network first, then kills all its processes. Returns the time at which the network
 * was cut (`monotonicMs`).
 */
export async function killHost(cluster: Network, node: Victim): Promise<number> {
  const postmaster = findPostmaster(node.server.postgres.dataDirectory);
  const atMs = await cutCable(cluster, node);
  await killProcesses(node);
  if (postmaster) await waitUntilPidIsFree(node.server.postgres.dataDirectory, postmaster);
  return atMs;
}

/**
 * Like `killHost`, but the host also loses all data that was not synced to the disk. Needs the cluster option
 * `perishableDisks`.
 */
export async function cutPower(cluster: Network, node: Victim): Promise<number> {
  if (node.disk === undefined) throw new TestbedError('MISUSE', `${node.server.name} has no perishable disk`);
  // Read the process id now, because nobody can read the disk after the power cut.
  const postmaster = findPostmaster(node.server.postgres.dataDirectory);
  const atMs = await cutCable(cluster, node);
  await node.disk.losePower();
  try {
    await killProcesses(node);
  } finally {
    await node.disk.restore();
  }
  if (postmaster) await waitUntilPidIsFree(node.server.postgres.dataDirectory, postmaster);
  return atMs;
}

export async function cutCable(cluster: Network, node: Victim): Promise<number> {
  const atMs = monotonicMs();
  await cluster.testbed.cutHost(node.server);
  return atMs;
}

/** Simulates the boot of a host: connects the network and starts all services. */
export async function bootHost(cluster: Network, node: Victim): Promise<void> {
  await cluster.testbed.healHost(node.server);
  await startServices(node);
}

/** Starts all services that do not run. On a real server, systemd or docker does this after a boot or a crash. */
export async function startServices({ server }: Victim): Promise<void> {
  await Promise.all([server.postgres.start(), server.redis.start(), server.bff.start()]);
  await server.bff.waitUntilReady();
}

/** Kills all processes on the host (SIGKILL), including guards and scripts. */
async function killProcesses({ server }: Victim): Promise<void> {
  await waitFor(
    async () => {
      const living = await processesOf(server.host?.namespace ?? '');
      for (const each of living) signalProcess(each, 'SIGKILL');
      return living.length === 0;
    },
    { describe: `every process of ${server.name} to die`, intervalMs: 10 },
  );
}

async function processesOf(namespace: string): Promise<ProcessIdentity[]> {
  const { stdout } = await run(['ip', 'netns', 'pids', namespace]);
  return stdout
    .split(/\s+/)
    .filter(Boolean)
    .flatMap((pid) => readProcess(Number(pid)) ?? [])
    .filter(isAlive);
}
