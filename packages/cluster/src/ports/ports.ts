/**
 * Everything that the cluster's operations need from outside, as interfaces. The adapters (`postgres/`, `redis/`, `peer/`,
 * `host/`) implement them and never use each other; `context.ts` connects them. Every call has its own time-out. Calls that
 * may take long also take an AbortSignal. Failures are thrown as `Fault`, with a code from a fixed list.
 */
import type { BackupSchedule } from '@proxpanel/contracts/cluster/backup';
import type { ClusterEvent, EventListReply, ListEventsQuery } from '@proxpanel/contracts/cluster/events';
import type { MetricPoint } from '@proxpanel/contracts/cluster/membership';
import type { ClusterNodeRow } from '@proxpanel/contracts/cluster/nodes';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import type { Login } from '@proxpanel/contracts/cluster/peer';
import type { DatabaseState, RedisState, Role } from '@proxpanel/contracts/roles';
import type { ClusterSettings } from '@proxpanel/contracts/cluster/settings';
import type { Promotion } from '@proxpanel/contracts/cluster/role-change';
import type { Phrase, Sentence } from '@proxpanel/contracts/messages/say';
import type { PageCertificate } from './https-listener.ts';
import type { SteadyMs, WallMs } from './clocks.ts';
import type { ArbiterPort, GuardPort } from './arbiter-ports.ts';
import type { ChecklistRows, OutsideViewPort, RouterRow } from './checklist-ports.ts';
import type { AddedRowsPort, LostRowFilesPort, LostRowsPort } from './lost-row-ports.ts';
import type { MemberRows } from './member-ports.ts';
import type { NetworkPort } from './network-port.ts';
import type { NodeFile } from './node-file.ts';
import type { PeerPort, PortProbePort, SealPort } from './peer-ports.ts';
import type { PanelTlsPort } from './shared/panel-tls.ts';
import type { UploadFilesPort } from './upload-ports.ts';
import type { DiskUsage } from './disk-usage.ts';
import type { ReplicationPort, PostgresControlPort } from './postgres-ports.ts';
import type { DatabaseFilesPort } from './database-files.ts';

export interface LogPort {
  info(fields: object, sentence: string): void;
  warn(fields: object, sentence: string): void;
  error(fields: object, sentence: string): void;
}

export interface ClockPort {
  nowMs(): WallMs;
  /**
   * Seconds since boot, from /proc/uptime. This clock also counts the time in which a virtual machine is suspended
   * (docs/safety.md#lease).
   */
  bootSeconds(): number;
  /** /proc/sys/kernel/random/boot_id. A time of the boot clock is valid only together with its boot id. */
  bootId(): string;
  /**
   * A clock of this process in ms, which nobody can set. Use only differences, to measure how long the process's own work
   * takes.
   */
  steadyMs(): SteadyMs;
  /**
   * Resolves after `durationMs`, or at once when the signal aborts. Never throws, so the caller must check the signal
   * afterwards.
   */
  sleep(durationMs: number, signal: AbortSignal): Promise<void>;
  /** Like `sleep`, but may end up to 100 ms early, so that several loops share one wake-up. Never use it for a deadline. */
  sleepCoarsely?(durationMs: number, signal: AbortSignal): Promise<void>;
  /** Returns a signal that aborts after `durationMs`. */
  timeout(durationMs: number): AbortSignal;
  /** Calls `onEnd` after `durationMs`, unless this process ends before. Returns a function that cancels the timer. */
  startTimer(durationMs: number, onEnd: () => void): () => void;
}

/**
 * The clock of an adapter. An adapter waits only for a few milliseconds at a time, in a loop with its own deadline. So its
 * waits need no signal.
 */
export interface AdapterClock extends Omit<ClockPort, 'sleep'> {
  sleep(durationMs: number, signal?: AbortSignal): Promise<void>;
}

export interface RandomPort {
  /** A new UUID, version 4. */
  uuid(): string;
}

/** STATE_DIR/node.json. */
export interface NodeFilePort {
  /** Returns the present file, frozen. The panel has it in memory, and does not read the disk. */
  get(): NodeFile;
  /** Applies the change after all earlier changes. Resolves once the new file is on disk (fsync and rename). */
  update(change: (current: NodeFile) => NodeFile): Promise<NodeFile>;
  /**
   * Like `update`, but if the disk cannot be written, the change is kept in memory until a later write succeeds or this
   * process ends. Use it only for changes that a restart may lose without harm.
   */
  updateOrRemember(change: (current: NodeFile) => NodeFile): Promise<NodeFile>;
  onChange(listener: (next: NodeFile) => void): () => void;
  /** Returns whether the last write failed. May be absent for a file in memory, where no write fails. */
  readonly lastWriteFailed?: () => boolean;
}

/** STATE_DIR/operations/<id>.json. */
export interface OperationFilesPort {
  /**
   * Saves the operation. If the disk cannot be written, rejects. Exception: a `hand_over` is then kept in memory
   * (docs/safety.md#room). In a `hand_over`, main gives its role away because its PostgreSQL is dead.
   */
  save(operation: Operation): Promise<void>;
  read(id: string): Promise<Operation | null>;
  /** Newest first. */
  list(): Promise<Operation[]>;
}

