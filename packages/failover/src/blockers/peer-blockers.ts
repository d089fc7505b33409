/**
 * Rows of the table in `find-blockers.ts` about the other secondaries. A secondary that has more of main's writes takes over
 * before this server. In an emergency, the admin is told to promote that one instead (docs/safety.md#the-other-secondaries).
 */
import { WITHOUT_ADMIN, type BlockRow, type CandidateView } from './rule.ts';
import { UNFINISHED_RECORD_BYTES } from './data-blockers.ts';
import { lsnDistanceBytes } from '../replication/lsn.ts';
import { nameOfNode, type PeerFacts } from '../decision/observation.ts';
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import { silenceOf } from '../decision/silence.ts';

export const ROWS_OF_OTHERS: readonly BlockRow[] = [
  {
    code: 'other_not_heard',
    blocks: WITHOUT_ADMIN,
    warnsAdmin: true,
    why: (view) => [
      ...unheardNodeIds(view).map((nodeId) => notHeard(nameOfNode(view, nodeId))),
      ...standbysThatLostWal(view).map(({ nodeId }) =>
        say('{other} has lost WAL, so it cannot say whether it had acknowledged writes that are missing here.', {
          other: nameOfNode(view, nodeId),
        }),
      ),
    ],
  },
  {
    code: 'other_is_ahead',
    blocks: ['automatic'],
    why: (view) =>
      view.peers
        .filter((peer) => goesFirst(peer, view))
        .map(({ nodeId }) =>
          say('{other} has received as much or more and goes first.', { other: nameOfNode(view, nodeId) }),
        ),
  },
  {
    code: 'other_is_ahead',
    blocks: ['hand_over'],
    // Main chose this server for the hand-over. Another secondary blocks this only if it has more WAL and could take over
    // itself.
    why: (view) =>
      view.peers
        .filter((peer) => peer.nodeId !== view.self.mainNodeId && mayGoInstead(peer, view))
        .map(({ nodeId }) => say('{other} has received more and goes first.', { other: nameOfNode(view, nodeId) })),
  },
  {
    code: 'other_is_ahead',
    blocks: [],
    warnsAdmin: true,
    why: (view) => secondariesAhead(view).map((peer) => sayAhead(peer, view)),
  },
  {
    code: 'other_not_heard',
    blocks: [],
    warnsAdmin: true,
    why: (view) =>
      secondariesInDoubt(view).map(({ nodeId }) =>
        say("{other} does not say what it has received: it may have more of main's writes.", {
          other: nameOfNode(view, nodeId),
        }),
      ),
  },
];

/**
 * Returns the secondaries that an admin should promote instead of this server, the best one first: they have received more
 * from main. Empty: none is known.
 *
 * Of the secondaries that answer, only the best one is in the list. Servers that do not answer now are in it if they have
 * more than that one: an admin may be able to start them again. An automatic failover cannot wait for them.
 */
export function secondariesAhead(view: CandidateView): readonly PeerFacts[] {
  if (heldLsnOf(view) === null || view.self.standing !== 'attached') return [];
  const ahead = otherSecondaries(view)
    .filter((peer) => isSameHistory(peer) && hasMore(peer, view))
    .toSorted((one, other) => Number((other.receivedLsn ?? 0n) - (one.receivedLsn ?? 0n)));
  const best = ahead.findIndex(({ apiSilent }) => !apiSilent);
  return best === -1 ? ahead : ahead.slice(0, best + 1);
}

function otherSecondaries({ self, peers }: CandidateView): readonly PeerFacts[] {
  return peers.filter(({ nodeId }) => nodeId !== self.mainNodeId);
}

/**
 * Returns whether the peer's LSNs can be compared with this server's: both have the same promotions, and the peer has only
 * main's writes (docs/safety.md#standings).
 */
function isSameHistory({ following, isProved, replayedLsn }: PeerFacts): boolean {
  return following && isProved !== false && replayedLsn != null;
}

