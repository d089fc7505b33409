/** Changes the address at which other servers reach this one (docs/joining.md#another-address-for-a-server). */
import { Fault } from '@proxpanel/contracts/fault';
import { withAddress } from '../state/begin-and-end.ts';
import { configuredRole, otherPeers } from '../state/membership.ts';
import type { MembershipContext } from './context.ts';
import { checkedHost } from './setup-main.ts';

/**
 * Stores the address in node.json, where it overrides NODE_ADDRESS. The next heartbeat brings it into the list of members.
 *
 * @throws Fault NOT_AVAILABLE for another member's address, and on a main with other members: they would lose it, and might take over.
 */
export async function changeAddress(
  { nodeFile, own, log }: Pick<MembershipContext, 'nodeFile' | 'own' | 'log'>,
  wanted: string,
  actor: string,
): Promise<void> {
  const address = checkedHost(wanted);
  await nodeFile.update((file) => {
    const { membership } = file;
    const present = file.address ?? own.address;
    if (present === address) return file;
    if (membership !== null && configuredRole(membership) === 'main' && otherPeers(membership).length > 0) {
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
