/** The secondaries that could take over from this main if it were cut off now (docs/safety.md#cut-off). */
import { isDeepStrictEqual } from 'node:util';
import { pausesEndMs } from '@proxpanel/failover/blockers/off-or-paused';
import { pausesOf } from '../observing/off-or-paused.ts';
import type { WallMs } from '../ports/clocks.ts';
import type { Membership, Successor } from '../ports/node-file.ts';
import { changeMembership } from '../state/change-membership.ts';
import { otherPeers } from '../state/membership.ts';
import { contactWith } from '../state/peer-contact.ts';
import { withSuccessors } from '../state/saved-facts.ts';
import type { CopyWaitContext } from './context.ts';

/** A secondary that was down for longer does not take over by itself (docs/safety.md#fresh). */
const STREAMED_WITHIN_MS = 15 * 60_000;

export function findSuccessors(context: CopyWaitContext, membership: Membership): Successor[] {
  const { cutOff } = context.memory;
  return otherPeers(membership).flatMap(({ node_id: nodeId }) => {
    const saved = savedSuccessors(membership).find(({ node_id: id }) => id === nodeId);
    const streamedMs = cutOff.streamedMs.get(nodeId) ?? (saved === undefined ? null : context.own.startedMs);
    if (streamedMs === null || lastConnectedMs(context, membership) - streamedMs > STREAMED_WITHIN_MS) return [];
    const reply = context.memory.probes.get(nodeId)?.reply;
    if (reply?.is_staying_up === false) return [];
    // A pause that an admin sets on main during a cut does not reach the secondary. So both must know of it.
    const ownMs = pausedHereUntilMs(context, membership, nodeId);
    const toldMs = pausedThereUntilMs(context, nodeId) ?? (saved === undefined ? ownMs : pausedUntilMs(saved));
    const untilMs = Math.min(ownMs, toldMs);
    if (untilMs === Infinity) return [];
    return [{ node_id: nodeId, paused_until: untilMs === -Infinity ? null : new Date(untilMs).toISOString() }];
  });
}

export function pausedUntilMs({ paused_until: until }: Successor): WallMs {
  return until === null ? -Infinity : Date.parse(until);
}

function savedSuccessors({ successors, term }: Membership): readonly Successor[] {
  return successors?.term === term ? successors.members : [];
}

/** Returns when the cut began, at the earliest. Without a cut, that is some seconds ago. */
function lastConnectedMs(context: CopyWaitContext, membership: Membership): number {
  const { cutOff, isolation } = context.memory;
  const heard = otherPeers(membership).map(({ node_id: id }) => contactWith(context, id).heardMs ?? -Infinity);
  const connectedMs = Math.max(isolation.reachability.answeredMs ?? -Infinity, ...heard);
  return Math.min(connectedMs, cutOff.stop?.sinceMs ?? Infinity);
}

/** Infinity: the member does not take over by itself at all. */
function pausedHereUntilMs({ clock }: CopyWaitContext, membership: Membership, nodeId: number): WallMs {
  const isOff = !membership.settings.auto_failover || membership.placement?.manual_only_node_ids.includes(nodeId);
  return isOff === true ? Infinity : pausesEndMs(pausesOf(membership), clock.nowMs());
}

/** The same, by the member's last reply. null: it has given none as a secondary since this panel's start. */
function pausedThereUntilMs({ clock, memory }: CopyWaitContext, nodeId: number): WallMs | null {
  const reply = memory.probes.get(nodeId)?.reply;
  if (reply?.blocks === undefined) return null;
  const isOff = reply.blocks.automatic.some(({ code }) => code === 'switched_off' || code === 'manual_only');
  return isOff ? Infinity : pausesEndMs(pausesOf(reply), clock.nowMs());
}

/**
 * Keeps them in node.json, because main's panel may restart during a cut.
 *
 * @throws Fault HOST_FAULT when node.json cannot be written.
 */
export async function saveSuccessors(context: CopyWaitContext, membership: Membership): Promise<void> {
  const members = findSuccessors(context, membership);
  if (isDeepStrictEqual(members, savedSuccessors(membership))) return;
  await changeMembership(context, (now) => withSuccessors(now, { term: membership.term, members }));
}
