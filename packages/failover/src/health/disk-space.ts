/** Evaluates how full the disks of a server are. A full disk ends PostgreSQL, and the panel can write nothing down. */
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';

/** PostgreSQL cannot work without room on these. */
export type DatabaseDisk = 'data' | 'wal';
/** `tablespace`: the fullest disk of a tablespace. `state`: the panel's own files (STATE_DIR). */
export type DiskName = DatabaseDisk | 'tablespace' | 'state';

interface Filling {
  readonly usedPercent: number;
  /** The time in ms until nothing is left, if it fills as fast as in the last hour. null: it does not fill, or not known. */
  readonly lastsMs: number | null;
}

export interface DiskSpace extends Filling {
  readonly name: DiskName;
  readonly freeBytes: number;
  /** Missing: the file system has no fixed number of them. */
  readonly inodes?: (Filling & { readonly free: number }) | undefined;
}

type Urgency = 'warning' | 'critical' | null;

/** From this percentage on, the panel looks at how long the rest lasts. */
export const WARN_PERCENT = 85;
/** From this percentage on, the warning is urgent. */
export const FULL_PERCENT = 95;
const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
/** A large disk still has more free space than this at 85 %. So there is a warning only if it will be full soon. */
const LITTLE_BYTES = 20_000_000_000;
const VERY_LITTLE_BYTES = 5_000_000_000;
/** By default, ext4 has one inode for so many bytes. So the same limits serve for both. */
const BYTES_PER_INODE = 16_384;

/** What a new main needs at least: space for its first WAL files, and for its notes about the change. */
const MIN_BYTES: Readonly<Record<DiskName, number>> = {
  data: 16_000_000,
  wal: 64_000_000,
  tablespace: 0,
  state: 1_000_000,
};
/** A promotion creates about ten files. With fewer inodes it may stop halfway, and leave a timeline that nobody can follow. */
export const MIN_INODES = 32;

export function hasSpaceToTakeOver({ name, freeBytes, inodes }: DiskSpace): boolean {
  return freeBytes >= MIN_BYTES[name] && (name === 'tablespace' || (inodes?.free ?? MIN_INODES) >= MIN_INODES);
}

/** Returns how urgent it is to make space on this disk. null: there is enough. */
export function evaluateDisk(disk: DiskSpace): Urgency {
  const both = [urgencyOf(disk, disk.freeBytes), urgencyOfInodes(disk)];
  return both.includes('critical') ? 'critical' : (both.find((urgency) => urgency !== null) ?? null);
}

function urgencyOfInodes({ inodes }: DiskSpace): Urgency {
  return inodes === undefined ? null : urgencyOf(inodes, inodes.free * BYTES_PER_INODE);
}

function urgencyOf({ usedPercent, lastsMs }: Filling, freeBytes: number): Urgency {
  if (usedPercent < WARN_PERCENT) return null;
  const leftMs = lastsMs ?? Number.POSITIVE_INFINITY;
  if (leftMs < HOUR_MS || (usedPercent >= FULL_PERCENT && freeBytes < VERY_LITTLE_BYTES)) return 'critical';
  return leftMs < DAY_MS || freeBytes < LITTLE_BYTES ? 'warning' : null;
}

/** Two directories are often on one disk. Returns whether both figures are of the same one, measured a moment apart. */
export function isSameDisk(one: DiskSpace, other: DiskSpace): boolean {
  const size = ({ freeBytes, usedPercent }: DiskSpace) => freeBytes / (1 - usedPercent / 100);
  const differsBy = Math.abs(one.freeBytes - other.freeBytes);
  // Both are 100 % full: nothing tells them apart, and one sentence is enough until there is space again.
  if (one.usedPercent === 100 || other.usedPercent === 100) return differsBy === 0;
  // Equivalent mutant (EqualityOperator 3): A number near 1 has too few binary digits to differ from 1 by exactly this
  // 0.001.
  return differsBy < MIN_BYTES.wal && Math.abs(size(one) / size(other) - 1) < 0.001;
}

/** Speaks of the inodes only if they are more urgent than the bytes. */
export function sayHowFull(disk: DiskSpace): Sentence {
  const { name, usedPercent, freeBytes, inodes } = disk;
  if (inodes !== undefined && evaluateDisk(disk) !== urgencyOf(disk, freeBytes)) {
    const used = { percent: Math.floor(inodes.usedPercent), count: inodes.free };
    const few = {
      data: say("The disk of PostgreSQL's data has used {percent} % of its inodes: {count} are left.", used),
      wal: say("The disk of PostgreSQL's WAL has used {percent} % of its inodes: {count} are left.", used),
      tablespace: say('The disk of a tablespace has used {percent} % of its inodes: {count} are left.', used),
      state: say("The disk of the panel's own files has used {percent} % of its inodes: {count} are left.", used),
    }[name];
    return inTurn(few, sayWhenFull(inodes), say('Each file takes one inode. Delete small files there.'));
  }
  const values = { percent: Math.floor(usedPercent), free_bytes: freeBytes };
  const full = {
    data: say("The disk of PostgreSQL's data is {percent} % full: {free_bytes} are left.", values),
    wal: say("The disk of PostgreSQL's WAL is {percent} % full: {free_bytes} are left.", values),
    tablespace: say('The disk of a tablespace is {percent} % full: {free_bytes} are left.', values),
    state: say("The disk of the panel's own files is {percent} % full: {free_bytes} are left.", values),
  }[name];
  return inTurn(full, sayWhenFull(disk), say('Free some space there, or make the disk larger.'));
}

function sayWhenFull({ lastsMs }: Filling): Sentence | null {
  return lastsMs === null ? null : say('At the present rate, it is full in {left_ms}.', { left_ms: lastsMs });
}

/** For a disk on which a probe has failed. `df` may still show free space there. */
export function sayNoRoom(disk: string): Sentence {
  return inTurn(
    say(disk === 'wal' ? 'PostgreSQL has no room for its WAL.' : 'PostgreSQL has no room for its data.'),
    say('Free some space there, or make the disk larger.'),
    say('If it still has free space, check its inodes and quota.'),
  );
}
