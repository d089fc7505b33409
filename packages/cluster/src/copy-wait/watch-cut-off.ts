/** Stops the sales of a main that is cut off, and resumes them (docs/safety.md#cut-off). */
import { logIfDefect } from '@proxpanel/contracts/defect';
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import { nextStop } from '@proxpanel/failover/decision/cut-off';
import type { Membership } from '../ports/node-file.ts';
import { otherPeers } from '../state/membership.ts';
import { bootMs, contactWith } from '../state/peer-contact.ts';
import { recordEvent, type EventInput } from '../state/record-event.ts';
import { createCutOffMemory, type CopyWaitContext } from './context.ts';
import { checkingMain, isCutOff, readCutOffFacts, streamsTo } from './cut-off-facts.ts';
import { findSuccessors } from './successors.ts';

export function watchCutOff(context: CopyWaitContext): void {
  const { memory, database } = context;
  const membership = checkingMain(context);
  if (membership === null) {
    if (isCutOff(context)) resume(context, 'system', say('Main sells again: it makes no isolation checks any more.'));
    Object.assign(memory.cutOff, createCutOffMemory());
    return;
  }
  noteMembers(context, membership);
  const before = memory.cutOff.stop;
  const mayBegin = memory.isolation.reachability.isolatedSinceMs !== null && database.view().state === 'writable';
  if (before === null && !mayBegin) return;
  const stop = nextStop(before, readCutOffFacts(context, membership), bootMs(context));
  if (stop === null) {
    if (before !== null) resume(context, 'system', say('Main sells again: it has found no other main.'));
    return;
  }
  memory.cutOff.stop = stop;
  if (before !== null) return;
  const message = say(
    'Main stopped selling: it reaches neither a member nor a witness, and a secondary may take over.',
  );
  record(context, { type: 'sales_stopped', actor: 'system', severity: 'critical', message });
}

function noteMembers(context: CopyWaitContext, membership: Membership): void {
  const { cutOff } = context.memory;
  for (const { node_id: nodeId } of otherPeers(membership)) {
    const streams = streamsTo(context, nodeId);
    if (streams) {
      cutOff.lastStreamMs = bootMs(context);
      cutOff.streamedMs.set(nodeId, cutOff.lastStreamMs);
    }
    const heardMs = contactWith(context, nodeId).heardMs ?? -Infinity;
    if (streams || heardMs > (cutOff.overriddenMs ?? Infinity)) cutOff.overriddenMs = null;
  }
}

/**
 * Lets a main that is cut off sell on an admin's word, until a member answers. It may be repeated.
 *
 * @throws Fault BLOCKED if this server has not stopped selling.
 */
export function sellAnyway(context: CopyWaitContext, actor: string): void {
  if (context.memory.cutOff.overriddenMs !== null && context.roles.view().writesAllowed) return;
  if (!isCutOff(context)) {
    const reason = { code: 'not_cut_off', ...say('This server has not stopped selling for a lost network.') };
    throw new Fault('BLOCKED', reason.sentence, { reasons: [reason] });
  }
  overrideStop(context, actor);
}

/** Also for an admin's other ways to say that this main must write alone. */
export function overrideStop(context: CopyWaitContext, actor: string): void {
  const { cutOff } = context.memory;
  cutOff.overriddenMs = bootMs(context);
  if (cutOff.stop === null) return;
  resume(
    context,
    actor,
    say('{actor} let main sell although it is cut off. A secondary may be selling too.', { actor }),
  );
}

function resume(context: CopyWaitContext, actor: string, message: EventInput['message']): void {
  const { cutOff } = context.memory;
  const nowMs = bootMs(context);
  const durationMs = nowMs - (cutOff.stop?.sinceMs ?? nowMs);
  const membership = checkingMain(context);
  // A member that is still silent may have taken over meanwhile, so the time of the stop does not make it harmless.
  for (const { node_id: nodeId } of membership === null ? [] : findSuccessors(context, membership)) {
    const streamedMs = cutOff.streamedMs.get(nodeId) ?? context.own.startedMs;
    cutOff.streamedMs.set(nodeId, Math.min(nowMs, streamedMs + durationMs));
  }
  cutOff.stop = null;
  const severity = cutOff.overriddenMs === null ? 'info' : 'warning';
  record(context, { type: 'sales_resumed', actor, severity, message, details: { duration_ms: durationMs } });
}

/** The next look must not wait for the disk. */
function record(context: CopyWaitContext, event: EventInput): void {
  const nodeId = context.nodeFile.get().membership?.node_id ?? null;
  recordEvent(context, { ...event, nodeId }).catch((error: unknown) =>
    logIfDefect(context.log, error, 'recording a stop of sales failed'),
  );
}
