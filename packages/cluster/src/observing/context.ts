/**
 * What the code in `observing/` uses, and what it keeps in memory. This code collects the facts for each round of the
 * decision loop.
 */
import type { Promotion, TimelineFork } from '@proxpanel/contracts/cluster/role-change';
import type { ReceiverError, RecoverySetting } from '@proxpanel/contracts/cluster/own-replication';
import type { Sentence } from '@proxpanel/contracts/messages/say';
import type { WayBack } from '@proxpanel/contracts/health/paths';
import type { Decision } from '@proxpanel/failover/decision/decision';
import type { DatabaseDisk, DiskName, DiskSpace } from '@proxpanel/failover/health/disk-space';
import type { LsnSample } from '@proxpanel/failover/replication/lsn';
import type { MainsEnd } from '@proxpanel/failover/replication/end-of-wal';
import { emptyMemory, type Memory, type OwnWalEnd } from '@proxpanel/failover/decision/observation';
import { unknownReachability, type Reachability, type WitnessRecord } from '@proxpanel/failover/decision/witnesses';
import type { Ports } from '../ports/ports.ts';
import type { StateMemory, StateContext } from '../state/context.ts';
import type { BootMs } from '../ports/clocks.ts';
import type { FullDisk } from '../ports/disk-usage.ts';
import type { ArbiterView } from '../ports/arbiter-ports.ts';
import type { SynchronousState, TimelineHistory, WalPositions } from '../ports/postgres-ports.ts';

export interface DiskSample {
  readonly name: DiskName;
  readonly freeBytes: number;
  readonly freeInodes: number;
  readonly atMs: BootMs;
}

/** The number of bytes of a base backup that main had sent at the time `atMs`. */
export interface CloneSample {
  readonly client: string;
  readonly streamedBytes: number;
  readonly atMs: BootMs;
}

/** The lease that this server holds, as last known. */
export interface HeldLease {
  readonly leaseId: string;
  readonly term: number;
  readonly ttlMs: number;
  /** When this server sent the last successful renewal, or just before (boot clock, ms). */
  readonly renewedMs: BootMs;
  /** The arbiter said that this lease has ended or belongs to another server. */
  readonly lost: boolean;
  /** The last renewal has failed. The arbiter may answer other requests all the same. */
  readonly isUnanswered?: true;
}

/** The arbiter's last answer. */
export interface ArbiterMemory {
  view: ArbiterView | null;
  /** Boot clock, ms: when the arbiter was asked for `view`. */
  heardMs: BootMs | null;
  silent: boolean;
  sentence: string;
  forgotMs: BootMs | null;
  /** How long the lease of another server would have lasted that the arbiter has forgotten. 0: it had none. */
  forgottenTtlMs: number;
  /**
   * On main: the arbiter has lost data, so its durability record may be old. Until main has renewed this record, main writes no
   * position there, and no other server trusts this arbiter.
   */
  isRecordOld: boolean;
  /** The revision of the durability record that this panel wrote last. `view` may be older. Only for reports. */
  writtenRevision?: number;
  /**
   * The arbiter's id and revision, as node.json had them when this panel started. If the arbiter's next answer has another
   * id or a lower revision, it has lost data.
   */
  kept: Pick<ArbiterView, 'arbiterId' | 'revision'> | null;
  /** The newest renewal of main's lease that this server has seen in the arbiter. */
  seenEnd: SeenEnd | null;
}

interface SeenEnd {
  /** The number of this renewal. null: the arbiter had no record of main's WAL. */
  readonly renewal: number | null;
  /** Boot clock, ms: when the arbiter was asked. */
  readonly readMs: BootMs;
  /** False: the arbiter has lost data, and main has not written a new record since. */
  readonly isTrue: boolean;
}

export interface MainsPromotions {
  readonly nodeId: number;
  readonly term: number;
  readonly promotions: readonly Promotion[];
  /** Timeline of main's database; null: main did not know it. */
  readonly timeline: number | null;
  readonly forks: readonly TimelineFork[];
  /**
   * When this server asked for the list (boot clock, ms). null: main sent the list in an announcement, without a question,
   * so the list may be old.
   */
  readonly askedMs: BootMs | null;
}

export interface OwnEnd {
  readonly lsn: bigint;
  /** When PostgreSQL was asked for `lsn` (boot clock, ms). */
  readonly askedMs: BootMs;
}

/** The last round of calls to one member's other addresses. */
export interface OtherPathRound {
  readonly endedMs: BootMs;
  /** It began while no WAL flowed between the two. */
  readonly isUrgent: boolean;
  /** The URLs at which the member answered. */
  readonly answered: readonly string[];
  /** The member's reply proves that the secondary of the two does not take over. */
  readonly preventsFailover: boolean;
  /** The member is a secondary that would not take over even from a main without witnesses. */
  readonly staysBack: boolean;
}

