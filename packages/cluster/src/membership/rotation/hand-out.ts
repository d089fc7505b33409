/**
 * Sends the newest shared values (the cluster secret) from this server to other members, and records which of them use it.
 * Encrypts the values with the public key of each receiver (docs/safety.md#leavers).
 */
import type { RotationGrant } from '@proxpanel/contracts/cluster/member-keys';
import type { Peer } from '@proxpanel/contracts/cluster/peer';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import type { MembershipContext } from '../context.ts';
import { otherPeers, requireMembership, targetOf } from '../../state/membership.ts';
import { nodeIdsWithoutNewestSecret, secretsKnownTo, withNewestSecretConfirmed } from '../../state/shared-values.ts';
import type { Membership } from '../../ports/node-file.ts';
import { changeMembership } from '../../state/change-membership.ts';

/**
 * Time limit for each member. It is short, because all other members must refuse a removed server within 2 s, even if one of
 * them does not answer.
 */
const HAND_OUT_LIMIT_MS = 800;

/**
 * Sends the grant (the shared values, and the serial number of this change) to the members in `to`, or to all members if
 * `to` is null.
 *
 * @returns the node ids of the members that accepted the grant. Members that are away get it later.
 */
export async function sendSharedValues(
  context: MembershipContext,
  grant: RotationGrant,
  to: readonly number[] | null = null,
): Promise<number[]> {
  const peers = otherPeers(requireMembership(context.nodeFile.get()));
  const asked = peers.filter((peer) => to === null || to.includes(peer.node_id));
  const taken = await Promise.all(asked.map((peer) => handOutTo(context, grant, peer)));
  return asked.filter((_, index) => taken[index]).map((peer) => peer.node_id);
}

async function handOutTo(context: MembershipContext, grant: RotationGrant, peer: Peer): Promise<boolean> {
  if (peer.public_key === undefined) return false;
  const membership = requireMembership(context.nodeFile.get());
  const { memory } = context;
  const sealed = await context.seal.seal('rotation', context.nodeFile.get().member_keys, peer.public_key, grant);
  const endsMs = context.clock.steadyMs() + HAND_OUT_LIMIT_MS;
  let reason = '';
  // A member that missed a change of the secret accepts only requests that are signed with an older secret. So try each
  // secret that this member may know.
  for (const secret of new Set(secretsKnownTo(membership, peer.node_id))) {
    const timeoutMs = Math.ceil(endsMs - context.clock.steadyMs());
    if (timeoutMs <= 0) break;
    try {
      const body = { by_node_id: membership.node_id, sealed };
      await context.peers.call('takeRotation', { ...targetOf(membership, peer), secret }, body, { timeoutMs });
      memory.handOutFailures.delete(peer.node_id);
      return true;
    } catch (error) {
      if (!(error instanceof Fault)) throw error;
      reason = messageOf(error);
      // BAD_REPLY: the reply is not signed with a secret that this server knows. SECRET_MISMATCH: the member no longer
      // accepts this secret. In these two cases another secret may work.
      if (error.code !== 'BAD_REPLY' && error.code !== 'SECRET_MISMATCH') break;
    }
  }
  // Log each reason only once, because a member may be away for weeks.
  if (memory.handOutFailures.get(peer.node_id) !== reason) {
    context.log.info(
      { node_id: peer.node_id, reason },
      'sending the new cluster secret to a member failed; will retry',
    );
  }
  memory.handOutFailures.set(peer.node_id, reason);
  return false;
}

/**
 * Records that these members sign with `secret`. If it is the newest secret, this server no longer accepts older secrets
 * from them.
 */
export async function confirmRotation(
  context: MembershipContext,
  nodeIds: readonly number[],
  secret: string,
): Promise<void> {
  const isNews = (known: Membership): boolean =>
    known.secret === secret && nodeIdsWithoutNewestSecret(known).some((id) => nodeIds.includes(id));
  const { membership } = context.nodeFile.get();
  if (membership === null || !isNews(membership)) return;
  await changeMembership(context, (now) => (isNews(now) ? withNewestSecretConfirmed(now, nodeIds) : now));
}
