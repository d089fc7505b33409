/**
 * The WAL of the simulated servers. Each record knows the record before it, so two servers have the same history exactly if they
 * have the same last record.
 */
import type { TimelineFork } from '@proxpanel/contracts/cluster/role-change';
import { formatLsn } from '@proxpanel/failover/replication/lsn';
import type { ClusterTables } from './cluster-tables.ts';

/** A timeline. PostgreSQL may use the same `number` for two timelines, after two promotions that did not know each other. */
export interface Timeline {
  readonly number: number;
  /** Where this timeline left the one before it. */
  readonly forkLsn: number;
  readonly before: Timeline | null;
  /** The boot id of the machine that began it. No panel may read this. */
  readonly beganOn: string;
}

export interface WalRecord {
  /** Where the record ends. */
  readonly lsn: number;
  /** How many records came before it. */
  readonly number: number;
  readonly timeline: Timeline;
  readonly before: WalRecord | null;
  /** When it was written, by the world's time. Only checks may read this: no server knows it. */
  readonly writtenMs: number;
  /** The cluster's tables after this record. */
  readonly tables: ClusterTables;
}

export function createFirstRecord(tables: ClusterTables): WalRecord {
  const timeline = { number: 1, forkLsn: 0, before: null, beganOn: '' };
  return { lsn: 0x300_0000, number: 0, timeline, before: null, tables, writtenMs: 0 };
}

/** Returns whether a database whose WAL ends with `end` has this record. */
export function hasRecord(end: WalRecord, record: WalRecord): boolean {
  let at: WalRecord | null = end;
  while (at !== null && at.lsn > record.lsn) at = at.before;
  return at === record;
}

/** Returns the newest record up to `lsn`. */
export function recordAt(end: WalRecord, lsn: number): WalRecord {
  let at = end;
  while (at.lsn > lsn && at.before !== null) at = at.before;
  return at;
}

/** Returns the lines of PostgreSQL's history file: each earlier timeline, with the LSN where it was left. Oldest first. */
export function forksOf({ before, forkLsn }: Timeline): TimelineFork[] {
  if (before === null) return [];
  return [...forksOf(before), { timeline: before.number, left_at_lsn: formatLsn(BigInt(forkLsn)) }];
}

/**
 * Returns whether PostgreSQL would send its WAL to a standby whose WAL ends with `own`. PostgreSQL compares only the numbers of the
 * timelines and the positions, not the histories (docs/safety.md#histories).
 */
export function wouldStream(source: WalRecord, own: WalRecord): boolean {
  let leftAtLsn = source.lsn;
  let timeline: Timeline | null = source.timeline;
  while (timeline !== null && timeline.number !== own.timeline.number) {
    leftAtLsn = timeline.forkLsn;
    timeline = timeline.before;
  }
  return timeline !== null && leftAtLsn >= own.lsn;
}
