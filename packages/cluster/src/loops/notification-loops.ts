/** The loops that send notifications. Nothing else waits for them. */
import type { Channel } from '@proxpanel/contracts/cluster/notifications';
import { announceDepartures } from '../notifications/announce-departures.ts';
import { announcePromotions } from '../notifications/announce-promotions.ts';
import type { NotificationPorts, NotificationsContext } from '../notifications/context.ts';
import { createCourier, reviewOutbox } from '../notifications/deliver-notifications.ts';
import { exchangeReports, isSender } from '../notifications/exchange-reports.ts';
import { scopeLedger } from '../notifications/ledger.ts';
import { observeConditions, planAlerts, raiseAlerts } from '../notifications/raise-alerts.ts';
import { createLedgerSaver } from '../notifications/save-ledger.ts';
import { bootMs } from '../state/peer-contact.ts';
import type { Task } from './service.ts';

const EXCHANGE_MS = 5_000;

export async function sendPromotionNotifications(
  context: NotificationsContext,
  ports: NotificationPorts,
): Promise<void> {
  await announcePromotions(context, enabledChannels(ports));
}

function enabledChannels({ notifier }: NotificationPorts): Channel[] {
  return notifier.settings().channels.filter(({ enabled }) => enabled);
}

export function createSendTask(context: NotificationsContext, ports: NotificationPorts): Task {
  const { outbox } = context.memory;
  outbox.ledger = ports.file.found[0] ?? outbox.ledger;
  const courier = createCourier(context, ports);
  const save = createLedgerSaver(context, ports);
  let exchangedMs = -Infinity;
  const isDue = (channel: Channel): boolean =>
    bootMs(context) - exchangedMs >= EXCHANGE_MS ||
    courier.hasWork(channel) ||
    planAlerts(context).notifications.length > 0;
  const tick = async (signal: AbortSignal): Promise<void> => {
    const channels = enabledChannels(ports);
    scopeLedger(context, channels.length > 0);
    observeConditions(context);
    announceDepartures(context, channels);
    reviewOutbox(context, channels);
    if (!channels.some(isDue)) return save();
    // Ask before each notification, because another member may have sent it.
    await exchangeReports(context, signal);
    if (signal.aborted) return;
    exchangedMs = bootMs(context);
    observeConditions(context);
    if (isSender(context)) raiseAlerts(context, channels);
    const ready = channels.filter((channel) => courier.hasWork(channel));
    await save();
    for (const channel of ready) courier.start(channel, signal);
  };
  return {
    tick,
    async run(ticks) {
      await ticks();
      await courier.settled();
      await save();
    },
  };
}
