/** Reads settings of Redis (CONFIG GET), and saves them in Redis's own file if there is one (CONFIG REWRITE). */
import { Fault } from '@proxpanel/contracts/fault';
import type { LogPort } from '@proxpanel/cluster/ports/ports';
import type { RedisConnection } from './redis-connection.ts';
import { usersThatMayCopy, setMayCopy } from './replication-user.ts';

/** Returns the running value of a setting; null when this Redis does not know the setting. */
export async function readSetting(connection: RedisConnection, name: string): Promise<string | null> {
  const pair = await connection.send('CONFIG', 'GET', name);
  const value: unknown = Array.isArray(pair) ? pair[1] : undefined;
  return typeof value === 'string' ? value : null;
}

/**
 * Saves the running settings in Redis's configuration file, so that they survive a restart of Redis. Returns false when this
 * is not possible: Redis has no such file (as in docker's usual image), or may not write it. In that case, the panel
 * regularly sets the cluster's settings again (docs/safety.md#redis).
 *
 * Redis writes its users into the same file. The replicas' right to copy must not be saved there. Otherwise, if Redis
 * restarted without its data, replicas would copy the empty Redis at once. So this function removes the right while Redis
 * writes the file. Replicas that are already connected do not need it.
 */
export async function rewriteConfig(connection: RedisConnection, log: LogPort): Promise<boolean> {
  const users = await usersThatMayCopy(connection);
  try {
    for (const user of users) await setMayCopy(connection, user, false);
    await connection.send('CONFIG', 'REWRITE');
    return true;
  } catch (error) {
    if (!(error instanceof Fault) || error.code !== 'NOT_AVAILABLE') throw error;
    log.info(
      { reason: error.message },
      'Redis CONFIG REWRITE failed; the settings will be applied again after Redis restarts',
    );
    return false;
  } finally {
    for (const user of users) await setMayCopy(connection, user, true);
  }
}
