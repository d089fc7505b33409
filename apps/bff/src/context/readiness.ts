/** Connects the port through which a server checks whether it could take over. */
import type { Arbiter } from '@proxpanel/adapters/etcd/arbiter';
import { createArbiterProbe } from '@proxpanel/adapters/etcd/probe-arbiter';
import type { ReadinessPort } from '@proxpanel/cluster/ports/readiness-ports';
import type { Environment } from '@proxpanel/adapters/environment/environment';
import { probeStateDirectory } from '@proxpanel/adapters/host/state/probe-state-directory';
import type { Connections } from '@proxpanel/adapters/postgres/connections/connection';
import { probeDisk } from '@proxpanel/adapters/postgres/server/probe-disk';
import { createPostgresProber } from '@proxpanel/adapters/postgres/server/probe-postgres';
import { probeRedis } from '@proxpanel/adapters/redis/probe-redis';

export async function openReadinessPort(
  { arbiter: access, redisUrl, stateDir }: Environment,
  connections: Connections,
  { login }: Pick<Arbiter, 'login'>,
): Promise<ReadinessPort & { close(): Promise<void> }> {
  const arbiter = access === null ? null : await createArbiterProbe(access, connections.cluster.clock, login);
  // A write to a hung disk keeps one of Node's few threads, so never begin a second one.
  let writing: Promise<'writable'> | null = null;
  return {
    postgres: createPostgresProber(connections),
    redis: () => probeRedis(redisUrl),
    stateDirectory: () =>
      (writing ??= probeStateDirectory(stateDir).finally(() => {
        writing = null;
      })),
    disk: (disk) => probeDisk(connections, disk),
    arbiter,
    close: async () => arbiter?.close(),
  };
}
