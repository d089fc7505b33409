import type { ArbiterFacts, Memory, Observation, Policy, SelfFacts } from './observation.ts';

/** Returns the time between two renewals of main's lease: one fifth of the TTL (docs/safety.md#lease). */
export function renewalIntervalMs({ leaseTtlMs }: Pick<Policy, 'leaseTtlMs'>): number {
  return Math.floor(leaseTtlMs / 5);
}

/**
 * Returns the time between main's own deadline and the end of its lease, at least 1 s (docs/safety.md#lease). During this
 * time main's writes are stopped. So they have ended before another server can get the lease.
 */
export function leaseMarginMs(leaseTtlMs: number): number {
  return Math.max(1_000, Math.floor(leaseTtlMs / 10));
}

/**
 * Returns until when this main may take writes. Main needs a lease, or a promise of *every* secondary not to be promoted
 * (docs/safety.md#arbiter-away). If main has both, the later end counts.
 *
 * The lease and the promises begin at the moment before main sent its request. So a slow answer never makes the time longer.
 *
 * @returns null when main has neither a lease nor all promises.
 */
export function writeDeadlineMs({ self, peers, arbiter }: Observation, policy: Policy): number | null {
  const byLease =
    self.lease === null || self.lease.lost ? null : self.lease.renewedMs + self.lease.ttlMs - policy.leaseMarginMs;
  // Main may have removed a server that the arbiter still lists. This server promises nothing, and can take the lease.
  const known = [self.nodeId, ...peers.map(({ nodeId }) => nodeId)];
  const isPromiseOfAll = arbiter === null || arbiter.memberNodeIds.every((nodeId) => known.includes(nodeId));
  const byPromises = isPromiseOfAll ? promisedUntilMs(peers, policy) : null;
  // Equivalent mutant (ConditionalExpression 3, ConditionalExpression 4, LogicalOperator 1): For `Math.max` null counts
  // as 0, and a deadline below 0 has passed just as well.
  if (byLease === null || byPromises === null) return byLease ?? byPromises;
  return Math.max(byLease, byPromises);
}

/**
 * Returns whether this main may write now by a renewal, or by promises, that it has asked for after `sinceMs`
 * (docs/safety.md#alone). A main that an admin lets write without a lease needs neither.
 */
export function isMainSince(observation: Observation, policy: Policy, sinceMs: number): boolean {
  const { self, peers, nowMs } = observation;
  const isNew = (askedMs: number | null | undefined): boolean => askedMs != null && askedMs > sinceMs;
  const since = {
    ...observation,
    self: isNew(self.lease?.renewedMs) ? self : { ...self, lease: null },
    peers: peers.map((peer) => (isNew(peer.promiseAskedMs) ? peer : { ...peer, promiseAskedMs: null })),
  };
  return self.overridden === true || nowMs < (writeDeadlineMs(since, policy) ?? -Infinity);
}

function promisedUntilMs(peers: Observation['peers'], policy: Policy): number | null {
  if (peers.length === 0) return null;
  let until = Infinity;
  for (const { promiseAskedMs, promisedForMs } of peers) {
    if (promiseAskedMs === null) return null;
    until = Math.min(until, promiseAskedMs + promisedForMs - policy.leaseMarginMs);
  }
  return until;
}

/**
 * Says whether a main shuts its writes for another main of the same term (docs/safety.md#terms). With an arbiter, the lease
 * decides: a main with the lease goes on, and only the holder of the lease can shut a main without it. If an admin let this
 * main write without a lease, or if there is no arbiter, both mains shut their writes.
 */
export function yieldsTo(
  {
    self,
    arbiter,
  }: { readonly self: Pick<SelfFacts, 'lease' | 'overridden'>; readonly arbiter: Pick<ArbiterFacts, 'lease'> | null },
  otherNodeId: number,
): boolean {
  if (arbiter === null || self.overridden === true) return true;
  return (self.lease === null || self.lease.lost) && arbiter.lease?.nodeId === otherNodeId;
}

/**
 * If the arbiter shows no lease, returns how much longer to wait before a server may rely on that (docs/safety.md#lease).
 * The wait is one TTL in two cases: the arbiter has lost data (it shows another cluster id, or a lower revision), or this
 * server did not see the lease end. After one TTL, a main that still had the lease has stopped its own writes. If the forgotten lease
 * was a longer one, the wait is as long as that lease.
 */
export function absenceWaitMs(nowMs: number, arbiter: ArbiterFacts, memory: Memory, policy: Policy): number {
  const { leaseTtlMs: ttlMs } = policy;
  const { forgotMs, forgottenTtlMs = 0 } = arbiter;
  const unseenMs = memory.leaseSeen ? null : memory.leaseAbsentMs;
  const unseenEndMs = unseenMs === null ? -Infinity : unseenMs + ttlMs;
  const forgottenEndMs = forgotMs === null ? -Infinity : forgotMs + Math.max(ttlMs, forgottenTtlMs);
  return Math.max(0, Math.max(unseenEndMs, forgottenEndMs) - nowMs);
}