/** What the isolation checks have found since they were last switched on (docs/safety.md#isolation). */
export interface IsolationMemory {
  reachability: Reachability;
  /** When the last round began that a witness answered while main was not heard. */
  confirmedMs?: BootMs;
  /** All known witnesses have just failed, and the other candidates are being tried. */
  isSearching: boolean;
  records: ReadonlyMap<string, WitnessRecord>;
  lastRoundMs?: BootMs;
  /** The routers' addresses as last read. */
  routers: readonly string[];
  /** The index of the candidate whose turn is next. */
  nextCandidate: number;
  /** This panel at each address of this machine, and whether it may ping. null: not looked up yet. */
  machine: { readonly urls: readonly string[]; readonly mayPing: boolean } | null;
  /** By a member's URL: since when that member has answered without listing it. */
  untoldSinceMs: ReadonlyMap<string, BootMs>;
  /** Key: the node id. */
  readonly otherPaths: Map<number, OtherPathRound>;
  /** By main's node id: its panel at the address from which it has called while its usual one was silent. */
  readonly sourceUrls: Map<number, string>;
  /** By the other server's node id: when a report of main last prevented a failover, and from which address it came. */
  readonly servingReports: Map<number, { readonly atMs: BootMs; readonly address: string }>;
}

export function createIsolationMemory(): IsolationMemory {
  return {
    reachability: unknownReachability,
    isSearching: false,
    records: new Map(),
    routers: [],
    nextCandidate: 0,
    machine: null,
    untoldSinceMs: new Map(),
    otherPaths: new Map(),
    sourceUrls: new Map(),
    servingReports: new Map(),
  };
}

interface Resources {
  readonly cpuPercent: number | null;
  readonly memoryPercent: number | null;
  readonly diskPercent: number | null;
  /** Free bytes on the disk of PostgreSQL's data. Missing: not measured yet. */
  readonly diskFreeBytes?: number | null;
  readonly subscriberCount: number | null;
}

/** Facts for the next decision. Code in other folders finds them out, and writes them here for `observeForDecision`. */
interface DecisionFacts {
  readonly arbiter: ArbiterMemory;
  isolation: IsolationMemory;
  lease: HeldLease | null;
  /** Main: since when replies wait for a new renewal of the lease (docs/safety.md#alone). */
  renewalWantedMs: BootMs | null;
  guardAlive: boolean | null;
  /** The last deadline that this server gave to the guard (boot clock, ms). */
  guardDeadlineMs: BootMs | null;
  standbySignal: boolean | null;
  synchronous: SynchronousState | null;
  /**
   * Since when commits have waited without any progress of a synchronous standby (boot clock, ms). null: commits do not wait
   * in this way.
   */
  stalledSinceMs: BootMs | null;
  /** Main: the backend (`firstWaiting`) whose commit waits for a standby, and since when. null: none waits. */
  heldCommit: { readonly backend: string; readonly sinceMs: BootMs } | null;
  /** Main: when such a commit was last seen to wait for too long (boot clock, ms). null: never. */
  commitsHeldMs: BootMs | null;
  /** On a secondary: whether the PostgreSQL that sends it WAL is itself in recovery. null: not known. */
  upstreamInRecovery: boolean | null;
  /** When the local database entered its present state (boot clock, ms). */
  databaseSinceMs: BootMs;
  /** The panel has tried to start the stopped database. */
  startTried: boolean;
  /** Main: when this process last saw it take writes, under which postmaster. null: it was shut or denied since. */
  lastWritable: { readonly askedMs: BootMs; readonly postmasterStart: string } | null;
  /** Since when this main may take writes, and its gate is shut all the same (`clock.steadyMs()`). null: it is not so. */
  leftGate: { readonly sinceMs: number; readonly seenMs: number } | null;
  /** On a main that came back read-only: where the replay of its own WAL ended after the last start of the database. */
  endOfWal: OwnWalEnd | null;
  /** When the last pause of automatic failover ended. `paused`: it was in force at the last decision. */
  pauseEndedMs: BootMs | 'paused' | null;
  decisionMemory: Memory;
  decision: Decision | null;
}

