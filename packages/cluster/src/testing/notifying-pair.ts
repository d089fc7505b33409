/** Runs the notification loops of two servers on one simulated clock. */
import { randomUUID } from 'node:crypto';
import type { ClusterEvent } from '@proxpanel/contracts/cluster/events';
import type { Ledger } from '@proxpanel/contracts/cluster/notification-ledger';
import { channelSchema, type Channel } from '@proxpanel/contracts/cluster/notifications';
import { Fault } from '@proxpanel/contracts/fault';
import type { Condition } from '@proxpanel/contracts/health/conditions';
import { startLoops } from './start-loops.ts';
import { createNotificationsMemory, type NotificationPorts } from '../notifications/context.ts';
import { ownNotificationReport } from '../notifications/exchange-reports.ts';
import type { OutgoingNotification, SendResult } from '../ports/notifier-ports.ts';
import { movingClock } from './moving-clock.ts';
import { recordingLog } from './node-file.ts';
import { BOOT_MS, NOW_MS, seenByMain } from './seen-cluster.ts';

export const MINUTE = 60_000;
export const UP: SendResult = { outcome: 'delivered' };
export const DOWN = { outcome: 'retry', cause: { code: 'down', sentence: 'Down.' }, afterMs: null } as const;
const DEFERRED = { outcome: 'retry', cause: { code: 'smtp_status', sentence: 'Deferred.' }, afterMs: null } as const;
const CLUSTER_ID = randomUUID();

const channel = (settings: object): Channel =>
  channelSchema.parse({ id: randomUUID(), updated_at: new Date(NOW_MS).toISOString(), name: 'NOC', ...settings });
export const WEBHOOK = channel({ kind: 'webhook', url_host: 'example.com', signed: false });
export const TELEGRAM = channel({ kind: 'telegram', chat_id: '1' });

type Sent = OutgoingNotification & { readonly nodeId: number; readonly channelId: string };

function aServer(nodeId: number, clock: ReturnType<typeof movingClock>, sent: Sent[], channels: Channel[]) {
  const { context, membership } = seenByMain([{}], { node_id: nodeId, cluster_id: CLUSTER_ID });
  Object.assign(context, { clock, log: recordingLog(), random: { uuid: randomUUID } });
  const events: ClusterEvent[] = [];
  const listEvents = ({ type }: { type: string }) =>
    Promise.resolve({ events: events.filter((event) => event.type === type) });
  Object.assign(context, { rows: { listEvents } });
  Object.assign(context.own, { address: '127.0.0.1', apiUrl: 'http://127.0.0.1' });
  const file = {
    found: [] as readonly Ledger[],
    save: (ledgers: readonly Ledger[]) => Promise.resolve(void (file.found = ledgers)),
  };
  const outside = { result: UP, answers: true, greylists: false };
  const ports: NotificationPorts = {
    file,
    timeZone: () => 'UTC',
    loadRenderer: () => Promise.resolve(({ sentence }) => sentence),
    notifier: {
      settings: () => ({ channels, heartbeat: null }),
      pingHeartbeat: () => Promise.resolve(null),
      send(channelId, notification) {
        if (outside.greylists) {
          if (notification.reached === undefined) sent.push({ ...notification, nodeId, channelId });
          return Promise.resolve({ ...DEFERRED, reached: notification.reached === undefined ? ['day@isp.test'] : [] });
        }
        if (outside.result === UP) sent.push({ ...notification, nodeId, channelId });
        return Promise.resolve(outside.result);
      },
    },
  };
  let running = startLoops(context, []);
  return {
    context,
    membership,
    events,
    file,
    outside,
    see: (...conditions: Condition[]) => Object.assign(context.memory, { conditions }),
    start() {
      Object.assign(context.memory, createNotificationsMemory());
      Object.assign(context, {
        own: { ...context.own, startId: randomUUID(), startedMs: clock.bootSeconds() * 1_000 },
      });
      outside.answers = true;
      running = startLoops(context, ['notifications', 'promotion messages', 'heartbeat URL'], { notifications: ports });
    },
    stop() {
      outside.answers = false;
      return running.stop();
    },
  };
}

export async function notifyingPair(channels: Channel[]) {
  const clock = movingClock({ bootId: 'boot', bootMs: BOOT_MS, wallMs: NOW_MS });
  const sent: Sent[] = [];
  const [one, two] = [aServer(1, clock, sent, channels), aServer(2, clock, sent, channels)];
  for (const server of [one, two]) {
    const { context, outside } = server === one ? two : one;
    const call = (name: string) => {
      if (!outside.answers) return Promise.reject(new Fault('STARTING', 'No answer.'));
      const body = name === 'notificationReport' ? ownNotificationReport(context) : context.memory.outbox.ledger;
      return Promise.resolve({ body });
    };
    Object.assign(server.context, { peers: { call } });
    server.start();
  }
  const notificationsIn = (ms: number) => clock.runFor(ms).then(() => sent.splice(0));
  const sentIn = async (ms: number) =>
    (await notificationsIn(ms)).map(({ nodeId, title }) => `${String(nodeId)} ${title}`);
  const bothSee = (...conditions: Condition[]) => [one, two].map((server) => server.see(...conditions));
  await sentIn(MINUTE);
  return { one, two, clock, notificationsIn, sentIn, bothSee };
}
