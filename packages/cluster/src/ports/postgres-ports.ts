/** What operations need from the local PostgreSQL: WAL, entering and leaving recovery, the guard, start and stop. */
import type { TimelineFork } from '@proxpanel/contracts/cluster/role-change';
import type { RecoverySetting } from '@proxpanel/contracts/cluster/own-replication';
import type { CloneNeeds, Login, PostgresLimits } from '@proxpanel/contracts/cluster/peer';
import type { CloneProgress } from '@proxpanel/contracts/cluster/script';
import type { LowerSetting, ReplayFacts } from '@proxpanel/failover/decision/observation';
import type { Reason } from '@proxpanel/contracts/primitives';
import type { WalRetention } from '@proxpanel/failover/replication/release-slots';
import type { ForeignOrder } from '@proxpanel/contracts/messages/reindex';
import type { ComponentFacts } from '@proxpanel/failover/health/component-facts';
import type { TextOrder } from '@proxpanel/failover/health/collation';
import type { BootMs, WallMs } from './clocks.ts';
import type { DatabaseDiskUsage, FullDisk } from './disk-usage.ts';
import type { MainSettingsOptions, ReportPort } from './shared/report-ports.ts';
import type { ReceiverPort, Slot } from './shared/slot-ports.ts';
import type { StandbySource, TlsPort } from './shared/tls-ports.ts';

export type { LowerSetting, ReplayFacts, StandbySource, WalRetention };

/** One row of pg_stat_replication. */
export interface WalSender {
  readonly applicationName: string;
  readonly clientAddress: string | null;
  readonly state: string;
  readonly sentLsn: bigint | null;
  readonly flushLsn: bigint | null;
  readonly replayLsn: bigint | null;
  /** Age of the standby's last reply. After a long silence, the positions in this row are old and do not show its lag. */
  readonly replyAgeMs: number | null;
}

/** How far main and its standbys have flushed WAL. Every commit so far lies before `flushLsn`. */
export interface FlushPositions {
  readonly flushLsn: bigint;
  readonly senders: readonly Pick<WalSender, 'applicationName' | 'state' | 'flushLsn'>[];
}

/** pg_stat_wal_receiver. */
export interface WalReceiver {
  readonly status: string;
  readonly latestEndLsn: bigint | null;
  readonly lastMessageAgeMs: number | null;
  readonly senderHost: string | null;
  readonly senderPort: number | null;
  /** Timeline of the WAL that the receiver gets. */
  readonly timeline: number | null;
  readonly timeoutMs: number;
}

export interface TimelineHistory {
  readonly timeline: number;
  /** Oldest first. The last fork is where `timeline` began. null: nothing is known of earlier timelines. */
  readonly forks: readonly TimelineFork[] | null;
}

/** The result of one consistent read of WAL on this server. */
export interface WalPositions {
  readonly inRecovery: boolean;
  /** When the postmaster started. The crash of one of its children does not change this. Missing: not known. */
  readonly postmasterStart?: string;
  /** pg_current_wal_lsn; null in recovery. */
  readonly currentLsn: bigint | null;
  readonly receiveLsn: bigint | null;
  readonly replayLsn: bigint | null;
  /** Whether replay can reach the end of the received WAL; null if PostgreSQL is not in recovery. */
  readonly replay: ReplayFacts | null;
  readonly senders: readonly WalSender[];
  readonly receiver: WalReceiver | null;
  readonly slots: readonly Slot[];
  /** Running base backups (pg_stat_progress_basebackup). `applicationName` is empty if unknown. */
  readonly clones: readonly (CloneProgress & {
    readonly applicationName: string;
    readonly clientAddress: string | null;
  })[];
  readonly atMs: WallMs;
  /** The time just before PostgreSQL was asked (boot clock, ms). */
  readonly askedMs: BootMs;
  readonly walSegmentBytes: number;
  /** Maximum size of the WAL that PostgreSQL keeps for one slot (max_slot_wal_keep_size). null: no limit. */
  readonly slotLimitBytes: number | null;
}

/** The libraries that sort text, with their versions. `used`: only those by which indexes of these data are sorted. */
export interface TextOrderFacts {
  readonly installed: TextOrder;
  readonly used: TextOrder;
  /** Databases whose indexes another version has made. */
  readonly foreign: readonly ForeignOrder[];
}

export interface SettingPending {
  readonly name: string;
  readonly wanted: string;
  readonly running: string;
}

