import { lsnDistanceBytes } from './lsn.ts';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';

/** One promotion, as stored in the table `cluster_promotions` and in node.json (docs/safety.md#promotions). */
export interface PromotionRecord {
  readonly promotionId: string;
  /** The timeline that began with this promotion. */
  readonly timeline: number;
  /** The LSN at which that timeline began. There it left the previous timeline. */
  readonly forkLsn: bigint;
}

export type DivergenceCode =
  | 'past_fork'
  | 'own_promotion_unknown_to_main'
  | 'own_promotion_unrecorded'
  | 'same_timeline_other_promotion'
  | 'records_disagree';

export type FollowVerdict =
  | { readonly mayFollow: true }
  | {
      readonly mayFollow: false;
      readonly code: DivergenceCode;
      /** One sentence for the admin. */
      readonly reason: Sentence;
      /** Bytes of WAL that this node holds after the last LSN that both servers share. null: not known. */
      readonly bytesPastFork: number | null;
      /**
       * How to repair this node. pg_rewind compares only timeline *numbers*. So it fails if two different timelines have the
       * same number.
       */
      readonly repair: 'rewind' | 'base_backup';
    };

/** What the two databases themselves say about their present timelines. */
export interface CurrentTimelines {
  readonly own: number;
  /** null: not known. */
  readonly mains: number | null;
  /** The earlier timelines of main's PostgreSQL, each with the LSN at which main left it. */
  readonly mainsForks: readonly TimelineFork[];
  /**
   * The newest timeline whose WAL is on this node, with the forks in its history file. The control file is not enough: on a
   * standby it may still name an older timeline.
   */
  readonly ownHistory: { readonly timeline: number; readonly forks: readonly TimelineFork[] };
  /**
   * The node's database took writes while another server was main. This happens, for example, if PostgreSQL was started
   * without standby.signal. It then writes on main's own timeline, so no history file shows it.
   */
  readonly tookWrites?: boolean;
  /** The timeline on which this node was last proved to be main's copy. undefined: it was never compared. */
  readonly proved?: number | undefined;
}

/** One line of a timeline's history file. PostgreSQL records every fork there, even if the panel recorded no promotion. */
export interface TimelineFork {
  readonly timeline: number;
  readonly leftAtLsn: bigint;
}

/**
 * Decides whether this node may begin to follow the new main without an admin (docs/safety.md#promotions). Both conditions
 * must be true:
 *
 * - Main's list of promotions contains the node's whole list.
 * - The node's last LSN is at or before the fork of the first promotion that the node lacks. Equal timeline numbers prove
 *   nothing: two servers may each have begun a timeline with the same number.
 *
 * @param own the node's promotions, in any order.
 * @param mains main's promotions, in any order. The first one that the node lacks is the one with the lowest fork.
 * @param ownLastLsn the end of the node's WAL, read after the stop, or after the demotion that followed a CHECKPOINT. An LSN
 *   that was read earlier may be too low.
 * @param timelines what the two databases say. This is needed if a promotion was interrupted before it was recorded: its
 *   timeline is in no list, and main may have, or later get, another timeline with the same number.
 */
