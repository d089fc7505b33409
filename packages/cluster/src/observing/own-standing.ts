/** This server's standing: proved to be main's copy, not compared yet, or diverged (docs/safety.md#standings). */
import type { Unproved, Promotion } from '@proxpanel/contracts/cluster/role-change';
import type { Standing } from '@proxpanel/failover/decision/observation';
import { errorFields } from '@proxpanel/contracts/defect';
import { inFields, say, inTurn, type Phrase } from '@proxpanel/contracts/messages/say';
import {
  comparePromotionHistories,
  type CurrentTimelines,
  type FollowVerdict,
} from '@proxpanel/failover/replication/promotion-history';
import { parseLsn } from '@proxpanel/failover/replication/lsn';
import type { ObservingContext } from './context.ts';
import { untilAborted } from '../ports/shared/until-aborted.ts';
import { isUncomparedCopy } from '../state/membership.ts';
import type { Membership } from '../ports/node-file.ts';
import { changeMembership, withDoubt } from '../state/change-membership.ts';
import { withProvedLine } from '../state/saved-facts.ts';
import { ownPromotions, readPromotionRows, promotionRecords, mainsPromotionsOf } from './promotions.ts';
import type { TimelineHistory } from '../ports/postgres-ports.ts';
import { recordEvent } from '../state/record-event.ts';
import { bootMs } from '../state/peer-contact.ts';

export function standingForDecision({ memory }: Pick<ObservingContext, 'memory'>, membership: Membership): Standing {
  if (membership.divergence !== null) return 'diverged';
  // Do not check the fence here (the entry in node.json that keeps this server read-only). A fence also prevents a
  // promotion, but the decision code gives it a reason of its own, `fenced`.
  const isKnown = membership.unproved === null && !isUncomparedCopy(membership);
  return isKnown && memory.lineInDoubtSinceMs === null ? 'attached' : 'unproved';
}

/**
 * Records in node.json that this secondary may not be main's copy. The time of the first record stays. A later reason
 * replaces the first one only if it adds that this server took writes.
 *
 * Returns true if there was no such record before. Does nothing on a main, and on a server that has diverged already.
 */
export async function markUnproved(
  context: ObservingContext,
  { reason, took_writes: tookWrites }: { readonly reason: Phrase; readonly took_writes: boolean },
): Promise<boolean> {
  const since = new Date(context.clock.nowMs()).toISOString();
  const doubt: Unproved = { since, ...inFields('reason', reason), took_writes: tookWrites };
  const { before, after } = await changeMembership(context, (now) => withDoubt(now, doubt));
  return before !== after && before?.unproved === null;
}

/** Clients go on writing beside main until this has passed. */
const NOTED_WITHIN_MS = 1_000;

/**
 * Records in node.json that this secondary took writes. If node.json cannot be written in time, only logs this: the caller must
 * stop the writes even if the disk is full or hangs. Afterwards the panel compares PostgreSQL's history in any case.
 */
export async function markTookWrites(context: ObservingContext): Promise<void> {
  // Do not say that the writes are shut: this is written before the panel shuts them, and that may fail.
  const reason = say('PostgreSQL took writes here while another server was main.');
  try {
    await untilAborted(context.clock.timeout(NOTED_WITHIN_MS), markUnproved(context, { reason, took_writes: true }));
  } catch (error) {
    context.log.error(errorFields(error), 'recording in node.json that this secondary took writes failed');
  }
}

/**
 * Compares this server's promotions and timelines with main's. A server must always do this before it begins to follow main
 * (docs/safety.md#following-main).
 */
export function compareWithMain(
  context: ObservingContext,
  mains: readonly Promotion[],
  ownLastLsn: bigint,
  history: TimelineHistory,
  own: readonly Promotion[] = ownPromotions(context),
): FollowVerdict {
  return comparePromotionHistories(
    promotionRecords(own),
    promotionRecords(mains),
    ownLastLsn,
    currentTimelines(context, history),
  );
}

/**
 * Reads this server's promotions and timeline history from PostgreSQL. Returns null when the promotions could not be read:
 * without the whole list the two servers cannot be compared.
 */
export async function readOwnHistory(context: ObservingContext): Promise<TimelineHistory | null> {
  const [wereRead, history] = await Promise.all([
    readPromotionRows(context),
    context.replication.receivedHistory(),
    context.database.look(),
  ]);
  return wereRead ? history : null;
}

