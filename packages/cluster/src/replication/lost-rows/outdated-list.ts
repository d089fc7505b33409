/** Finds out whether the list of a diverged server may lack rows, because something has changed since its comparison with main. */
import { parseLsn } from '@proxpanel/failover/replication/lsn';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';
import { mainsPromotionsOf } from '../../observing/promotions.ts';
import type { ReplicationContext } from '../context.ts';

type Outdated = 'wrote_more' | 'main_has_less';

/**
 * Returns why this server has to be compared with main again (docs/safety.md#rejoin). null: it need not, or it has not diverged.
 *
 * - `wrote_more`: somebody may have promoted this server by hand after it had diverged.
 * - `main_has_less`: main has changed, or was set back. It lacks rows that both servers had at the comparison.
 */
export function whyListIsOutdated(context: ReplicationContext): Outdated | null {
  const { membership } = context.nodeFile.get();
  const { positions } = context.memory;
  // The data of a server that receives WAL are main's: its repair has ended.
  if (membership?.divergence == null || positions?.receiver !== null) return null;
  const { own_last_lsn: lastLsn, fork_lsn: forkLsn, main_promotion_ids: knownIds } = membership.divergence;
  if ((positions.currentLsn ?? positions.replayLsn ?? 0n) > parseLsn(lastLsn)) return 'wrote_more';
  const newer = mainsPromotionsOf(context, membership)?.filter(({ promotion_id: id }) => !knownIds.includes(id));
  const isEarlier = forkLsn !== null && newer?.some((each) => parseLsn(each.fork_lsn) < parseLsn(forkLsn)) === true;
  return isEarlier ? 'main_has_less' : null;
}

/** Returns the result of `whyListIsOutdated` as a sentence for an admin. */
export function sayWhyOutdated(why: Outdated): Sentence {
  return why === 'wrote_more'
    ? say("This server's data were not compared with main's since it took writes or left main's history.")
    : say('Main has changed since the last comparison, and lacks more rows of this server now.');
}
