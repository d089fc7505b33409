/**
 * Decides whether this node may follow its main (docs/safety.md#following-main). After a role change, a node attaches by
 * itself only if it holds nothing that main lacks. Its list of promotions and its last LSN show this. Equal timeline
 * numbers prove nothing, and WAL that streams proves nothing.
 */
import type { Promotion } from '@proxpanel/contracts/cluster/role-change';
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import { isDeparting } from '../state/handover.ts';
import type { FollowState, ReplicationContext } from './context.ts';
import { tryFollowingMainRedis } from '../peers/follow-main-redis.ts';
import { markSlotsOfFormerReign } from './ensure-slots.ts';
import { isRejoinScript, isScriptUnderway, leavesDataIncomplete } from '../state/script-progress.ts';
import { configuredRole, isAttached, isUncomparedCopy, mainPeer, standbySourceOf } from '../state/membership.ts';
import type { Membership } from '../ports/node-file.ts';
import {
  ownPromotions,
  readPromotionRows,
  haveSamePromotions,
  idsOf,
  mainsPromotionsOf,
  mainsPromotionsSince,
} from '../observing/promotions.ts';
import {
  markUnproved,
  compareWithMain,
  isTimelineKnown,
  newestTimelineOf,
  readOwnHistory,
  checkStillMainsCopy,
  isCheckedCopy,
  ROWS_ARRIVE_WITHIN_MS,
} from '../observing/own-standing.ts';
import { probePeer } from '../peers/probe-peers.ts';
import { recordDivergence } from './record-divergence.ts';
import { recordEvent } from '../state/record-event.ts';
import { bootMs } from '../state/peer-contact.ts';
import type { TimelineHistory } from '../ports/postgres-ports.ts';
import { changeMembership, withAttachment } from '../state/change-membership.ts';
import { withPromotions } from '../state/saved-facts.ts';

/**
 * Time limit for one wait for the replay. A longer replay takes several attempts, because another server may become main
 * during the wait.
 */
const END_OF_WAL_LIMIT_MS = 60_000;
const RECEIVER_ENDS_WITHIN_MS = 10_000;
/** Within this time PostgreSQL notices that it has no source of WAL any more. After that it starts no new receiver. */
const RECEIVER_IS_IDLE_AFTER_MS = 1_000;
const POLL_MS = 20;

/**
 * Makes this secondary follow its main, if the comparison of their data allows this. If not, records the reason. On a
 * server that follows main already, only checks that its data are still a copy of main's. The caller may repeat the call.
 * Concurrent callers wait for one attempt.
 *
 * @throws Fault of the database or of node.json; the attempt then counts as `not_yet`.
 */
export function attachToMain(context: ReplicationContext, signal: AbortSignal): Promise<FollowState> {
  const { memory } = context;
  memory.following ??= followOnce(context, signal).finally(() => {
    memory.following = null;
  });
  return memory.following;
}

async function followOnce(context: ReplicationContext, signal: AbortSignal): Promise<FollowState> {
  const { membership } = context.nodeFile.get();
  if (membership === null || !mayBeAsked(context, membership)) return 'not_yet';
  if (membership.divergence !== null) return 'diverged';
  if (isAttached(membership)) return (await checkStillMainsCopy(context, membership, signal)) ? 'attached' : 'not_yet';
  const said = mainsPromotionsOf(context, membership);
  if (said === null) return 'not_yet';
  const history = await readHistory(context);
  if (history === null) return 'not_yet';
  // This server may have taken writes, or was cloned a moment ago. Then the list that main sent earlier is too old for the
  // comparison.
  const isSuspect = membership.unproved !== null || isUncomparedCopy(membership);
  const mains = isSuspect ? await askMain(context, membership, signal) : said;
  if (mains === null) return 'not_yet';
  const { receiveLsn, receiver } = await context.replication.positions();
  if (receiver?.status === 'streaming') context.memory.receivedTimeline = receiver.timeline;
  const { mayFollow } = compareWithMain(context, mains, receiveLsn ?? 0n, history);
  // Both servers have the same promotions. PostgreSQL compares the positions when it begins to stream, so do not wait here
  // for the end of this server's WAL.
  if (mayFollow && haveSamePromotions(ownPromotions(context), mains)) return attach(context, membership, history);
  // This server may hold writes that main does not have. Until it knows the end of its own WAL, it must not take over by
  // itself.
  if (!mayFollow) context.memory.lineInDoubtSinceMs ??= bootMs(context);
  if (!mayFollow && isRowOnItsWay(context, history)) return 'not_yet';
  return compareEnds(context, membership, mains, signal);
}

/** The history is true only until PostgreSQL changes its state. `databaseSinceMs` shows that. */
type ReadHistory = TimelineHistory & Pick<ReplicationContext['memory'], 'databaseSinceMs'>;