export interface HostPort {
  cpuPercent(): Promise<number | null>;
  memoryPercent(): Promise<number | null>;
  /** null when this process cannot see the path (a database in another container). */
  diskUsage(path: string): Promise<DiskUsage | null>;
  /** Of the first certificate in this PEM file; null if it cannot be read. */
  certificateLife(path: string): Promise<PageCertificate | null>;
  /** How `proxpanel-backup` is scheduled on this machine. Never throws. */
  backupSchedule(): Promise<BackupSchedule>;
  /** Whether Debian's updates wait for a reboot. */
  isRebootPending(): boolean;
  /** Writes SCRIPT_DIR/<name> with mode 0700, and returns its path. Does not follow a symbolic link. */
  writeScript(name: string, text: string): Promise<string>;
  /** Returns the text of a script that `writeScript` wrote. null if the file is gone, or has another hash. */
  readScript(path: string, sha256: string): Promise<string | null>;
  /** Runs a script that the panel made (RUN_SCRIPTS); resolves with its exit code. */
  runScript(path: string, args: readonly string[], signal: AbortSignal): Promise<number>;
  /** The newest version of the panel in the index that root has set up; null if there is none. */
  newestVersion(): Promise<string | null>;
  /** Asks root's program to install this version. Resolves when the work has begun: it ends with a restart of this process. */
  installVersion(version: string): Promise<void>;
}

/** The result of the last check of the local PostgreSQL. The sentence tells an admin why PostgreSQL is in this state. */
export interface DatabaseView extends Sentence {
  readonly state: DatabaseState;
  /** True: the connection was refused. So PostgreSQL does not run. A slow PostgreSQL does not refuse connections. */
  readonly refused: boolean;
  /** True: PostgreSQL runs, but counts as `down`, because its full disk lets no session begin. */
  readonly isOutOfRoom?: boolean;
  readonly versionNum: number | null;
  readonly versionText: string | null;
  readonly systemIdentifier: string | null;
  readonly timeline: number | null;
  readonly dataDirectory: string | null;
  readonly isSuperuser: boolean | null;
  readonly lookedAtMs: WallMs;
}

export interface DatabaseWatchPort extends DatabaseFilesPort {
  /** Returns the last view, without a query. */
  view(): DatabaseView;
  /**
   * Checks PostgreSQL now (time-out 2 s) and tells the listeners what changed. Never throws: on a fault the state is `down`.
   */
  look(): Promise<DatabaseView>;
  /**
   * Stops new connections and closes idle ones. Called before a stop of PostgreSQL, which would wait for each connection.
   * Until connections are allowed again, `look` returns the state `down`. Returns a function that allows connections again.
   */
  suspendConnections(): Promise<() => void>;
  onChange(listener: (view: DatabaseView, before: DatabaseView) => void): () => void;
}

export interface ClusterConfigRow {
  cluster_id: string;
  role: Role;
  node_id: number;
  is_active: boolean;
  term: number;
  secret_fingerprint: string;
  settings: ClusterSettings;
}

export type NewNode = Omit<ClusterNodeRow, 'id' | 'slot_name' | 'last_heartbeat_at' | 'removed_at' | 'joined_at'>;
export type NodePatch = Partial<Omit<ClusterNodeRow, 'id' | 'server_id' | 'joined_at'>>;

/**
 * Reads and writes the cluster's rows, which PostgreSQL replicates. Commits do not wait for a standby: all calls run with
 * `SET LOCAL synchronous_commit = local` (docs/safety.md#promotion).
 */
export interface ClusterRows extends MemberRows, ChecklistRows {
  readConfig(): Promise<ClusterConfigRow | null>;
  /** Returns all nodes, removed ones too; oldest first. */
  listNodes(): Promise<ClusterNodeRow[]>;
  /** Writes the row of this cluster. There is only one such row, so it replaces the row of an earlier, inactive cluster. */
  writeConfig(row: ClusterConfigRow): Promise<void>;
  patchConfig(patch: Partial<ClusterConfigRow>): Promise<void>;
  insertNode(node: NewNode): Promise<ClusterNodeRow>;
  /** Changes a node's columns, such as slot_name = 'replica_<id>'. Throws NODE_UNKNOWN if there is no such node. */
  patchNode(id: number, patch: NodePatch): Promise<void>;
  /** Deletes all rows of an earlier, inactive cluster: nodes and promotions. Events stay. */
  clearCluster(): Promise<void>;
  /** Gives the heartbeat URL of the cluster `from`, or of no cluster, to the cluster `to`. null: deletes it. */
  moveHeartbeatUrl(from: string | null, to: string | null): Promise<void>;
  /** May be repeated: an event whose id is already there is not stored again. */
  appendEvents(events: readonly ClusterEvent[]): Promise<void>;
  insertPromotion(promotion: Promotion): Promise<void>;
  listPromotions(): Promise<Promotion[]>;
}