/** Everything that the panel does to the local PostgreSQL itself, as superuser. */
export interface ReplicationPort extends ReceiverPort, ReportPort, TlsPort {
  positions(): Promise<WalPositions>;
  /** Cheap enough to poll every few milliseconds. null in recovery. */
  flushPositions(): Promise<FlushPositions | null>;
  limits(): Promise<PostgresLimits>;
  textOrder(): Promise<TextOrderFacts>;
  /** Returns the business time zone and its substitute, if this server's tzdata lacks the name. */
  unknownTimeZone(): Promise<ComponentFacts['unknownTimeZone']>;
  databaseBytes(): Promise<number>;
  /** Returns the directories in which a clone of this server makes its tablespaces. */
  tablespaceHomes(): Promise<readonly string[]>;
  /** Returns the directories in which PostgreSQL's user cannot make another one. */
  findUnwritable(directories: readonly string[]): Promise<readonly string[]>;
  cloneNeeds(): Promise<CloneNeeds>;
  /** Returns the part of main's needs that this machine lacks. */
  findUnmetNeeds(needs: CloneNeeds): Promise<CloneNeeds>;
  /**
   * Returns the settings that `standby.signal` activates, whether they are active or only in a file. `beforeClone`: also
   * those that postgresql.auto.conf overrides, because a clone replaces that file.
   */
  recoverySettings(options?: { readonly beforeClone: boolean }): Promise<RecoverySetting[]>;
  /** Returns the usage of the disks of data and WAL, as PostgreSQL sees them. Works in recovery, and from another container. */
  diskUsage(): Promise<DatabaseDiskUsage>;
  /** Returns the disk on which PostgreSQL cannot fill a new file, or null. Writes no WAL, and works in recovery. */
  findFullDisk(): Promise<FullDisk | null>;
  /** Ends all clients but the cluster, again and again, while `work` runs (docs/safety.md#clients). */
  withoutClients(work: () => Promise<void>): Promise<void>;
  /**
   * Applies the settings that a main needs, by ALTER SYSTEM, and reloads the configuration (docs/joining.md#configure-main,
   * docs/safety.md#settings). Never lowers a setting. Returns the settings that wait for a restart.
   */
  applyMainSettings(options: MainSettingsOptions): Promise<SettingPending[]>;
  pendingRestart(): Promise<SettingPending[]>;
  /** Returns whether other servers can reach PostgreSQL (listen_addresses is neither empty nor loopback alone). */
  listensBeyondLoopback(): Promise<boolean>;
  /**
   * Creates the role `replicator`: a group that may call the functions that pg_rewind needs. If `login` is given, also
   * creates this login for replication in the group. May be repeated.
   */
  ensureReplicatorRole(login: Login | null): Promise<void>;
  /** Creates this member's own superuser login, for the cluster's adapters. May be repeated. */
  ensureClusterRole(login: Login): Promise<void>;
  /** Returns whether the local PostgreSQL accepts this login now. Also false while PostgreSQL does not answer. */
  letsIn(login: Login): Promise<boolean>;
  /** Ends every connection of these roles, WAL senders too. */
  endSessionsOf(users: readonly string[]): Promise<void>;
  /** Replaces the marked block of pg_hba.conf with exactly these lines, and reloads. Restores the old file on any error. */
  writeHbaBlock(lines: readonly string[]): Promise<void>;
  createSlot(name: string): Promise<void>;
  /** Makes an inactive slot keep no WAL until it is used again. Returns false if it is active or missing. May be repeated. */
  releaseSlot(name: string): Promise<boolean>;
  /** Call it only when PostgreSQL is not in recovery. */
  walRetention(): Promise<WalRetention>;
  /** Ends the WAL sender that uses the slot, then drops the slot. May be repeated. */
  dropSlot(name: string, limitMs?: number): Promise<void>;
  /**
   * Sets primary_conninfo and primary_slot_name by ALTER SYSTEM, writes the password file into the data directory, and
   * reloads. Works in recovery.
   */
  setStandbySource(source: StandbySource): Promise<void>;
  /**
   * Empties what `setStandbySource` sets. Returns whether a source was set. `keepsPassword` leaves the password file to a later
   * call, which saves the start of a program.
   */
  clearStandbySource(options?: { readonly keepsPassword: boolean }): Promise<boolean>;
  /**
   * Prepares a promotion: ends client backends, and changes the settings that could delay the promotion
   * (docs/safety.md#promotion).
   *
   * @param commitsAwaitRecord true: PostgreSQL acknowledges no commit between the promotion and `restoreAfterPromotion`.
   */
  prepareCandidate(commitsAwaitRecord: boolean): Promise<void>;
  /**
   * Resumes a replay that somebody paused by hand. Never call it when a setting has stopped the replay: PostgreSQL would
   * then shut down.
   */
  resumeReplay(): Promise<void>;
  /**
   * Writes main's values into this standby's configuration, for its next start. Throws PREFLIGHT_FAILED if PostgreSQL would
   * not start with these values.
   */
  raiseSettings(settings: readonly LowerSetting[]): Promise<void>;
  /** Promotes, waits up to `timeoutSeconds`, and writes standby.signal again. Returns the fork LSN and the new timeline. */
  promote(timeoutSeconds: number, signal: AbortSignal): Promise<{ timeline: number; forkLsn: string }>;
  /** Returns the timelines in the history of this server's data. Call it only when PostgreSQL is not in recovery. */
  timelineHistory(): Promise<TimelineHistory>;
  /** Returns the history of the newest timeline of which this server has WAL. Call it only in recovery. */
  receivedHistory(): Promise<TimelineHistory>;
  /** Restores the settings that `prepareCandidate` changed, when this server is not promoted. */
  restoreDelays(): Promise<void>;
  /** Restores what `prepareCandidate` changed. From then on, commits wait for one of these standbys, or for none. */
  restoreAfterPromotion(synchronousNodeIds: readonly number[]): Promise<void>;
  checkpoint(): Promise<void>;
  /**
   * Puts a running main into recovery (docs/safety.md#demote). Ends clients until no transaction that writes is left
   * (backend_xid). Then makes a CHECKPOINT, creates standby.signal, reloads the configuration and kills one backend.
   * Resolves once PostgreSQL is in recovery, or at once if it already is.
   */
  demote(signal: AbortSignal): Promise<void>;
  /**
   * Returns the end of this server's WAL, in recovery. First waits until the startup process has replayed all WAL on this
   * server. The wait event of that process shows when this is done. An earlier position is too low
   * (docs/safety.md#end-of-wal).
   */
  endOfWal(signal: AbortSignal): Promise<bigint>;
  /** Whether standby.signal is in the data directory. */
  standbySignal(): Promise<boolean>;
  /**
   * Creates standby.signal, so that PostgreSQL always starts read-only (docs/safety.md#fail-safe). May be repeated, like
   * `removeStandbySignal`.
   */
  writeStandbySignal(): Promise<void>;
  removeStandbySignal(): Promise<void>;
  /**
   * Checks main before a planned change (docs/safety.md#preflight). Returns what forbids the change and what the admin must
   * know, one sentence each. Also returns the figures from which the pause for clients is estimated.
   */
  checkForShutdown(): Promise<ShutdownChecks>;
  /** Runs pg_switch_wal(). Needed when a secondary's WAL ends in an incomplete record (docs/safety.md#half-a-record). */
  switchWal(): Promise<void>;
  /**
   * Asks the server that sends us WAL whether it is itself in recovery. Uses the replication login, with a time-out of 2 s.
   * null if that server does not answer or refuses the login.
   */
  upstreamInRecovery(source: StandbySource): Promise<boolean | null>;
  /** Returns whether the server in `source` answers, but refuses the login in `source`. */
  refusesLogin(source: StandbySource): Promise<boolean>;
  /** Sets synchronous_standby_names to `ANY 1 (node_…)` and reloads. With no node ids, commits wait for no standby. */
  setSynchronousNodes(nodeIds: readonly number[]): Promise<void>;
  /**
   * Makes a few commits without rows, and returns true if any commit was seen to wait for a standby. A very short wait can be missed.
   * PostgreSQL's checkpointer turns the waiting on and off, maybe long after `setSynchronousNodes` (docs/safety.md#durability).
   */
  probeCommitWait(): Promise<boolean>;
  /**
   * Returns the synchronous standbys, and which of them are in the state `sync` or `quorum` and have flushed up to
   * `beyond`. Without `beyond`, compares them with main's present position. A busy main is always a little ahead, so they
   * may all seem late. So pass the LSN that was read after `setSynchronousNodes`.
   */
  synchronousState(beyond?: bigint | null): Promise<SynchronousState>;
  /**
   * Counts the rows of each panel table whose `created_at` is after `since`. The result is an estimate of the rows that only
   * a diverged server has. Works in recovery.
   */
  countRowsSince(since: Date): Promise<readonly { readonly table: string; readonly rows: number }[]>;
  /**
   * Puts PostgreSQL into recovery at once (docs/safety.md#fence): creates standby.signal and kills one backend. This needs
   * no CHECKPOINT and no commit. Resolves once PostgreSQL is in recovery, or throws.
   */
  fence(signal: AbortSignal): Promise<void>;
  /** Ends a promotion that has begun: starts all processes of PostgreSQL again, in recovery (docs/safety.md#promotion). */
  cancelPromotion(signal: AbortSignal): Promise<void>;
}

