/**
 * Takes main's lease in the arbiter, renews it, and gives it back. Tells each new deadline to the guard: a small process
 * beside PostgreSQL that stops the writes at the deadline (docs/safety.md#lease).
 */
import { leaseMarginMs, renewalIntervalMs, writeDeadlineMs } from '@proxpanel/failover/decision/lease';
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import { writtenAgain } from '../ports/shared-node-file.ts';
import type { BootMs } from '../ports/clocks.ts';
import type { ArbiterView, DecidedOn, LeaseRequest } from '../ports/arbiter-ports.ts';
import type { LeaseContext } from './context.ts';
import { withGrant } from '../state/handover.ts';
import { configuredRole, otherPeers, requireMembership } from '../state/membership.ts';
import type { Membership } from '../ports/node-file.ts';
import { observeForDecision, policyOf } from '../observing/observe-for-decision.ts';
import { isMachineRestarted, writePositionToArbiter } from '../observing/own-end.ts';
import { bootMs } from '../state/peer-contact.ts';
import {
  changeMembership,
  withLeaseRecovered,
  withLeaseTaken,
  withoutArbiterOverride,
  withoutLease,
} from '../state/change-membership.ts';
import { isUnheardNewcomer } from './newcomers.ts';
import { askPromises } from './promises.ts';

interface LeaseOptions {
  /**
   * Another change of the membership. It is written together with the lease, so that a crash never leaves one without the
   * other.
   */
  readonly change?: (membership: Membership) => Membership;
  /** What the arbiter had said when this server decided to take the lease. Missing: its last answer. */
  readonly decidedOn?: ArbiterView | null;
  /** True: the guard gets the new lease's deadline, while node.json is being written. */
  readonly tellsGuard?: boolean;
}

/**
 * Takes the lease and a new term, and writes both to node.json. Returns the term.
 *
 * @param takeOverFrom the server that has the lease and gives it to this server. null: take the lease only if no server has
 * it.
 * @throws Fault LEASE_HELD if the arbiter refuses the lease, with the reason; ARBITER_AWAY if the arbiter does not answer;
 * HOST_FAULT if the guard does not start.
 */
export async function takeLease(
  context: LeaseContext,
  takeOverFrom: LeaseRequest['takeOverFrom'],
  { change = (taken) => taken, decidedOn = null, tellsGuard = false }: LeaseOptions = {},
): Promise<number> {
  const membership = requireMembership(context.nodeFile.get());
  const { view } = context.memory.arbiter;
  const peerIds = otherPeers(membership).map((peer) => peer.node_id);
  const ttlMsAsked = view?.main?.ttlMs ?? context.own.leaseTtlMs;
  await guardFirst(context, membership, ttlMsAsked);
  const result = await context.arbiter.takeLease({
    clusterId: membership.cluster_id,
    nodeId: membership.node_id,
    ttlMs: ttlMsAsked,
    ownTerm: membership.term,
    // Send the values with which this server decided to take the lease. If the term or the durability record (it says
    // whether commits wait for a standby) has changed since then, the arbiter refuses. So do not read these values again
    // here: new values would hide the change. After a grant (main's permission to take over), no other server changes them.
    // So after a grant, the arbiter compares only the holder of the lease.
    decidedOn: takeOverFrom === null ? await decisionView(context, membership.cluster_id, decidedOn) : null,
    foundMembers: [membership.node_id, ...peerIds.filter((nodeId) => !isUnheardNewcomer(context, nodeId))],
    takeOverFrom,
  });
  if (!result.taken) throw new Fault('LEASE_HELD', result.sentence);
  const { leaseId, term, startedMs, ttlMs } = result;
  const arbiterId = context.memory.arbiter.view?.arbiterId;
  context.memory.lease = { leaseId, term, ttlMs, renewedMs: startedMs, lost: false };
  const writes = [
    changeMembership(context, (now) => change(withLeaseTaken(withGrant(context, now), { leaseId, term, arbiterId }))),
    ...(tellsGuard ? [extendGuardDeadline(context, startedMs + ttlMs - leaseMarginMs(ttlMs))] : []),
  ];
  // Wait for both even if one fails: the caller's clean-up must not overtake the other.
  for (const write of await Promise.allSettled(writes)) if (write.status === 'rejected') throw write.reason;
  context.log.info({ term, lease_id: leaseId }, 'took the lease');
  return term;
}

