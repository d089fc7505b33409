/**
 * Keeps the dashboard's counts in Redis for half a minute. So a million rows are not counted again for each open page
 * (docs/architecture.md#what-lives-where).
 */
import { dashboardReplySchema } from '@proxpanel/contracts/panel/dashboard';
import { Fault } from '@proxpanel/contracts/fault';
import type { CountCache, Owner } from '@proxpanel/panel/ports';
import { parseJson } from '@proxpanel/cluster/ports/shared/parse-json';
import pTimeout from 'p-timeout';
import type { RedisConnection } from './redis-connection.ts';

/** If Redis needs more time than this, the caller counts the rows itself. */
const TIMEOUT_MS = 300;

const countsSchema = dashboardReplySchema.pick({ counted_at: true, subscribers: true, sessions: true });

/**
 * Creates the cache. As the port requires, its methods never fail. On a replica, main's counts can be read, but nothing can
 * be written.
 */
export function createCountCache(connection: Pick<RedisConnection, 'send'>): CountCache {
  return {
    async read(owner) {
      const text = await inTime(connection.send('GET', keyOf(owner)));
      // Another version may have written them in another form.
      return typeof text === 'string' ? (countsSchema.safeParse(parseJson(text)).data ?? null) : null;
    },
    async write(owner, counts, keptMs) {
      await inTime(connection.send('SET', keyOf(owner), JSON.stringify(counts), 'PX', keptMs));
    },
  };
}

/**
 * Returns null after the time-out, and if Redis fails. Logs nothing, because the connection already logs that Redis cannot
 * be reached.
 */
async function inTime(answer: Promise<unknown>): Promise<unknown> {
  const orNothing = answer.catch((error: unknown) => {
    if (error instanceof Fault) return null;
    throw error;
  });
  return pTimeout(orNothing, { milliseconds: TIMEOUT_MS, fallback: () => null });
}

function keyOf(owner: Owner): string {
  return owner === null ? 'panel:dashboard:all' : `panel:dashboard:reseller:${owner}`;
}
