import { Fault } from '@proxpanel/contracts/fault';
import type { RedisConnection } from './redis-connection.ts';

/**
 * Makes Redis save a snapshot in the background, unless its admin has turned snapshots off. If the disk is full, Redis itself
 * tries again. Returns false while it writes an earlier snapshot.
 *
 * @throws Fault REDIS_DOWN.
 */
export async function startSnapshot(connection: RedisConnection): Promise<boolean> {
  try {
    const [, schedule] = (await connection.send('CONFIG', 'GET', 'save')) as string[];
    if (schedule !== '') await connection.send('BGSAVE', 'SCHEDULE');
    return true;
  } catch (error) {
    if (!(error instanceof Fault) || error.code !== 'NOT_AVAILABLE') throw error;
    // A command that an admin has forbidden is no reason to keep the replicas out.
    return !error.message.includes('already in progress');
  }
}