function sayAhead(peer: PeerFacts, view: CandidateView): Sentence {
  const other = nameOfNode(view, peer.nodeId);
  const bytes = lsnDistanceBytes(peer.receivedLsn ?? 0n, heldLsnOf(view) ?? 0n);
  if (!peer.apiSilent) {
    return inTurn(
      say("{other} has {bytes} more of main's writes than this server.", { other, bytes }),
      say('Promote {other} instead: here, they would be lost.', { other }),
    );
  }
  const agoMs = view.nowMs - (peer.receivedAskedMs ?? peer.heardMs ?? view.self.startedMs);
  const values = { other, bytes, ago_ms: agoMs };
  return inTurn(
    say("{other} had {bytes} more of main's writes than this server when it last answered, {ago_ms} ago.", values),
    say('Look at {other} first: if it can be promoted instead, they are not lost.', { other }),
  );
}

/**
 * Returns the secondaries that may have more of main's writes than this server, and that cannot say so now. They do not
 * matter if this server has everything that main is known to have written: then the admin need not wait for them.
 */
function secondariesInDoubt(view: CandidateView): readonly PeerFacts[] {
  const end = view.database.mainsEnd?.history.at(-1)?.lsn ?? null;
  const ownLsn = heldLsnOf(view);
  // Equivalent mutant (ConditionalExpression 5): In a comparison null counts as 0, and each LSN is above 0.
  if (end !== null && ownLsn !== null && ownLsn >= end) return [];
  const told = new Set([...unheardNodeIds(view), ...secondariesAhead(view).map(({ nodeId }) => nodeId)]);
  const mainSilentSinceMs = view.nowMs - silenceOf(view, view.policy).silentMs;
  return otherSecondaries(view).filter(
    (peer) =>
      (peer.apiSilent || peer.databaseIsDown === true) &&
      peer.isCopy !== false &&
      !told.has(peer.nodeId) &&
      !saidItsEnd(peer, mainSilentSinceMs),
  );
}

function notHeard(other: string): Sentence {
  return say(
    "{other} may hold acknowledged writes that are missing here, and has not said so since main's lease ended.",
    { other },
  );
}

/**
 * Returns the nodes in the arbiter's durability record. For each write, main waited for at least one of them before it
 * acknowledged the write. So each of them may have acknowledged writes that are missing here. This function
 * ignores the setting `durability`, because this server may still have its old value.
 */
function namedNodeIds({ arbiter }: CandidateView): readonly number[] {
  return arbiter?.durability?.nodeIds ?? [];
}

/**
 * Returns the nodes that may have acknowledged writes, and that have not reported their last LSN since main's lease ended.
 * Two kinds of node are easily forgotten:
 *
 * - A removed server is not a peer any more, but it may have the only copy of a write.
 * - The present main may still be in the record as a secondary. This is so after a promotion, until the new main writes the
 *   record again.
 */
function unheardNodeIds(view: CandidateView): readonly number[] {
  const { self, peers, memory } = view;
  // While main has its lease, it may still write. So the answers of the nodes are not final yet. During this time, the row
  // `lease_held` blocks an automatic failover.
  if (memory.leaseAbsentMs === null) return [];
  // Without its lease, main may still write until the promises of the secondaries end.
  const endMs = Math.max(memory.leaseAbsentMs, self.promisedUntilMs ?? 0);
  return namedNodeIds(view).filter((nodeId) => {
    const peer = peers.find((each) => each.nodeId === nodeId);
    return nodeId !== self.nodeId && (peer === undefined || !saidItsEnd(peer, endMs));
  });
}

/**
 * Returns the standbys that have less WAL than they had acknowledged, for example after a snapshot was put back. Main's record
 * is up to some seconds old. So such a standby may have acknowledged even more, and only main still has these writes.
 */
function standbysThatLostWal(view: CandidateView): readonly PeerFacts[] {
  const { arbiter, peers, memory } = view;
  const { leaseAbsentMs } = memory;
  if (leaseAbsentMs === null) return [];
  return peers.filter((peer) => {
    const recorded = arbiter?.acknowledgedByOthers?.find(({ nodeId }) => nodeId === peer.nodeId);
    if (recorded === undefined || !namedNodeIds(view).includes(peer.nodeId) || !saidItsEnd(peer, leaseAbsentMs))
      return false;
    return lsnDistanceBytes(recorded.lsn, peer.receivedLsn ?? 0n) > UNFINISHED_RECORD_BYTES;
  });
}

/**
 * Returns true if this server asked for the peer's LSN after main could write no more (`endMs`). So the peer has no
 * acknowledged write after this LSN.
 */
