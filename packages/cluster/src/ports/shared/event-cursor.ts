/** Where a page of events ends: time and id of its last event (docs/api.md#events). Journal and database use the same order. */
import type { ClusterEvent } from '@proxpanel/contracts/cluster/events';
import { timestampSchema, uuidSchema } from '@proxpanel/contracts/primitives';
import { Fault } from '@proxpanel/contracts/fault';

export type EventPlace = Pick<ClusterEvent, 'at' | 'id'>;

export function cursorOf({ at, id }: EventPlace): string {
  return `${at}_${id}`;
}

/** @throws Fault INVALID_REQUEST for a cursor that this API did not return. */
export function placeOfCursor(cursor: string): EventPlace {
  const [at, id, ...rest] = cursor.split('_');
  if (rest.length > 0 || !timestampSchema.safeParse(at).success || !uuidSchema.safeParse(id).success) {
    throw new Fault('INVALID_REQUEST', 'The cursor in "before" is none that this server gave.', { field: 'before' });
  }
  return { at: String(at), id: String(id) };
}

/** Compares two events for a list with the newest first. Events of the same millisecond are ordered by their ids. */
export function newestFirst(left: EventPlace, right: EventPlace): number {
  const laterMs = Date.parse(right.at) - Date.parse(left.at);
  if (laterMs !== 0) return laterMs;
  return left.id === right.id ? 0 : left.id < right.id ? 1 : -1;
}
