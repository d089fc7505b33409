import type { DatabaseDisk, DiskSpace } from '../health/disk-space.ts';
import type { MainsEnd } from '../replication/end-of-wal.ts';
import type { Reachability } from './witnesses.ts';
import type { Phrase } from '@proxpanel/contracts/messages/say';

/**
 * Everything that a server knows at one tick (one round of the panel's loop). The panel builds it in one place.
 *
 * Instants are milliseconds of this machine's boot clock, which also runs while a virtual machine is suspended
 * (docs/safety.md#lease). Fields called `wall…` use the wall clock. `null` means "not known", unless the comment of the
 * field gives another meaning. Never read "not known" as "fine".
 */
export interface Observation {
  readonly nowMs: number;
  /**
   * Wall clock. Used only for the end of an admin's hold on automatic failover, and for the hour between two automatic
   * failovers.
   */
  readonly wallMs: number;
  readonly self: SelfFacts;
  readonly database: DatabaseFacts;
  /** The other members of the cluster, without removed ones. */
  readonly peers: readonly PeerFacts[];
  /** null: this cluster has no arbiter. */
  readonly arbiter: ArbiterFacts | null;
  /** Missing: the isolation checks are off, or there is an arbiter. */
  readonly isolation?: IsolationFacts | undefined;
  /**
   * The display names of all servers by node id, also of removed ones. Only sentences need them. Missing: the sentences have
   * the numbers of the servers.
   */
  readonly names?: ReadonlyMap<number, string>;
}

/** What node.json and this process know about this server. */
export interface SelfFacts {
  /** Only an admin may promote this server. */
  readonly isManualOnly?: boolean | undefined;
  readonly nodeId: number;
  /** The role in node.json. The effective role also depends on the database. */
  readonly role: 'main' | 'secondary';
  readonly mainNodeId: number;
  readonly term: number;
  readonly version: string;
  /**
   * When this process started. With an arbiter, a secondary does not promote itself until one lease TTL has passed since
   * then. Silence of main before this time does not count.
   */
  readonly startedMs: number;
  /**
   * This server's writes are stopped, because another server is main or because an admin stopped them. They stay stopped
   * until this server follows main again, or until an admin allows them.
   */
  readonly fenced: boolean;
  readonly standing: Standing;
  readonly cloning: boolean;
  /** Its machine has announced a shutdown. `departing`: it has begun to hand over because of that. */
  readonly shutdown?: 'announced' | 'departing' | undefined;
  /** It was shut down while main went on, and has not caught up since. */
  readonly mustCatchUp?: boolean | undefined;
  /** Main: the only other member is the former main, which is known to be off (docs/safety.md#survivor). */
  readonly isFormerMainOff?: boolean | undefined;
  /** Name of the running operation that changes roles or membership, as a noun phrase. null: none runs here. */
  readonly operation: Phrase | null;
  readonly gateOpen: boolean;
  /** This server promised main not to be promoted before this instant (docs/safety.md#arbiter-away). */
  readonly promisedUntilMs: number | null;
  /** The last switchover or hand-over in node.json. It may have ended already (docs/safety.md#grant). null: none. */
  readonly handover: HandoverFacts | null;
  readonly hold: { readonly wallUntilMs: number; readonly actor: string; readonly reason: string } | null;
  readonly lastFailover: { readonly wallAtMs: number; readonly acknowledged: boolean } | null;
  /** When the last of these two pauses ended. Missing: there was none, or one is in force. */
  readonly pauseEndedMs?: number | undefined;
  /** An admin made this server main while the arbiter did not answer. In this term main then needs no lease to write. */
  readonly overridden?: boolean;
  /** The lease that this server believes it holds. `renewedMs`: when it sent the last renewal that the arbiter confirmed. */
  readonly lease: { readonly renewedMs: number; readonly ttlMs: number; readonly lost: boolean } | null;
  /** This server tries to renew its lease, and the last attempt has failed. Missing means false. */
  readonly isRenewalUnanswered?: boolean;
  /** Replies wait for a renewal that begins after this time. Missing: none does. */
  readonly renewalWantedMs?: number | undefined;
  /** Only on main: the machine has restarted since main last saved the end of its own WAL. Missing means false. */
  readonly machineRestarted?: boolean;
  /** Main: the end of its own WAL, as it last saved it in node.json. null: not known. */
  readonly keptEndLsn?: bigint | null;
}