/**
 * Returns the timelines of both servers. They also show a promotion that neither server has in its list, because it was
 * interrupted before the panel could record it.
 */
function currentTimelines(context: ObservingContext, received: TimelineHistory): CurrentTimelines {
  // The last look may have found PostgreSQL down, although it has told its history. That history must count all the same.
  const own = context.database.view().timeline ?? received.timeline;
  const { timeline: mains = null, forks = [] } = context.memory.mainsPromotions ?? {};
  const ownHistory = { timeline: received.timeline, forks: asForks(received.forks ?? []) };
  const { membership } = context.nodeFile.get();
  const tookWrites = membership?.unproved?.took_writes === true || wasPromotedHere(context, received);
  // While main stays the same server, a timeline without a record came from it.
  // The first main of a cluster was never attached.
  const isOtherMain = membership !== null && membership.attached?.main_node_id !== membership.main_node_id;
  // But a candidate that was fenced, or a server that took writes, may have begun such a timeline at the same LSN as main.
  const proved = isOtherMain || tookWrites || membership?.fence != null ? membership?.proved_line?.timeline : undefined;
  return { own, mains, mainsForks: asForks(forks), ownHistory, tookWrites, proved };
}

/**
 * Returns whether PostgreSQL was promoted on this server, without a record: it has left the timeline that it received from another
 * server. The forks do not always show that, because two servers may leave a timeline at the same LSN.
 */
function wasPromotedHere(context: ObservingContext, { timeline }: TimelineHistory): boolean {
  const { receivedTimeline } = context.memory;
  const isRecorded = ownPromotions(context).some((promotion) => promotion.timeline === timeline);
  return receivedTimeline !== null && receivedTimeline < timeline && !isRecorded;
}

function asForks(lines: TimelineHistory['forks'] & object): CurrentTimelines['mainsForks'] {
  return lines.map(({ timeline, left_at_lsn: lsn }) => ({ timeline, leftAtLsn: parseLsn(lsn) }));
}

/**
 * Returns the newest timeline with WAL on this server, and the fork (the LSN where this timeline began). The fork is needed
 * because two timelines can have the same number.
 */
export function newestTimelineOf({ timeline, forks }: TimelineHistory): NonNullable<Membership['proved_line']> {
  return { timeline, fork: forks?.at(-1) ?? null };
}

/**
 * Returns whether this server's timeline is known. This is so in two cases: an earlier comparison has proved that it is
 * main's timeline, or the timeline began with a recorded promotion.
 */
export function isTimelineKnown(context: ObservingContext, membership: Membership, history: TimelineHistory): boolean {
  const line = newestTimelineOf(history);
  const { proved_line: proved } = membership;
  if (proved !== null && JSON.stringify(proved) === JSON.stringify(line)) return true;
  const promotion = ownPromotions(context).findLast(({ timeline }) => timeline === line.timeline);
  if (promotion === undefined) return false;
  return line.fork === null || parseLsn(promotion.fork_lsn) === parseLsn(line.fork.left_at_lsn);
}

/**
 * How long to wait for the row that a new main writes about its promotion. Normally the row arrives directly after the first
 * WAL of the new main.
 */
export const ROWS_ARRIVE_WITHIN_MS = 5_000;
const END_OF_WAL_LIMIT_MS = 10_000;

/**
 * Checks in PostgreSQL's history whether this server is still main's copy. What the panel last knew does not count, because
 * somebody may promote a secondary by hand while its panel does not run.
 *
 * Checks once for each start of the database, each timeline and each new list of promotions from main. Returns false while
 * the result is in doubt, and after this server was marked as unproved (it may not be main's copy).
 *
 * @throws Fault of the database or of node.json; the next call then checks again.
 */
