/** Makes this server's Redis follow main's Redis, and tells when Redis has lost its data (docs/safety.md#redis). */
import { inTurn } from '@proxpanel/contracts/messages/say';
import type { PeersContext } from './context.ts';
import { mainPeer, requireMembership } from '../state/membership.ts';
import { recordEvent } from '../state/record-event.ts';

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
