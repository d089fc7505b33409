/**
 * Pure functions that change node.json. Each change decides which server may write or be promoted. The changes for a new
 * main are in `change-membership.ts`.
 */
import type { Hold } from '@proxpanel/contracts/cluster/role-change';
import { inFields, type Phrase } from '@proxpanel/contracts/messages/say';
import type { WallMs } from '../ports/clocks.ts';
import type { Membership } from '../ports/node-file.ts';
import { configuredRole, withMain } from './membership.ts';

/**
 * Records this secondary's promise not to be promoted (docs/safety.md#arbiter-away). An earlier promise of the same boot that
 * ends later stays in force.
 */
export function withPromise(membership: Membership, promise: NonNullable<Membership['promise']>): Membership {
  const { promise: known } = membership;
  const endsLater = known?.boot_id === promise.boot_id && known.boot_ms > promise.boot_ms;
  const end = endsLater ? { boot_ms: known.boot_ms, until: known.until, duration_ms: known.duration_ms } : {};
  return { ...membership, promise: { ...promise, ...end } };
}

/**
 * Records the standbys for which commits wait, and since when (docs/safety.md#durability). Without a standby, commits do not
 * wait.
 */
export function withDurability(membership: Membership, nodeIds: number[], since: string): Membership {
  const state = nodeIds.length === 0 ? 'async' : 'sync';
  return { ...membership, durability: { state, node_ids: nodeIds, since } };
}

/** Records that the arbiter replaced this server's lease by one with another length. The term stays. */
export function withLeaseReplaced(membership: Membership, leaseId: string, term: number): Membership {
  return { ...membership, lease: { ...membership.lease, lease_id: leaseId, term } };
}

/** Removes the fence, so that the panel does not stop the writes of this database any more. */
export function withoutFence(membership: Membership): Membership {
  return { ...membership, fence: null };
}

/**
 * Records that this secondary claims the next term (docs/safety.md#terms). Save this before another server learns of the
 * term: so this server never uses one term twice.
 */
export function withNextTermClaimed(membership: Membership): Membership {
  return { ...membership, term: membership.term + 1 };
}

/** A term that another member has named. `mainNodeId`: main of that term; null: the member does not know it (yet). */
interface MetTerm {
  readonly term: number;
  readonly mainNodeId: number | null;
}

/** Records a newer term that another member has named. After that, this server is a secondary, even if it was main. */
export function withMetTerm(membership: Membership, met: MetTerm): Membership {
  // If the new main is not known, write any other member as main. If node.json named this server itself, it would be main
  // again at its next start. (A candidate that has claimed the term, but is not main yet, still names this server as main.)
  if (met.mainNodeId !== null && met.mainNodeId !== membership.node_id) {
    return withMain(membership, met.mainNodeId, met.term);
  }
  const other = membership.peers.find((peer) => peer.node_id !== membership.node_id);
  const known = membership.main_node_id !== membership.node_id ? membership.main_node_id : other?.node_id;
  return known === undefined ? { ...membership, term: met.term } : withMain(membership, known, met.term);
}

/**
 * Records that this main must take no writes, because another server is main of a newer term, or of the same term
 * (docs/safety.md#fence). Changes nothing if this server is not main, or has a newer term than the other one: it may just
 * have got its lease again.
 *
 * @param hasLease the other server has the lease. Without it, an admin chooses between two mains of the same term.
 */
export function withMainFenced(
  membership: Membership,
  met: MetTerm,
  { at, reason, hasLease }: { readonly at: string; readonly reason: Phrase; readonly hasLease: boolean },
): Membership {
  if (configuredRole(membership) !== 'main' || membership.term > met.term) return membership;
  const isTwin = met.term === membership.term && !hasLease;
  const kind = isTwin ? ({ kind: 'equal_term', is_told: true } as const) : ({ kind: 'superseded' } as const);
  return { ...withMetTerm(membership, met), fence: { at, ...inFields('reason', reason), term: met.term, ...kind } };
}

/**
 * Records the end of a planned change on the former main: the candidate has become main with this server's grant. So this
 * server follows it, and needs no fence.
 */
export function withMainHandedOver(membership: Membership, met: MetTerm): Membership {
  return { ...withMetTerm(membership, met), handover: null, lease: null };
}

/** Records the end of going back on the former main. It has rows of its own, so it is fenced like every old main. */
export function withWentBack(membership: Membership, at: string, reason: Phrase): Membership {
  if (configuredRole(membership) === 'main' || membership.fence !== null) return membership;
  return { ...membership, fence: { kind: 'superseded', at, ...inFields('reason', reason), term: membership.term } };
}

/** Records an admin's pause of automatic failover, or its end. */
export function withHold(membership: Membership, hold: Omit<Hold, 'set_at'>, nowMs: WallMs): Membership {
  // The clock of the server that set the present hold may be ahead. So give the new hold a later `set_at` than the present
  // one: the newest `set_at` wins.
  const afterKnownMs = membership.hold === null ? 0 : Date.parse(membership.hold.set_at) + 1;
  const setAt = new Date(Math.max(nowMs, afterKnownMs)).toISOString();
  return { ...membership, hold: { set_at: setAt, ...hold } };
}

/**
 * Records an automatic failover. Within the next hour, another one waits until an admin has acknowledged this one
 * (docs/safety.md#becoming-main). Changes nothing if this failover is recorded already.
 */
export function withFailover(membership: Membership, { at, term }: { at: string; term: number }): Membership {
  if (membership.last_failover?.at === at) return membership;
  return { ...membership, last_failover: { at, term, acknowledged: false } };
}

/** Records that an admin has seen the failover of this time. Changes nothing if there was another one since. */
export function withFailoverAcknowledged(membership: Membership, at: string): Membership {
  const { last_failover: last } = membership;
  return last?.at === at ? { ...membership, last_failover: { ...last, acknowledged: true } } : membership;
}

/** On main: returns whether commits were seen to wait. The names in PostgreSQL do not prove that (docs/safety.md#durability). */
export function isSyncRecorded({ durability }: Membership): boolean {
  return durability?.state === 'sync';
}
