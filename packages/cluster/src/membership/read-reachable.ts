/**
 * Finds out whether a second server could reach main's PostgreSQL and Redis. The page shows this in its list of open tasks
 * (docs/joining.md#configure-main).
 */
import { Fault } from '@proxpanel/contracts/fault';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import type { MembershipContext } from './context.ts';
import { configuredRole, otherPeers } from '../state/membership.ts';

/** Returns null unless this server is a main without a second server: only such a main has this list on its page. */
export async function readReachable(context: MembershipContext): Promise<ClusterStatus['reachable']> {
  const { membership } = context.nodeFile.get();
  if (membership === null || configuredRole(membership) !== 'main' || otherPeers(membership).length > 0) return null;
  const [postgres, redis] = await Promise.all([
    orUnknown(context.replication.listensBeyondLoopback()),
    orUnknown(context.redis.listensBeyondLoopback()),
  ]);
  return { postgres, redis };
}

/** Returns null if the service does not answer. So the page still gets the rest of the status. */
async function orUnknown(answer: Promise<boolean>): Promise<boolean | null> {
  try {
    return await answer;
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    return null;
  }
}