async function readHistory(context: ReplicationContext): Promise<ReadHistory | null> {
  const history = await readOwnHistory(context);
  return history === null ? null : { ...history, databaseSinceMs: context.memory.databaseSinceMs };
}

/**
 * Returns whether this server has received the beginning of a new timeline, but not yet the row of the promotion that began it. A
 * comparison would say that this timeline is its own, and would stop the stream that brings the row. So wait for the row first.
 */
function isRowOnItsWay(context: ReplicationContext, { timeline }: TimelineHistory): boolean {
  const { receivedTimeline, lineInDoubtSinceMs } = context.memory;
  if (receivedTimeline !== timeline) return false;
  if (ownPromotions(context).some((promotion) => promotion.timeline === timeline)) return false;
  return bootMs(context) - (lineInDoubtSinceMs ?? 0) < ROWS_ARRIVE_WITHIN_MS;
}

/**
 * First reads the end of this server's WAL, and only then asks main for its list. Main may be promoted again during the
 * first step, and an older list would lack that promotion.
 */
async function compareEnds(
  context: ReplicationContext,
  membership: Membership,
  mains: readonly Promotion[],
  signal: AbortSignal,
): Promise<FollowState> {
  const ownLastLsn = await lastLsn(context, signal);
  // Read the history again: the last replayed records may contain another promotion.
  const history = await readHistory(context);
  if (history === null) return 'not_yet';
  if (compareWithMain(context, mains, ownLastLsn, history).mayFollow) return attach(context, membership, history);
  // Main may have been promoted after it sent its list, and this server may have received WAL of that promotion. So ask main
  // again.
  const newest = await askMain(context, membership, signal);
  if (newest === null) {
    await saveDoubt(context, membership, mains, history);
    return 'not_yet';
  }
  const verdict = compareWithMain(context, newest, ownLastLsn, history);
  if (verdict.mayFollow) return attach(context, membership, history);
  const parting = { own: ownPromotions(context), mains: newest, ownLastLsn, verdict };
  const isRecorded = await recordDivergence(context, membership, parting);
  context.memory.lineInDoubtSinceMs = null;
  return isRecorded ? 'diverged' : 'not_yet';
}

/**
 * Asks main for its present list of promotions. Returns null if main does not answer, or does not know its whole list yet.
 */
export async function askMain(
  context: ReplicationContext,
  membership: Membership,
  signal: AbortSignal,
): Promise<readonly Promotion[] | null> {
  const main = mainPeer(membership);
  const askedMs = bootMs(context);
  if (main !== null) await probePeer(context, membership, main, signal);
  // Main's list may lack main's newest promotion. Only main's timeline shows this, so a reply without the timeline is not
  // enough.
  if (context.memory.mainsPromotions?.timeline == null) return null;
  return mainsPromotionsSince(context, membership, askedMs);
}

/**
 * Called if main does not answer. Marks this server in node.json as unproved (not compared with main yet), so that the doubt
 * survives a restart. Does not mark the server if its data are only newer than main's list. This is so if the server knows
 * all promotions of that list, and also the promotion that began its own timeline.
 */
async function saveDoubt(
  context: ReplicationContext,
  membership: Membership,
  mains: readonly Promotion[],
  history: TimelineHistory,
): Promise<void> {
  const own = idsOf(ownPromotions(context));
  const isNewer = idsOf(mains).every((id) => own.includes(id)) && isTimelineKnown(context, membership, history);
  if (!isNewer) {
    const reason = say('This server may hold writes that main does not have, and main does not answer.');
    await markUnproved(context, { reason, took_writes: false });
  }
  context.memory.lineInDoubtSinceMs = null;
}

function mayBeAsked(context: ReplicationContext, membership: Membership): boolean {
  const { join_script: script } = context.nodeFile.get();
  const { handover } = membership;
  if (configuredRole(membership) !== 'secondary' || context.database.view().state !== 'recovery') return false;
  if (handover?.side === 'candidate' && handover.state !== 'discarded') return false;
  if (isDeparting(context)) return false;
  // A server may be able to follow main without a repair. So a repair script that nobody has started must not prevent that.
  if (script !== null) {
    // After a failed clone of a server that only lacked WAL, the next Rejoin needs a new comparison.
    const isAsBefore = membership.fence === null && !isScriptUnderway(script) && !leavesDataIncomplete(script);
    return script.finished || (isRejoinScript(script) && (script.phases.length === 0 || isAsBefore));
  }
  // If this server has a slot name, but was never attached, it has joined and has no join script yet. Then its database is
  // not a copy of main's. A former main has no slot name.
  return membership.slot_name === null || membership.attached !== null || membership.unproved !== null;
}

