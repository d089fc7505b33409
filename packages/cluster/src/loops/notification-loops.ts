/** The loops that send notifications. Nothing else waits for them. */
import type { Channel } from '@proxpanel/contracts/cluster/notifications';
import { Fault } from '@proxpanel/contracts/fault';
import { announceDepartures } from '../notifications/announce-departures.ts';
import { announcePromotions } from '../notifications/announce-promotions.ts';
import type { NotificationPorts, NotificationsContext } from '../notifications/context.ts';
import { createCourier, reviewOutbox } from '../notifications/deliver-messages.ts';
import { exchangeReports, isSender } from '../notifications/exchange-reports.ts';
import { scopeLedger } from '../notifications/ledger.ts';
import { observeConditions, planAlarms, raiseAlarms } from '../notifications/raise-alarms.ts';
import { createLedgerSaver } from '../notifications/save-ledger.ts';
import { bootMs } from '../state/peer-contact.ts';
import { createHeartbeatUrlLoop } from './heartbeat-url-loop.ts';
import { createTicker, type Service } from './service.ts';

const TICK_MS = 1_000;
const EXCHANGE_MS = 5_000;
const PROMOTIONS_MS = 2_000;

export function createNotificationLoops(context: NotificationsContext, ports: NotificationPorts): Service[] {
  const { outbox } = context.memory;
  outbox.ledger = ports.file.found[0] ?? outbox.ledger;
  return [
    createSendLoop(context, ports),
    // Apart from the alarms, which must not wait for the database.
    createTicker(context, {
      name: 'promotion messages',
      intervalMs: () => PROMOTIONS_MS,
      tick: () =>
        announcePromotions(context, enabledChannels(ports)).catch((error: unknown) => {
          if (!(error instanceof Fault)) throw error;
        }),
    }),
    createHeartbeatUrlLoop(context, ports.notifier),
  ];
}

function enabledChannels({ notifier }: NotificationPorts): Channel[] {
  return notifier.settings().channels.filter(({ enabled }) => enabled);
}

function createSendLoop(context: NotificationsContext, ports: NotificationPorts): Service {
  const courier = createCourier(context, ports);
  const save = createLedgerSaver(context, ports);
  let exchangedMs = -Infinity;
  const isDue = (channel: Channel): boolean =>
    bootMs(context) - exchangedMs >= EXCHANGE_MS || courier.hasWork(channel) || planAlarms(context).messages.length > 0;
  const tick = async (signal: AbortSignal): Promise<void> => {
    const channels = enabledChannels(ports);
    scopeLedger(context, channels.length > 0);
    observeConditions(context);
    announceDepartures(context, channels);
    reviewOutbox(context, channels);
    if (!channels.some(isDue)) return save();
    // Ask before each message, because another member may have sent it.
    await exchangeReports(context, signal);
    if (signal.aborted) return;
    exchangedMs = bootMs(context);
    observeConditions(context);
    if (isSender(context)) raiseAlarms(context, channels);
    const ready = channels.filter((channel) => courier.hasWork(channel));
    await save();
    for (const channel of ready) courier.start(channel, signal);
  };
  const ticker = createTicker(context, { name: 'notifications', intervalMs: () => TICK_MS, tick });
  return {
    name: ticker.name,
    async run(signal) {
      await ticker.run(signal);
      await courier.settled();
      await save();
    },
  };
}
