/** Chooses the lists whose rows the verdict names until each is added or given up (docs/failover.md#give-rows-up). */
import { isListOf, type LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import { lsnDistanceBytes, parseLsn } from '@proxpanel/failover/replication/lsn';
import { findOldMainsRows, hasUncountedRows } from '../checklist/prove-loss.ts';
import { ownPromotions } from '../observing/promotions.ts';
import type { Membership } from '../ports/node-file.ts';
import { isOfSameDivergence } from '../replication/lost-rows/added-elsewhere.ts';
import type { StatusContext } from './context.ts';

/** A new timeline may begin after the header of the next page. */
const MAX_HEADER_BYTES = 64;

/** Returns the lists that this server counts, newest first. */
export function followedLists(context: StatusContext, membership: Membership): LostRowList[] {
  const all = context.lostRowFiles.list();
  return all.filter((list, index) => {
    if (list.cluster_id !== membership.cluster_id) return false;
    const isReplaced = all.slice(0, index).some((newer) => newer.gaps.length === 0 && isOfSameDivergence(newer, list));
    return !isReplaced && !isInMainsHistory(context, list);
  });
}

/** An admin may promote a diverged server with its own rows. */
function isInMainsHistory(context: StatusContext, list: LostRowList): boolean {
  const last = parseLsn(list.last_lsn);
  return ownPromotions(context).some(({ node_id: nodeId, fork_lsn: fork }) => {
    const [begun, isOwn] = [parseLsn(fork), nodeId === list.node_id];
    return isOwn && fork !== list.fork_lsn && begun >= last && lsnDistanceBytes(begun, last) <= MAX_HEADER_BYTES;
  });
}

/** Returns whether the server of this list has not rejoined yet, as far as this server has heard. */
export function isStillDiverged({ memory }: StatusContext, membership: Membership, list: LostRowList): boolean {
  if (list.node_id === membership.node_id) return isListOf(list, membership.divergence);
  return memory.probes.get(list.node_id)?.reply?.fork_lsn === list.fork_lsn;
}

/**
 * An older panel followed a list only while its server had diverged, or its task on the checklist was open. Such a list is followed from
 * now on, and the others stay closed. The switchover of an update ends the checklist, so the server that is updated last learns it from the other.
 *
 * @throws Fault of the disk.
 */
export async function adoptOlderLists(context: StatusContext, membership: Membership): Promise<void> {
  const { lostRowFiles, memory } = context;
  for (const list of lostRowFiles.list().filter((each) => each.cluster_id === undefined)) {
    const isFollowed = [...memory.probes.values()].some(({ reply }) => reply?.followed_lists?.includes(list.id));
    if (isFollowed || isStillDiverged(context, membership, list) || list.id === unreviewedList(context)?.id)
      await lostRowFiles.finish(
        { ...list, cluster_id: membership.cluster_id },
        new Set(lostRowFiles.list().map(({ id }) => id)),
      );
  }
}

function unreviewedList(context: StatusContext): LostRowList | undefined {
  const { newestChecklist: checklist } = context.memory;
  if (checklist === null) return undefined;
  const task = checklist.lines.find(({ kind }) => kind === 'kept_rows');
  // A quick rejoin ends before the checklist has this task.
  const isUnreviewed = task === undefined ? hasUncountedRows(context, checklist) : task.state === 'open';
  return isUnreviewed ? findOldMainsRows(context, checklist.takeover) : undefined;
}
