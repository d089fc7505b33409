/** Reads and stores a checklist after a failover. */
import type { Checklist } from '@proxpanel/contracts/cluster/checklist';
import type { ClusterEvent } from '@proxpanel/contracts/cluster/events';
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import { uuidSchema } from '@proxpanel/contracts/primitives';
import { makeEvent } from '../state/record-event.ts';
import type { ChecklistContext } from './context.ts';
import { isObsolete } from './is-obsolete.ts';

/**
 * Returns the checklist of a failover from this server's own database.
 *
 * @throws Fault NOT_FOUND if this failover has no checklist; DATABASE_DOWN.
 */
export async function readChecklist(context: ChecklistContext, promotionId: string): Promise<Checklist> {
  const list = uuidSchema.safeParse(promotionId).success ? await context.rows.findChecklist(promotionId) : null;
  if (list === null) throw noSuchList();
  return { ...list, is_obsolete: await isObsolete(context, list) };
}

/**
 * Changes a checklist and writes its events, both in one transaction. So two admins, or an admin and the panel, never
 * overwrite each other's lines.
 *
 * Other events may wait in node.json until a secondary can send them to main. The events of a checklist are never sent in
 * this way: a main of an older version does not know their type, and would refuse them.
 *
 * @param eventsOf returns the events for this change. If the change closes the list, this function adds an event for that.
 * @throws Fault NOT_FOUND if this failover has no checklist; READ_ONLY, DATABASE_DOWN or BUSY from the database.
 */
export async function changeChecklist(
  context: ChecklistContext,
  promotionId: string,
  change: (current: Checklist) => Checklist,
  eventsOf: (before: Checklist) => readonly ClusterEvent[] = () => [],
): Promise<Checklist> {
  const changed = await context.rows.transaction(async (rows) => {
    const before = await rows.findChecklist(promotionId);
    if (before === null) throw noSuchList();
    const after = change(before);
    await rows.saveChecklist(after);
    const ended = before.closed_at === null && after.closed_at !== null ? [eventOfEnd(context, after)] : [];
    await rows.appendEvents([...eventsOf(before), ...ended]);
    return after;
  });
  if (context.memory.newestChecklist?.promotion_id === promotionId) context.memory.newestChecklist = changed;
  return changed;
}

function eventOfEnd(context: ChecklistContext, { promotion_id: id, takeover }: Checklist): ClusterEvent {
  return makeEvent(context, {
    type: 'checklist_changed',
    actor: 'system',
    nodeId: takeover.to_node_id,
    message: say('Nothing is left to do after the failover to "{to_name}".', { to_name: takeover.to_name }),
    details: { promotion_id: id },
  });
}

function noSuchList(): Fault {
  return new Fault('NOT_FOUND', 'There is no checklist of such a failover.');
}
