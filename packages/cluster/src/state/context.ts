/**
 * What the code in every folder of this package gets: this server's own facts, its state, and the ports that read and
 * change this state. Each other folder adds its own ports and memory, in its own `context.ts`; `loops/cluster-context.ts`
 * puts the parts together.
 */
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import type { PeerStatusReply } from '@proxpanel/contracts/cluster/peer';
import type { Phrase, Sentence } from '@proxpanel/contracts/messages/say';
import type { BootMs, WallMs } from '../ports/clocks.ts';
import type { OwnServer } from '../ports/own-server.ts';
import type { HttpsListenerState } from '../ports/https-listener.ts';
import type { Ports } from '../ports/ports.ts';
import type { OperationLock } from './operation-lock.ts';
import type { RoleState } from './role-state.ts';

export interface StateContext extends Pick<Ports, 'clock' | 'database' | 'log' | 'nodeFile' | 'random' | 'rows'> {
  readonly own: OwnServer;
  readonly memory: StateMemory;
  readonly roles: RoleState;
  readonly lock: OperationLock;
  /** Aborts when this process ends. Every wait that has no other signal uses this one: see `waitBeforeRetry`. */
  readonly ending: AbortSignal;
}

/** The last answers to this server's probes of one member. Times are the wall clock in ms. */
export interface ProbeMemory {
  readonly lastGoodAtMs: WallMs | null;
  readonly lastFailedAtMs: WallMs | null;
  readonly lastFailure: Phrase | null;
  readonly reply: PeerStatusReply | null;
  /**
   * How far the peer's clock was ahead of this server's clock at its last answer, in ms. Half the round-trip time is taken
   * into account.
   */
  readonly clockAheadMs?: number;
  /** How long the last answer took, in ms. */
  readonly roundTripMs?: number;
}

/**
 * When a member answered, called or was silent. All times are the boot clock in ms, because the wall clock may jump
 * (docs/safety.md#lease).
 */
export interface PeerContact {
  /** When the member's panel last answered or called. */
  heardMs: BootMs | null;
  /** When the member last said, at another of its addresses, that it serves as main (docs/safety.md#isolation). */
  heardElsewhereMs?: BootMs;
  /** When the last failed call to the member began. */
  failedMs: BootMs | null;
  /** The connection of that call was refused: no panel listens there, or a firewall rejects the connection. */
  isRefused: boolean;
  /** When the member's PostgreSQL port last answered, and when it last did not. This server probes only main's port. */
  databaseAnsweredMs: BootMs | null;
  databaseFailedMs: BootMs | null;
  /** When the member's database was last known to take writes. Only for reports: no decision reads it. */
  writableMs?: BootMs;
  /** When the last message of its WAL stream arrived. Only for reports. */
  streamedMs?: BootMs;
  /** What main's PostgreSQL last said while its panel was silent. `readOnlySinceMs` is null if it took writes. Only for reports. */
  databaseAnswer?: { readonly askedMs: BootMs; readonly readOnlySinceMs: BootMs | null } | undefined;
  /** The connection of the last failed call to the member's PostgreSQL port was refused. */
  isDatabaseRefused: boolean;
  /** The member's promise not to be promoted: when this server asked for it, and for how long it is valid. */
  promiseAskedMs: BootMs | null;
  promisedForMs: number;
  /** Whether the member said "you are still main" since the local database last came up. */
  confirmsMain: boolean | null;
  /** When this server asked for `confirmsMain`. */
  confirmAskedMs: BootMs | null;
  /** When this server sent the newest probe that was answered. */
  probedMs: BootMs | null;
  /** When the member asked its PostgreSQL how much WAL it has received, or a moment before. */
  receivedAskedMs: BootMs | null;
}

export interface ReceivedHeartbeat {
  readonly atWallMs: WallMs;
  readonly cloning: boolean;
  readonly standing?: Standing;
  readonly isRejoining?: boolean;
}

export type Standing = PeerStatusReply['standing'];

/**
 * What is kept in memory since this process started. After a restart it is empty and fills again, so safety does not depend
 * on it. Facts that must survive a restart are in node.json.
 */
export interface StateMemory {
  /** Key: the node id. Value: what the member answered to the last probes. */
  readonly probes: Map<number, ProbeMemory>;
  readonly peerContacts: Map<number, PeerContact>;
  /**
   * Only on main. Key: a secondary's node id. Value: when its last heartbeat arrived, whether it is copying main's database,
   * and its standing (whether its data are a copy of main's).
   */
  readonly heartbeats: Map<number, ReceivedHeartbeat>;
  /** Secondary: when main last accepted its heartbeat (wall clock, ms), and why main did not accept the last one. */
  lastHeartbeatSentOkAtMs: WallMs | null;
  lastHeartbeatFailure: Sentence | null;
  /** The last operation that this process has recorded. */
  operation: Operation | null;
  /** An operation has stopped in the middle. Its record may still say that it runs. */
  hasStoppedOperation: boolean;
  readonly handover: HandoverMemory;
  readonly placement: PlacementMemory;
  /** null: this machine has announced no shutdown. */
  shutdown: Shutdown | null;
  /** True: the panel itself runs a generated script now (RUN_SCRIPTS). */
  isScriptRunning: boolean;
  /** Faults of the periodic checks, by name. The page shows each fault as a notice until its check succeeds again. */
  readonly standingFaults: Map<string, Phrase>;
  /** The listener that `proxpanel-cluster https on` has added. null: it is off. */
  https: HttpsListenerState | null;
}

