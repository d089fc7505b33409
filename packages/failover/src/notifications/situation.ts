/** Sums up who takes writes and who could take over. Notifications to people tell this, and not each condition (docs/notifications.md#incidents). */
import type { Situation, View } from '@proxpanel/contracts/cluster/notification-ledger';
import type { Condition } from '@proxpanel/contracts/health/conditions';
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import { traitsOf } from '../health/conditions.ts';
import { compareHarm } from '../health/harm.ts';
import { extendBrief } from './extend-brief.ts';
import { reportCondition } from './report-conditions.ts';

/** What the notification about a failover has told. */
export const STAGE_AFTER_FAILOVER = stageOf('no_spare', 'spare_away', null);

/** What the notification about a hand-over at a shutdown has told. */
export const STAGE_OF_REBOOT = stageOf('no_spare', 'rebooting', null);
/** Begins the stage in which a diverged server has rows that main lacks. */
export const STAGE_OF_SPLIT = stageOf('missing_data', 'rows_differ', null);

type Urgent = Parameters<typeof compareHarm>[0] & { readonly code: string };

const isSavedRows = ({ code }: Urgent): boolean => code === 'rows_missing';

/** Saved rows may wait for an admin for weeks. Meanwhile people must still hear that the spare is lost. */
function compareUrgency(one: Urgent, other: Urgent): number {
  const lowered = (each: Urgent): Urgent => (isSavedRows(each) ? { ...each, rank: 'paused' } : each);
  return compareHarm(lowered(one), lowered(other)) || Number(isSavedRows(other)) - Number(isSavedRows(one));
}

function stageOf(rank: Situation['rank'], name: string, resumesAt: string | null): string {
  return [rank, name, resumesAt].join(' ');
}

/** Returns the two servers if one follows the other, and could take over. */
function pairOf({ params: { main, other } }: Condition): { main: string; other: string } | null {
  return typeof main === 'string' && typeof other === 'string' ? { main, other } : null;
}

/**
 * @param conditions the most harmful first.
 * @param before the last result, and the time since.
 * @returns null if too little is known.
 */
export function situationOf(
  conditions: readonly Condition[],
  term: number,
  before: { readonly situation: Situation | null; readonly agoMs: number },
): Situation | null {
  const relevant = conditions.filter(
    (each) => traitsOf(each.code).incident === 'availability' && each.suppressed_by === null && each.level !== null,
  );
  // A note on an old failover is not the present.
  const present = relevant.filter((each) => each.level !== 'protected' || pairOf(each) !== null);
  const first = present.find((each) => !isSavedRows(each) || !present.some((other) => compareUrgency(other, each) < 0));
  const state = first === undefined ? null : stateOf(first);
  if (first?.level == null || state === null) return null;
  // Without a spare, a pause changes nothing.
  const pause = relevant.find((each) => each.rank === 'paused' && pairOf(each) !== null)?.params['resumes_at'];
  const resumesAt = typeof pause === 'string' ? pause : null;
  const { code, level, rank = 'paperwork' } = first;
  const stage = stageOf(rank, state === 'paused' ? state : (traitsOf(code).stage ?? code), resumesAt);
  const isSame = before.situation?.stage === stage && before.situation.term === term;
  const reported = reportCondition(first);
  const ends =
    resumesAt === null
      ? null
      : say('Automatic failover is paused until {at}, or until you press Resume.', { at: resumesAt });
  return {
    ...reported,
    ...(goodNewsOf(first, state, ends) ?? { text: inTurn(reported.text, ends), ...extendBrief(reported.brief, ends) }),
    ...{ state, rank, level, term, stage },
    lasted_ms: isSame ? before.situation.lasted_ms + before.agoMs : 0,
  };
}

function stateOf(condition: Condition): Situation['state'] | null {
  const { level, rank, params } = condition;
  if (level === 'no_news' || (rank === 'paused' && pairOf(condition) === null)) return null;
  if (level === 'changing') return rank === 'none' ? null : level;
  if (rank === 'paused') return params['resumes_at'] == null ? 'calm' : rank;
  return level === 'at_risk' || level === 'act_now' ? 'trouble' : 'calm';
}

function goodNewsOf(
  condition: Condition,
  state: Situation['state'],
  ends: Sentence | null,
): Pick<Situation, 'title' | 'text'> | null {
  const pair = pairOf(condition);
  if (pair === null) return null;
  if (state === 'paused') return { title: say('The spare is back: {other} follows {main}.', pair), text: inTurn(ends) };
  if (condition.level !== 'protected') return null;
  return { title: say('Protected again: {other} follows {main}.', pair), text: inTurn(condition) };
}

/** Returns the worst that any server of the newest term sees. Good news needs them all. null: not known. */
export function commonSituation<Of extends View & { readonly nodeId: number }>(
  views: readonly Of[],
): (Situation & { readonly by: Of }) | null {
  const known = views.flatMap((by) => (by.situation == null ? [] : [{ ...by.situation, by }]));
  const term = Math.max(...known.map((each) => each.term));
  const hearsay = ({ node_id: about, by }: (typeof known)[number]): number => Number(about !== by.nodeId);
  const [worst] = known
    .filter((each) => each.term === term)
    .toSorted(
      (one, other) => compareUrgency(one, other) || hearsay(one) - hearsay(other) || one.by.nodeId - other.by.nodeId,
    );
  if (worst === undefined || worst.state === 'trouble' || worst.state === 'changing') return worst ?? null;
  const isUnanimous = views.every(
    ({ situation }) => situation === undefined || (situation?.state === worst.state && situation.term === term),
  );
  return isUnanimous ? { ...worst, lasted_ms: Math.min(...known.map((each) => each.lasted_ms)) } : null;
}
