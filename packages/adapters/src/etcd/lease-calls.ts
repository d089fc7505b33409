/** Functions for etcd's leases and keys. Each function makes one call. */
import { randomBytes } from 'node:crypto';
import type { ArbiterView } from '@proxpanel/cluster/ports/arbiter-ports';
import { EtcdRefusal, FAILED_PRECONDITION, NOT_FOUND, type EtcdClient } from './etcd-client.ts';
import { emptyReply, grantReply, keepAliveReply, rangeReply, txnReply, type TxnReply } from './etcd-replies.ts';
import { keysOf, readKeys, type KeysView } from './keys.ts';

export type ClusterKeys = ArbiterView & KeysView;

export interface Granted {
  readonly leaseId: string;
  /**
   * How long the lease lasts. This may be longer than requested, because etcd counts in whole seconds and has its own
   * minimum.
   */
  readonly ttlMs: number;
}

/** Reads all keys of the cluster in one request. So all values are from the same moment. */
export async function readCluster(client: EtcdClient, clusterId: string, signal?: AbortSignal): Promise<ClusterKeys> {
  const reply = await client.call('/v3/kv/range', keysOf(clusterId).everything, rangeReply, signal);
  return {
    arbiterId: reply.header.cluster_id,
    revision: reply.header.revision,
    ...readKeys(clusterId, reply.kvs),
  };
}

/**
 * Creates a lease. This server chooses the lease's id. So if the reply is lost and the request is repeated, there is no
 * second lease.
 */
export async function grantLease(client: EtcdClient, ttlMs: number): Promise<Granted> {
  // The id must not be 0, because etcd would then choose an id itself.
  const leaseId = String((randomBytes(8).readBigUInt64BE() >> 1n) | 1n);
  const seconds = Math.ceil(ttlMs / 1000);
  try {
    const reply = await client.call('/v3/lease/grant', { ID: leaseId, TTL: String(seconds) }, grantReply);
    return { leaseId, ttlMs: reply.TTL * 1000 };
  } catch (error) {
    // "already exists": an earlier attempt reached etcd through another endpoint, and its reply was lost. The lease from
    // that attempt is long enough.
    if (error instanceof EtcdRefusal && error.grpcCode === FAILED_PRECONDITION && /exists/.test(error.message)) {
      return { leaseId, ttlMs: seconds * 1000 };
    }
    throw error;
  }
}

/** Renews the lease. Returns how long it lasts from now, in ms. 0 when the lease no longer exists. */
export async function renewEtcdLease(client: EtcdClient, leaseId: string): Promise<number> {
  const { result } = await client
    .call('/v3/lease/keepalive', { ID: leaseId }, keepAliveReply)
    .catch(whenLeaseIsGone({ result: { TTL: 0 } }));
  return Math.max(0, result.TTL * 1000);
}

/**
 * Ends the lease. etcd then also deletes the keys that belong to it. Does nothing when the lease no longer exists. If a
 * transaction with this lease has not arrived at etcd yet, it will fail.
 */
export async function revokeLease(client: EtcdClient, leaseId: string): Promise<void> {
  await client.call('/v3/lease/revoke', { ID: leaseId }, emptyReply).catch(whenLeaseIsGone(undefined));
}

export interface Transaction {
  readonly clusterId: string;
  readonly compare: readonly object[];
  readonly success: readonly object[];
}

export interface TransactionResult {
  readonly succeeded: boolean;
  readonly revision: number;
  /** All keys at the moment when the comparison failed. null when the transaction succeeded. */
  readonly seen: KeysView | null;
}

/** Runs a transaction. Returns null when it uses a lease that no longer exists. Such a transaction can never succeed. */
export async function transact(client: EtcdClient, transaction: Transaction): Promise<TransactionResult | null> {
  const { clusterId, compare, success } = transaction;
  const failure = [{ request_range: keysOf(clusterId).everything }];
  const reply: TxnReply | null = await client
    .call('/v3/kv/txn', { compare, success, failure }, txnReply)
    .catch(whenLeaseIsGone(null));
  if (reply === null) return null;
  return {
    succeeded: reply.succeeded,
    revision: reply.header.revision,
    seen: reply.succeeded ? null : readKeys(clusterId, reply.responses[0]?.response_range?.kvs ?? []),
  };
}

/** Part of a transaction: true if the key was last changed at this revision. 0 means that the key does not exist. */
export const isAtRevision = (key: string, modRevision: number) => ({
  key,
  target: 'MOD',
  result: 'EQUAL',
  mod_revision: String(modRevision),
});
/** Part of a transaction: true if the key was last written at this revision of etcd, or before it. */
export const isUnchangedSince = (key: string, revision: number) => ({
  key,
  target: 'MOD',
  result: 'LESS',
  mod_revision: String(revision + 1),
});
export const hasValue = (key: string, value: string) => ({ key, target: 'VALUE', result: 'EQUAL', value });
export const exists = (key: string) => ({ key, target: 'VERSION', result: 'GREATER', version: '0' });
/** Part of a transaction: true if the key belongs to this lease. A key that does not exist belongs to no lease. */
export const isUnderLease = (key: string, lease: string) => ({ key, target: 'LEASE', result: 'EQUAL', lease });
export const put = (key: string, value: string, lease?: string) => ({
  // Equivalent mutant (ConditionalExpression 2): JSON leaves out a lease that is undefined.
  request_put: { key, value, ...(lease === undefined ? {} : { lease }) },
});

function whenLeaseIsGone<Reply>(instead: Reply): (error: unknown) => Reply {
  return (error) => {
    if (error instanceof EtcdRefusal && error.grpcCode === NOT_FOUND) return instead;
    throw error;
  };
}
