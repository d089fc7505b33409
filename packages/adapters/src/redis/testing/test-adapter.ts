/** A Redis as the cluster sees it, for the tests of the adapter against real ones. */
import type { RedisServer } from '@proxpanel/testbed/redis-server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { membershipOf, recordingLog, temporaryNodeFile } from '@proxpanel/cluster/testing/node-file';
import type { RedisTunnel } from '@proxpanel/cluster/ports/shared/panel-tls';
import type { Membership } from '@proxpanel/cluster/ports/node-file';
import { usualCommands } from '@proxpanel/contracts/messages/host-commands';
import { random } from '../../host/clock.ts';
import { createRedisAdapter } from '../redis-adapter.ts';

export const login = { user: 'proxpanel_replica', password: 'of-the-replicas' };

export const noTunnel: RedisTunnel = {
  portTowards: () => Promise.reject(new Error('This test has no tunnel.')),
  silentForMs: () => 0,
  fault: () => null,
  close: () => undefined,
};

/** With a node.json of its own. */
export async function openAdapter(redis: RedisServer, changes: Partial<Membership> | null, tunnel = noTunnel) {
  const membership = changes === null ? null : membershipOf({ redis_replication: login, ...changes });
  const nodeFile = await temporaryNodeFile(membership);
  const log = recordingLog();
  const adapter = createRedisAdapter({
    url: redis.url(),
    tunnel,
    nodeFile: nodeFile.file,
    random,
    log,
    commands: usualCommands,
  });
  return {
    adapter,
    nodeFile,
    log,
    source: { host: redis.host, port: redis.port, login, panelUrl: null },
    async [Symbol.asyncDispose]() {
      adapter.close();
      await nodeFile[Symbol.asyncDispose]();
    },
  };
}

export const secondary = { node_id: 2 };

export function settled(redis: RedisServer, key: string, value: string) {
  return waitFor(() => redis.command('GET', key), {
    describe: `${key} on ${redis.name}`,
    until: (got) => got === value,
  });
}
