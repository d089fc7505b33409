/**
 * A newcomer is a server that main has accepted, and never heard as a member. Its join may have failed, so it may never promise.
 * Main keeps it off the arbiter's list. Then it cannot take the lease, and main assumes its promise (docs/safety.md#newcomers).
 */
import type { ClusterNodeRow } from '@proxpanel/contracts/cluster/nodes';
import { renewalIntervalMs } from '@proxpanel/failover/decision/lease';
import { policyOf } from '../observing/observe-for-decision.ts';
import type { ArbiterView } from '../ports/arbiter-ports.ts';
import { requireMembership } from '../state/membership.ts';
import { bootMs, contactWith } from '../state/peer-contact.ts';
import type { LeaseContext } from './context.ts';

type NewcomerContext = Omit<LeaseContext, 'guard' | 'peers'>;

/** Notes the newcomers among these rows, also those that an earlier panel process or an earlier main has accepted. */
export function findNewcomers(context: NewcomerContext, rows: readonly ClusterNodeRow[], view: ArbiterView): void {
  const { newcomers } = context.memory;
  for (const { id, last_heartbeat_at: heartbeatAt, removed_at: removedAt } of rows) {
    if (heartbeatAt !== null || removedAt !== null || view.memberNodeIds.includes(id) || newcomers.has(id)) continue;
    if (id !== context.nodeFile.get().membership?.node_id && contactWith(context, id).heardMs === null)
      newcomers.set(id, -Infinity);
  }
}

export function isUnheardNewcomer(context: NewcomerContext, nodeId: number): boolean {
  const { newcomers, arbiter } = context.memory;
  const isListed = arbiter.view?.memberNodeIds.includes(nodeId) === true;
  return newcomers.has(nodeId) && !isListed && contactWith(context, nodeId).heardMs === null;
}

export function assumePromises(context: NewcomerContext, durationMs: number): void {
  const nowMs = bootMs(context);
  for (const nodeId of context.memory.newcomers.keys()) {
    if (!isUnheardNewcomer(context, nodeId)) continue;
    context.memory.newcomers.set(nodeId, nowMs);
    Object.assign(contactWith(context, nodeId), { promiseAskedMs: nowMs, promisedForMs: durationMs });
  }
}

/** Call this before node.json lists these rows: without a fresh lease, main would be fenced before its next round of promises. */
export function prepareForNewcomers(
  context: NewcomerContext,
  rows: readonly ClusterNodeRow[],
  view: ArbiterView | null,
): void {
  if (view === null || rows.length === 0) return;
  findNewcomers(context, rows, view);
  const { lease } = context.memory;
  const policy = policyOf(context, requireMembership(context.nodeFile.get()));
  const isRenewed = lease?.lost === false && bootMs(context) - lease.renewedMs < 2 * renewalIntervalMs(policy);
  if (!isRenewed) assumePromises(context, policy.leaseTtlMs);
}

/**
 * Lets the arbiter list each newcomer that was heard. The lease must outlast the assumed promise, of which the newcomer knows
 * nothing: it would take an earlier lease while main still writes.
 */
export function admitNewcomers(context: NewcomerContext, leaseRenewedMs: number): void {
  const { newcomers } = context.memory;
  for (const [nodeId, assumedMs] of newcomers) {
    if (!isUnheardNewcomer(context, nodeId) && assumedMs <= leaseRenewedMs) newcomers.delete(nodeId);
  }
}
