/** Feeds the conditions to the alarm decisions, and queues their messages. */
import type { Channel } from '@proxpanel/contracts/cluster/notifications';
import { isInForce } from '@proxpanel/contracts/cluster/role-change';
import { decideAlarms } from '@proxpanel/failover/notifications/alarms';
import { viewConditions } from '@proxpanel/failover/notifications/sightings';
import { otherPeers } from '../state/membership.ts';
import { bootMs } from '../state/peer-contact.ts';
import type { NotificationsContext } from './context.ts';
import { changeLedger, enqueue, identityOf } from './ledger.ts';

export function observeConditions(context: NotificationsContext): void {
  const { memory, nodeFile, clock, own } = context;
  memory.sightings = viewConditions(memory.conditions, memory.sightings.since, {
    uptimeMs: bootMs(context) - own.startedMs,
    isHeld: isInForce(nodeFile.get().membership?.hold ?? null, clock.nowMs()),
  });
}

export function planAlarms(context: NotificationsContext): ReturnType<typeof decideAlarms> {
  const { sightings, notificationReports: reports, outbox, probes } = context.memory;
  const { membership } = context.nodeFile.get();
  const self = identityOf(context);
  const peers = membership?.is_active === true ? otherPeers(membership) : [];
  const peerIds = peers.map((peer) => peer.node_id);
  const views = peers.flatMap(({ node_id: nodeId, display_name: name }) => {
    const report = reports.get(nodeId);
    return report === undefined ? [] : [{ ...report, nodeId, name }];
  });
  return decideAlarms(outbox.ledger.alarms, {
    nowMs: context.clock.nowMs(),
    views: [{ ...sightings.view, ...self }, ...views],
    memberIds: [self.nodeId, ...peerIds],
    // An older panel gives no report, but answers probes.
    silentIds: peerIds.filter((id) => !reports.has(id) && probes.get(id)?.lastFailedAtMs !== null),
  });
}

export function raiseAlarms(context: NotificationsContext, channels: readonly Channel[]): void {
  const { alarms, messages } = planAlarms(context);
  changeLedger(context, { alarms });
  for (const message of messages) enqueue(context, channels, { ...message, id: context.random.uuid() });
}