export async function checkStillMainsCopy(
  context: ObservingContext,
  membership: Membership,
  signal: AbortSignal,
): Promise<boolean> {
  const { memory } = context;
  const seenFor = whatIsSeen(context);
  // PostgreSQL names a new timeline before its first WAL file exists. So the last check may have read the previous history.
  const isProofBehind = (membership.proved_line?.timeline ?? 0) < (context.database.view().timeline ?? 0);
  // If an earlier check has left a doubt, check again, because only a new check can remove it.
  if (isCheckedCopy(context) && !isProofBehind) return true;
  const history = await readOwnHistory(context);
  if (history === null) return memory.lineInDoubtSinceMs === null;
  if (await isProved(context, membership, history)) return settle(context, membership, history, seenFor);
  // While this value is set, this server does not take over by itself. Nothing is written to node.json yet.
  memory.lineInDoubtSinceMs ??= bootMs(context);
  if (bootMs(context) - memory.lineInDoubtSinceMs < ROWS_ARRIVE_WITHIN_MS) return false;
  // The missing row may be in WAL that this server has received but not replayed yet. So wait until it has replayed
  // everything, and compare again.
  await context.replication.endOfWal(AbortSignal.any([signal, context.clock.timeout(END_OF_WAL_LIMIT_MS)]));
  const whole = await readOwnHistory(context);
  if (whole === null) return false;
  if (await isProved(context, membership, whole)) return settle(context, membership, whole, seenFor);
  // PostgreSQL compares only the numbers of the timelines. It would follow main as soon as main has the same number, before the
  // panel compares the two (docs/safety.md#histories). If this timeline came from main, only the row of main's promotion is
  // missing, and the source brings it.
  if ((context.memory.receivedTimeline ?? 0) < whole.timeline) await context.replication.clearStandbySource();
  await tellUnproved(context, membership, whole);
  return false;
}

/** Returns whether `checkStillMainsCopy` has found no difference since the last start of the database. */
export function isCheckedCopy(context: ObservingContext): boolean {
  return context.memory.lineSeenFor === whatIsSeen(context) && context.memory.lineInDoubtSinceMs === null;
}

function whatIsSeen({ database, memory }: ObservingContext): string {
  const { systemIdentifier, timeline } = database.view();
  const { timeline: mains = null, promotions = [] } = memory.mainsPromotions ?? {};
  return [systemIdentifier, timeline, memory.databaseSinceMs, mains, promotions.length].join();
}

/**
 * Returns whether this server's database is a copy of main's. Compares it with main's list of promotions. If this list is
 * missing, or is older than this server's timeline, uses this server's own records instead.
 */
async function isProved(context: ObservingContext, membership: Membership, history: TimelineHistory): Promise<boolean> {
  const mains = mainsPromotionsOf(context, membership);
  const mainsTimeline = context.memory.mainsPromotions?.timeline ?? null;
  if (mains === null || mainsTimeline === null) {
    // This server may have no record of a timeline, because an older version of the panel wrote none, and no server was
    // promoted since. Then there is nothing to compare, and this server counts as main's copy.
    const isUnknown = membership.proved_line === null && ownPromotions(context).length === 0;
    return (isUnknown && !wasPromotedHere(context, history)) || isTimelineKnown(context, membership, history);
  }
  if (mainsTimeline < history.timeline) return isTimelineKnown(context, membership, history);
  const { receiveLsn } = await context.replication.positions();
  return compareWithMain(context, mains, receiveLsn ?? 0n, history).mayFollow;
}

async function settle(
  context: ObservingContext,
  membership: Membership,
  history: TimelineHistory,
  seenFor: string,
): Promise<true> {
  const line = newestTimelineOf(history);
  if (JSON.stringify(membership.proved_line) !== JSON.stringify(line)) {
    await changeMembership(context, (now) => withProvedLine(now, membership, line));
  }
  context.memory.lineSeenFor = seenFor;
  context.memory.lineInDoubtSinceMs = null;
  return true;
}

async function tellUnproved(
  context: ObservingContext,
  membership: Membership,
  history: TimelineHistory,
): Promise<void> {
  const timeline = String(history.timeline);
  const reason = say(
    'PostgreSQL is on timeline {timeline} here, and nothing says that main was ever on it: this server may have been promoted by hand.',
    { timeline },
  );
  const isFirst = await markUnproved(context, { reason, took_writes: false });
  context.memory.lineInDoubtSinceMs = null;
  if (!isFirst) return;
  await recordEvent(context, {
    type: 'failover_blocked',
    actor: 'system',
    severity: 'critical',
    nodeId: membership.node_id,
    message: inTurn(
      say('"{name}" does not take over by itself until it was compared with main.', { name: membership.display_name }),
      reason,
    ),
    details: { reasons: ['unproved'], timeline: history.timeline },
  });
}