/**
 * Whether this server's data are a copy of main's (docs/safety.md#standings). `unproved`: this server took writes or left
 * main's timeline, and has not been compared with main since then.
 */
export type Standing = 'attached' | 'unproved' | 'diverged';

export type HandoverFacts =
  | { readonly side: 'main'; readonly state: 'shutting' | 'granted' | 'rolled_back' }
  /** pg_promote must return before `goodUntilMs`. null: the machine has restarted since the candidate asked. */
  | { readonly side: 'candidate'; readonly state: 'asked' | 'granted'; readonly goodUntilMs: number | null }
  | { readonly side: 'candidate'; readonly state: 'discarded' };

export interface DatabaseFacts {
  readonly state: 'writable' | 'recovery' | 'starting' | 'down';
  /** When the database entered this state. */
  readonly sinceMs: number;
  /** Connections are refused, because nothing listens on the port: PostgreSQL is dead, not only slow. */
  readonly refusesConnections: boolean;
  /** This server's WAL receiver got a message from its source within `wal_receiver_timeout`. */
  readonly walFlows: boolean;
  /**
   * The server that sends WAL to this one is itself in recovery. For example, its guard has fenced it: it takes no writes,
   * but its WAL sender still runs. null: that server was not asked, or did not answer.
   */
  readonly upstreamInRecovery: boolean | null;
  readonly receivedLsn: bigint | null;
  /**
   * The higher of the received and the replayed LSN. After a restart of PostgreSQL, the received LSN may be the lower one.
   */
  readonly heldLsn?: bigint | null;
  readonly replayedLsn?: bigint | null;
  /** Main in recovery: where the replay of its own WAL ended. null: replay still runs. Missing: not measured. */
  readonly endOfWal?: OwnWalEnd | null;
  /** Secondary: what it knows about the end of main's WAL. */
  readonly mainsEnd?: MainsEnd | null;
  /** Whether replay can reach the end of the received WAL. null: not checked yet. */
  readonly replay?: ReplayFacts | null;
  /** The disks of this server. Missing: not measured. */
  readonly disks?: readonly DiskSpace[];
  /** PostgreSQL runs, and cannot fill a new file. Missing: it can, or it does not run. */
  readonly noRoom?: NoRoom | undefined;
  /** Main: the file system of the data or the WAL has become read-only. */
  readonly isDiskReadOnly?: boolean;
  /** Main: standby.signal is in the data directory (docs/safety.md#fail-safe). null: not checked yet. */
  readonly standbySignal: boolean | null;
  /** Main with an arbiter: the guard (docs/safety.md#guard) runs. null: not checked yet. */
  readonly guardAlive: boolean | null;
  /** The deadline that this process last gave to a guard that ran. Missing or null: none. */
  readonly guardDeadlineMs?: number | null;
  /**
   * The panel has tried to start PostgreSQL since it went down. Always false if the panel cannot start PostgreSQL
   * (`canStart`).
   */
  readonly startTried: boolean;
  readonly canStart: boolean;
  /**
   * Main in recovery: when this process last saw the present postmaster take writes. Missing or null: it never did, or main was
   * shut or denied since.
   */
  readonly wasWritableMs?: number | null;
  /** Main: the standbys that commits wait for. null: not known. */
  readonly synchronous: SynchronousFacts | null;
}

export interface NoRoom {
  readonly disk: DatabaseDisk;
  /** The time from the first to the last probe that found no room. */
  readonly forMs: number;
  /** What the temporary files of running queries take on this disk. */
  readonly temporaryBytes: number;
  /** The disk has too few inodes for a promotion. */
  readonly lacksInodes?: boolean | undefined;
  readonly hasHandOverFailed: boolean;
}

export interface OwnWalEnd {
  /** End of the last complete record. */
  readonly lsn: bigint;
  /** When this server first knew that LSN. */
  readonly atMs: number;
}

