/**
 * A model of one PostgreSQL: its files on disk, its processes, and how it goes into recovery and leaves it
 * (docs/safety.md#control).
 */
import type { StandbySource } from '@proxpanel/cluster/ports/postgres-ports';
import type { DatabaseState } from '@proxpanel/contracts/roles';
import type { Random } from '../schedule/random.ts';
import type { Machine } from '../world/machine.ts';
import type { WorldTime } from '../world/world-time.ts';
import { Checkpointer } from './checkpointer.ts';
import type { ClusterTables } from './cluster-tables.ts';
import { WalDisk } from './wal-disk.ts';
import { recordAt, type Timeline, type WalRecord } from './wal.ts';

/** The connection over which a standby gets WAL. Times are the boot clock of the standby, ms. */
export interface WalReceiver {
  readonly fromNodeId: number;
  readonly messageMs: number;
  /** How far the source had written, as its last message says. */
  readonly endLsn: number;
}

/** What a standby has told its source. `repliedMs` is the boot clock of the source. */
export interface Standby {
  readonly flushLsn: number;
  readonly repliedMs: number;
  /** Since this time of the world, the standby got its WAL in each round up to its last reply. The panels do not see this. */
  readonly keepsUpSinceMs: number;
}

/** Stands in `syncNodeIds` while no commit may be acknowledged. No server has this id. */
export const NOBODY = 0;
/** Share of the promotions that take very long, for example because a disk is busy. */
const SLOW_PROMOTIONS = 0.02;
/** A small record, such as a row of the cluster's tables. */
const ROW_BYTES = 200;
/** A little longer than two rounds of the standbys (traffic.ts). */
const STANDBYS_GET_ALL_MS = 120;

/** What follows a restart of its processes on a full disk. `no_sessions`: it accepts only replication connections. */
export type RestartWithoutRoom = 'sessions' | 'no_sessions' | 'ends';

export interface PostgresParts {
  readonly time: WorldTime;
  readonly machine: Machine;
  readonly random: Random;
}

export class Postgres {
  process: 'up' | 'starting' | 'down' = 'up';
  /** It cannot start: its disk has no space for WAL. */
  isDiskFull = false;
  /** Its disk has no room. It runs on, and some writes still fit. null: it has room. */
  noRoom: RestartWithoutRoom | null = null;
  /** Its processes have started while the disk had no room. */
  #hasStartedWithoutRoom = false;
  /** It was told to stop. It serves no client any more, but still sends WAL. */
  isStopping = false;
  isInRecovery: boolean;
  isPromoting = false;
  /** When the last promotion began, and when it ended, by the world's time. */
  promotionBeganMs = -Infinity;
  promotedMs = -Infinity;
  /** When its processes last came up. */
  upSinceMs = -Infinity;
  receiver: WalReceiver | null = null;
  /** From where this standby last got WAL. */
  sourceOfEnd: Postgres | null = null;
  /** WAL that is on its way to this standby. */
  inFlight: { readonly end: WalRecord; readonly incarnation: number } | null = null;
  /** Bytes of the next record that have arrived on this standby without their end. The record itself does not count. */
  tornBytes = 0;
  readonly standbys = new Map<number, Standby>();
  /** The archiver hangs since this time of the world. A stop writes everything, but does not end. null: it works. */
  archiverHangsSinceMs: number | null = null;
  /** Somebody takes a backup until this time of the world. */
  backupEndsMs = 0;
  /** Somebody has paused the replay here. The WAL after this record is on disk, and nobody can read its rows. */
  pausedAt: WalRecord | null = null;
  /** When somebody paused the replay, by the world's time. */
  pausedMs = Infinity;
  /** Counts the starts and crashes. What began before the last of them has no effect any more. */
  incarnation = 1;
  /** Counts the starts of the postmaster, which survives the crash of a backend. */
  postmaster = 1;
  readonly checkpointer: Checkpointer;

