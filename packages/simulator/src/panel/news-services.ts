/** Runs a panel's notifications, with one channel for people, and checks what the panel says (check-news.ts). */
import type { ClusterContext } from '@proxpanel/cluster/loops/cluster-context';
import { createLoops, type ServerParts } from '@proxpanel/cluster/loops/loop';
import { LOOPS } from '@proxpanel/cluster/loops/loop-table';
import { createTicker, type Service } from '@proxpanel/cluster/loops/service';
import type { NotificationPorts } from '@proxpanel/cluster/notifications/context';
import type { Ledger } from '@proxpanel/contracts/cluster/notification-ledger';
import { channelSchema } from '@proxpanel/contracts/cluster/notifications';
import { createNewsCheck, NEWS_TICK_MS, type NewsCheck } from '../check-news.ts';
import type { Panel, Server, World } from '../world/world.ts';
import { listStoredEvents } from './rows-port.ts';

/** "Nothing was lost" needs the checklist. */
const NEWS_LOOPS = LOOPS.filter(({ name }) => ['notifications', 'promotion messages', 'checklist'].includes(name));

const CHANNEL = channelSchema.parse({
  id: '00000000-0000-4000-8000-000000000001',
  updated_at: '2000-01-01T00:00:00Z',
  name: 'Phone',
  kind: 'telegram',
  chat_id: '1',
});

/** Each server's outbox.json. */
const OUTBOXES = new WeakMap<Server, readonly Ledger[]>();

export function createNewsServices(world: World, server: Server, { context, process }: Panel): Service[] {
  const check = createNewsCheck(world, server, context);
  const withEvents: ClusterContext = {
    ...context,
    rows: { ...context.rows, listEvents: (query) => process.ask(1, () => listStoredEvents(server.postgres, query)) },
  };
  const parts = { notifications: createNotificationPorts(world, server, check) } as ServerParts;
  const tick = (): Promise<void> => Promise.resolve(check.checkVerdict());
  return [
    ...createLoops(NEWS_LOOPS, withEvents, parts),
    createTicker(context, { name: 'check of news', intervalMs: () => NEWS_TICK_MS, tick }),
  ];
}

function createNotificationPorts(world: World, server: Server, check: NewsCheck): NotificationPorts {
  const { time, surroundings } = world;
  return {
    file: { found: OUTBOXES.get(server) ?? [], save: (ledgers) => Promise.resolve(void OUTBOXES.set(server, ledgers)) },
    timeZone: () => 'UTC',
    loadRenderer: () => Promise.resolve(({ sentence }) => sentence),
    notifier: {
      settings: () => ({ channels: [CHANNEL], heartbeat: null }),
      pingHeartbeat: () => Promise.resolve(null),
      send(_, notification) {
        const cause = { code: 'unreachable', sentence: 'The server has no network.' };
        if (time.nowMs < (surroundings.outages.get(server.id)?.untilMs ?? 0))
          return Promise.resolve({ outcome: 'retry', cause, afterMs: null });
        world.trace(time.nowMs, server.name, `sends: ${notification.title} ${notification.text}`);
        check.checkNotification(notification);
        return Promise.resolve({ outcome: 'delivered' });
      },
    },
  };
}