export interface ClusterRowsPort extends ClusterRows {
  /**
   * Runs `work` in one transaction, all or nothing. An advisory lock makes the transactions of other operations wait until
   * this one has ended. Faults: READ_ONLY, DATABASE_DOWN, BUSY when another operation holds the lock for too long.
   */
  transaction<T>(work: (rows: ClusterRows) => Promise<T>): Promise<T>;
  listEvents(query: ListEventsQuery): Promise<Omit<EventListReply, 'complete'>>;
  /** Skips so many invoice numbers, once for each promotion, and notes that in the audit log. Waits for no standby, and at most 2 s. */
  skipInvoiceNumbers(promotionId: string, count: number): Promise<void>;
}

export interface RedisView extends Sentence {
  readonly state: RedisState;
  /** The panel has just started. Its `down` says nothing about Redis. */
  readonly isUnasked?: true;
  /** Redis runs, but counts as `down`, because the panel cannot use it. The sentence says why. */
  readonly isRunning?: true;
  /** Such as "Redis 7.0.15". Missing while it is down. */
  readonly software?: string;
  readonly linkUp: boolean | null;
  /** The host:port of the Redis that this Redis follows; null when it follows none. */
  readonly follows: string | null;
  /**
   * Why no replica may follow this Redis, for a `redis_alert` event: for example, it restarted without its data
   * (docs/safety.md#redis).
   */
  readonly alert: Phrase | null;
}

export interface RedisSource {
  readonly host: string;
  readonly port: number;
  readonly login: Login;
  /** The URL of the other server's panel, if Redis follows through the TLS between the panels. null: directly, in clear. */
  readonly panelUrl: string | null;
}

export interface RedisPort {
  view(): RedisView;
  look(): Promise<RedisView>;
  /**
   * Creates one ACL user for each replica that node.json names (docs/safety.md#access). The panel itself signs in as another
   * user (REDIS_URL), so new replica passwords do not break its connection. Removes all other replication users and cuts
   * their connections. May be repeated; main calls it at start and at each change, and `look` repeats it. Redis never saves
   * these users in its own files. So after a restart of Redis no replica can follow it until the panel has seen that its
   * data are there (docs/safety.md#redis). Throws BLOCKED if the data are missing.
   */
  ensureReplicationUsers(): Promise<void>;
  /**
   * Makes this Redis follow `source`: sets masteruser and masterauth, and calls REPLICAOF. Also calls CONFIG REWRITE if
   * Redis has a configuration file. Does nothing if this Redis follows `source` already. Throws BLOCKED when the source has
   * lost the data that this Redis holds (docs/safety.md#redis), and REDIS_DOWN when one of the two does not answer.
   */
  follow(source: RedisSource): Promise<void>;
  /**
   * Makes this Redis follow no other Redis: calls REPLICAOF NO ONE and CONFIG REWRITE, and clears masterauth. May be
   * repeated.
   */
  stopFollowing(): Promise<void>;
  /** Returns whether other servers can reach this Redis (bind, protected-mode). */
  listensBeyondLoopback(): Promise<boolean>;
  /**
   * Sets `bind` to every address if CONFIG SET allows it. Returns advice if the admin still has something to do, else null.
   */
  openToReplicas(): Promise<string | null>;
  pushMetric(nodeId: number, point: MetricPoint): Promise<void>;
  /** Returns the points, oldest first. If Redis does not answer, returns the points that this process has seen itself. */
  readMetrics(nodeId: number): Promise<MetricPoint[]>;
}

/** All that the cluster needs from the rest of the panel. */
export interface PanelFactsPort {
  subscriberCount(): Promise<number | null>;
  /**
   * Returns the routers that ask RADIUS, each with the command that makes it ask the server at `radiusAddress`. Throws a
   * Fault of the database.
   */
  routers(radiusAddress: string): Promise<RouterRow[]>;
  /** Returns each router's address or network, as it was entered. Throws a Fault of the database. */
  routerAddresses(): Promise<string[]>;
}

export interface Ports {
  readonly log: LogPort;
  readonly clock: ClockPort;
  readonly random: RandomPort;
  readonly nodeFile: NodeFilePort;
  readonly operationFiles: OperationFilesPort;
  readonly host: HostPort;
  readonly database: DatabaseWatchPort;
  readonly rows: ClusterRowsPort;
  readonly replication: ReplicationPort;
  readonly guard: GuardPort;
  readonly postgresControl: PostgresControlPort;
  readonly arbiter: ArbiterPort;
  readonly redis: RedisPort;
  readonly peers: PeerPort;
  readonly panelTls: PanelTlsPort;
  readonly portProbes: PortProbePort;
  readonly network: NetworkPort;
  readonly outside: OutsideViewPort;
  readonly seal: SealPort;
  readonly panelFacts: PanelFactsPort;
  readonly uploads: UploadFilesPort;
  readonly lostRows: LostRowsPort;
  readonly lostRowFiles: LostRowFilesPort;
  /** STATE_DIR/compared-rows. An admin can make these lists again and again, so they must not push the others out. */
  readonly comparedRowFiles: LostRowFilesPort;
  readonly addedRows: AddedRowsPort;
}
