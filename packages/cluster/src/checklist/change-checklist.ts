/**
 * Reads a checklist after a failover, and changes it: an admin marks lines as done, leaves them out, or opens them again.
 */
import {
  titleOfLine,
  type Checklist,
  type ChecklistLine,
  type SettleLinesBody,
} from '@proxpanel/contracts/cluster/checklist';
import type { ClusterEvent } from '@proxpanel/contracts/cluster/events';
import { Fault } from '@proxpanel/contracts/fault';
import { say, inTurn, type Sentence } from '@proxpanel/contracts/messages/say';
import { uuidSchema } from '@proxpanel/contracts/primitives';
import { makeEvent } from '../state/record-event.ts';
import type { ChecklistContext } from './context.ts';
import { requireMembership } from '../state/membership.ts';
import { isObsolete } from './is-obsolete.ts';
import { withSettled } from './lines.ts';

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

/**
 * The sentence of an event names at most this many lines, and only counts the others. A provider may have hundreds of
 * routers.
 */
const NAMED_LINES = 3;

/**
 * Gives lines of the checklist the state that the admin has chosen. A line that already has this state does not change: it
 * keeps the name of the person who set the state first.
 *
 * @throws Fault NOT_FOUND if this failover has no checklist; INVALID_REQUEST if the checklist has no such line; BLOCKED if
 * the admin marks a line as done that only the panel itself may mark as done.
 */
export async function settleLines(
  context: ChecklistContext,
  promotionId: string,
  body: SettleLinesBody,
  actor: string,
): Promise<Checklist> {
  const { node_id: nodeId } = requireMembership(context.nodeFile.get());
  refuse(await readChecklist(context, promotionId), body);
  const now = { at: new Date(context.clock.nowMs()).toISOString(), nodeId };
  const reason = body.reason === undefined || body.reason === '' ? null : body.reason;
  const settling = { keys: body.keys, state: body.state, by: actor, reason };
  return changeChecklist(
    context,
    promotionId,
    (current) => withSettled(current, settling, now),
    (before) => {
      const changed = before.lines.filter(({ key, state }) => body.keys.includes(key) && state !== body.state);
      if (changed.length === 0) return [];
      const message = inTurn(sayOf(body.state, actor, namesOf(changed)), reason);
      const details = { promotion_id: promotionId, keys: changed.map(({ key }) => key), state: body.state, reason };
      return [makeEvent(context, { type: 'checklist_changed', actor, nodeId, message, details })];
    },
  );
}

function sayOf(state: SettleLinesBody['state'], actor: string, lines: readonly Sentence[]): Sentence {
  const values = { actor, lines };
  switch (state) {
    case 'done':
      return say('{actor} ticked off {lines} after the failover.', values);
    case 'waived':
      return say('{actor} skipped {lines} after the failover.', values);
    case 'open':
      return say('{actor} opened {lines} again after the failover.', values);
  }
}

function namesOf(lines: readonly ChecklistLine[]): Sentence[] {
  const named = lines.slice(0, NAMED_LINES).map((line) => say('“{title}”', { title: sayTitle(line) }));
  const count = lines.length - named.length;
  return count === 0 ? named : [...named, say('{count} more', { count })];
}

/** The page has a translation of each title, with a placeholder for the name in it. */
function sayTitle(line: ChecklistLine): Sentence {
  const { kind, name } = line;
  const text = titleOfLine({ kind, name: name === null ? null : '{name}' });
  return { sentence: titleOfLine(line), said: [{ text, values: name === null ? {} : { name } }] };
}

function refuse({ lines }: Checklist, { keys, state }: SettleLinesBody): void {
  for (const key of keys) {
    const line = lines.find((candidate) => candidate.key === key);
    if (line === undefined) throw new Fault('INVALID_REQUEST', `The list has no line "${key}".`, { field: 'keys' });
    if (state !== 'done' || line.by_hand || line.state === 'done') continue;
    const sentence = `The panel itself ticks off “${titleOfLine(line)}” when this is done. You can skip it with a reason.`;
    throw new Fault('BLOCKED', sentence, { reasons: [{ code: 'ticks_itself', sentence }] });
  }
}
