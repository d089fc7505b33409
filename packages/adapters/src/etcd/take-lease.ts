/**
 * Takes the lease (docs/safety.md#lease). This is one transaction. It checks that the arbiter's keys have not changed since
 * this server decided to take the lease. Then it writes the lease, the node and the term together.
 */
import type { ArbiterView, DecidedOn, LeaseRequest, LeaseResult } from '@proxpanel/cluster/ports/arbiter-ports';
import type { EtcdClient } from './etcd-client.ts';
import { encodeMain, encodeTerm, keysOf, type KeysView } from './keys.ts';
import {
  exists,
  grantLease,
  hasValue,
  isAtRevision,
  readCluster,
  put,
  revokeLease,
  transact,
  type ClusterKeys,
  type Transaction,
} from './lease-calls.ts';

export interface LeaseTools {
  readonly client: EtcdClient;
  /** Boot clock of this machine, ms. */
  readonly bootMs: () => number;
  /**
   * Leases of this server that the next `takeLease` must end first. There are three kinds:
   *
   * - The transaction that uses the lease may still succeed.
   * - This server has tried to end the lease, and the call failed.
   * - A newer lease has replaced the lease.
   */
  readonly unsettled: Set<string>;
}

/** Takes the lease, if nothing has changed since the decision (see ArbiterPort.takeLease). */
export async function takeLease(tools: LeaseTools, request: LeaseRequest): Promise<LeaseResult> {
  // An earlier transaction of this server may still arrive at etcd. It cannot succeed after its lease has ended. So end
  // these leases first.
  for (const leaseId of tools.unsettled) await giveBack(tools, leaseId);
  return takeLeaseFromView(tools, request, await readCluster(tools.client, request.clusterId));
}

/**
 * Takes the lease. `seen` contains the arbiter's keys as this server has read them. They may have changed since then. So the
 * transaction checks everything that the decision depends on.
 */
export async function takeLeaseFromView(
  tools: LeaseTools,
  asked: LeaseRequest,
  seen: ClusterKeys,
): Promise<LeaseResult> {
  const request = { ...asked, decidedOn: asked.decidedOn ?? decidedOn(seen) };
  if (request.decidedOn.arbiterId !== seen.arbiterId) {
    return { taken: false, sentence: 'Another arbiter stands in the place of the one that was asked before.' };
  }
  const already = whyRefused(request, seen);
  if (already !== null) return { taken: false, sentence: already };
  const lengthMs = seen.main?.ttlMs ?? request.ttlMs;
  const term = Math.max(request.decidedOn.term ?? 0, request.ownTerm) + 1;
  return putMainUnderNewLease(tools, lengthMs, term, (leaseId) => ({
    transaction: takingTransaction(request, seen, { leaseId, term, lengthMs }),
    why: (now) => whyRefused(request, now) ?? 'The arbiter changed while this server asked for the lease.',
  }));
}

/** Returns the part of the arbiter's data on which a decision depends. The transaction compares the same part. */
export function decidedOn({ arbiterId, term, durability }: ArbiterView): DecidedOn {
  return { arbiterId, term, durabilityRevision: durability.modRevision };
}

type DecidedRequest = LeaseRequest & { readonly decidedOn: DecidedOn };

function takingTransaction(
  request: DecidedRequest,
  seen: KeysView,
  { leaseId, term, lengthMs }: { leaseId: string; term: number; lengthMs: number },
): Transaction {
  const { clusterId, nodeId } = request;
  const { term: knownTerm, durabilityRevision } = request.decidedOn;
  const keys = keysOf(clusterId);
  const founders = knownTerm === null ? [...new Set(request.foundMembers)] : [];
  return {
    clusterId,
    compare: [
      // Revision 0 means that the key does not exist. Without `takeOverFrom`, no other server may have the lease, so the key
      // must not exist.
      // Equivalent mutant (ConditionalExpression 2): Without `takeOverFrom`, a view with a main was refused before. Any
      // other view has revision 0.
      isAtRevision(keys.main, request.takeOverFrom === null ? 0 : seen.mainModRevision),
      knownTerm === null ? isAtRevision(keys.term, 0) : hasValue(keys.term, encodeTerm(knownTerm)),
      ...(knownTerm === null ? [] : [exists(keys.member(nodeId))]),
      isAtRevision(keys.durability, durabilityRevision),
    ],
    success: [
      put(keys.main, encodeMain({ node_id: nodeId, term, lease_ttl_ms: lengthMs }), leaseId),
      put(keys.term, encodeTerm(term)),
      ...founders.map((founder) => put(keys.member(founder), '')),
    ],
  };
}

/** Returns one sentence about the first comparison that would fail. null when all would succeed. */
function whyRefused(request: DecidedRequest, { main, term, memberNodeIds, durability }: KeysView): string | null {
  const { takeOverFrom, nodeId } = request;
  const { term: knownTerm, durabilityRevision } = request.decidedOn;
  if (takeOverFrom === null && main !== null) {
    return `Server ${String(main.nodeId)} holds the lease, with term ${String(main.term)}.`;
  }
  if (takeOverFrom !== null && (main?.nodeId !== takeOverFrom.nodeId || main.term !== takeOverFrom.term)) {
    const holder =
      main === null ? 'nobody holds it' : `server ${String(main.nodeId)} does, with term ${String(main.term)}`;
    return `Server ${String(takeOverFrom.nodeId)} no longer holds the lease with term ${String(takeOverFrom.term)}: ${holder}.`;
  }
  if (term !== knownTerm) {
    const now = term === null ? 'has no term of this cluster' : `is at term ${String(term)}`;
    const expected = knownTerm === null ? 'none' : String(knownTerm);
    return `The arbiter ${now}, where this server expected ${expected}: something has changed since it looked.`;
  }
  const members = knownTerm === null ? request.foundMembers : memberNodeIds;
  if (!members.includes(nodeId)) {
    return `This server (${String(nodeId)}) is not a member of the cluster for the arbiter: it has been removed.`;
  }
  if (durability.modRevision !== durabilityRevision) {
    return 'What the arbiter records about durability has changed since this server looked.';
  }
  return null;
}

interface Attempt {
  readonly transaction: Transaction;
  why(now: KeysView): string;
}

/**
 * Creates a lease of this length. Then runs the transaction that connects the key `main` to this lease. If the transaction
 * fails, this server ends the new lease, at once or before the next attempt.
 *
 * The client may send the same transaction to two endpoints. Perhaps the first one succeeded although its reply was lost.
 * The second one then fails, but the key `main` already belongs to this lease. This counts as a success.
 */
export async function putMainUnderNewLease(
  tools: LeaseTools,
  lengthMs: number,
  term: number,
  attempt: (leaseId: string) => Attempt,
): Promise<LeaseResult> {
  const startedMs = tools.bootMs();
  const { leaseId, ttlMs } = await grantLease(tools.client, lengthMs);
  tools.unsettled.add(leaseId);
  const { transaction, why } = attempt(leaseId);
  const result = await transact(tools.client, transaction);
  const holdsIt = result !== null && (result.succeeded || result.seen?.main?.leaseId === leaseId);
  if (holdsIt) {
    tools.unsettled.delete(leaseId);
    return { taken: true, leaseId, term, startedMs, ttlMs };
  }
  const sentence = result?.seen ? why(result.seen) : 'The new lease had expired before the arbiter could use it.';
  await giveBack(tools, leaseId);
  return { taken: false, sentence };
}

async function giveBack(tools: LeaseTools, leaseId: string): Promise<void> {
  await revokeLease(tools.client, leaseId);
  tools.unsettled.delete(leaseId);
}