/**
 * The files that PostgreSQL's archiver has to archive. Ages in ms; null if no file waits, or if there was no success or
 * failure yet.
 */
export interface ArchiverFacts {
  readonly waiting: number;
  /** Age of the oldest file that waits. */
  readonly oldestMs: number | null;
  readonly lastSuccessMs: number | null;
  readonly lastFailureMs: number | null;
}

/** A WAL sender, for any receiver: a standby, a backup or another program. */
export interface SenderFacts {
  readonly name: string;
  readonly address: string | null;
  readonly state: string;
  readonly sinceMs: number;
  readonly behindBytes: number | null;
}

export interface StopHindrances {
  readonly archiver: ArchiverFacts | null;
  readonly senders: readonly SenderFacts[];
}

export interface ShutdownChecks {
  /** Reasons that forbid a planned change. */
  readonly refusals: readonly Reason[];
  /** Reasons that do not forbid the change. The panel shows them to the admin before the change. */
  readonly warnings: readonly Reason[];
  /** What a stop of PostgreSQL would wait for or interrupt. A demotion neither waits for these nor interrupts them. */
  readonly hindrances: StopHindrances;
}

export interface SynchronousState {
  /** `synchronous_standby_names`. An admin may have set other names by hand. */
  readonly names: string;
  readonly nodeIds: readonly number[];
  /** Standbys that are synchronous now and have flushed up to `beyond`. */
  readonly caughtUpNodeIds: readonly number[];
  /** Number of backends whose commit waits for a standby. */
  readonly waitingBackends: number;
  /** Names one of these backends with its statement: the one with the oldest statement. null: none waits. */
  readonly firstWaiting: string | null;
  /** Main's end of WAL, read in the same query as the other values; null in recovery. */
  readonly currentLsn: bigint | null;
}

