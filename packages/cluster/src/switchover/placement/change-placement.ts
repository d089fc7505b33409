/** An admin changes which server should be main, and when (docs/failover.md#planning-the-main-role). */
import type { Placement, PlacementPatch } from '@proxpanel/contracts/cluster/placement';
import { Fault } from '@proxpanel/contracts/fault';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';
import { clockIn } from './window.ts';
import { probePeers } from '../../peers/probe-peers.ts';
import type { Membership } from '../../ports/node-file.ts';
import { configuredRole, otherPeers, requireMembership } from '../../state/membership.ts';
import { recordEvent } from '../../state/record-event.ts';
import type { SwitchoverContext } from '../context.ts';
import { savePlacement } from './save-placement.ts';

const PROBE_LIMIT_MS = 4_000;

/** @throws Fault INVALID_REQUEST, NODE_UNKNOWN, NOT_MAIN, BUSY; BLOCKED if an older panel would ignore the change. */
export async function changePlacement(context: SwitchoverContext, patch: PlacementPatch, actor: string): Promise<void> {
  // Another member may have a newer revision.
  await probePeers(context, context.clock.timeout(PROBE_LIMIT_MS));
  return context.lock.run(say('a change of settings'), async () => {
    const membership = requireMembership(context.nodeFile.get());
    if (configuredRole(membership) !== 'main') throw new Fault('NOT_MAIN', 'This is done on the main server.');
    const changes = changesInWords(membership, patch);
    requireValidTimes(patch, context.clock.nowMs());
    requireValidMembers(context, membership, patch);
    await savePlacement(context, (now) => withPatch(now, patch, actor));
    context.memory.placement.waiting = null;
    const message = say('{actor} changed {changes}.', { actor, changes });
    await recordEvent(context, { type: 'settings_changed', actor, message, details: patch });
  });
}

function requireValidTimes({ window, scheduled }: PlacementPatch, nowMs: number): void {
  if (scheduled != null && Date.parse(scheduled.at) <= nowMs) {
    throw new Fault('INVALID_REQUEST', say('This time has passed.'), { field: 'scheduled' });
  }
  if (window == null) return;
  if (window.from === window.to) {
    throw new Fault('INVALID_REQUEST', say('The window must not end when it begins.'), { field: 'window' });
  }
  if (clockIn(window.time_zone) === null) {
    const why = say('"{zone}" is no time zone. Write it like Asia/Baghdad.', { zone: window.time_zone });
    throw new Fault('INVALID_REQUEST', why, { field: 'window' });
  }
}

function requireValidMembers(context: SwitchoverContext, membership: Membership, patch: PlacementPatch): void {
  if (patch.scheduled?.node_id === membership.node_id) {
    throw new Fault('INVALID_REQUEST', say('This server is main already.'), { field: 'scheduled' });
  }
  if (patch.auto_promote?.allowed !== false) return;
  const reply = context.memory.probes.get(patch.auto_promote.node_id)?.reply;
  if (reply != null && reply.placement === undefined) {
    const name = nameOf(membership, reply.node_id);
    throw new Fault('BLOCKED', say('Update "{name}" first: its version would ignore this.', { name }));
  }
}

function withPatch(placement: Placement, patch: PlacementPatch, actor: string): Placement {
  const { preferred_node_id: preferred, window = placement.window, scheduled, auto_promote: promote } = patch;
  const next = { ...placement, window, healthy_for_ms: patch.healthy_for_ms ?? placement.healthy_for_ms };
  if (preferred !== undefined) {
    Object.assign(next, { preferred_node_id: preferred, return_node_id: preferred, attempt: null, failure: null });
  }
  if (scheduled !== undefined) {
    next.scheduled = scheduled && { node_id: scheduled.node_id, at: new Date(scheduled.at).toISOString(), actor };
  }
  if (patch.failure === null) next.failure = null;
  if (promote !== undefined) {
    const others = placement.manual_only_node_ids.filter((id) => id !== promote.node_id);
    next.manual_only_node_ids = promote.allowed ? others : [...others, promote.node_id];
  }
  if (next.manual_only_node_ids.some((id) => id === next.preferred_node_id)) {
    throw new Fault('INVALID_REQUEST', say('The preferred main needs automatic promotion.'));
  }
  return next;
}

function nameOf(membership: Membership, nodeId: number): string {
  const member = [membership, ...otherPeers(membership)].find(({ node_id: id }) => id === nodeId);
  if (member === undefined) throw new Fault('NODE_UNKNOWN', `This cluster has no node ${String(nodeId)}.`);
  return member.display_name;
}

function changesInWords(membership: Membership, patch: PlacementPatch): Sentence[] {
  const { preferred_node_id: preferred, window, healthy_for_ms: healthyMs, scheduled, auto_promote: promote } = patch;
  const named = (nodeId: number): { name: string } => ({ name: nameOf(membership, nodeId) });
  return [
    preferred === null && say('the preferred main to none'),
    preferred != null && say('the preferred main to "{name}"', named(preferred)),
    window === null && say('the window to any time'),
    window != null && say('the window to {from}–{to} ({time_zone})', window),
    healthyMs !== undefined && say('the healthy time of the preferred main to {value_ms}', { value_ms: healthyMs }),
    scheduled === null && say('the scheduled switchover to none'),
    scheduled != null &&
      say('the scheduled switchover to "{name}" at {at}', {
        ...named(scheduled.node_id),
        at: new Date(scheduled.at).toISOString(),
      }),
    promote !== undefined &&
      say(
        promote.allowed ? 'automatic promotion of "{name}" to on' : 'automatic promotion of "{name}" to off',
        named(promote.node_id),
      ),
    patch.failure === null && say('the report of a failed switchover to dismissed'),
  ].filter((change) => change !== false);
}
