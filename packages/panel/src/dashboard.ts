/** Reads the data of the dashboard: counts that are at most 30 s old. */
import type { User } from '@proxpanel/contracts/accounts/auth';
import { hasRight } from '@proxpanel/contracts/accounts/rights';
import type { DashboardReply } from '@proxpanel/contracts/panel/dashboard';
import { ownerOf } from './ownership.ts';
import type { CountCache, CountStore, DashboardCounts, Owner } from './ports.ts';

const KEPT_MS = 30_000;

export interface DashboardDeps {
  readonly counts: CountStore;
  readonly countCache: CountCache;
  /** CPU, memory and disk of this server in percent; each is null until it has been measured. */
  readonly ownFigures: () => NonNullable<DashboardReply['server']>;
}

/**
 * Returns the function that reads the dashboard. If a count for the same owner is already running, it waits for that result
 * and does not count again. Faults: DATABASE_DOWN.
 */
export function createDashboard(deps: DashboardDeps): (user: User) => Promise<DashboardReply> {
  const countingFor = new Map<Owner, Promise<DashboardCounts>>();

  function countOnce(owner: Owner): Promise<DashboardCounts> {
    const running = countingFor.get(owner);
    if (running !== undefined) return running;
    const counting = deps.counts.countForDashboard(owner).finally(() => countingFor.delete(owner));
    countingFor.set(owner, counting);
    return counting;
  }

  return async (user) => {
    const owner = ownerOf(user);
    const server = hasRight(user, 'seeServerLoad') ? deps.ownFigures() : null;
    const cached = await deps.countCache.read(owner);
    if (cached !== null) return { ...cached, source: 'cache', server };
    const counts = await countOnce(owner);
    await deps.countCache.write(owner, counts, KEPT_MS);
    return { ...counts, source: 'database', server };
  };
}
