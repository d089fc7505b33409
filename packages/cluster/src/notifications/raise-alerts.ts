/** Feeds the conditions to the alert decisions, and queues their notifications. */
import type { Channel } from '@proxpanel/contracts/cluster/notifications';
import { isInForce } from '@proxpanel/contracts/cluster/role-change';
import { planNotifications } from '@proxpanel/failover/notifications/plan-notifications';
import { situationOf } from '@proxpanel/failover/notifications/situation';
import { viewConditions } from '@proxpanel/failover/notifications/report-conditions';
import { otherPeers } from '../state/membership.ts';
import { bootMs } from '../state/peer-contact.ts';
import type { NotificationsContext } from './context.ts';
import { changeLedger, enqueue, identityOf, scopeOf } from './ledger.ts';

export function observeConditions(context: NotificationsContext): void {
  const { memory, nodeFile, clock, own } = context;
  const { membership } = nodeFile.get();
  const { ownConditions: before, conditions } = memory;
  const uptimeMs = bootMs(context) - own.startedMs;
  const isHeld = isInForce(membership?.hold ?? null, clock.nowMs());
  const { view, since } = viewConditions(conditions, before.since, { uptimeMs, isHeld });
  const last = { situation: before.view.situation ?? null, agoMs: uptimeMs - before.uptimeMs };
  memory.ownConditions = {
    view: { ...view, situation: situationOf(conditions, membership?.term ?? 0, last) },
    since,
    uptimeMs,
  };
}

export function planAlerts(context: NotificationsContext): ReturnType<typeof planNotifications> {
  const { ownConditions, notificationReports: reports, outbox, probes } = context.memory;
  const { membership } = context.nodeFile.get();
  const self = identityOf(context);
  const peers = membership?.is_active === true ? otherPeers(membership) : [];
  const peerIds = peers.map((peer) => peer.node_id);
  const views = peers.flatMap(({ node_id: nodeId, display_name: name }) => {
    const report = reports.get(nodeId);
    return report === undefined ? [] : [{ ...report, nodeId, name }];
  });
  return planNotifications(outbox.ledger, {
    scope: scopeOf(context),
    losslessFailoverMs: losslessFailoverMs(context),
    nowMs: context.clock.nowMs(),
    views: [{ ...ownConditions.view, ...self }, ...views],
    memberIds: [self.nodeId, ...peerIds],
    // An older panel gives no report, but answers probes.
    silentIds: peerIds.filter((id) => !reports.has(id) && probes.get(id)?.lastFailedAtMs !== null),
  });
}

function losslessFailoverMs({ memory: { newestChecklist: list } }: NotificationsContext): number | null {
  if (list === null) return null;
  const { proved_lost_bytes: bytes, missing_rows: rows, writing_at: at } = list.takeover;
  return bytes === 0 || (rows !== undefined && Object.keys(rows).length === 0) ? Date.parse(at) : null;
}

export function raiseAlerts(context: NotificationsContext, channels: readonly Channel[]): void {
  const { notifications, ...state } = planAlerts(context);
  changeLedger(context, state);
  for (const { audience, ...notification } of notifications)
    enqueue(context, channels, { ...notification, id: context.random.uuid() }, audience);
}
