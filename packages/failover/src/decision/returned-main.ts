/**
 * After a restart of its machine, main may have lost WAL that its disk had reported as written
 * (docs/safety.md#returned-main). So main compares the end of its WAL with the other servers before it takes writes. If only
 * PostgreSQL crashed, no flushed WAL is lost, and main compares nothing.
 */
import { lsnDistanceBytes } from '../replication/lsn.ts';
import { nameOfNode, type Memory, type Observation, type OwnWalEnd, type PeerFacts } from './observation.ts';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';

/** How long main waits for a server that does not report its LSN. Main waits longer if it knows that it lost WAL. */
export const HOLDINGS_WAIT_MS = 10_000;

export type ReturnedMain =
  /** No other server is known to have WAL that is missing here. */
  | { readonly state: 'whole' }
  | { readonly state: 'comparing'; readonly why: Sentence }
  | {
      readonly state: 'lacks';
      /** The server that has most of the missing WAL. */
      readonly holder: PeerFacts;
      readonly bytes: number;
      readonly why: Sentence;
    };

type Known = Omit<Observation, 'wallMs'> & { readonly memory: Pick<Memory, 'ownLsnInArbiter'> };

const whole: ReturnedMain = { state: 'whole' };

/**
 * Evaluates whether main lost WAL that another server still has. It compares only complete records: a secondary may have
 * received half of a record, which is useless.
 */
export function evaluateReturnedMain(view: Known): ReturnedMain {
  const { self, database, peers } = view;
  const { endOfWal: end } = database;
  if (self.machineRestarted !== true || end === undefined || peers.length === 0) return whole;
  if (end === null) {
    return { state: 'comparing', why: say('This machine was started anew, and PostgreSQL still replays its WAL.') };
  }
  const unsaid = peers.filter((peer) => isWaitedFor(peer, end, view));
  if (unsaid.length > 0) return comparing(view, unsaid, isSomethingMissing(view, end.lsn));
  const holder = mostComplete(peers, end.lsn);
  if (holder === null) return whole;
  const bytes = lsnDistanceBytes(holder.replayedLsn ?? 0n, end.lsn);
  const why = say('This machine was started anew and has lost {bytes} of WAL that {holder} holds.', {
    bytes,
    holder: nameOfNode(view, holder.nodeId),
  });
  return { state: 'lacks', holder, bytes, why };
}

function comparing(view: Known, unsaid: readonly PeerFacts[], isMissing: boolean): ReturnedMain {
  const others = unsaid.map(({ nodeId }) => nameOfNode(view, nodeId));
  const why = say(
    isMissing
      ? 'WAL that this server had written is missing here. It waits for the answer of {others}.'
      : 'This machine was started anew and may have lost WAL. It waits for the answer of {others}.',
    { others },
  );
  return { state: 'comparing', why };
}

function mostComplete(peers: readonly PeerFacts[], endLsn: bigint): PeerFacts | null {
  let best: PeerFacts | null = null;
  for (const peer of peers) {
    if (peer.isCopy === false || (peer.replayedLsn ?? 0n) <= endLsn) continue;
    if (best === null || (peer.replayedLsn ?? 0n) > (best.replayedLsn ?? 0n)) best = peer;
    else if (best.isManualOnly === true && peer.replayedLsn === best.replayedLsn) best = peer;
  }
  return best;
}

/**
 * Says whether main must still wait for this peer's LSN. Main has sent no WAL since its machine started, so the first answer
 * of a peer is usually final. The exception is a peer that still replays, and has not reached the end of main's WAL yet.
 */
function isWaitedFor(peer: PeerFacts, end: OwnWalEnd, view: Known): boolean {
  // The peer's panel may have read this LSN before main's machine was off. Main's last WAL has reached the peer since then.
  // Equivalent mutant (ConditionalExpression 3): A received LSN always has the time of its question.
  const isOld = peer.receivedAskedMs != null && peer.receivedAskedMs < view.self.startedMs;
  const replayed = isOld ? null : (peer.replayedLsn ?? null);
  // Ignore a peer that is fenced (its writes are stopped) or has diverged, because its data has another history. That peer
  // is compared with main later, when main takes writes again.
  if (peer.isCopy === false) return false;
  // Equivalent mutant (ConditionalExpression 4): The next line reads this value only if something is replayed.
  const replays = replayed !== null && replayed < end.lsn && (peer.receivedLsn ?? 0n) > end.lsn;
  if (replayed !== null && !replays) return false;
  // Main knows that it lost WAL, and no peer that answered has all of it. So wait for this silent peer, which may have it.
  // If main handed over to a peer with less WAL, the rest would be lost.
  const holder = mostComplete(view.peers, end.lsn);
  if (isSomethingMissing(view, holder?.replayedLsn ?? end.lsn)) return true;
  // With `sync`, perhaps only one standby has an acknowledged write. Main has lost WAL, so it must wait for every standby in
  // the record.
  const record = view.arbiter?.durability;
  if (holder !== null && record?.state === 'sync' && record.nodeIds.includes(peer.nodeId)) return true;
  const { nowMs, self, database } = view;
  // A peer that was heard will report its LSN soon, so the wait for this peer starts when main's replay has ended. For a
  // peer that was never heard, the time during main's replay counts too.
  const sinceMs = peer.heardMs === null ? Math.max(database.sinceMs, self.startedMs) : end.atMs;
  return nowMs - sinceMs < HOLDINGS_WAIT_MS;
}

/** Says whether node.json or the arbiter recorded an LSN of this server that is higher than `lsn`. */
function isSomethingMissing({ self, memory }: Known, lsn: bigint): boolean {
  return (self.keptEndLsn ?? 0n) > lsn || (memory.ownLsnInArbiter ?? 0n) > lsn;
}
