/** After a restart, main is read-only. It then asks every other member: "Am I still main?" (docs/safety.md#terms) */
import { errorFields } from '@proxpanel/contracts/defect';
import { Fault } from '@proxpanel/contracts/fault';
import { withoutFormerMain } from '../state/absences.ts';
import { changeMembership } from '../state/change-membership.ts';
import type { LeaseContext } from './context.ts';
import { otherPeers, requireMembership, targetOf } from '../state/membership.ts';
import { ownPromotions, readPromotionRows } from '../observing/promotions.ts';
import { bootMs, recordContact, recordNoAnswer, contactWith } from '../state/peer-contact.ts';

const TIMEOUT_MS = 3_000;
const NO_ANSWER: ReadonlySet<Fault['code']> = new Set(['MAIN_UNRESOLVABLE', 'MAIN_UNREACHABLE', 'MAIN_TIMEOUT']);

export interface Confirmation {
  readonly asked: number;
  /** Names of the members that said yes. */
  readonly confirmed: readonly string[];
  /** The name and the answer of a member that said no; null: no member said no. */
  readonly denied: string | null;
  /** Every member says that this server was removed from the cluster. */
  readonly isRemoved: boolean;
}

/**
 * Asks all other members at once. Keeps their answers in memory.peerContacts too, for the next decision. A member that does
 * not answer counts neither as yes nor as no.
 */
export async function askConfirmation(context: LeaseContext): Promise<Confirmation> {
  const membership = requireMembership(context.nodeFile.get());
  // First read the promotions from the database, so that the list is complete. If a promotion were missing, a member that
  // knows it would say no.
  await readPromotionRows(context);
  const promotionIds = ownPromotions(context).map((promotion) => promotion.promotion_id);
  const body = { node_id: membership.node_id, term: membership.term, promotion_ids: promotionIds };
  const confirmed: string[] = [];
  let denied: string | null = null;
  let removals = 0;
  // A server that has left the cluster only refuses the call. It is not off, and may take writes on its own.
  let isRefused = false;
  const peers = otherPeers(membership);
  await Promise.all(
    peers.map(async (peer) => {
      const askedMs = bootMs(context);
      const contact = contactWith(context, peer.node_id);
      try {
        const { body: reply } = await context.peers.call('confirmMain', targetOf(membership, peer), body, {
          timeoutMs: TIMEOUT_MS,
        });
        recordContact(context, peer.node_id);
        contact.confirmsMain = reply.still_main;
        contact.confirmAskedMs = askedMs;
        if (reply.still_main) confirmed.push(`"${peer.display_name}"`);
        else denied = `"${peer.display_name}" says: ${reply.reason}`;
      } catch (error) {
        recordNoAnswer(context, peer.node_id, askedMs, error);
        contact.confirmsMain = null;
        if (error instanceof Fault && error.code === 'NODE_REMOVED') removals += 1;
        if (error instanceof Fault && !NO_ANSWER.has(error.code)) isRefused = true;
        context.log.info(
          { node_id: peer.node_id, ...errorFields(error) },
          'asking a peer to confirm this server as main failed',
        );
      }
    }),
  );
  // A denial stands, also if that member falls silent afterwards.
  if (denied !== null || removals > 0) context.memory.lastWritable = null;
  if (denied !== null || isRefused) await changeMembership(context, withoutFormerMain);
  return { asked: peers.length, confirmed, denied, isRemoved: removals > 0 && removals === peers.length };
}