  // On disk.
  /** The last stop was in order, so the last record tells of it. */
  isShutDown = false;
  /**
   * Main has a higher max_connections. A standby then stops its replay, and cannot start or be promoted. `raised`: the new value is
   * in its configuration, and counts from the next start on.
   */
  connectionLimit: 'enough' | 'too_low' | 'raised' = 'enough';
  end: WalRecord;
  /** When a repair last replaced these data, by the world's time. */
  copiedMs = -Infinity;
  standbySignal = true;
  source: StandbySource | null = null;
  syncNodeIds: readonly number[] = [];
  readonly slots = new Set<string>();
  readonly walDisk: WalDisk = new WalDisk(this);

  /** Called when all connections have ended. */
  readonly onDisconnect = new Set<() => void>();
  /** Called when this PostgreSQL leaves recovery, with its last record as a standby. */
  onPromotion: (last: WalRecord) => void = () => undefined;
  /** Called when the panel or the guard has decided to stop its writes. */
  onFence: () => void = () => undefined;
  readonly #parts: PostgresParts;

  constructor(parts: PostgresParts, first: WalRecord, isInRecovery: boolean) {
    this.#parts = parts;
    this.checkpointer = new Checkpointer(parts.machine, () => this.syncNodeIds.length > 0);
    this.end = first;
    this.isInRecovery = isInRecovery;
  }

  get state(): DatabaseState {
    if (this.process !== 'up') return this.process;
    if (this.isStopping) return 'down';
    return this.isInRecovery ? 'recovery' : 'writable';
  }

  /** It runs, and no session can begin. */
  get isOutOfRoom(): boolean {
    return this.noRoom === 'no_sessions' && this.#hasStartedWithoutRoom && this.process === 'up' && !this.isStopping;
  }

  /** The last record whose rows can be read. */
  get replayed(): WalRecord {
    return this.pausedAt ?? this.end;
  }

  pauseReplay(): void {
    if (this.state !== 'recovery' || this.pausedAt !== null || this.isPromoting) return;
    this.pausedAt = this.end;
    this.pausedMs = this.#parts.time.nowMs;
  }

  resumeReplay(): void {
    if (this.connectionLimit !== 'enough' && this.process === 'up') return;
    this.pausedAt = null;
    this.pausedMs = Infinity;
  }

  /** Somebody raises max_connections on main, but not on this standby. */
  fallBehindLimits(): void {
    if (this.state !== 'recovery' || this.isPromoting || this.connectionLimit !== 'enough') return;
    this.connectionLimit = 'too_low';
    this.pausedAt ??= this.end;
  }

  /** The archiver works again. */
  goOnArchiving(): void {
    this.archiverHangsSinceMs = null;
    if (this.isStopping && this.isShutDown) this.#end();
  }

  /** Writes a record of this many bytes. */
  write(tables: ClusterTables = this.end.tables, bytes = ROW_BYTES): WalRecord {
    return this.#append(this.end.timeline, tables, bytes);
  }

  /** Ends all processes at once, as a crash or a power cut does. */
  kill(): void {
    // If the last checkpoint was written before, the next start finds a PostgreSQL that was stopped.
    if (this.process !== 'down' && !this.isStopping) this.isShutDown = false;
    this.#end();
  }