/** The checkpoint that main wrote when it was shut down, read from its control file. */
export interface ShutdownRecord {
  /** Where the record begins. A secondary that has replayed past this position holds all of main's WAL. */
  readonly lsn: bigint;
  readonly timeline: number;
  readonly systemIdentifier: string;
}

/** Stops and starts the local PostgreSQL (see POSTGRES_CONTROL). Needs RUN_SCRIPTS, except for `supervised`. */
export interface PostgresControlPort {
  /** null: the panel cannot stop or start PostgreSQL, so it can only demote or fence. */
  readonly kind: 'docker' | 'pg_ctlcluster' | 'pg_ctl' | 'supervised' | null;
  /**
   * Stops PostgreSQL (fast stop) and resolves when it has ended. `supervised`: another program starts it again at once.
   * Throws HOST_FAULT.
   */
  stop(signal: AbortSignal): Promise<void>;
  /** Starts PostgreSQL, but does not wait until it answers. Use DatabaseWatchPort to wait for that. Throws HOST_FAULT. */
  start(signal: AbortSignal): Promise<void>;
  /** For a stopped PostgreSQL: makes sure that its next start is read-only. Throws HOST_FAULT. */
  ensureStandbySignal(signal: AbortSignal): Promise<void>;
  /**
   * For a stopped PostgreSQL: returns where its latest checkpoint begins (pg_controldata). Throws HOST_FAULT if that cannot
   * be read, or if PostgreSQL crashed or was killed.
   */
  latestCheckpoint(signal: AbortSignal): Promise<bigint>;
  /**
   * For a PostgreSQL that was told to stop and has not ended: returns its shutdown checkpoint; null: not written yet.
   * PostgreSQL may still wait for its archiver or a WAL sender. Throws HOST_FAULT if the control file cannot be read.
   */
  shutdownRecord(signal: AbortSignal): Promise<ShutdownRecord | null>;
  /**
   * Ends a PostgreSQL that is already stopping, at once and without waiting for anything. Resolves when it has ended. Does
   * nothing if PostgreSQL is not stopping. Throws HOST_FAULT.
   */
  endStop(signal: AbortSignal): Promise<void>;
  /** Counts the processes of a PostgreSQL that no longer answers; null if the panel cannot see them. */
  livingProcesses(): Promise<number | null>;
  /** Returns the ids of visible processes that have outlived their postmaster. Needs no control. Throws HOST_FAULT. */
  findOrphans(dataDirectory: string | null, signal: AbortSignal): Promise<number[]>;
  /** Kills those processes, because no PostgreSQL starts beside them. Does nothing without control. Throws HOST_FAULT. */
  endOrphans(signal: AbortSignal): Promise<void>;
}