export interface ReplayFacts {
  /**
   * `stopped`: replay has stopped, because a setting is lower than on main. A promotion would then end this PostgreSQL, and
   * it may be the last one that runs.
   */
  readonly state: 'runs' | 'paused_by_hand' | 'stopped';
  /** Settings with a lower value here than on main. */
  readonly lowerSettings: readonly LowerSetting[];
  /** The command that makes a stopped replay continue. null: this panel repairs replay by itself. Missing: not known. */
  readonly remedy?: string | null;
}

export interface LowerSetting {
  readonly name: string;
  readonly own: number;
  readonly mains: number;
}

export interface SynchronousFacts {
  /** The nodes in `synchronous_standby_names`. */
  readonly nodeIds: readonly number[];
  /** The nodes in node.json. It names them only once commits were seen to wait. */
  readonly recordedNodeIds: readonly number[];
  /** Since this time, commits have waited, and no standby in `nodeIds` has confirmed more WAL. null: no commit waits. */
  readonly stalledSinceMs: number | null;
}

export interface PeerFacts {
  readonly nodeId: number;
  /** When this peer's panel was last heard: it called this server, or answered a call. */
  readonly heardMs: number | null;
  /** A call to the peer's panel failed, and the panel has not been heard since that call began. */
  readonly apiSilent: boolean;
  /** When the peer's PostgreSQL port last accepted a connection. Only main's port is tested. */
  readonly databaseAnsweredMs: number | null;
  readonly databaseSilent: boolean;
  readonly version: string | null;
  readonly term: number | null;
  /** The node that this peer regards as main. Missing: not known. */
  readonly mainNodeId?: number | null;
  /** The peer's last reply said that its PostgreSQL is down. Missing: the reply did not say so. */
  readonly databaseIsDown?: boolean;
  /**
   * The peer's last reply said that it is main of `term`, or that it was: a main that meets another main of its term stops
   * being main.
   */
  readonly hasBeenMain: boolean;
  /** An admin has let it write without a lease. So an arbiter that shows no lease says nothing about it. */
  readonly writesWithoutLease?: boolean;
  /** Its last reply said that it uses an arbiter. */
  readonly hasArbiter?: boolean;
  readonly promotionIds: readonly string[];
  readonly receivedLsn: bigint | null;
  /**
   * When this server asked for `receivedLsn`. The peer may have received more WAL since then. Missing: use `heardMs`
   * instead.
   */
  readonly receivedAskedMs?: number | null;
  /** End of the last complete record that the peer has replayed. Missing or null: not known. */
  readonly replayedLsn?: bigint | null;
  /** False: the peer says that it is fenced or has diverged, so its LSNs belong to another history. */
  readonly isCopy?: boolean;
  /** False: the peer says that its data were not compared with main's, or differ. Missing or null: it did not say. */
  readonly isProved?: boolean | null;
  readonly walFlows: boolean;
  readonly following: boolean;
  /** The peer says that nothing blocks it from taking over when main's database dies. Missing or null: it did not say. */
  readonly mayTakeOver?: boolean | null;
  /** It says that nothing blocks a switchover to it. So it streams, is not far behind, and has room. */
  readonly isReadyForSwitchover?: boolean | undefined;
  /** It says that its PostgreSQL cannot fill a new file, so that its promotion would fail. */
  readonly hasNoRoom?: boolean | undefined;
  /** By its last reply, it reaches no witness, or counts main's silence from the return of its network. */
  readonly isIsolated?: boolean | undefined;
  readonly countsAnew?: boolean | undefined;
  /** Only an admin may promote it. `mayTakeOver` ignores this. */
  readonly isManualOnly?: boolean | undefined;
  /**
   * When this server asked the peer for the promise not to be promoted; `promisedForMs` counts from this instant. null: no
   * promise.
   */
  readonly promiseAskedMs: number | null;
  readonly promisedForMs: number;
  /** The peer's answer to "am I still main?". null: no answer since the database last changed its state. */
  readonly confirmsMain: boolean | null;
  /**
   * When this server asked that question. Missing or null: not known; in a cluster with an arbiter the answer then does not
   * count.
   */
  readonly confirmAskedMs?: number | null;
}

/** Whether this server itself is cut off (docs/safety.md#isolation). Without witnesses, it never counts as isolated. */
export interface IsolationFacts extends Omit<Reachability, 'answeredMs'> {
  /** The witnesses or main's other addresses were not asked since main fell silent. */
  readonly awaitsAnswers: boolean;
  /** The other address at which main said, at the last attempt, that it serves. null: none. */
  readonly mainAnswersAt: string | null;
  readonly mainHeardElsewhereMs: number | null;
}

