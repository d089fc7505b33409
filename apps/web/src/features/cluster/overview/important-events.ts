import type { ClusterEvent } from '@proxpanel/contracts/cluster/events';
import type { EventType } from '@proxpanel/contracts/roles';

/** Events that are not important enough for a short list. Most of them are only steps of a change that has its own event. */
const steps: ReadonlySet<EventType> = new Set<EventType>([
  'promote_requested',
  'switchover_started',
  'failover_started',
  'failover_acknowledged',
  'checklist_changed',
  'node_online',
  'main_no_longer_alone',
]);

/** Returns the events that matter to somebody who looks for a minute. */
export function importantOf(events: readonly ClusterEvent[]): ClusterEvent[] {
  return events.filter(({ type }) => !steps.has(type));
}
