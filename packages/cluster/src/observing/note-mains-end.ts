/**
 * Records how far main has written its WAL, as far as this secondary knows (docs/safety.md#fresh). It learns this in four
 * ways: from main's signed replies, from its own WAL receiver, from the arbiter, and from the announcement of a new main.
 */
import type { Promotion, TimelineFork } from '@proxpanel/contracts/cluster/role-change';
import type { PeerStatusReply } from '@proxpanel/contracts/cluster/peer';
import type { DatabaseState } from '@proxpanel/contracts/roles';
import { parseLsn } from '@proxpanel/failover/replication/lsn';
import {
  beginReign,
  markUndated,
  noteAtLeast,
  noteCouldWrite,
  noteLostWal,
  notePosition,
  noteReceiverMessage,
  noteReignBegan,
  SILENCE_MS,
  unknownEnd,
  type MainsEnd,
} from '@proxpanel/failover/replication/end-of-wal';
import type { EndRecord } from '../ports/arbiter-ports.ts';
import type { ObservingContext } from './context.ts';
import { mainPeer } from '../state/membership.ts';
import { contactWith, recordWritable } from '../state/peer-contact.ts';
import type { Membership } from '../ports/node-file.ts';
import type { WalPositions } from '../ports/postgres-ports.ts';

type Known = Pick<ObservingContext, 'memory' | 'nodeFile'>;

/**
 * A reign is the time from one promotion of a main until the next promotion. Two positions in main's WAL can be compared
 * only if they belong to the same reign.
 */
interface Reign {
  readonly nodeId: number;
  /** Timeline of main's database. null: the sender did not tell it. Then the last known timeline counts. */
  readonly timeline: number | null;
  /** The LSN where that timeline began. null: not known. */
  readonly forkLsn: bigint | null;
}

/** What a server says about its own WAL. */
interface MainsWord extends Reign {
  readonly lsn: bigint | null;
  /** Age of `lsn` when the server sent its answer, ms: the time since that server had asked its PostgreSQL. */
  readonly lsnAgeMs: number;
  /** Boot clock, ms: when this server began the call. The answer may have arrived much later. */
  readonly calledMs: number;
  /** The report is a stored record, which may be much older than `calledMs`. */
  readonly isUndated?: boolean;
  /** null: the server did not say it, so its database may take writes. */
  readonly databaseState: DatabaseState | null;
  /** Where main's WAL ends, if main came back read-only after a restart; null in all other cases. */
  readonly endAfterRestart: bigint | null;
}

/** The promotions in a reply or an announcement of main. The reply to a heartbeat names only the timeline. */
interface SaidPromotions {
  readonly timeline: number | null;
  readonly forks?: readonly TimelineFork[];
  readonly promotions?: readonly Promotion[];
}

type SaidEnd = Pick<PeerStatusReply, 'node_id' | 'write_lsn' | 'write_lsn_age_ms' | 'end_after_restart'> & {
  readonly database_state: DatabaseState | null;
};

/**
 * Returns the LSN where the present timeline began; null when it is not known. Takes it from the recorded promotion. If
 * there is none, takes it from PostgreSQL's own history.
 */
export function forkOf({ timeline, forks = [], promotions = [] }: SaidPromotions): bigint | null {
  const promotion = promotions.findLast((each) => each.timeline === timeline);
  const lsn = promotion?.fork_lsn ?? forks.at(-1)?.left_at_lsn ?? null;
  return lsn === null ? null : parseLsn(lsn);
}

/** Converts a reply of main. `calledMs`: when this server began the call (boot clock). */
export function positionReportOf(reply: SaidPromotions & SaidEnd, calledMs: number): MainsWord {
  return {
    nodeId: reply.node_id,
    timeline: reply.timeline,
    forkLsn: forkOf(reply),
    lsn: reply.write_lsn === null ? null : parseLsn(reply.write_lsn),
    lsnAgeMs: reply.write_lsn_age_ms,
    calledMs,
    databaseState: reply.database_state,
    endAfterRestart: reply.end_after_restart === null ? null : parseLsn(reply.end_after_restart),
  };
}

/**
 * Returns how far the main that node.json names has written; null when nothing is known. Positions of an earlier main do not
 * count.
 */
export function mainsEndOf({ memory, nodeFile }: Known): MainsEnd | null {
  const { membership } = nodeFile.get();
  const { mainsEnd } = memory;
  return membership !== null && mainsEnd?.reign.startsWith(reignsOf(membership)) === true ? mainsEnd : null;
}

