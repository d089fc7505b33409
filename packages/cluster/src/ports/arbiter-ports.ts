/**
 * The interface to the arbiter, which keeps main's lease (docs/safety.md#lease). Callers see the rules of the lease, and not
 * etcd's own API.
 * Keys below `/proxpanel/<cluster_id>/`: `main` (under the lease), `term`, `members/<node id>`, `durability`, `lsn`.
 * Every call has its own time-out. Throws ARBITER_AWAY when no endpoint answers (or none has a quorum).
 */
import type { DatabaseState } from '@proxpanel/contracts/roles';
import type { BootMs } from './clocks.ts';

/** The arbiter's record of who is main. The arbiter deletes it when the lease has expired. */
export interface LeaseView {
  readonly nodeId: number;
  readonly term: number;
  /** The cluster's lease length. All servers use this value instead of their own LEASE_TTL_MS. */
  readonly ttlMs: number;
  /**
   * The length of the present lease, which is longer than `ttlMs` during a planned restart. A server that waits for this
   * lease to end must wait for this time.
   */
  readonly grantedTtlMs: number;
  readonly leaseId: string;
}

export interface DurabilityRecord {
  readonly state: 'sync' | 'async';
  /** Nodes in synchronous_standby_names. Every acknowledged write has reached at least one of them. Empty with `async`. */
  readonly nodeIds: readonly number[];
  /** ISO 8601. */
  readonly since: string;
}

/**
 * How far main had written its WAL at a renewal of its lease. The record stays after the lease has ended
 * (docs/safety.md#position).
 */
export interface EndRecord {
  readonly nodeId: number;
  /** The timeline of `lsn`. null: main did not know it. */
  readonly timeline: number | null;
  readonly lsn: bigint | null;
  /** How old `lsn` was when main wrote this record: the time since main had asked PostgreSQL for it. */
  readonly lsnAgeMs: number;
  readonly databaseState: DatabaseState;
  /** A number that is different after each renewal of the lease. */
  readonly renewal: number;
  /** For each synchronous standby: up to which LSN it had WAL on its disk and had told main so. */
  readonly acknowledged: readonly { readonly nodeId: number; readonly lsn: bigint }[];
}

/** All keys of this cluster at one moment. The read is linearizable: it never returns old values. */
export interface ArbiterView {
  /** etcd's own cluster id. If it changes, the arbiter was set up anew. */
  readonly arbiterId: string;
  /** etcd's revision. If it falls, the arbiter has lost data. */
  readonly revision: number;
  readonly main: LeaseView | null;
  /** null: the arbiter knows nothing of this cluster (new, or it lost its data). */
  readonly term: number | null;
  readonly memberNodeIds: readonly number[];
  /** `modRevision` is 0 if there is no record. */
  readonly durability: { readonly record: DurabilityRecord | null; readonly modRevision: number };
  /** null: main has not written it yet, or runs an older version. */
  readonly end: EndRecord | null;
}

export interface DecidedOn {
  /** `takeLease` compares this id too: another etcd at the same address may by chance have the same term and revision. */
  readonly arbiterId: string;
  /**
   * The term that the arbiter must still have; null: the arbiter must have no term. The new term is higher by at least 1.
   */
  readonly term: number | null;
  readonly durabilityRevision: number;
}

export interface LeaseRequest {
  readonly clusterId: string;
  readonly nodeId: number;
  readonly ttlMs: number;
  /**
   * What the arbiter said when this server decided to take the lease. null: a switchover. Then `takeLease`
   * compares only the holder of the lease, because no other server changes the keys during a planned change.
   */
  readonly decidedOn: DecidedOn | null;
  /** This server's own term. The new term is also higher than this term. */
  readonly ownTerm: number;
  /**
   * If the arbiter has no term yet, `takeLease` writes these members in the same transaction. If the arbiter has a term, it
   * must already list this node as a member.
   */
  readonly foundMembers: readonly number[];
  /**
   * null: no server may hold the lease. If set, exactly the server that is named here must hold it. Main has then permitted
   * the candidate to take over (the grant), or main takes this permission back (docs/safety.md#grant).
   */
  readonly takeOverFrom: { readonly nodeId: number; readonly term: number } | null;
}

