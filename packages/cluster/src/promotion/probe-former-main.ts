/** Asks the former main's PostgreSQL, which may run without its panel (docs/safety.md#survivor). */
import type { Peer } from '@proxpanel/contracts/cluster/peer';
import { Fault } from '@proxpanel/contracts/fault';
import type { Membership } from '../ports/node-file.ts';
import { otherPeers, sourceAt } from '../state/membership.ts';
import type { PromotionContext } from './context.ts';

export async function postgresAnswers({ portProbes }: PromotionContext, peer: Peer): Promise<boolean> {
  try {
    await portProbes.postgresAnswers(peer.address, peer.postgres_port);
    return true;
  } catch (error) {
    if (error instanceof Fault) return false;
    throw error;
  }
}

/** Returns whether another member's PostgreSQL answers, and does not say that it is read-only. */
export async function mayOtherWrite(context: PromotionContext, membership: Membership): Promise<boolean> {
  for (const peer of otherPeers(membership)) {
    if (!(await postgresAnswers(context, peer))) continue;
    if ((await context.replication.upstreamInRecovery(sourceAt(membership, peer))) !== true) return true;
  }
  return false;
}