/** Returns the end of this server's WAL. First stops receiving WAL: otherwise more WAL could arrive after the comparison. */
async function lastLsn(context: ReplicationContext, signal: AbortSignal): Promise<bigint> {
  await context.replication.clearStandbySource();
  const deadlineMs = context.clock.steadyMs() + RECEIVER_ENDS_WITHIN_MS;
  let idleSinceMs: number | null = null;
  for (;;) {
    const { receiver } = await context.replication.positions();
    if (receiver === null) break;
    // A receiver with the status `waiting` gets no more WAL, and does not end by itself. This happens if main began a new
    // timeline at an LSN before the end of this server's WAL.
    idleSinceMs = receiver.status === 'waiting' ? (idleSinceMs ?? context.clock.steadyMs()) : null;
    if (idleSinceMs !== null && context.clock.steadyMs() - idleSinceMs >= RECEIVER_IS_IDLE_AFTER_MS) break;
    if (context.clock.steadyMs() > deadlineMs)
      throw new Fault('BUSY', 'The WAL receiver of the former main has not ended yet.');
    await context.clock.sleep(POLL_MS, signal);
    signal.throwIfAborted();
  }
  return context.replication.endOfWal(AbortSignal.any([signal, context.clock.timeout(END_OF_WAL_LIMIT_MS)]));
}

async function attach(context: ReplicationContext, asked: Membership, history: ReadHistory): Promise<FollowState> {
  const line = newestTimelineOf(history);
  // The disk may be slow. Somebody may promote this PostgreSQL meanwhile, and the panel may have shut it again already.
  const isUnchanged = (): boolean => context.memory.databaseSinceMs === history.databaseSinceMs;
  const { before, after } = await changeMembership(context, (now) =>
    mayBeAsked(context, now) && isUnchanged() ? withAttachment(now, asked, line) : now,
  );
  // Equivalent mutant (ConditionalExpression 3): Without a membership afterwards, there was none before. So the second
  // condition is true.
  const source = after === null || after === before ? null : standbySourceOf(after);
  if (source === null) return 'not_yet';
  await markSlotsOfFormerReign(context);
  context.memory.lineInDoubtSinceMs = null;
  context.memory.standingFaults.delete('fence');
  const { membership } = context.nodeFile.get();
  // If another call has fenced this server again (stopped its writes) since the comparison began, the new fence stays.
  if (asked.fence !== null && membership?.fence === null) context.roles.openGate('fence');
  // `restoreSource` sets the source later, if a new check allows it.
  if (!isUnchanged()) return 'not_yet';
  await context.replication.setStandbySource(source);
  await tryFollowingMainRedis(context);
  if (asked.fence !== null) await tellReturn(context, asked);
  return 'attached';
}

/**
 * Sets main as the source of WAL in PostgreSQL again, if this server is attached to main. An admin may have changed the source, or
 * the panel may have ended before it set it. All code that lets a secondary follow its main again has to use this function.
 *
 * @returns whether the source is set. false: this server's data must first be compared with main's.
 * @throws Fault of the database.
 */
export async function restoreSource(context: ReplicationContext): Promise<boolean> {
  const { membership } = context.nodeFile.get();
  // Somebody may have promoted this PostgreSQL by hand, and its guard may have shut it before the panel saw that. It has no
  // source then, and must first be compared (docs/safety.md#histories).
  if (membership === null || !isAttached(membership) || !isCheckedCopy(context)) return false;
  const source = standbySourceOf(membership);
  if (source !== null) await context.replication.setStandbySource(source);
  return source !== null;
}

async function tellReturn(context: ReplicationContext, before: Membership): Promise<void> {
  const { join_script: script } = context.nodeFile.get();
  // After a repair, the data that were compared are no longer those of the former main.
  const isCompared = script === null || script.phases.length === 0;
  const names = { name: before.display_name, main: mainPeer(before)?.display_name ?? 'main' };
  await recordEvent(context, {
    type: 'rejoin_completed',
    actor: 'system',
    nodeId: before.node_id,
    message: isCompared
      ? say('"{name}" follows "{main}" again by itself. Nothing was lost.', names)
      : say('"{name}" follows "{main}" again by itself.', names),
    details: { bytes_past_fork: 0, term: before.term, is_compared: isCompared },
  });
}

/**
 * Writes main's list of promotions to node.json, once replication has brought all their rows. This removes entries that only
 * this server had.
 */
export async function copyMainsPromotions(context: ReplicationContext): Promise<void> {
  const { membership } = context.nodeFile.get();
  if (membership === null || !isAttached(membership) || configuredRole(membership) !== 'secondary') return;
  const mains = mainsPromotionsOf(context, membership);
  if (mains === null || haveSamePromotions(membership.promotions, mains)) return;
  await readPromotionRows(context);
  const rows = context.memory.promotionRows ?? [];
  if (!mains.every(({ promotion_id: id }) => rows.some((row) => row.promotion_id === id))) return;
  await changeMembership(context, (now) =>
    isAttached(now) && now.term === membership.term ? withPromotions(now, mains) : now,
  );
}