export type LeaseResult =
  | {
      readonly taken: true;
      readonly leaseId: string;
      readonly term: number;
      /**
       * When the request was sent, or just before (boot clock of this machine, ms). Deadlines count from this time
       * (docs/safety.md#lease).
       */
      readonly startedMs: BootMs;
      /**
       * The length of the lease. It may differ from the requested length. If the arbiter already stores a length, the stored
       * length counts. Also, etcd rounds up to whole seconds.
       */
      readonly ttlMs: number;
    }
  /**
   * Another server holds the lease, or a compared value has changed. `sentence` tells an admin which of the two happened.
   */
  | { readonly taken: false; readonly sentence: string };

export type RenewResult =
  | { readonly renewed: true; readonly startedMs: BootMs; readonly ttlMs: number }
  | { readonly renewed: false; readonly sentence: string };

export interface ArbiterPort {
  /** False: ARBITER_URL is not set. Every other call then throws ARBITER_AWAY. */
  readonly configured: boolean;
  read(clusterId: string, signal?: AbortSignal): Promise<ArbiterView>;
  /**
   * Takes the lease in one transaction: checks that the arbiter's keys have not changed since the decision, then writes
   * lease, node and term together. If a check fails, ends the new etcd lease, which nobody uses. After ARBITER_AWAY it is
   * not known whether this server has the lease. Then call `read`. If the arbiter names this server as the holder, this
   * server may renew that lease.
   */
  takeLease(request: LeaseRequest): Promise<LeaseResult>;
  /**
   * Renews the lease, and checks that the key `main` still belongs to it. After `renewed: false`, this server must stop its
   * writes at once (fence itself).
   */
  renewLease(clusterId: string, leaseId: string): Promise<RenewResult>;
  /**
   * Puts the key `main` under a new lease of another length, for example 120 s for a planned restart. The same transaction
   * checks that the key was under the old lease. After ARBITER_AWAY the key may be under the old or the new lease: `read`
   * tells which.
   */
  replaceLease(clusterId: string, leaseId: string, ttlMs: number): Promise<LeaseResult>;
  /** Ends the lease; the arbiter then deletes the key `main`. May be repeated. */
  releaseLease(leaseId: string): Promise<void>;
  /**
   * Writes the list of members. The transaction checks that this server still holds the lease. Returns false if it does not,
   * or if another list was written during this call.
   */
  writeMembers(clusterId: string, leaseId: string, nodeIds: readonly number[]): Promise<boolean>;
  /**
   * Writes the durability record. Only the holder of the lease can do this. `durabilityRevision` is the `modRevision` that
   * this server last read. Returns the new revision, or null when the arbiter refuses.
   */
  writeDurability(
    clusterId: string,
    leaseId: string,
    record: DurabilityRecord,
    durabilityRevision: number,
  ): Promise<number | null>;
  /**
   * Writes how far main has written its WAL. Only the holder of the lease can do this. False: this server is no longer the
   * holder, or another position was written during this call.
   */
  writeEnd(clusterId: string, leaseId: string, record: EndRecord): Promise<boolean>;
  /**
   * Deletes all keys of this cluster, after a disband or when the last secondary leaves. Only the holder of the lease can do
   * this. Does nothing if there are no keys. Throws LEASE_HELD when the key `main` does not belong to this lease.
   */
  forgetCluster(clusterId: string, leaseId: string): Promise<void>;
  /**
   * Calls `onChange` at each change of the key `main`, and each time the connection was opened (again). Reconnects by
   * itself. Resolves when the signal aborts.
   */
  watchMain(clusterId: string, onChange: () => void, signal: AbortSignal): Promise<void>;
}

/** What a person learns about one endpoint of the arbiter (`proxpanel-cluster arbiter-check`). */
export interface ArbiterEndpointFacts {
  readonly url: string;
  /** It runs on this machine. */
  readonly isHere: boolean;
  /** Why this server cannot write its keys there. null: it can. */
  readonly fault: string | null;
  /** How long a write took. */
  readonly writeMs: number;
  /** Everybody may read and write, without a login. null: not known, because it does not answer. */
  readonly isOpen: boolean | null;
}

/**
 * The guard, a loop beside PostgreSQL (docs/safety.md#guard). It stops PostgreSQL's writes after the deadline in
 * `proxpanel.deadline`, even if the panel is dead.
 */
export interface GuardPort {
  /**
   * Writes the deadline (boot clock, ms) into the data directory, and starts the guard if it does not run. Returns whether
   * it runs.
   */
  keep(deadlineMs: BootMs): Promise<boolean>;
  /** Returns whether the guard runs. Starts nothing. */
  isAlive(): Promise<boolean>;
  /**
   * Stops the guard where nothing has to be fenced: on a secondary, after a disband, or when the last secondary has left.
   */
  stop(): Promise<void>;
}