/**
 * Returns the arbiter's values with which this server decided to take the lease. If the caller does not know them, they are
 * those that this server last read. If it has not read the arbiter yet, reads them now.
 */
async function decisionView(
  { memory, arbiter }: LeaseContext,
  clusterId: string,
  decidedOn: ArbiterView | null,
): Promise<DecidedOn> {
  const view = decidedOn ?? memory.arbiter.view ?? (await arbiter.read(clusterId));
  const { arbiterId, term, durability } = view;
  return { arbiterId, term, durabilityRevision: durability.modRevision };
}

/**
 * Starts the guard before this server takes the lease, if PostgreSQL takes writes and has no guard (docs/safety.md#guard).
 * So PostgreSQL has a guard even if the panel dies directly after it has taken the lease.
 *
 * The guard gets the present deadline for this server's writes. If there is none yet, the guard gets the deadline that a new
 * lease would have if it began now.
 */
async function guardFirst(context: LeaseContext, membership: Membership, ttlMs: number): Promise<void> {
  if (context.database.view().state !== 'writable' || context.memory.guardAlive === true) return;
  const leaveMs = writeDeadlineMs(observeForDecision(context, membership), policyOf(context, membership));
  await requireGuard(context, leaveMs ?? bootMs(context) + ttlMs - leaseMarginMs(ttlMs));
}

/**
 * Starts the guard with this deadline (boot clock, ms). Call it before PostgreSQL may take writes.
 *
 * @throws Fault HOST_FAULT if the guard does not start.
 */
export async function requireGuard(context: LeaseContext, deadlineMs: BootMs): Promise<void> {
  await extendGuardDeadline(context, deadlineMs);
  if (!context.memory.guardAlive) {
    throw new Fault('HOST_FAULT', say('The guard beside PostgreSQL does not start, and without it no lease is taken.'));
  }
}

const WRITE_AGAIN_AFTER_MS = 1_000;

/**
 * Returns whether node.json can be written (docs/safety.md#room). A server that cannot write this file cannot record a
 * promise to main, or a grant (main's permission to take over). So main then does not renew its lease, and another server
 * takes over. After a failed write, this function tests once a second whether the file can be written again.
 *
 * @throws Fault HOST_FAULT when this test write fails.
 */
async function canWriteNodeFile(context: LeaseContext): Promise<boolean> {
  if (context.nodeFile.lastWriteFailed?.() !== true) return true;
  if (bootMs(context) - context.memory.nodeFileTriedMs < WRITE_AGAIN_AFTER_MS) return false;
  context.memory.nodeFileTriedMs = bootMs(context);
  await context.nodeFile.update(writtenAgain);
  return true;
}

/**
 * Renews the lease once. If the lease has ended, marks it as lost. Without promises, the next round of the decision loop
 * then fences this server (stops its writes).
 *
 * @throws Fault ARBITER_AWAY; HOST_FAULT when node.json cannot be written.
 */