interface ObservingMemory extends DecisionFacts {
  positions: WalPositions | null;
  /** On main: how much of each running base backup was sent in the last seconds. */
  cloneSamples: readonly CloneSample[];
  /**
   * The end of main's WAL over time. Main reads its own position; a secondary uses the positions that main reported. The
   * panel calculates the lag in seconds from this list.
   */
  lsnHistory: readonly LsnSample[];
  /**
   * On a secondary: how far main has written its WAL. Read it through `mainsEndOf`, which ignores positions of an earlier
   * main.
   */
  mainsEnd: MainsEnd | null;
  /** The end of this server's own WAL, as its database last reported it. */
  ownEnd: OwnEnd | null;
  /** True while main writes its position to the arbiter. */
  isTellingEnd: boolean;
  /** Main's list of promotions, as main last sent it in this term. */
  mainsPromotions: MainsPromotions | null;
  /** The rows of the table cluster_promotions, as last read from the local database. null: not read yet. */
  promotionRows: readonly Promotion[] | null;
  /** Timeline history of the local database while it takes writes, as last read. */
  timelineHistory: TimelineHistory | null;
  /**
   * On a secondary: describes the database and main's promotions at the last check that found this server on main's
   * timeline. If one of these values has changed, the panel checks again.
   */
  lineSeenFor: string | null;
  /** Secondary: the timeline of the newest WAL that it has received from another server. null: none since the panel's start. */
  receivedTimeline: number | null;
  /** Secondary: when the panel began to doubt that this server is on main's timeline (boot clock, ms); null: no doubt. */
  lineInDoubtSinceMs: BootMs | null;
  /** Secondary: why it receives no WAL. `unasked`: this was seen only once. null: WAL arrives, or no cause is known. */
  receiverError: ReceiverError | 'unasked' | null;
  /** Main: whether it reaches each secondary's PostgreSQL, by node id. A failure becomes the `result` only when it has lasted. */
  readonly waysBack: Map<number, { readonly result?: WayBack; readonly failingSinceMs: BootMs | null }>;
  recoverySettings: RecoverySetting[];
  /** Main: the slots of members that keep no WAL any more (docs/safety.md#absent-members). */
  releasedSlots: readonly string[];
  resources: Resources;
  /** The disks of this server, as last measured. */
  disks: readonly DiskSpace[];
  /** What was free on them in the last hour, oldest first. */
  diskSamples: readonly DiskSample[];
  /** Main: the test write that a disk has not answered yet. */
  diskWrite: { readonly disk: DatabaseDisk; readonly sinceMs: BootMs } | null;
  /** Main: the last test write has met a read-only file system. */
  isDiskReadOnly: boolean;
  /** The disk without room, and when the first and the last probe in a row have found it so. */
  noRoom: (FullDisk & { readonly sinceMs: BootMs; readonly seenMs: BootMs }) | null;
  /** Main: a hand-over or a switchover was rolled back since a probe last found room, or a database that takes writes. */
  hasHandOverFailed: boolean;
  /** Main: why it could not be fenced at its last attempt to hand over for a lack of room. */
  fenceRefusal: Sentence | null;
}

export function createObservingMemory(): ObservingMemory {
  return {
    arbiter: {
      view: null,
      heardMs: null,
      silent: false,
      sentence: '',
      forgotMs: null,
      forgottenTtlMs: 0,
      isRecordOld: false,
      kept: null,
      seenEnd: null,
    },
    isolation: createIsolationMemory(),
    lease: null,
    renewalWantedMs: null,
    guardAlive: null,
    guardDeadlineMs: null,
    standbySignal: null,
    synchronous: null,
    stalledSinceMs: null,
    heldCommit: null,
    commitsHeldMs: null,
    upstreamInRecovery: null,
    databaseSinceMs: 0,
    startTried: false,
    lastWritable: null,
    leftGate: null,
    endOfWal: null,
    pauseEndedMs: null,
    decisionMemory: emptyMemory,
    decision: null,
    positions: null,
    cloneSamples: [],
    lsnHistory: [],
    mainsEnd: null,
    ownEnd: null,
    isTellingEnd: false,
    mainsPromotions: null,
    promotionRows: null,
    timelineHistory: null,
    lineSeenFor: null,
    receivedTimeline: null,
    lineInDoubtSinceMs: null,
    receiverError: null,
    waysBack: new Map(),
    recoverySettings: [],
    releasedSlots: [],
    resources: { cpuPercent: null, memoryPercent: null, diskPercent: null, subscriberCount: null },
    disks: [],
    diskSamples: [],
    diskWrite: null,
    isDiskReadOnly: false,
    noRoom: null,
    hasHandOverFailed: false,
    fenceRefusal: null,
  };
}

export interface ObservingContext
  extends StateContext, Pick<Ports, 'arbiter' | 'host' | 'network' | 'panelFacts' | 'postgresControl' | 'replication'> {
  readonly memory: StateMemory & ObservingMemory;
}