/** Returns main's newest known position, and when main's PostgreSQL was asked for it (boot clock, ms). */
export function lastMainsPosition(context: Known): { readonly lsn: bigint; readonly askedMs: number | null } | null {
  const end = mainsEndOf(context);
  const last = end?.history.at(-1);
  return end === null || last === undefined ? null : { lsn: last.lsn, askedMs: end.askedMs };
}

/** Records what a server says of its own WAL. Ignores every server except the main that node.json names. */
export function noteMainsReport(context: Known, word: MainsWord): void {
  const { databaseState, endAfterRestart, lsn, calledMs } = word;
  const askedMs = calledMs - word.lsnAgeMs;
  if (databaseState === 'writable' && word.isUndated !== true)
    recordWritable(contactWith(context, word.nodeId), askedMs);
  const before = mainsEndOf(context);
  let end = endInReign(context, word, askedMs);
  if (end === null) return;
  if (lsn !== null) end = notePosition(end, lsn, askedMs, databaseState !== 'recovery');
  if (endAfterRestart !== null) end = noteLostWal(end, endAfterRestart, calledMs);
  if (databaseState === null || databaseState === 'writable') end = noteCouldWrite(end, calledMs);
  context.memory.mainsEnd = word.isUndated === true ? markUndated(end, before) : end;
}

/** Records how long ago main was promoted. Both times in its reply are from its own wall clock. */
export function noteAgeOfReign(context: Known, reply: PeerStatusReply, calledMs: number): void {
  const promotion = reply.promotions.findLast(({ timeline }) => timeline === reply.timeline);
  const end = mainsEndOf(context);
  const { membership } = context.nodeFile.get();
  if (promotion === undefined || end === null || membership?.main_node_id !== reply.node_id) return;
  const ageMs = Date.parse(reply.at) - Date.parse(promotion.at);
  context.memory.mainsEnd = noteReignBegan(end, parseLsn(promotion.fork_lsn), calledMs - ageMs);
}

/**
 * Records that main was promoted. Main has not told its position yet, but its WAL reaches at least to the start of the new
 * timeline (the fork).
 */
export function noteMainsPromotion(context: Known, reign: Reign, atMs: number): void {
  const end = endInReign(context, reign, atMs);
  if (end !== null) context.memory.mainsEnd = reign.forkLsn === null ? end : noteReignBegan(end, reign.forkLsn, atMs);
}

export function isFedByMain(receiver: WalPositions['receiver'], membership: Membership | null): boolean {
  const main = membership === null ? null : mainPeer(membership);
  return main !== null && receiver?.senderHost === main.address && receiver.senderPort === main.postgres_port;
}

/**
 * Records the position that main's PostgreSQL sent to this server's WAL receiver. Ignores the position if the sender is not
 * main, or if the sender takes no writes. Such a sender only forwards the WAL of another server.
 */
export function noteReceiver(context: Known, { receiver, askedMs }: WalPositions): void {
  const { membership } = context.nodeFile.get();
  if (receiver?.lastMessageAgeMs == null || membership === null || !isFedByMain(receiver, membership)) return;
  // PostgreSQL on main reads the position when it sends a message to the receiver. So the position is as old as the last
  // message.
  const atMs = askedMs - receiver.lastMessageAgeMs;
  const contact = contactWith(context, membership.main_node_id);
  contact.streamedMs = atMs;
  const probe = context.memory.probes.get(membership.main_node_id);
  const said = probe?.reply?.database_state ?? 'writable';
  if (context.memory.upstreamInRecovery === true || said !== 'writable') return;
  // Only a restart makes main read-only. That breaks the stream, and so starts a new probe.
  if (probe?.lastFailedAtMs === null) recordWritable(contact, atMs);
  const end = endInReign(
    context,
    { nodeId: membership.main_node_id, timeline: receiver.timeline, forkLsn: null },
    atMs,
  );
  if (end === null) return;
  const { latestEndLsn: lsn } = receiver;
  context.memory.mainsEnd = noteReceiverMessage(lsn === null ? end : notePosition(end, lsn, atMs), atMs);
}

/**
 * Records the position that main wrote into the arbiter when it renewed its lease.
 *
 * This server does not know the time of that renewal. It only knows that the renewal came after its own previous read of the
 * arbiter. So it normally uses the time of the previous read. In two cases it uses the time of the present read instead:
 *
 * - This is the first read after a start of this panel, or after a long pause.
 * - This server was away, and main has not renewed its lease again since the previous read.
 *
 * In these cases the position counts as main's present one. If main had a newer position by now, main would have written it
 * to the arbiter.
 *
 * @param forgot true: the arbiter has lost data. Its record counts again after main has written a new one
 * (docs/safety.md#lease). Until then, it only says that main had written at least so much.
 */
