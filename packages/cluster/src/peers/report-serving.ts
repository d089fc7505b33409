/** Main tells a secondary without WAL that it still serves, in case that one cannot call back (docs/safety.md#isolation). */
import type { Peer, ServingBody, ServingReply } from '@proxpanel/contracts/cluster/peer';
import { Fault } from '@proxpanel/contracts/fault';
import { isolationReport, sharesWal } from '../observing/isolation-facts.ts';
import { ownWalPosition } from '../observing/own-end.ts';
import { configuredRole, requireMembership, targetOf } from '../state/membership.ts';
import { bootMs } from '../state/peer-contact.ts';
import type { PeersContext } from './context.ts';
import { PROBE_TIMEOUT_MS } from './probe-peers.ts';

export async function reportServing(context: PeersContext, peer: Peer, signal: AbortSignal): Promise<void> {
  const { probes, isolation } = context.memory;
  if (probes.get(peer.node_id)?.reply?.offers_serving_report !== true) return;
  const first = await send(context, peer, null, signal);
  const second = first?.challenge == null ? null : await send(context, peer, first.challenge, signal);
  if (second?.heard_from != null)
    isolation.servingReports.set(peer.node_id, { atMs: bootMs(context), address: second.heard_from });
}

async function send(
  context: PeersContext,
  peer: Peer,
  challenge: ServingBody['challenge'],
  signal: AbortSignal,
): Promise<ServingReply | null> {
  const membership = requireMembership(context.nodeFile.get());
  if (configuredRole(membership) !== 'main' || sharesWal(context, membership, peer.node_id)) return null;
  const body = {
    challenge,
    term: membership.term,
    is_serving: isolationReport(context, membership)?.is_serving === true,
    timeline: context.database.view().timeline,
    ...ownWalPosition(context),
  };
  try {
    const options = { timeoutMs: PROBE_TIMEOUT_MS, signal };
    return (await context.peers.call('noteServing', targetOf(membership, peer), body, options)).body;
  } catch (error) {
    if (signal.aborted || error instanceof Fault) return null;
    throw error;
  }
}
