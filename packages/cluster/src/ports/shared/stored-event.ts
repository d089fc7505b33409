/**
 * An older member gets every event by replication, and its status has the newest ones. Its commands, such as `status` and
 * `promote`, refuse a status with an unknown type of event. So the database has newer types under a known one of the same group.
 */
import type { ClusterEvent } from '@proxpanel/contracts/cluster/events';
import type { EventType } from '@proxpanel/contracts/roles';

/** Key: the true type, which the row has in `details.stored_for`. */
const STORED_TYPES: ReadonlyMap<EventType, EventType> = new Map([
  ['main_went_on_alone', 'durability_degraded'],
  ['main_no_longer_alone', 'durability_restored'],
  ['sales_stopped', 'durability_degraded'],
  ['sales_resumed', 'durability_restored'],
  // Not `nightly_backup`: an older panel would take it for main's.
  ['secondary_backup', 'settings_changed'],
]);

export function toStoredEvent(event: ClusterEvent): ClusterEvent {
  const type = STORED_TYPES.get(event.type);
  return type === undefined ? event : { ...event, type, details: { ...event.details, stored_for: event.type } };
}

export function fromStoredEvent(event: ClusterEvent): ClusterEvent {
  const { stored_for: trueType, ...details } = event.details;
  const type = STORED_TYPES.keys().find((each) => each === trueType);
  return type === undefined ? event : { ...event, type, details };
}
