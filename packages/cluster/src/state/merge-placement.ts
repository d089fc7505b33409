import type { Placement } from '@proxpanel/contracts/cluster/placement';
import { changeMembership } from './change-membership.ts';
import type { StateContext } from './context.ts';
import type { Membership } from '../ports/node-file.ts';

/** Saves another member's placement if it is newer. */
export async function mergePlacement(context: Pick<StateContext, 'nodeFile'>, heard: Placement): Promise<void> {
  if (!isNewerPlacement(heard, context.nodeFile.get().membership?.placement)) return;
  await changeMembership(context, (now) =>
    isNewerPlacement(heard, now.placement) ? { ...now, placement: heard } : now,
  );
}

/** Records this main's change as the next revision. */
export function withPlacementRevised(membership: Membership, next: Placement): Membership {
  const { node_id: self, term } = membership;
  return { ...membership, placement: { ...next, revision: next.revision + 1, main_node_id: self, term } };
}

/** The revision counts first, so that a main that missed the admin's choices does not erase them. */
export function isNewerPlacement(heard: Placement, known: Placement | undefined): boolean {
  return known === undefined || (heard.revision - known.revision || heard.term - known.term) > 0;
}