export function noteArbitersEnd(context: Known, end: EndRecord | null, readMs: number, forgot: boolean): void {
  const { arbiter } = context.memory;
  const { seenEnd: last } = arbiter;
  if (last !== null && readMs < last.readMs) return;
  const isNews = last === null || last.renewal !== (end?.renewal ?? null);
  const isTrue = !forgot && (isNews || last.isTrue);
  arbiter.seenEnd = { renewal: end?.renewal ?? null, readMs, isTrue };
  if (end === null) return;
  if (!isTrue) {
    noteArbitersOldEnd(context, end, readMs);
    return;
  }
  if (!isNews && (mainsEndOf(context)?.absence ?? null) === null) return;
  const isFirstLook = last === null || readMs - last.readMs > SILENCE_MS;
  noteMainsReport(context, {
    ...end,
    forkLsn: null,
    calledMs: isNews && !isFirstLook ? last.readMs : readMs,
    isUndated: isFirstLook || !isNews,
    // A renewal that this server has seen before does not show that main can still write. So pass `recovery`: then this
    // report does not count as such a sign.
    databaseState: isNews ? end.databaseState : 'recovery',
    endAfterRestart: null,
  });
}

/**
 * Uses a record that may be older than main's last one. If it is ahead of all that this server has heard, writes of main are
 * missing here. Without this, a server that was off while main wrote would not know that.
 */
function noteArbitersOldEnd(context: Known, { nodeId, timeline, lsn }: EndRecord, readMs: number): void {
  const { membership } = context.nodeFile.get();
  const known = mainsEndOf(context);
  if (membership === null || known === null || lsn === null || nodeId !== membership.main_node_id) return;
  if ((timeline ?? 0) < timelineOf(known, membership)) return;
  context.memory.mainsEnd = noteAtLeast(known, lsn, readMs);
}

/**
 * Returns the arbiter's record of main's WAL; null when there is none. After the arbiter has lost data, a record counts only
 * if main has written it since.
 */
export function arbitersEndOf({ memory, nodeFile }: Known): EndRecord | null {
  const { view, seenEnd } = memory.arbiter;
  const end = view?.end ?? null;
  return seenEnd?.isTrue === true && end?.nodeId === nodeFile.get().membership?.main_node_id ? end : null;
}

/**
 * Returns what this server knows of main's WAL since main's last promotion. Begins a new record if main was promoted again.
 * Returns null if the report must be ignored: it is about a server that is not main, or it is older than the present record.
 */
function endInReign(context: Known, { nodeId, timeline, forkLsn }: Reign, atMs: number): MainsEnd | null {
  const { membership } = context.nodeFile.get();
  if (membership === null || nodeId !== membership.main_node_id || nodeId === membership.node_id) return null;
  const before = mainsEndOf(context);
  if (before !== null && timeline === null) return before;
  const reign = `${reignsOf(membership)}${String(timeline ?? 0)}`;
  if (before?.reign === reign) return before;
  // Main's timeline only rises, so a report with a lower timeline is old. Exception: main may have been repaired while this
  // server was away, and may then have a lower timeline.
  const isOld = before !== null && before.absence === null && (timeline ?? 0) < timelineOf(before, membership);
  if (isOld || (before?.askedMs != null && atMs <= before.askedMs)) return null;
  // The same main was promoted again, and the sender did not say where. Keep what is known: this server may lack writes from
  // long before that promotion.
  if (forkLsn === null) return before === null ? unknownEnd(reign) : { ...before, reign };
  const { mainsEnd } = context.memory;
  // Positions from an earlier cluster belong to another database. Do not use them.
  const last = mainsEnd?.reign.startsWith(membership.cluster_id) === true ? mainsEnd : null;
  return beginReign(last, reign, forkLsn, atMs);
}

function timelineOf({ reign }: MainsEnd, membership: Membership): number {
  return Number(reign.slice(reignsOf(membership).length));
}

/**
 * Returns the first part of a `reign`, for example "<cluster id>/2/": the cluster, and the node id of its main. The timeline
 * comes after it. The cluster id is needed, because another cluster may have the same node ids and timelines.
 */
export function reignsOf({ cluster_id: clusterId, main_node_id: nodeId }: Membership): string {
  return `${clusterId}/${String(nodeId)}/`;
}
