/** Main's only way to write the placement. */
import { isDeepStrictEqual } from 'node:util';
import { defaultPlacement, type Placement } from '@proxpanel/contracts/cluster/placement';
import { say } from '@proxpanel/contracts/messages/say';
import { afterMove, forMembers, type Move } from './update-placement.ts';
import { ownPromotions } from '../../observing/promotions.ts';
import type { Membership } from '../../ports/node-file.ts';
import { changeMembership } from '../../state/change-membership.ts';
import { configuredRole, otherPeers, requireMembership } from '../../state/membership.ts';
import { withPlacementRevised } from '../../state/merge-placement.ts';
import { recordEvent } from '../../state/record-event.ts';
import type { SwitchoverContext } from '../context.ts';

export const PLACEMENT_ACTOR = 'system';

/** Applies what has happened to main and the members since the last revision, and then `change`. Writes only a difference. */
export async function savePlacement(
  context: SwitchoverContext,
  change: (placement: Placement) => Placement = (same) => same,
): Promise<Placement> {
  const move = await lastMove(context);
  const revise = (now: Membership): Membership => {
    if (configuredRole(now) !== 'main') return now;
    const { placement: stored = defaultPlacement, node_id: self } = now;
    const isMoved = hasMainChanged(context, stored, self);
    const members = [self, ...otherPeers(now).map((peer) => peer.node_id)];
    const next = forMembers(change(isMoved ? afterMove(stored, move) : stored), members, self);
    if (isDeepStrictEqual(next, stored)) return now;
    return withPlacementRevised(now, next);
  };
  const known = requireMembership(context.nodeFile.get());
  const { placement: before = defaultPlacement } = known;
  if (revise(known) === known) return before;
  const { after } = await changeMembership(context, revise);
  if (before.scheduled !== null && hasMainChanged(context, before, known.node_id)) {
    const message = say('The switchover at {at} is cancelled, because main has changed.', { at: before.scheduled.at });
    await recordEvent(context, { type: 'settings_changed', actor: PLACEMENT_ACTOR, severity: 'warning', message });
  }
  return after?.placement ?? before;
}

/** A higher term alone says nothing: main also takes one after its own restart. */
function hasMainChanged(context: SwitchoverContext, { main_node_id: writer, term }: Placement, self: number): boolean {
  return writer !== self || ownPromotions(context).some((each) => each.node_id !== self && each.term > term);
}

/** Returns the operation that made this server main. Reads the files once for each promotion. */
async function lastMove(context: SwitchoverContext): Promise<Move | null> {
  const { placement: memory } = context.memory;
  const { node_id: self } = requireMembership(context.nodeFile.get());
  const promotions = ownPromotions(context);
  // The first since another server was main. Later ones followed restarts.
  const promotion = promotions[promotions.findLastIndex((each) => each.node_id !== self) + 1];
  if (promotion === undefined) return null;
  if (memory.lastMove?.promotionId !== promotion.promotion_id) {
    const moves = (await context.operationFiles.list())
      .filter(({ kind, state }) => kind !== 'resume_main' && kind !== 'rejoin' && state !== 'rolled_back')
      .filter(({ to_node_id: to }) => to === self)
      // The files outlast a membership, and each cluster gives out the same node ids.
      .filter(({ finished_at: end }) => end === null || Date.parse(end) >= Date.parse(promotion.at))
      .toSorted((one, other) => one.started_at.localeCompare(other.started_at));
    memory.lastMove = { promotionId: promotion.promotion_id, move: moves.at(-1) ?? null };
  }
  return memory.lastMove.move;
}