export interface ArbiterFacts {
  /** When this server sent the last question that the arbiter answered. null: no answer since this process started. */
  readonly heardMs: number | null;
  /** The arbiter did not answer the last question. */
  readonly silent: boolean;
  /** Main's lease, as it was at `heardMs`. null: no lease. */
  readonly lease: { readonly nodeId: number; readonly term: number } | null;
  /** null: the arbiter has no data about this cluster. */
  readonly term: number | null;
  readonly isMember: boolean;
  readonly memberNodeIds: readonly number[];
  readonly durability: { readonly state: 'sync' | 'async'; readonly nodeIds: readonly number[] } | null;
  /** With `sync`: the LSN up to which this server has acknowledged WAL, as main recorded it. Missing or null: not known. */
  readonly acknowledgedLsn?: bigint | null;
  /** The LSN up to which each other standby has acknowledged WAL. Missing: none is recorded. */
  readonly acknowledgedByOthers?: readonly { readonly nodeId: number; readonly lsn: bigint }[];
  /** The LSN that this server itself recorded when it last renewed its lease as main. Missing or null: not known. */
  readonly ownLsn?: bigint | null;
  /**
   * When this server saw that the arbiter had lost data: etcd had another cluster id, or a lower revision. This server then
   * waits one TTL (docs/safety.md#lease). null: the arbiter has lost no data.
   */
  readonly forgotMs: number | null;
  /** How long another server's lease would have lasted that the arbiter has forgotten. It is long during a planned restart. */
  readonly forgottenTtlMs?: number;
  /**
   * The arbiter has lost data, and no main has renewed its lease there since. So the members and the durability record may be old.
   */
  readonly isOld?: boolean;
}

/** Settings of the cluster and facts of the installation. They rarely change between two ticks. */
export interface Policy {
  readonly autoFailover: boolean;
  readonly failoverAfterMs: number;
  readonly dbDownAfterMs: number;
  readonly durability: 'async' | 'sync';
  /** null: no limit. */
  readonly maxFailoverLagBytes: number | null;
  /** Highest allowed age of the oldest missing write. null: no limit. */
  readonly maxFailoverLagMs: number | null;
  /**
   * How long main may have continued to write after its last known LSN. If it was longer, this server does not know how much
   * WAL is missing here. The value is `wal_receiver_timeout` plus one probe interval.
   */
  readonly unheardWritesMs: number;
  /**
   * How long this server may have been away. If it was longer, this server does not know how much WAL is missing here. This
   * limit applies if the server ended without an orderly shutdown, or if `maxFailoverLagMs` is null.
   */
  readonly maxAbsenceMs: number;
  readonly selfPromoteAfterMs: number | null;
  readonly leaseTtlMs: number;
  /** Time between main's own deadline and the end of its lease, at least 1 s (docs/safety.md#lease). */
  readonly leaseMarginMs: number;
}

/** What one tick passes to the next. In memory only: safety does not depend on it, so a restart may lose it. */
export interface Memory {
  /** When this server first saw that the arbiter shows no lease. null: the arbiter shows one, or this server cannot tell. */
  readonly leaseAbsentMs: number | null;
  /** Since it started, this process has seen a lease of this cluster in the arbiter. */
  readonly leaseSeen: boolean;
  /** The blockers in the last `failover_blocked` event, so that the same blockers are reported only once. */
  readonly toldBlockers: string;
  /**
   * This server's highest LSN that the arbiter has shown. Remember it here: if main lost WAL and returns, it replaces its
   * LSN in the arbiter with a lower one.
   */
  readonly ownLsnInArbiter: bigint | null;
}

export const emptyMemory: Memory = { leaseAbsentMs: null, leaseSeen: false, toldBlockers: '', ownLsnInArbiter: null };

/** Returns the name of a server for a sentence. Without names: "node 2". */
export function nameOfNode({ names }: Pick<Observation, 'names'>, nodeId: number): string {
  return names?.get(nodeId) ?? `node ${String(nodeId)}`;
}
