/** What node.json says of a server that was shut down or lost (docs/safety.md#shutdown, docs/safety.md#survivor). Pure functions. */
import type { FormerMain, Membership } from '../ports/node-file.ts';
import { configuredRole, otherPeers, standingOf } from './membership.ts';

export function withCatchUpDue(membership: Membership): Membership {
  return { ...membership, must_catch_up: membership.must_catch_up ?? 'as_secondary' };
}

export function withCaughtUp({ must_catch_up: _due, ...membership }: Membership): Membership {
  return membership;
}

/**
 * Records the main that this secondary replaces, in the write that makes it main.
 *
 * @param departingStartId from the grant of a main that shuts down.
 */
export function withFormerMain(membership: Membership, departingStartId: string | undefined): Membership {
  const { main_node_id: nodeId, attached, handover } = membership;
  if (nodeId === membership.node_id) return membership;
  const cleared = withoutFormerMain(membership);
  // A server that this one has never followed may be a secondary in its own eyes, and take over when it boots.
  if (otherPeers(membership).length !== 1 || attached?.main_node_id !== nodeId) return cleared;
  if (standingOf(membership) !== 'following') return cleared;
  if (handover?.state !== 'granted') return { ...cleared, former_main: { node_id: nodeId, is_off: false } };
  if (departingStartId === undefined) return cleared;
  return { ...cleared, former_main: { node_id: nodeId, is_off: true, start_id: departingStartId } };
}

/** Changes nothing if the former main was heard meanwhile. */
export function withFormerMainOff(membership: Membership): Membership {
  const former = formerMainOf(membership);
  return former === null || former.is_off ? membership : { ...membership, former_main: { ...former, is_off: true } };
}

export function withoutFormerMain(membership: Membership): Membership {
  const { former_main: former, ...rest } = membership;
  return former === undefined ? membership : rest;
}

/** Returns the record only while this server is main, and the former main is the only other member. */
export function formerMainOf(membership: Membership | null): FormerMain | null {
  if (membership?.former_main === undefined || configuredRole(membership) !== 'main') return null;
  const [other, ...more] = otherPeers(membership);
  return other?.node_id === membership.former_main.node_id && more.length === 0 ? membership.former_main : null;
}
