/** Makes this server's Redis follow main's Redis, and tells when Redis has lost its data (docs/safety.md#redis). */
import { logIfDefect } from '@proxpanel/contracts/defect';
import { messageOf } from '@proxpanel/contracts/fault';
import { inTurn, say } from '@proxpanel/contracts/messages/say';
import { waitAtMost } from '../ports/shared/wait-at-most.ts';
import type { PeersContext } from './context.ts';
import { mainPeer, requireMembership } from '../state/membership.ts';
import { recordEvent } from '../state/record-event.ts';

/** A role change waits this long for Redis. Then the work goes on in the background. */
export const REDIS_WAIT_MS = 2_000;

/** The panel calls this regularly, because Redis in docker has no configuration file and forgets its main at a restart. */
export async function followMainRedis(context: PeersContext): Promise<void> {
  const membership = requireMembership(context.nodeFile.get());
  const main = mainPeer(membership);
  if (main === null || main.node_id === membership.node_id) return;
  // This server signs in to main's Redis with its own login. Main's Redis knows the logins of all members.
  const { address: host, redis_port: port, api_url: apiUrl } = main;
  const { tls } = membership.settings;
  const panelUrl = tls === 'on' || tls === 'starting' ? apiUrl : null;
  await context.redis.follow({ host, port, login: membership.redis_replication, panelUrl });
}

/** For a role change, which no fault of either Redis may stop or hold up. Never rejects. */
export function tryFollowingMainRedis(context: PeersContext): Promise<void> {
  const following = followMainRedis(context).catch((error: unknown) => {
    logIfDefect(context.log, error, 'starting Redis replication from main failed; will retry');
    context.memory.standingFaults.set(
      'redis_follow',
      say('Redis does not follow main yet: {fault}', { fault: messageOf(error) }),
    );
  });
  return waitAtMost(context.clock, REDIS_WAIT_MS, following);
}

/**
 * Checks Redis and records an event when Redis has lost its data. No server may follow the Redis of a main that restarted
 * empty.
 */
export async function lookAtRedis(context: PeersContext): Promise<void> {
  const { alert: before } = context.redis.view();
  const { alert } = await context.redis.look();
  if (alert === null || inTurn(alert).sentence === inTurn(before).sentence) return;
  const { membership } = context.nodeFile.get();
  await recordEvent(context, {
    type: 'redis_alert',
    message: alert,
    actor: 'system',
    severity: 'critical',
    nodeId: membership?.node_id ?? null,
  });
}
