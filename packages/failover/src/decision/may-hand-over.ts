import { whyOffOrPaused } from '../blockers/off-or-paused.ts';
import type { PeerFacts } from './observation.ts';
import type { View } from './transition.ts';
import { areCompatible } from '../versions/panel-versions.ts';

/** A PostgreSQL that is starting up counts as down only after this time (docs/safety.md#database-down). */
export const DOWN_STARTING_MS = 15_000;

/**
 * Says whether main may give its role away because its own PostgreSQL is dead (docs/safety.md#database-down). A slow
 * PostgreSQL is not enough: it must refuse connections, or still be starting. The caller checks how long this has lasted.
 *
 * The file standby.signal must not be missing. It makes sure that PostgreSQL comes up read-only if an operator starts it
 * again.
 */
export function mayHandOver(view: View): boolean {
  const { database } = view;
  if (!mayGiveRoleAway(view)) return false;
  return database.standbySignal !== false && (database.state === 'starting' || database.refusesConnections);
}

/**
 * Says whether main may give its role away without an admin: automatic failover is neither off nor paused, and main has not
 * already permitted another server's promotion (the grant).
 */
export function mayGiveRoleAway(view: View): boolean {
  return view.self.handover?.state !== 'granted' && whyOffOrPaused(view).length === 0;
}

/**
 * Returns the secondary that should take over: of all suitable secondaries, the one that has received the most WAL. A
 * suitable secondary follows main, has answered recently, runs a compatible version, and does not report that something
 * blocks it. null: no secondary is suitable.
 *
 * With `sync` and an arbiter, only the secondaries in the arbiter's durability record count. All of them must have answered,
 * because any of them may have the last acknowledged write.
 *
 * @param isFit what else the secondary needs.
 */
export function handOverTarget(
  { peers, self, arbiter, policy, database, nowMs }: View,
  isFit: (peer: PeerFacts) => boolean = () => true,
): PeerFacts | null {
  const record = policy.durability === 'sync' ? (arbiter?.durability ?? null) : null;
  const heard = peers.filter(
    (peer) =>
      peer.following &&
      peer.mayTakeOver !== false &&
      !peer.apiSilent &&
      // Equivalent mutant (ConditionalExpression 1): A server that follows main has been heard.
      peer.heardMs !== null &&
      nowMs - peer.heardMs < 2 * policy.leaseTtlMs &&
      peer.version !== null &&
      areCompatible(peer.version, self.version) &&
      peer.receivedLsn !== null,
  );
  if (policy.durability === 'sync' && arbiter !== null) {
    if (record?.state !== 'sync') return null;
    if (!record.nodeIds.every((nodeId) => heard.some((peer) => peer.nodeId === nodeId))) return null;
    // If the record names several nodes, compare only LSNs that this server asked for after its database had stopped. An
    // older LSN may not include the last write.
    const several = record.nodeIds.length > 1;
    if (several && heard.some((peer) => record.nodeIds.includes(peer.nodeId) && askedMs(peer) < database.sinceMs)) {
      return null;
    }
  }
  const candidates = record === null ? heard : heard.filter(({ nodeId }) => record.nodeIds.includes(nodeId));
  return bestOf(candidates, isFit, policy.durability === 'sync');
}

/** With `sync`, a member that only an admin may promote can have the only copy of an acknowledged write. */
function bestOf(
  candidates: readonly PeerFacts[],
  isFit: (peer: PeerFacts) => boolean,
  isSync: boolean,
): PeerFacts | null {
  const [first, ...rest] = candidates.filter((peer) => peer.isManualOnly !== true && isFit(peer));
  if (first === undefined) return null;
  const target = rest.reduce((best, peer) => (isBetter(peer, best) ? peer : best), first);
  return isSync && candidates.some((peer) => (peer.receivedLsn ?? 0n) > (target.receivedLsn ?? 0n)) ? null : target;
}

function askedMs({ receivedAskedMs, heardMs }: PeerFacts): number {
  return (receivedAskedMs === undefined ? heardMs : receivedAskedMs) ?? -Infinity;
}

function isBetter(one: PeerFacts, other: PeerFacts): boolean {
  const [left, right] = [one.receivedLsn ?? 0n, other.receivedLsn ?? 0n];
  // Equivalent mutant (EqualityOperator 4): No two servers have the same node id.
  return left > right || (left === right && one.nodeId < other.nodeId);
}