export function comparePromotionHistories(
  own: readonly PromotionRecord[],
  mains: readonly PromotionRecord[],
  ownLastLsn: bigint,
  timelines: CurrentTimelines | null = null,
): FollowVerdict {
  const disagreement = findDisagreement(own, mains);
  if (disagreement !== undefined) {
    const reason = say(
      'This server and main remember promotion {promotion_id} differently; nothing can be concluded from it.',
      { promotion_id: disagreement },
    );
    return { mayFollow: false, code: 'records_disagree', reason, bytesPastFork: null, repair: 'base_backup' };
  }
  const unknownToMain = lacking(mains, own);
  const unknownHere = lacking(own, mains);
  const shared = lowestFork([...unknownToMain, ...unknownHere]);
  const apart = timelines === null ? undefined : whereForksPart(timelines);
  const unproved = timelines === null ? undefined : whereProofEnds(own, mains, timelines);
  const bytesPast = (parted: bigint): number => lsnDistanceBytes(ownLastLsn, earlier(parted, unproved));
  if (timelines !== null && (timelines.tookWrites === true || isUnrecorded(own, mains, timelines))) {
    const reason = say(
      'This server took writes on timeline {timeline} without a record of a promotion; its rows past that point are its own.',
      { timeline: presentTimeline(timelines) },
    );
    const parted = lowest([shared, apart, whereOwnBegan(own, mains, timelines)]);
    const bytesPastFork = parted === undefined ? null : bytesPast(parted);
    return { mayFollow: false, code: 'own_promotion_unrecorded', reason, bytesPastFork, repair: 'base_backup' };
  }
  // Equivalent mutant (ConditionalExpression 3): Each promotion that main does not know has a fork. The condition is
  // there for the compiler.
  if (shared !== undefined && unknownToMain.length > 0) {
    return refuseOwnPromotion(unknownToMain, unknownHere, bytesPast(earlier(shared, apart)));
  }
  if (apart !== undefined) {
    const reason = say(
      'PostgreSQL’s own history says that this server and main came to a timeline of one number apart from each other.',
    );
    const bytesPastFork = bytesPast(apart);
    return { mayFollow: false, code: 'own_promotion_unrecorded', reason, bytesPastFork, repair: 'base_backup' };
  }
  const leftAt = timelines === null ? undefined : whereMainLeft(own, timelines);
  const end = lowest([shared, leftAt]);
  // `end` undefined: both servers are on the same timeline, and PostgreSQL compares their LSNs when streaming starts.
  if (end === undefined || ownLastLsn <= end) return { mayFollow: true };
  const bytesPastFork = lsnDistanceBytes(ownLastLsn, end);
  const reason = say('This server went on for {bytes} after the point at which main was promoted.', {
    bytes: bytesPastFork,
  });
  return { mayFollow: false, code: 'past_fork', reason, bytesPastFork, repair: 'rewind' };
}

function refuseOwnPromotion(
  unknownToMain: readonly PromotionRecord[],
  unknownHere: readonly PromotionRecord[],
  bytesPastFork: number,
): FollowVerdict {
  const sameTimeline = unknownToMain.find(({ timeline }) => unknownHere.some((other) => other.timeline === timeline));
  if (sameTimeline !== undefined) {
    const reason = say(
      'This server and main were each promoted to timeline {timeline}, apart from each other; this one holds {bytes} of WAL that main lacks.',
      { timeline: sameTimeline.timeline, bytes: bytesPastFork },
    );
    return { mayFollow: false, code: 'same_timeline_other_promotion', reason, bytesPastFork, repair: 'base_backup' };
  }
  const reason = say(
    "This server was promoted once without main's knowledge, and holds {bytes} of WAL that main lacks.",
    { bytes: bytesPastFork },
  );
  return { mayFollow: false, code: 'own_promotion_unknown_to_main', reason, bytesPastFork, repair: 'rewind' };
}

/**
 * Says whether this server has begun its present timeline itself, without a record. This is so if two things come together. First,
 * this timeline is missing in its own list of promotions. Second, one of these is true:
 *
 * - Main has not reached that timeline number. Main's number never falls, so the timeline belongs to this server alone.
 * - The timeline began after this server was last proved to be main's copy. So it is not from before the cluster, and its promotion
 *   should be recorded. Two servers may each have begun it at the same LSN, and then the forks are equal.
 * - A list contains the same or an earlier timeline. So the cluster already recorded promotions when this timeline began,
 *   and its promotion should be recorded too.
 *
 * In other cases main may have an unrecorded timeline as well. Then `whereForksPart` compares the forks.
 */
function isUnrecorded(
  own: readonly PromotionRecord[],
  mains: readonly PromotionRecord[],
  timelines: CurrentTimelines,
): boolean {
  const present = presentTimeline(timelines);
  if (own.some(({ timeline }) => timeline === present)) return false;
  if (timelines.mains !== null && present > timelines.mains) return true;
  // Equivalent mutant (ConditionalExpression 3): No comparison with undefined is true.
  if (timelines.proved !== undefined && present > timelines.proved) return true;
  return [...own, ...mains].some(({ timeline }) => timeline <= present);
}

/**
 * Returns this node's newest timeline. After a fence (a forced change into recovery) the control file may name an older
 * timeline, so the WAL on this node counts too.
 */
