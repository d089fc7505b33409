/** Orders conditions by the harm that they do (docs/verdict.md#the-headline). The most harmful one sorts first. */
import type { Condition } from '@proxpanel/contracts/health/conditions';
import type { Rank } from '@proxpanel/contracts/health/verdict-levels';

type Ranked = Pick<Condition, 'rank'>;

const PLACES: Readonly<Record<Rank, number>> = {
  no_writer: 0,
  two_writers: 1,
  missing_data: 2,
  no_spare: 3,
  paused: 4,
  paperwork: 5,
  none: 6,
};

export function compareRanks({ rank: one = 'paperwork' }: Ranked, { rank: other = 'paperwork' }: Ranked): number {
  return PLACES[one] - PLACES[other];
}

/** Below the ranks that concern the data, nothing hides a critical condition, and an admin's own choice hides no fault. */
function tierOf(condition: Ranked & Pick<Condition, 'level'>): number {
  if (condition.level === 'act_now' || compareRanks(condition, { rank: 'no_spare' }) < 0) return 0;
  return condition.level === 'by_hand' || condition.rank === 'none' ? 2 : 1;
}

export function compareHarm(one: Parameters<typeof tierOf>[0], other: Parameters<typeof tierOf>[0]): number {
  return tierOf(one) - tierOf(other) || compareRanks(one, other);
}