  /** Stops in the orderly way: the standbys get everything, also the last record, which tells of the stop. */
  stop(): void {
    if (this.process !== 'up' || this.isStopping) return;
    // Its last checkpoint crashes it.
    if (this.noRoom !== null) return this.kill();
    this.isStopping = true;
    const { incarnation } = this;
    this.#parts.machine.after(this.#parts.random.between(20, 100), () => {
      if (this.incarnation !== incarnation) return;
      if (!this.isInRecovery) this.write();
      this.isShutDown = true;
      this.#parts.machine.after(STANDBYS_GET_ALL_MS, () => {
        if (this.incarnation === incarnation && this.archiverHangsSinceMs === null) this.#end();
      });
    });
  }

  start(): void {
    if (this.process !== 'down' || this.isDiskFull || this.noRoom !== null) return;
    if (this.connectionLimit === 'raised') this.connectionLimit = 'enough';
    if (this.connectionLimit === 'enough' || !this.standbySignal)
      this.#startProcesses(this.#parts.random.between(100, 1_500));
  }

  /** Writes standby.signal, and kills one backend. All processes start again, and PostgreSQL is read-only then. */
  fence(): void {
    this.standbySignal = true;
    this.crashBackend();
  }

  crashBackend(): void {
    if (this.process !== 'down') this.#startProcesses(this.#parts.random.between(50, 400));
  }

  /** Begins to leave recovery. This ends by itself, unless somebody kills PostgreSQL's processes before. */
  promote(): void {
    if (this.state !== 'recovery' || this.isPromoting) return;
    if (this.connectionLimit !== 'enough' || this.noRoom !== null) {
      this.kill();
      return;
    }
    this.isPromoting = true;
    this.pausedAt = null;
    this.promotionBeganMs = this.#parts.time.nowMs;
    const { incarnation } = this;
    const { random } = this.#parts;
    const tookMs = random.chance(SLOW_PROMOTIONS) ? random.between(2_000, 40_000) : random.between(20, 300);
    this.#parts.machine.after(tookMs, () => {
      if (this.incarnation === incarnation && this.isPromoting) this.#leaveRecovery();
    });
  }

  /** Loses the newest WAL, as a disk does that had reported it as written too early. Keeps the last promotion. */
  loseWal(bytes: number): void {
    const { lsn, timeline } = this.end;
    this.end = recordAt(this.end, Math.max(timeline.forkLsn + 2 * ROW_BYTES, lsn - bytes));
  }

  #append(timeline: Timeline, tables: ClusterTables, bytes: number): WalRecord {
    const { end: before } = this;
    const { nowMs: writtenMs } = this.#parts.time;
    this.end = { lsn: before.lsn + bytes, number: before.number + 1, timeline, before, tables, writtenMs };
    return this.end;
  }

  /** standby.signal alone decides whether PostgreSQL is read-only after a start. */
  #startProcesses(tookMs: number): void {
    this.process = 'starting';
    this.#hasStartedWithoutRoom = this.noRoom !== null;
    this.isShutDown = false;
    this.#disconnect();
    const { incarnation } = this;
    this.#parts.machine.after(tookMs, () => {
      if (this.incarnation !== incarnation) return;
      if (this.noRoom === 'ends') return this.kill();
      this.process = 'up';
      this.upSinceMs = this.#parts.time.nowMs;
      this.isInRecovery = this.standbySignal;
    });
  }

  #leaveRecovery(): void {
    const { lsn, timeline: before, tables } = this.end;
    const timeline = { number: before.number + 1, forkLsn: lsn, before, beganOn: this.#parts.machine.bootId };
    // PostgreSQL writes a record at the end of recovery, and removes standby.signal.
    const last = this.end;
    this.#append(timeline, tables, ROW_BYTES);
    this.isPromoting = false;
    this.isInRecovery = false;
    this.sourceOfEnd = null;
    this.tornBytes = 0;
    this.standbySignal = false;
    this.promotedMs = this.#parts.time.nowMs;
    this.receiver = null;
    this.inFlight = null;
    this.onPromotion(last);
    this.resumeReplay();
  }

  #end(): void {
    this.postmaster += 1;
    this.process = 'down';
    this.#disconnect();
  }

  #disconnect(): void {
    this.incarnation += 1;
    this.backupEndsMs = 0;
    this.isPromoting = false;
    this.isStopping = false;
    this.tornBytes = 0;
    this.resumeReplay();
    this.receiver = null;
    this.inFlight = null;
    this.standbys.clear();
    this.checkpointer.kill();
    for (const tell of this.onDisconnect) tell();
  }
}