export async function renewLease(context: LeaseContext): Promise<void> {
  if (!(await canWriteNodeFile(context))) return;
  const { lease } = context.memory;
  const { membership } = context.nodeFile.get();
  if (lease === null || membership === null) return;
  const result = await context.arbiter.renewLease(membership.cluster_id, lease.leaseId).catch((error: unknown) => {
    if (context.memory.lease === lease) context.memory.lease = { ...lease, isUnanswered: true };
    throw error;
  });
  // This server may have given the lease away, or taken a new one, before this answer arrived.
  if (context.memory.lease?.leaseId !== lease.leaseId) return;
  if (result.renewed) {
    context.memory.lease = {
      leaseId: lease.leaseId,
      term: lease.term,
      ttlMs: result.ttlMs,
      renewedMs: result.startedMs,
      lost: false,
    };
    if (!context.memory.arbiter.isRecordOld) writePositionToArbiter(context, lease.leaseId, result.startedMs);
    // An arbiter that is back still has the lease from before the admin's decision.
    if (membership.arbiter_override !== null) await changeMembership(context, withoutArbiterOverride);
    return;
  }
  context.log.warn({ lease_id: lease.leaseId, reason: result.sentence }, 'the lease is lost');
  // A rebuilt arbiter knows no lease. With the promises of all secondaries, main need not stop its writes for that.
  if (configuredRole(membership) === 'main' && context.database.view().state === 'writable') {
    await askPromises(context, policyOf(context, membership).leaseTtlMs);
  }
  if (context.memory.lease?.leaseId === lease.leaseId) context.memory.lease = { ...lease, lost: true };
}

/**
 * Finds this server's lease in the arbiter if this process does not know it, renews it, and takes over its term. This is
 * needed after a restart of the panel, or if the arbiter's answer to `takeLease` was lost.
 */
export async function recoverLease(context: LeaseContext): Promise<void> {
  const { membership } = context.nodeFile.get();
  const held = context.memory.arbiter.view?.main ?? null;
  if (membership === null || held?.nodeId !== membership.node_id || otherPeers(membership).length === 0) return;
  if (context.memory.lease !== null && !context.memory.lease.lost) return;
  const { leaseId, term } = held;
  const { lease: before } = context.memory;
  if (before?.leaseId === leaseId || isRenewedByAnother(context, membership)) return;
  const result = await context.arbiter.renewLease(membership.cluster_id, leaseId);
  if (!result.renewed) return;
  const arbiterId = context.memory.arbiter.view?.arbiterId;
  // Another call may have got a newer lease in the meantime. The older one has ended then, although this answer is good.
  const isNewest = (): boolean => context.memory.lease === before;
  await changeMembership(context, (now) => (isNewest() ? withLeaseRecovered(now, { leaseId, term, arbiterId }) : now));
  if (!isNewest()) return;
  context.memory.lease = { leaseId, term, ttlMs: result.ttlMs, renewedMs: result.startedMs, lost: false };
}

/**
 * Returns true while another machine may be renewing this lease (docs/safety.md#copies). The lease contains only a node id.
 * A machine that was started from a copy of this server's disk has the same node id. So after a restart of its own machine,
 * this server first waits until nobody has renewed the lease for two renewal intervals.
 */
function isRenewedByAnother(context: LeaseContext, membership: Membership): boolean {
  if (!isMachineRestarted(context, membership)) return false;
  const { memory } = context;
  const renewal = memory.arbiter.view?.end?.renewal ?? null;
  if (memory.foundLease?.renewal !== renewal) memory.foundLease = { renewal, sinceMs: bootMs(context) };
  return bootMs(context) - memory.foundLease.sinceMs < 2 * renewalIntervalMs(policyOf(context, membership));
}

/** Tells the guard until when this server may take writes (boot clock, ms). Starts the guard if it does not run. */
export async function extendGuardDeadline(context: LeaseContext, deadlineMs: BootMs): Promise<void> {
  // A caller that began before a disbanding must not start the guard again.
  if (context.nodeFile.get().membership?.is_active !== true) return;
  context.memory.guardAlive = await context.guard.keep(deadlineMs);
  context.memory.guardDeadlineMs = deadlineMs;
}

/**
 * Deletes the lease from this server's memory and node.json, and ends it in the arbiter. If the arbiter cannot be reached,
 * the lease runs out by itself. May be repeated.
 */
export async function releaseLease(context: LeaseContext): Promise<void> {
  const leaseId = context.memory.lease?.leaseId ?? context.nodeFile.get().membership?.lease?.lease_id ?? null;
  context.memory.lease = null;
  if (context.nodeFile.get().membership?.lease != null) await changeMembership(context, withoutLease);
  if (leaseId !== null && context.arbiter.configured) await context.arbiter.releaseLease(leaseId);
}
