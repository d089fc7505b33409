/** Main's announcement: its term, its promotions and its address (docs/safety.md#terms). */
import type { Peer } from '@proxpanel/contracts/cluster/peer';
import { logIfDefect } from '@proxpanel/contracts/defect';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import { completePromotionList, ownForks, ownPromotions } from '../observing/promotions.ts';
import { probePeer } from '../peers/probe-peers.ts';
import type { Membership } from '../ports/node-file.ts';
import { formerMainOf } from '../state/absences.ts';
import { otherPeers, ownPeer, requireMembership, targetOf } from '../state/membership.ts';
import type { PromotionContext } from './context.ts';

const ANNOUNCE_TIMEOUT_MS = 5_000;

/**
 * Tells the other servers that this server is main. First completes the list of promotions: after a restart of the panel an
 * entry may be missing. With an incomplete list, the other servers would wrongly conclude that their own data has diverged
 * from main's.
 */
export async function announceMain(context: PromotionContext): Promise<Sentence> {
  if (!(await completePromotionList(context)))
    throw new Fault(
      'DATABASE_DOWN',
      say('The promotions could not be read; the other servers hear of them by their probes.'),
    );
  const file = context.nodeFile.get();
  const membership = requireMembership(file);
  // A cluster's first main has none. Its announcement then brings only its address.
  const promotionId = membership.promotions.at(-1)?.promotion_id ?? null;
  const self = ownPeer(file, membership, context.own, 'main');
  const promotions = ownPromotions(context);
  const timeline = membership.promotions.at(-1)?.timeline ?? null;
  const body = {
    term: membership.term,
    main: self,
    promotion_id: promotionId,
    promotions,
    timeline,
    forks: ownForks(context),
  };
  const told = await Promise.all(
    otherPeers(membership).map(async (peer) => {
      if (await staysUnheard(context, membership, peer))
        return say('"{name}" does not answer.', { name: peer.display_name });
      try {
        await context.peers.call('announce', targetOf(membership, peer), body, { timeoutMs: ANNOUNCE_TIMEOUT_MS });
        return say('"{name}" knows.', { name: peer.display_name });
      } catch (error) {
        logIfDefect(context.log, error, 'an announcement failed');
        // Do not try again: every probe carries the term, so a server that comes back learns the new main from its first
        // probe.
        return say('"{name}" was not reached ({fault})', { name: peer.display_name, fault: messageOf(error) });
      }
    }),
  );
  return told.length === 0 ? say('There is no other server.') : inTurn(...told);
}

/** With an announcement whose reply is lost, a former main could follow, and later take over, unnoticed (docs/safety.md#survivor). */
async function staysUnheard(context: PromotionContext, membership: Membership, peer: Peer): Promise<boolean> {
  const former = formerMainOf(membership);
  if (former === null || former.start_id !== undefined) return false;
  await probePeer(context, membership, peer, context.ending);
  return formerMainOf(context.nodeFile.get().membership) !== null;
}
