/** Members copy each other's ledger, so that any of them can go on where the sender stopped. */
import type { NotificationReport } from '@proxpanel/contracts/cluster/notification-ledger';
import { Fault } from '@proxpanel/contracts/fault';
import { mergeAlerts } from '@proxpanel/failover/notifications/alerts';
import { mergeIncidents } from '@proxpanel/failover/notifications/incident';
import { otherPeers, targetOf } from '../state/membership.ts';
import { bootMs } from '../state/peer-contact.ts';
import type { NotificationsContext } from './context.ts';
import { changeLedger, identityOf, putDeliveries } from './ledger.ts';

/** Short, because the notification about a lost main waits for the call to it. */
const REPORT_LIMIT_MS = 1_500;
const LEDGER_LIMIT_MS = 5_000;
/** Members that hear each other again know within this time which alerts have ended. */
export const REUNION_MS = 30_000;

export function ownNotificationReport({ memory, own }: NotificationsContext): NotificationReport {
  const revision = `${own.startId} ${String(memory.outbox.revision)}`;
  return { ...memory.ownConditions.view, hears: [...memory.notificationReports.keys()], revision };
}

/** The lowest id sends, whatever its role. A server leaves its notifications only to a member that hears it. */
export function isSender(context: NotificationsContext): boolean {
  const { nodeId } = identityOf(context);
  return ![...context.memory.notificationReports].some(([id, { hears }]) => id < nodeId && hears.includes(nodeId));
}

export async function exchangeReports(context: NotificationsContext, signal: AbortSignal): Promise<void> {
  const { membership } = context.nodeFile.get();
  if (membership?.is_active !== true) return;
  const { notificationReports: reports, outbox } = context.memory;
  const peers = otherPeers(membership);
  for (const id of reports.keys()) if (!peers.some((peer) => peer.node_id === id)) reports.delete(id);
  const within = (timeoutMs: number) => ({ signal, timeoutMs });
  await Promise.all(
    peers.map(async (peer) => {
      const target = targetOf(membership, peer);
      try {
        const report = await context.peers.call('notificationReport', target, undefined, within(REPORT_LIMIT_MS));
        if (report.body.revision !== reports.get(peer.node_id)?.revision) {
          const { body } = await context.peers.call('notificationLedger', target, undefined, within(LEDGER_LIMIT_MS));
          if (body.cluster_id === membership.cluster_id) {
            changeLedger(context, {
              alarms: mergeAlerts(outbox.ledger.alarms, body.alarms),
              incident: mergeIncidents(outbox.ledger.incident, body.incident),
            });
            putDeliveries(context, body.entries);
          }
        }
        if (!reports.has(peer.node_id)) noteReunion(context);
        reports.set(peer.node_id, report.body);
      } catch (error) {
        // The member is away, or its older panel sends no notifications.
        if (reports.delete(peer.node_id)) context.memory.reportsLostMs.set(peer.node_id, bootMs(context));
        if (!(error instanceof Fault)) throw error;
      }
    }),
  );
}

/** Late notifications wait after a reunion. A flapping link must not hold them for ever. */
function noteReunion(context: NotificationsContext): void {
  if (bootMs(context) - context.memory.reunitedMs > 2 * REUNION_MS) context.memory.reunitedMs = bootMs(context);
}
