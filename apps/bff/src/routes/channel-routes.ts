/** Routes for notification channels and the heartbeat URL (docs/notifications.md). */
import type { Ports } from '@proxpanel/cluster/ports/ports';
import type { NotifierPort } from '@proxpanel/cluster/ports/notifier-ports';
import type { Notification } from '@proxpanel/contracts/cluster/notification-ledger';
import type { Channel, ChannelBody, NotificationSettings } from '@proxpanel/contracts/cluster/notifications';
import { Fault } from '@proxpanel/contracts/fault';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';
import type { Register } from '../http/endpoints/call.ts';

export interface ChannelDeps extends Pick<Ports, 'clock' | 'random'> {
  readonly notifier: NotifierPort;
  readonly channels: {
    refresh(): Promise<void>;
    /** Returns the error of the last refresh; undefined if it has succeeded. */
    readonly failure: () => unknown;
    /** From the database if it answers soon, otherwise from this server's copy. */
    read(): Promise<NotificationSettings>;
    save(id: string | null, body: ChannelBody, actor: string): Promise<Channel>;
    remove(id: string, actor: string): Promise<void>;
    setHeartbeat(url: string | null, actor: string): Promise<void>;
  };
  readonly loadRenderer: (language: Channel['language']) => Promise<(sentence: Sentence) => string>;
  readonly timeZone: () => string;
  readonly ownUrl: string;
}

export function registerChannelRoutes(
  register: Register,
  { channels, notifier, loadRenderer, ownUrl, clock, random }: ChannelDeps,
  logTestNotification: (channel: Channel, notification: Notification) => void,
): void {
  register('readNotifications', () => channels.read());
  register('createChannel', ({ body, user }) => channels.save(null, body, user.username));
  register('changeChannel', ({ params, body, user }) => channels.save(params.id, body, user.username));
  const find = async (id: string): Promise<Channel> => {
    const channel = (await channels.read()).channels.find((candidate) => candidate.id === id);
    if (channel === undefined) throw new Fault('NOT_FOUND', 'There is no such channel.');
    return channel;
  };
  register('removeChannel', async ({ params, user }) => {
    await channels.remove((await find(params.id)).id, user.username);
    return { ok: true };
  });
  register('setHeartbeatUrl', async ({ body, user, signal }) => {
    await channels.setHeartbeat(body.url, user.username);
    return { ok: true, last_call: (await notifier.pingHeartbeat(signal)) ?? undefined };
  });
  register('testChannel', async ({ params, signal }) => {
    const channel = await find(params.id);
    const render = await loadRenderer(channel.language);
    const title = say('Test message from ProxPanel');
    const text = say('The channel "{name}" works.', channel);
    const atMs = clock.nowMs();
    const notification = { id: random.uuid(), type: 'test', data: {} };
    const link = `${ownUrl}/settings/cluster/configure#notifications`;
    const outgoing = {
      ...notification,
      at: new Date(atMs).toISOString(),
      title: render(title),
      text: render(text),
      link,
    };
    const result = await notifier.send(channel.id, outgoing, signal);
    if (result.outcome !== 'delivered') return { delivered: false, cause: result.cause };
    logTestNotification(channel, { ...notification, at_ms: atMs, title, text });
    return { delivered: true, cause: null };
  });
}