function presentTimeline({ own, ownHistory }: CurrentTimelines): number {
  return Math.max(own, ownHistory.timeline);
}

/**
 * Returns the LSN at which the first timeline began that only this node has. The list of its rows begins there, so this LSN must never
 * be too high (docs/safety.md#rejoin).
 */
function whereOwnBegan(
  own: readonly PromotionRecord[],
  mains: readonly PromotionRecord[],
  timelines: CurrentTimelines,
): bigint | undefined {
  const { forks } = timelines.ownHistory;
  const leftMains = forks.find(({ timeline }) => timeline === timelines.mains);
  return (leftMains ?? (isUnrecorded(own, mains, timelines) ? forks.at(-1) : undefined))?.leftAtLsn;
}

/**
 * Returns the LSN at which this node left the last timeline that is known to be main's too. Both servers may have left it at the same
 * LSN without a record. Then their next timelines only look equal (docs/safety.md#histories).
 */
function whereProofEnds(
  own: readonly PromotionRecord[],
  mains: readonly PromotionRecord[],
  { ownHistory, proved = 0 }: CurrentTimelines,
): bigint | undefined {
  const recorded = own.filter(({ promotionId }) => mains.some((other) => other.promotionId === promotionId));
  const known = Math.max(proved, ...recorded.map(({ timeline }) => timeline));
  return ownHistory.forks.find(({ timeline }) => timeline === known)?.leftAtLsn;
}

function earlier(lsn: bigint, other: bigint | undefined): bigint {
  return lowest([lsn, other]) ?? lsn;
}

/** Returns the records of `all` whose promotion is missing in `known`. */
function lacking(known: readonly PromotionRecord[], all: readonly PromotionRecord[]): readonly PromotionRecord[] {
  const ids = new Set(known.map(({ promotionId }) => promotionId));
  return all.filter(({ promotionId }) => !ids.has(promotionId));
}

function lowestFork(records: readonly PromotionRecord[]): bigint | undefined {
  return lowest(records.map(({ forkLsn }) => forkLsn));
}

function lowest(lsns: readonly (bigint | undefined)[]): bigint | undefined {
  return lsns.reduce(
    // Equivalent mutant (ConditionalExpression 5): undefined is never lower than an LSN. The condition is there for the
    // compiler.
    // Equivalent mutant (EqualityOperator 3): Both are the same LSN then.
    (least, lsn) => (least === undefined || (lsn !== undefined && lsn < least) ? lsn : least),
    undefined,
  );
}

/**
 * Returns the LSN at which main's history left the timeline that this node is on. The lists of promotions are not enough:
 * they lack a promotion that was interrupted before it was recorded. The node's own records count too, because a standby's
 * control file may name an older timeline.
 */
function whereMainLeft(own: readonly PromotionRecord[], timelines: CurrentTimelines): bigint | undefined {
  const current = Math.max(timelines.own, timelines.ownHistory.timeline, ...own.map(({ timeline }) => timeline));
  return timelines.mainsForks.find(({ timeline }) => timeline === current)?.leftAtLsn;
}

/** Returns the id of a promotion that both lists contain, but with a different timeline or fork. */
function findDisagreement(own: readonly PromotionRecord[], mains: readonly PromotionRecord[]): string | undefined {
  return own.find(({ promotionId, timeline, forkLsn }) =>
    mains.some(
      (other) => other.promotionId === promotionId && (other.timeline !== timeline || other.forkLsn !== forkLsn),
    ),
  )?.promotionId;
}

/**
 * Returns the last shared LSN if both servers left the same timeline number at different LSNs. Then their next timelines are
 * different, even if the numbers are equal. Both servers share the WAL up to the lower LSN.
 */
function whereForksPart({ mainsForks, ownHistory }: CurrentTimelines): bigint | undefined {
  return lowest(
    ownHistory.forks.flatMap(({ timeline, leftAtLsn }) =>
      mainsForks
        .filter((fork) => fork.timeline === timeline && fork.leftAtLsn !== leftAtLsn)
        .map((fork) => lowest([fork.leftAtLsn, leftAtLsn])),
    ),
  );
}
