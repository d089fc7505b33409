/** `proxpanel-cluster accept-redis`: lets the replicas copy a Redis that has lost its data (docs/safety.md#redis). */
import type { Environment } from '@proxpanel/adapters/environment/environment';
import { createLogger } from '@proxpanel/adapters/log';
import { DATASET_KEY, parseDatasetId } from '@proxpanel/adapters/redis/dataset';
import { connectToRedis } from '@proxpanel/adapters/redis/redis-connection';
import { Fault } from '@proxpanel/contracts/fault';
import type { Terminal } from '../terminal.ts';

/**
 * Gives this server's Redis the id of the cluster's data. Faults: INVALID_REQUEST; REDIS_DOWN; NOT_AVAILABLE on a replica.
 */
export async function runAcceptRedis({ redisUrl }: Environment, terminal: Terminal, typed: string): Promise<void> {
  const id = parseDatasetId(typed);
  if (id === null) throw new Fault('INVALID_REQUEST', 'That is no id of a data set. Copy the command from the alert.');
  const connection = connectToRedis(redisUrl, createLogger('error'));
  try {
    await connection.send('SET', DATASET_KEY, id);
  } finally {
    connection.close();
  }
  terminal.say('The id is stored. If it is the one of the alert, the other servers now copy this Redis.');
}
