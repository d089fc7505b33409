/** The company's name for the sign-in page. It is the only setting that anybody may read. */
import { Fault } from '@proxpanel/contracts/fault';
import { LRUCache } from 'lru-cache';
import type { SettingsStore } from './ports.ts';

/** Anybody can ask, so all requests in this time share one query. */
const KEPT_MS = 1_000;

/**
 * Returns a function that reads the name. While the database is down, that gives the name that it last read, or null if there
 * is none.
 */
export function createCompanyName(settings: Pick<SettingsStore, 'read'>): () => Promise<string | null> {
  const cache = new LRUCache<'company', { name: string | null }>({
    max: 1,
    ttl: KEPT_MS,
    fetchMethod: async (_key, last) => {
      try {
        return { name: (await settings.read()).settings.company_name };
      } catch (error) {
        if (!(error instanceof Fault)) throw error;
        return last ?? { name: null };
      }
    },
  });
  return async () => (await cache.forceFetch('company')).name;
}
