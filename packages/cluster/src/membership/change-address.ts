/** Changes the address at which other servers reach this one (docs/joining.md#another-address-for-a-server). */
import type { Peer } from '@proxpanel/contracts/cluster/peer';
import { Fault } from '@proxpanel/contracts/fault';
import { sharesWal } from '../observing/isolation-facts.ts';
import { hostOf } from '../observing/witness-addresses.ts';
import { waitBeforeRetry } from '../operations/run-plan.ts';
import { PROBE_TIMEOUT_MS } from '../peers/probe-peers.ts';
import type { Membership } from '../ports/node-file.ts';
import { withAddress } from '../state/begin-and-end.ts';
import { configuredRole, otherPeers, ownEndpoints, ownPeer, requireMembership, targetOf } from '../state/membership.ts';
import type { MembershipContext } from './context.ts';
import { checkedHost } from './setup-main.ts';

const POLL_MS = 250;
/** The panel reads PostgreSQL's senders once a second. */
const OBSERVED_WITHIN_MS = 2_000;

/**
 * Stores the address in node.json, where it overrides NODE_ADDRESS. A secondary's next heartbeat tells it, and so does main's
 * announcement.
 *
 * @throws Fault NOT_AVAILABLE for another member's address, and on a main that others can still follow at its present one.
 */
export async function changeAddress(context: MembershipContext, wanted: string, actor: string): Promise<void> {
  const { nodeFile, own, log } = context;
  const address = checkedHost(wanted);
  if (ownEndpoints(context).address === address) return;
  const hasMoved = isFollowed(nodeFile.get().membership) && (await hasLostAddress(context));
  await nodeFile.update((file) => {
    const { membership } = file;
    const present = file.address ?? own.address;
    if (isFollowed(membership) && !hasMoved) {
      throw new Fault(
        'NOT_AVAILABLE',
        `The other servers follow this one at ${present}. To change its address, first switch over, or remove them in Settings → Cluster.`,
      );
    }
    if (membership?.is_active === true && otherPeers(membership).some((peer) => peer.address === address))
      throw new Fault('NOT_AVAILABLE', `${address} is the address of another member. This server has ${present}.`);
    return withAddress(file, address);
  });
  log.info({ address, actor }, 'the address of this server was set');
}

function isFollowed(membership: Membership | null): boolean {
  return membership !== null && configuredRole(membership) === 'main' && otherPeers(membership).length > 0;
}

/** A host name or NAT may lead here although the machine lacks the address. */
async function hasLostAddress(context: MembershipContext): Promise<boolean> {
  const file = context.nodeFile.get();
  const membership = requireMembership(file);
  const self = ownPeer(file, membership, context.own, 'main');
  if (context.network.ownUrls().map(hostOf).includes(self.address)) return false;
  const signs = await Promise.all([answersAt(context, membership, self), keepsSendingWal(context, membership)]);
  return !signs.includes(true);
}

/** A sender outlives its address until its time-out, and a script runs this command at once. */
async function keepsSendingWal(context: MembershipContext, membership: Membership): Promise<boolean> {
  const limit = context.clock.timeout(context.own.walTimeoutMs + OBSERVED_WITHIN_MS);
  const sends = (): boolean => otherPeers(membership).some(({ node_id: id }) => sharesWal(context, membership, id));
  while (sends() && !limit.aborted) await waitBeforeRetry(context, POLL_MS);
  return sends();
}

/** If this disk is a copy, the original answers. */
async function answersAt(context: MembershipContext, membership: Membership, self: Peer): Promise<boolean> {
  try {
    await context.peers.call('peerStatus', targetOf(membership, self), undefined, { timeoutMs: PROBE_TIMEOUT_MS });
    return true;
  } catch (error) {
    if (error instanceof Fault) return error.code === 'COPIED_SERVER';
    throw error;
  }
}