function saidItsEnd(peer: PeerFacts, endMs: number): boolean {
  const askedMs = peer.receivedAskedMs === undefined ? peer.heardMs : peer.receivedAskedMs;
  // Equivalent mutant (ConditionalExpression 5): A received LSN always has the time of its question.
  return peer.receivedLsn !== null && askedMs !== null && askedMs >= endMs;
}

/**
 * Says whether this peer takes over before this server. The server with more WAL goes first. If both have the same WAL, the
 * server with the lower node id goes first.
 */
function goesFirst(peer: PeerFacts, view: CandidateView): boolean {
  const holdsPromisedWrites = namedNodeIds(view).includes(peer.nodeId);
  if (peer.nodeId === view.self.mainNodeId && !holdsPromisedWrites) return false;
  // Acknowledged writes must not be lost. So a peer that has more acknowledged writes goes first, even if this peer cannot
  // take over now.
  if (holdsPromisedWrites && hasMore(peer, view)) return true;
  if (!isHeard(peer, view) || !peer.following || !isAhead(peer, view)) return false;
  if (standsAside(peer, view)) return false;
  // It will never take over, so the end of the wait would lose its acknowledged writes.
  if (peer.isManualOnly === true) return true;
  // Only its witnesses delay it (docs/safety.md#isolation). A new count ends by itself, and a block must not cost acknowledged writes.
  if (peer.countsAnew === true && !peer.apiSilent) return true;
  if (peer.isIsolated === true && view.policy.durability === 'sync' && hasMore(peer, view)) return true;
  // A peer may have more WAL and still not take over. It must not block this server for ever.
  return !waitedForOthers(view);
}

/** A member that only an admin may promote delays nobody, unless it may have acknowledged writes that are missing here. */
function standsAside(peer: PeerFacts, view: CandidateView): boolean {
  const mayHaveAcknowledged = view.policy.durability === 'sync' || namedNodeIds(view).includes(peer.nodeId);
  return peer.isManualOnly === true && !(mayHaveAcknowledged && hasMore(peer, view));
}

function mayGoInstead(peer: PeerFacts, view: CandidateView): boolean {
  if (standsAside(peer, view)) return false;
  return peer.following && isHeard(peer, view) && peer.mayTakeOver !== false && hasMore(peer, view);
}

/** Returns whether the peer has received more of main's WAL than this server. Whoever asks, only this comparison counts. */
function hasMore({ receivedLsn }: PeerFacts, view: CandidateView): boolean {
  const ownLsn = heldLsnOf(view);
  // Equivalent mutant (ConditionalExpression 5): In a comparison null counts as 0, and each LSN is above 0.
  return receivedLsn !== null && (ownLsn === null || receivedLsn > ownLsn);
}

function heldLsnOf({ database: { heldLsn, receivedLsn } }: CandidateView): bigint | null {
  return heldLsn ?? receivedLsn;
}

function isHeard({ heardMs }: PeerFacts, view: CandidateView): boolean {
  const { silentMs } = silenceOf(view, view.policy);
  // Equivalent mutant (ConditionalExpression 3): A server that follows main has been heard.
  return heardMs !== null && view.nowMs - heardMs < Math.max(silentMs, view.policy.leaseTtlMs);
}

function isAhead(peer: PeerFacts, view: CandidateView): boolean {
  const hasSame = peer.receivedLsn !== null && peer.receivedLsn === heldLsnOf(view);
  // Equivalent mutant (EqualityOperator 1): No server is its own peer.
  return hasMore(peer, view) || (hasSame && peer.nodeId < view.self.nodeId);
}

function waitedForOthers(view: CandidateView): boolean {
  const { arbiter, memory, policy, nowMs } = view;
  if (arbiter !== null) return memory.leaseAbsentMs !== null && nowMs - memory.leaseAbsentMs > policy.leaseTtlMs;
  return silenceOf(view, policy).countedMs > waitForOthersMs(policy.failoverAfterMs);
}

/** Without an arbiter: after this much of main's silence, a secondary that goes first has had its turn. */
export function waitForOthersMs(failoverAfterMs: number): number {
  return failoverAfterMs + Math.max(10_000, failoverAfterMs / 4);
}
