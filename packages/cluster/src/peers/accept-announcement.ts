/**
 * Accepts an announcement: another member says that it is the main of a term, or will be main soon (docs/safety.md#terms).
 */
import type { AnnounceBody } from '@proxpanel/contracts/cluster/peer';
import { Fault } from '@proxpanel/contracts/fault';
import type { PeersContext } from './context.ts';
import { tryFollowingMainRedis } from './follow-main-redis.ts';
import { rememberMainsPromotions } from '../observing/promotions.ts';
import { withMainsEntry } from '../state/member-list.ts';
import { requireMembership } from '../state/membership.ts';
import { handleTerm, meetClaimedTerm } from './meet-term.ts';
import { enforceFence } from './fence-database.ts';
import { forkOf, noteMainsPromotion } from '../observing/note-mains-end.ts';
import { bootMs } from '../state/peer-contact.ts';
import { changeMembership } from '../state/change-membership.ts';

export async function acceptAnnouncement(
  context: PeersContext,
  body: AnnounceBody,
  callerNodeId: number | null,
): Promise<{ ok: true; effective_role: 'standalone' | 'main' | 'secondary'; writes_shut: boolean }> {
  const membership = requireMembership(context.nodeFile.get());
  if (callerNodeId !== body.main.node_id) throw new Fault('BAD_TOKEN', 'A server may announce only itself.');
  if (body.term < membership.term) {
    throw new Fault(
      'STALE_TERM',
      `Term ${String(body.term)} is over; this server has seen term ${String(membership.term)}.`,
    );
  }
  const { node_id: nodeId } = body.main;
  const { term, promotions, timeline, forks } = body;
  if (body.promotion_id !== null) {
    rememberMainsPromotions(context, { nodeId, term, promotions, timeline, forks, askedMs: null });
  }
  const met = { term, mainNodeId: nodeId, saidBy: `"${body.main.display_name}"` };
  if (body.promotion_id !== null) {
    await handleTerm(context, { ...met, speakerIsMain: true });
  } else if (!(await meetClaimedTerm(context, nodeId, met))) {
    throw new Fault('STALE_TERM', `"${body.main.display_name}" has given term ${String(term)} up.`);
  }
  if (body.promotion_id !== null) {
    // A panel that hung reads this long after the promotion. Only the wall clocks can say how long.
    const promotedAtMs = Date.parse(promotions.at(-1)?.at ?? '');
    const ageMs = Number.isNaN(promotedAtMs) ? 0 : Math.max(0, context.clock.nowMs() - promotedAtMs);
    noteMainsPromotion(context, { nodeId, timeline, forkLsn: forkOf(body) }, bootMs(context) - ageMs);
  }
  // A heartbeat may have brought the term a moment earlier and started the fence (it stops this server's writes). Wait for
  // that fence before the answer.
  await enforceFence(context);
  await changeMembership(context, (now) => withMainsEntry(now, body.main));
  if (body.promotion_id !== null) await tryFollowingMainRedis(context);
  const view = context.roles.view();
  const writesShut = !view.writesAllowed && context.database.view().state !== 'writable';
  return { ok: true, effective_role: view.effective, writes_shut: writesShut };
}
