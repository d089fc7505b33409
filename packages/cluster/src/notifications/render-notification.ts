/** Renders a notification for one attempt, with its link (docs/notifications.md#wording). */
import type { Notification } from '@proxpanel/contracts/cluster/notification-ledger';
import type { Channel } from '@proxpanel/contracts/cluster/notifications';
import { inTurn, say } from '@proxpanel/contracts/messages/say';
import { sayAlert, severityInTitle } from '@proxpanel/failover/notifications/alerts';
import type { OutgoingNotification } from '../ports/notifier-ports.ts';
import { otherPeers, ownEndpoints } from '../state/membership.ts';
import type { NotificationPorts, NotificationsContext } from './context.ts';
import { audienceOf, identityOf } from './ledger.ts';
import { isRouterCode } from './router-alerts.ts';
import { wordsForPeople } from './words-for-people.ts';

const SETTINGS_PAGE = '/settings/cluster/configure';
/** The conditions whose remedy is not on the Overview. */
const PAGE_BY_CODE: ReadonlyMap<unknown, string> = new Map([
  ['channel_failing', SETTINGS_PAGE],
  ['heartbeat_url_failing', SETTINGS_PAGE],
  ['heartbeat_url_unused', SETTINGS_PAGE],
  ['placement_failed', SETTINGS_PAGE],
  ['versions_differ', '/settings/license'],
]);
/** Nobody can sign in on a server with one of these. */
const NO_SIGN_IN_CODES: ReadonlySet<string> = new Set(['database_down', 'copy_down', 'commits_hang']);

export async function renderNotification(
  context: NotificationsContext,
  ports: NotificationPorts,
  channel: Channel,
  notification: Notification,
): Promise<OutgoingNotification> {
  const { id, type, data, brief } = notification;
  const at = new Date(notification.at_ms).toISOString();
  const page = isRouterCode(data['code']) ? '/routers' : '/settings/cluster';
  const ownUrl = ownEndpoints(context).api_url;
  if (audienceOf(channel) === 'programs') {
    const render = await ports.loadRenderer(channel.language);
    const text = render(inTurn(notification.text, say('Time: {at}', { at })));
    return { id, type, at, data, title: render(notification.title), text, link: new URL(page, ownUrl).href };
  }
  const [nowMs, zone] = [context.clock.nowMs(), ports.timeZone()];
  const render = await ports.loadRenderer(channel.language, { readerClock: { nowMs, timeZone: zone } });
  const servers = heardServers(context);
  const reporter = servers.find(({ nodeId }) => nodeId === (brief?.node_id ?? identityOf(context).nodeId));
  const { title, text } = wordsForPeople(notification, { nowMs, isReporterHeard: reporter !== undefined });
  const url = [reporter, ...servers].find((server) => server?.allowsSignIn === true)?.url ?? ownUrl;
  // Mail rules match the first word. A title without a brief has kept it.
  const severity = brief === undefined ? undefined : severityInTitle(notification.title);
  return {
    ...{ id, type, at, data },
    title: render(title),
    ...(severity === undefined ? {} : { subject: render(sayAlert({ title, severity })) }),
    text: render(inTurn(text, say('Time: {at} ({zone})', { at, zone }))),
    link: new URL(PAGE_BY_CODE.get(data['code']) ?? page, url).href,
  };
}

interface HeardServer {
  readonly nodeId: number;
  readonly url: string;
  readonly allowsSignIn: boolean;
}

/** Returns this server, and then the members that answered just before this attempt. */
function heardServers(context: NotificationsContext): HeardServer[] {
  const { notificationReports: reports, ownConditions } = context.memory;
  const { membership } = context.nodeFile.get();
  const peers =
    membership?.is_active === true ? otherPeers(membership).filter(({ node_id: id }) => reports.has(id)) : [];
  const due = [ownConditions.view, ...reports.values()].flatMap((view) => view.due);
  return [{ node_id: identityOf(context).nodeId, ...ownEndpoints(context) }, ...peers].map(
    ({ node_id: nodeId, api_url: url }) => ({
      nodeId,
      url,
      allowsSignIn: !due.some(({ code, node_id: id }) => id === nodeId && NO_SIGN_IN_CODES.has(code)),
    }),
  );
}
