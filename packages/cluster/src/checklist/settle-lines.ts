/** An admin marks lines of a checklist as done, leaves them out, or opens them again. */
import { titleOfLine, type Checklist, type SettleLinesBody } from '@proxpanel/contracts/cluster/checklist';
import { Fault } from '@proxpanel/contracts/fault';
import { say, inTurn, type Sentence } from '@proxpanel/contracts/messages/say';
import { requireMembership } from '../state/membership.ts';
import { makeEvent } from '../state/record-event.ts';
import { changeChecklist, readChecklist } from './change-checklist.ts';
import type { ChecklistContext } from './context.ts';
import { sayLines, withSettled } from './lines.ts';
import { hasUncountedRows } from './prove-loss.ts';
import { lookAfterFailover } from './update-checklist.ts';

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
  const membership = requireMembership(context.nodeFile.get());
  const { node_id: nodeId } = membership;
  let list = await readChecklist(context, promotionId);
  // The headline already names these rows. So their task must exist, and the list must not close without it.
  if (list.is_obsolete !== true && hasUncountedRows(context, list)) {
    list = await lookAfterFailover(context, membership, list);
  }
  refuse(list, body);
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
      const message = inTurn(sayOf(body.state, actor, sayLines(changed)), reason);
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

function refuse({ lines }: Checklist, { keys, state }: SettleLinesBody): void {
  for (const key of keys) {
    const line = lines.find((candidate) => candidate.key === key);
    if (line === undefined) throw new Fault('INVALID_REQUEST', `The list has no line "${key}".`, { field: 'keys' });
    if (state !== 'done' || line.by_hand || line.state === 'done') continue;
    const sentence = `The panel itself ticks off “${titleOfLine(line)}” when this is done. You can skip it with a reason.`;
    throw new Fault('BLOCKED', sentence, { reasons: [{ code: 'ticks_itself', sentence }] });
  }
}