export function createStateMemory(): StateMemory {
  return {
    probes: new Map(),
    peerContacts: new Map(),
    heartbeats: new Map(),
    lastHeartbeatSentOkAtMs: null,
    lastHeartbeatFailure: null,
    operation: null,
    hasStoppedOperation: false,
    handover: createHandoverMemory(),
    placement: { isRebootPending: false, waiting: null, healthy: null, lastMove: null },
    shutdown: null,
    isScriptRunning: false,
    standingFaults: new Map(),
    https: null,
  };
}

export interface Shutdown {
  /** Main has begun to hand over. Once its database is shut, it stays so. */
  isDeparting: boolean;
  /** The members that have asked for this server's status since the last change of its records. */
  readonly heardBy: Set<number | null>;
}

interface PlacementMemory {
  isRebootPending: boolean;
  /** Main: why it does not begin the switchover that is due. */
  waiting: Sentence | null;
  /** Main: since when the member that is due has been healthy. */
  healthy: { readonly key: string; readonly sinceMs: BootMs } | null;
  /** Main: the operation that made it main. */
  lastMove: { readonly promotionId: string; readonly move: Operation | null } | null;
}

/** What was true when main shut its gate (the panel's own switch for writes). */
export interface ShutGate {
  readonly operationId: string;
  readonly atBootMs: BootMs;
  /** End of WAL; null if PostgreSQL was not asked or did not answer. */
  readonly lsn: bigint | null;
  readonly timeline: number | null;
  readonly systemIdentifier: string | null;
}

/** Kept only in memory. With these values, two requests that arrive at the same time cannot both act on the same change. */
interface HandoverMemory {
  /**
   * Candidate: the operation whose pg_promote runs. Set just before pg_promote, and removed when its result is on disk.
   * While this is set, the server must not promise main to stay a secondary.
   */
  promotingId: string | null;
  /**
   * Candidate: it asks main for the grant (the permission to promote itself). `written` resolves when the state `asked` is
   * in node.json, and rejects if it cannot be written.
   */
  asking: { readonly operationId: string; readonly written: Promise<void> } | null;
  /**
   * Candidate: main has given the grant (the permission to promote) for this operation. The candidate saves this together
   * with its next lease or term.
   */
  grantedId: string | null;
  /** Candidate: from that grant, if main shuts down. */
  departingStartId?: string | undefined;
  /** Candidate: the operation whose grant says that this server has all of main's WAL. */
  hasAllWalId?: string;
  /** Candidate: it is writing the state `discarded` of this operation to disk. */
  discardingId: string | null;
  /**
   * Candidate: it is prepared for this operation. It has slots for the other servers, and queries cannot delay its replay.
   * The candidate undoes this if it is not promoted.
   */
  preparedId: string | null;
  /** A diverged old main: main has begun to go back to it, so it begins no rejoin. `askedMs`: when main last said so. */
  reserved: { readonly operationId: string; readonly askedMs: BootMs } | null;
  /** The running attempt to swap the lists of rows after going back. */
  swapping: Promise<void> | null;
  /** Main: the operation for which it stopped writes, and when; null after a restart of this process. */
  shut: ShutGate | null;
  /**
   * Main: the end of its WAL. Main gives the grant only to a candidate that has all WAL up to there. node.json need not
   * contain this value: if main restarts before the grant, main rolls the change back.
   */
  end: {
    readonly operationId: string;
    readonly lastLsn: string;
    readonly isCheckpoint: boolean;
    /** On a full disk: PostgreSQL has reported this end in recovery. */
    readonly isProvenEnd?: true | undefined;
    /** No commit lies after this position. Not so in going back, where it is the end of a list. */
    readonly isEndOfWal?: boolean;
  } | null;
  /**
   * Main: the operation whose grant has run out, and that main cannot revoke by itself. The candidate does not answer, or
   * the arbiter does not give the lease back. Only an admin can decide what to do.
   */
  unheardId: string | null;
  /** Main: the operation in which an admin has ended this wait. */
  endedByAdminId: string | null;
  /** Main: since its database last took writes, a candidate has proved that it has all WAL. */
  hasGivenAllWal: boolean;
  /** Main: the operation that must shut the database without a checkpoint, because its disk is full. */
  withoutRoomId: string | null;
  /**
   * Main: the operations for which it need not wait for the candidate any more, each with the reason. The candidate said
   * that it will not promote itself, or an admin ended the wait.
   */
  readonly givenUp: Map<string, Phrase>;
  readonly listeners: Set<() => void>;
}

function createHandoverMemory(): HandoverMemory {
  return {
    promotingId: null,
    asking: null,
    grantedId: null,
    discardingId: null,
    preparedId: null,
    reserved: null,
    swapping: null,
    shut: null,
    end: null,
    unheardId: null,
    endedByAdminId: null,
    hasGivenAllWal: false,
    withoutRoomId: null,
    givenUp: new Map(),
    listeners: new Set(),
  };
}
