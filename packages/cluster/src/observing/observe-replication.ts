/**
 * Reads how far replication has come: the WAL positions of this server, the lag, and on main how much of each running clone
 * is done. A lag that is not known is shown as unknown, never as 0 (docs/glossary.md#data).
 */
import { lsnDistanceBytes, recordLsnSample, replayLagSeconds } from '@proxpanel/failover/replication/lsn';
import type { CloneProgress } from '@proxpanel/contracts/cluster/script';
import type { Peer } from '@proxpanel/contracts/cluster/peer';
import type { ObservingContext, OwnEnd, CloneSample } from './context.ts';
import { applicationNameOf, otherPeers } from '../state/membership.ts';
import { lastMainsPosition, noteReceiver } from './note-mains-end.ts';
import type { WalPositions, WalSender } from '../ports/postgres-ports.ts';
import type { Membership } from '../ports/node-file.ts';

export interface Lag {
  readonly bytes: number | null;
  readonly seconds: number | null;
  /** Like `seconds`, but only for writes that have not arrived yet. If main is lost now, these writes are lost too. */
  readonly notArrivedSeconds: number | null;
}

export const unknownLag: Lag = { bytes: null, seconds: null, notArrivedSeconds: null };

/**
 * Reads the WAL positions once and keeps them in memory. If the database is down, deletes the old positions and returns
 * null. So the page never shows an old position as the present one.
 *
 * @throws Fault when the database does not answer.
 */
export async function observeReplication(context: ObservingContext): Promise<WalPositions | null> {
  const { state } = context.database.view();
  if (state !== 'writable' && state !== 'recovery') {
    context.memory.positions = null;
    return null;
  }
  const read = await context.replication.positions();
  const { clones, samples } = measureClones(read, context.memory.cloneSamples);
  const positions = { ...read, clones };
  context.memory.cloneSamples = samples;
  context.memory.positions = positions;
  noteWritable(context, positions);
  context.memory.ownEnd = ownEndOf(positions, context.memory.ownEnd);
  if (receiverStreams(positions)) {
    noteReceiver(context, positions);
    context.memory.receivedTimeline = positions.receiver?.timeline ?? null;
  }
  const end = endOfMainsWal(context, positions);
  if (end !== null) {
    context.memory.lsnHistory = recordLsnSample(context.memory.lsnHistory, { lsn: end, atMs: positions.askedMs });
  }
  return positions;
}

/** The guard of an arbiter that an admin has taken out of the settings may fence for so long after the panel's restart. */
const MAX_GUARD_MS = 180_000;

/** Remembers that main takes writes (docs/safety.md#backend-crash). */
function noteWritable(
  { memory, roles, nodeFile, own }: ObservingContext,
  { inRecovery, askedMs, postmasterStart }: WalPositions,
): void {
  if (inRecovery || postmasterStart === undefined || !roles.view().writesAllowed) return;
  const mayHaveGuard = nodeFile.get().membership?.lease != null && askedMs - own.startedMs < MAX_GUARD_MS;
  if (!mayHaveGuard) memory.lastWritable = { askedMs, postmasterStart };
}

/**
 * Returns how far this server's own WAL reaches. After a restart, PostgreSQL reads its WAL again, and its position may be
 * lower than the last known end. Then the last known end stays.
 */
function ownEndOf({ inRecovery, currentLsn, replayLsn, askedMs }: WalPositions, before: OwnEnd | null): OwnEnd | null {
  const lsn = currentLsn ?? replayLsn;
  if (lsn === null || (inRecovery && before !== null && lsn < before.lsn)) return before;
  return { lsn, askedMs };
}

/**
 * Returns the end of main's WAL as far as this server knows it. Main uses its own position; a secondary uses the highest
 * position that main reported.
 */
function endOfMainsWal(context: ObservingContext, positions: WalPositions): bigint | null {
  if (!positions.inRecovery) return positions.currentLsn;
  const reported = positions.receiver?.latestEndLsn ?? null;
  const told = lastMainsPosition(context)?.lsn ?? null;
  if (reported === null || told === null) return reported ?? told;
  return reported > told ? reported : told;
}

export function senderOf(positions: WalPositions, nodeId: number): WalSender | null {
  return positions.senders.find((sender) => sender.applicationName === applicationNameOf(nodeId)) ?? null;
}

/**
 * Returns a secondary's lag as main sees it. The lag is unknown when the secondary's PostgreSQL has not replied for longer
 * than the WAL time-out.
 */
export function lagSeenByMain(context: ObservingContext, positions: WalPositions | null, nodeId: number): Lag {
  const sender = positions === null ? null : senderOf(positions, nodeId);
  if (positions?.currentLsn == null || sender?.replayLsn == null) return unknownLag;
  if (sender.replyAgeMs === null || sender.replyAgeMs > context.own.walTimeoutMs) return unknownLag;
  return {
    bytes: lsnDistanceBytes(positions.currentLsn, sender.replayLsn),
    seconds: replayLagSeconds(context.memory.lsnHistory, sender.replayLsn, positions.askedMs),
    notArrivedSeconds:
      sender.flushLsn === null ? null : replayLagSeconds(context.memory.lsnHistory, sender.flushLsn, positions.askedMs),
  };
}

