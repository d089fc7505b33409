/** An older panel refuses a node.json or a heartbeat with an unknown type of event. So a hook's result travels as a known one. */
import type { ClusterEvent } from '@proxpanel/contracts/cluster/events';

export function toJournalEvent(event: ClusterEvent): ClusterEvent {
  if (event.type !== 'hook_ran') return event;
  return { ...event, type: 'settings_changed', details: { ...event.details, true_type: event.type } };
}

export function fromJournalEvent(event: ClusterEvent): ClusterEvent {
  const { true_type: type, ...details } = event.details;
  return type === 'hook_ran' ? { ...event, type, details } : event;
}
