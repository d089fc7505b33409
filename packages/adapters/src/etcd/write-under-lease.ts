/**
 * Operations that only the holder of the lease may do. Each write is a transaction. It succeeds only if this server still
 * has the lease. A request may reach etcd after its time limit. So a transaction also checks that it replaces no newer
 * value (docs/safety.md#position).
 */
import type { DurabilityRecord, EndRecord, LeaseResult, RenewResult } from '@proxpanel/cluster/ports/arbiter-ports';
import { Fault } from '@proxpanel/contracts/fault';
import { encodeDurability, encodeEnd, encodeMain, keysOf } from './keys.ts';
import {
  isAtRevision,
  isUnchangedSince,
  isUnderLease,
  renewEtcdLease,
  readCluster,
  put,
  transact,
} from './lease-calls.ts';
import { putMainUnderNewLease, type LeaseTools } from './take-lease.ts';

const LOST_SENTENCE = 'The arbiter no longer has this server as the holder of the lease.';

/** Renews the lease. Also checks that the key `main` still belongs to it (see ArbiterPort.renewLease). */
export async function renewLease(tools: LeaseTools, clusterId: string, leaseId: string): Promise<RenewResult> {
  const startedMs = tools.bootMs();
  const ttlMs = await renewEtcdLease(tools.client, leaseId);
  if (ttlMs === 0) return { renewed: false, sentence: 'The lease has expired.' };
  // The key `main` says which server is main. The lease may still exist when this key no longer belongs to it.
  const { main } = await readCluster(tools.client, clusterId);
  if (main?.leaseId !== leaseId) return { renewed: false, sentence: LOST_SENTENCE };
  tools.unsettled.delete(leaseId);
  return { renewed: true, startedMs, ttlMs };
}

/** Replaces the lease by a new one of another length, for example for a planned restart (see ArbiterPort.replaceLease). */
export async function replaceLease(
  tools: LeaseTools,
  clusterId: string,
  leaseId: string,
  ttlMs: number,
): Promise<LeaseResult> {
  const { main } = await readCluster(tools.client, clusterId);
  // An earlier call may have replaced the lease although its reply was lost. In that case, the key `main` belongs to a newer
  // lease of this server.
  if (main === null || (main.leaseId !== leaseId && !tools.unsettled.has(main.leaseId))) {
    return { taken: false, sentence: LOST_SENTENCE };
  }
  const value = encodeMain({
    node_id: main.nodeId,
    term: main.term,
    lease_ttl_ms: main.ttlMs,
    ...(ttlMs === main.ttlMs ? {} : { granted_ttl_ms: ttlMs }),
  });
  const key = keysOf(clusterId).main;
  const result = await putMainUnderNewLease(tools, ttlMs, main.term, (newLeaseId) => ({
    transaction: { clusterId, compare: [isUnderLease(key, main.leaseId)], success: [put(key, value, newLeaseId)] },
    why: () => LOST_SENTENCE,
  }));
  // The key `main` now belongs to the new lease. The old lease is no longer needed, and the next `takeLease` ends it.
  if (result.taken) tools.unsettled.add(main.leaseId);
  return result;
}

/** Writes the list of members. Returns false if this server no longer has the lease, or if another list was written meanwhile. */
export async function writeMembers(
  tools: LeaseTools,
  clusterId: string,
  leaseId: string,
  nodeIds: readonly number[],
): Promise<boolean> {
  const keys = keysOf(clusterId);
  const { memberNodeIds, revision } = await readCluster(tools.client, clusterId);
  // One transaction may not delete and write the same key. So delete only the keys that are not written again.
  const gone = memberNodeIds.filter((nodeId) => !nodeIds.includes(nodeId));
  const wanted = [...new Set(nodeIds)].sort((left, right) => left - right);
  const result = await transact(tools.client, {
    clusterId,
    // A deleted key has no revision. But main is in each list, so each newer list has written main's key.
    compare: [
      isUnderLease(keys.main, leaseId),
      ...wanted.map((nodeId) => isUnchangedSince(keys.member(nodeId), revision)),
    ],
    success: [
      ...gone.map((nodeId) => ({ request_delete_range: { key: keys.member(nodeId) } })),
      ...wanted.map((nodeId) => put(keys.member(nodeId), '')),
    ],
  });
  const seen = result?.seen ?? null;
  // Equivalent mutant (ConditionalExpression 3): The result is null only for a transaction that uses a lease, and this
  // one uses none.
  if (seen === null) return result !== null;
  // An earlier attempt of this call may have written the list although its reply was lost.
  return seen.main?.leaseId === leaseId && seen.memberNodeIds.join() === wanted.join();
}

/**
 * Writes the durability record. Returns its revision. null: the record was not written (see ArbiterPort.writeDurability).
 */
export async function writeDurability(
  tools: LeaseTools,
  clusterId: string,
  leaseId: string,
  record: DurabilityRecord,
  durabilityRevision: number,
): Promise<number | null> {
  const keys = keysOf(clusterId);
  const value = encodeDurability(record);
  const result = await transact(tools.client, {
    clusterId,
    compare: [isUnderLease(keys.main, leaseId), isAtRevision(keys.durability, durabilityRevision)],
    success: [put(keys.durability, value)],
  });
  // Equivalent mutant (ConditionalExpression 3): The result is null only for a transaction that uses a lease, and this
  // one uses none.
  if (result === null || result.succeeded) return result?.revision ?? null;
  // An earlier attempt of this call may have written the record although its reply was lost.
  const { main, durability } = result.seen ?? { main: null, durability: { record: null, modRevision: 0 } };
  const isOurs = durability.record !== null && encodeDurability(durability.record) === value;
  // Equivalent mutant (EqualityOperator 2): At this very revision, the transaction succeeds.
  return main?.leaseId === leaseId && isOurs && durability.modRevision > durabilityRevision
    ? durability.modRevision
    : null;
}

/**
 * Writes how far main has written its WAL. Returns the revision of this write. null: this server no longer has the lease,
 * or another position was written meanwhile.
 */
export async function writeEnd(
  tools: LeaseTools,
  clusterId: string,
  leaseId: string,
  record: EndRecord,
): Promise<number | null> {
  const keys = keysOf(clusterId);
  const { revision } = await readCluster(tools.client, clusterId);
  const result = await transact(tools.client, {
    clusterId,
    compare: [isUnderLease(keys.main, leaseId), isUnchangedSince(keys.end, revision)],
    // Write this key without a lease. Other servers need it after main's lease has ended.
    success: [put(keys.end, encodeEnd(record))],
  });
  return result?.succeeded === true ? result.revision : null;
}

/** Deletes all keys of this cluster from the arbiter (see ArbiterPort.forgetCluster). */
export async function forgetCluster(tools: LeaseTools, clusterId: string, leaseId: string): Promise<void> {
  const keys = keysOf(clusterId);
  const result = await transact(tools.client, {
    clusterId,
    compare: [isUnderLease(keys.main, leaseId)],
    success: [{ request_delete_range: keys.everything }],
  });
  // Missing: the keys have just been deleted.
  const seen = result?.seen ?? null;
  if (seen !== null && (seen.term !== null || seen.main !== null)) {
    throw new Fault('LEASE_HELD', `${LOST_SENTENCE} It keeps what it knows of the cluster.`);
  }
}