/** Returns whether this secondary receives WAL now: its receiver streams, and the last message came within the time-out. */
export function receiverStreams(positions: WalPositions | null): boolean {
  const receiver = positions?.receiver ?? null;
  if (receiver?.status !== 'streaming') return false;
  return receiver.lastMessageAgeMs !== null && receiver.lastMessageAgeMs <= receiver.timeoutMs;
}

/**
 * Returns this secondary's own lag. If its WAL receiver does not stream, the lag is unknown, even if the last LSNs are
 * known.
 */
export function ownLag(context: ObservingContext, positions: WalPositions | null): Lag {
  if (positions?.replayLsn == null || !positions.inRecovery || !receiverStreams(positions)) return unknownLag;
  const end = endOfMainsWal(context, positions);
  if (end === null) return unknownLag;
  return {
    bytes: lsnDistanceBytes(end, positions.replayLsn),
    seconds: replayLagSeconds(context.memory.lsnHistory, positions.replayLsn, positions.askedMs),
    notArrivedSeconds:
      positions.receiveLsn === null
        ? null
        : replayLagSeconds(context.memory.lsnHistory, positions.receiveLsn, positions.askedMs),
  };
}

/**
 * Returns how much of `peer`'s clone is done. null: no base backup runs from the address of `peer`, or the base backup there
 * may belong to another node. For example, two joining nodes may have the same address.
 *
 * A node gets its clone by a base backup of main's database. PostgreSQL lists the running base backups with the address of
 * each client (pg_stat_progress_basebackup), and the address shows which node it is.
 */
export function cloneOf(
  positions: WalPositions | null,
  peer: Peer | null,
  membership: Membership,
): CloneProgress | null {
  const clones = positions?.clones ?? [];
  if (peer === null || clones.length === 0) return null;
  // Behind a proxy, only PostgreSQL sees the address that the member says. Behind NAT, it sees the same one as the panel.
  const isAt = (member: Peer, at: string | null): boolean => at === member.address || at === member.seen_address;
  const fromThere = clones.filter((clone) => isAt(peer, clone.clientAddress));
  const sharers = otherPeers(membership).filter((other) => fromThere.some((clone) => isAt(other, clone.clientAddress)));
  const waiting = sharers.filter((other) => other.status === 'joining' || other.status === 'syncing');
  const sole = waiting.length === 1 && waiting[0]?.node_id === peer.node_id;
  const clone = fromThere.length === 1 && (sharers.length === 1 || sole) ? fromThere[0] : undefined;
  if (clone === undefined) return null;
  const { clientAddress: _address, applicationName: _name, ...progress } = clone;
  return progress;
}

/**
 * The speed is the average over this time. If the time were shorter, the shown speed would change all the time. If it were
 * longer, the page would show too late that the connection has become slower.
 */
const WINDOW_MS = 20_000;
/** Before a clone has run for this time, its speed cannot be measured well, and is not shown. */
const MIN_WINDOW_MS = 3_000;

type Clone = WalPositions['clones'][number];

/** Adds the speed to each base backup in `positions`. Returns them with the samples to keep for the next call. */
export function measureClones(
  positions: Pick<WalPositions, 'clones' | 'askedMs'>,
  samples: readonly CloneSample[],
): { readonly clones: readonly Clone[]; readonly samples: readonly CloneSample[] } {
  const { clones, askedMs } = positions;
  const kept = clones.flatMap((clone) => {
    const client = clientOf(clone);
    const { streamed_bytes: streamedBytes } = clone;
    const earlier = samples.filter((one) => one.client === client && askedMs - one.atMs <= WINDOW_MS);
    // Fewer bytes than before: this is another base backup of the same client.
    const isAnother = earlier.some((one) => one.streamedBytes > streamedBytes);
    return [...(isAnother ? [] : earlier), { client, streamedBytes, atMs: askedMs }];
  });
  return { clones: clones.map((clone) => ({ ...clone, ...speedOf(clone, kept) })), samples: kept };
}

function speedOf(clone: Clone, samples: readonly CloneSample[]): Pick<Clone, 'bytes_per_s' | 'left_s'> {
  const own = samples.filter(({ client }) => client === clientOf(clone));
  const [first] = own;
  const last = own.at(-1);
  if (first === undefined || last === undefined || last.atMs - first.atMs < MIN_WINDOW_MS) {
    return { bytes_per_s: null, left_s: null };
  }
  const speed = ((last.streamedBytes - first.streamedBytes) * 1_000) / (last.atMs - first.atMs);
  const left = clone.total_bytes === null ? null : Math.max(0, clone.total_bytes - clone.streamed_bytes);
  return { bytes_per_s: speed, left_s: left === null || speed === 0 ? null : roundedUp(left / speed) };
}

/**
 * Rounds up to whole seconds, to 10 s or to 60 s. Without this, the remaining time on the page would change up and down at
 * each update.
 */
function roundedUp(seconds: number): number {
  const step = seconds <= 10 ? 1 : seconds <= 120 ? 10 : 60;
  return Math.ceil(seconds / step) * step;
}

function clientOf({ clientAddress, applicationName }: Clone): string {
  return `${clientAddress ?? ''} ${applicationName}`;
}
