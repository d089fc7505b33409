/**
 * A copied disk contains node.json. So the copy knows the cluster's secret, and calls other servers in the name of a running
 * member (docs/safety.md#copies). Each start of a panel has a random id. If two panels with different ids run as one member
 * at the same time, one of them runs on a copy.
 */
import type { Peer } from '@proxpanel/contracts/cluster/peer';
import { Fault } from '@proxpanel/contracts/fault';
import type { PeersContext } from './context.ts';
import { peerById, targetOf } from '../state/membership.ts';
import type { Membership } from '../ports/node-file.ts';
import { VerificationFault, type PeerAuthPort, type VerifiedPeer } from '../ports/peer-ports.ts';

/**
 * To find out whether a caller is a copy, this server may ask the panel at the member's address for its start id. The caller
 * waits during this time. So this limit is short: the caller should get the refusal before its own time-out ends.
 */
const ASK_LIMIT_MS = 1_000;

/** Extends the check of callers: it also refuses copies, with the fault COPIED_SERVER. */
export function withCopyCheck(auth: PeerAuthPort, context: PeersContext): PeerAuthPort {
  return {
    ...auth,
    async verify(request) {
      const caller = await auth.verify(request);
      const original = await findOriginal(context, caller);
      if (original === null) return caller;
      const sentence = `This server is a copy of the disk of "${original.display_name}", which lives at ${original.api_url}.`;
      context.log.warn({ node_id: original.node_id, copy: request.remoteAddress }, 'refused a copy of a member');
      throw new VerificationFault('COPIED_SERVER', sentence, caller);
    },
  };
}

/**
 * If the caller runs on a copy of a member's disk, returns that member. Returns null if the caller is the true member, or if
 * nothing proves that the caller is a copy.
 */
async function findOriginal(context: PeersContext, { nodeId, startId }: VerifiedPeer): Promise<Peer | null> {
  const { membership } = context.nodeFile.get();
  // Equivalent mutant (ConditionalExpression 4): No member has the number null.
  const member = membership === null || nodeId === null ? null : peerById(membership, nodeId);
  // Equivalent mutant (ConditionalExpression 4): Without a membership, the second condition is true too.
  if (membership === null || member === null || startId === null) return null;
  if (nodeId === membership.node_id) return startId === context.own.startId ? null : member;
  const probe = context.memory.probes.get(member.node_id);
  // If no server answers at the member's address, accept the caller as the member: an admin may have restored the member's
  // machine at another address.
  if (probe?.reply?.start_id === undefined || probe.lastFailedAtMs !== null) return null;
  if (probe.reply.start_id === startId) return null;
  // The member's panel may have been restarted since the last probe, and then has a new id. So ask again at the member's
  // address: only a new answer shows whether another panel runs there.
  const living = await askStart(context, membership, member);
  return living === null || living === startId ? null : member;
}

async function askStart(context: PeersContext, membership: Membership, member: Peer): Promise<string | null> {
  try {
    const target = targetOf(membership, member);
    const { body } = await context.peers.call('peerStatus', target, undefined, { timeoutMs: ASK_LIMIT_MS });
    return body.start_id ?? null;
  } catch (error) {
    if (error instanceof Fault) return null;
    throw error;
  }
}
