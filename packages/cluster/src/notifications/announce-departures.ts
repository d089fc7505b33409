/** Main tells when a member has left or was removed, because the cluster may have no spare any more. */
import type { Notification } from '@proxpanel/contracts/cluster/notification-ledger';
import type { Channel } from '@proxpanel/contracts/cluster/notifications';
import { say } from '@proxpanel/contracts/messages/say';
import { isOpen } from '@proxpanel/failover/notifications/incident';
import { otherPeers } from '../state/membership.ts';
import type { NotificationsContext } from './context.ts';
import { changeLedger, enqueue } from './ledger.ts';

export function announceDepartures(context: NotificationsContext, channels: readonly Channel[]): void {
  const { membership } = context.nodeFile.get();
  if (membership === null || channels.length === 0) return;
  const { members: before = [], incident } = context.memory.outbox.ledger;
  const peers = membership.is_active ? otherPeers(membership) : [];
  const isKnown = (nodeId: number): boolean => before.some(({ node_id: id }) => id === nodeId);
  // A join that fails is no departure.
  const members = peers.filter(({ node_id: id, status }) => status !== 'joining' || isKnown(id));
  changeLedger(context, { members: members.map(({ node_id: id, display_name: name }) => ({ node_id: id, name })) });
  if (membership.main_node_id !== membership.node_id) return;
  const main = membership.display_name;
  for (const { node_id: nodeId, name } of before.filter(
    ({ node_id: id }) => !peers.some((peer) => peer.node_id === id),
  )) {
    enqueue(context, channels, {
      id: context.random.uuid(),
      type: 'member.left',
      at_ms: context.clock.nowMs(),
      ...sayDeparture(
        name,
        main,
        peers.map((peer) => peer.display_name),
      ),
      data: { node_id: nodeId, incident_id: isOpen(incident) ? incident.id : null },
    });
  }
}

function sayDeparture(name: string, main: string, others: string[]): Pick<Notification, 'title' | 'text' | 'brief'> {
  const title = say('{name} is no longer in the cluster.', { name });
  if (others.length > 0) return { title, text: say('{main} goes on with {others}.', { main, others }) };
  const effect = say('{main} has no spare now: nobody can take over.', { main });
  return { title, text: effect, brief: { effect, action: say('Add a secondary.'), text: title } };
}
