/** An older panel refuses a node.json or a heartbeat with an unknown type of event. So newer types travel as a known one. */
import type { ClusterEvent } from '@proxpanel/contracts/cluster/events';
import type { EventType } from '@proxpanel/contracts/roles';

export const RENAMED_IN_JOURNAL: readonly EventType[] = [
  'hook_ran',
  'damage_found',
  'damage_dismissed',
  'clone_requested',
];

export function toJournalEvent(event: ClusterEvent): ClusterEvent {
  if (!RENAMED_IN_JOURNAL.includes(event.type)) return event;
  return { ...event, type: 'settings_changed', details: { ...event.details, true_type: event.type } };
}

export function fromJournalEvent(event: ClusterEvent): ClusterEvent {
  const { true_type: trueType, ...details } = event.details;
  const type = RENAMED_IN_JOURNAL.find((each) => each === trueType);
  return type === undefined ? event : { ...event, type, details };
}
