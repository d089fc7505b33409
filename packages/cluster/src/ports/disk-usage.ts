import type { DatabaseDisk } from '@proxpanel/failover/health/disk-space';

export { MIN_INODES } from '@proxpanel/failover/health/disk-space';

/** How full one file system is. */
export interface DiskUsage {
  readonly usedPercent: number;
  readonly freeBytes: number;
  /** Missing: the file system has no fixed number of them, like btrfs. */
  readonly inodes?: { readonly usedPercent: number; readonly free: number };
}

/** The figures of `statfs`. */
type FileSystemFigures = Readonly<Record<'bsize' | 'blocks' | 'bfree' | 'bavail' | 'files' | 'ffree', number>>;

/** Calculates as the command df does. The space that is reserved for root counts neither as used nor as free. */
export function usageOf({ bsize, blocks, bfree, bavail, files, ffree }: FileSystemFigures): DiskUsage {
  const bytes = { usedPercent: percentUsed(blocks - bfree, bavail), freeBytes: bavail * bsize };
  return files > 0 ? { ...bytes, inodes: { usedPercent: percentUsed(files - ffree, ffree), free: ffree } } : bytes;
}

function percentUsed(used: number, free: number): number {
  return used > 0 ? Math.round((1_000 * used) / (used + free)) / 10 : 0;
}

/** What PostgreSQL sees of its disks. null: that one cannot be measured. */
export interface DatabaseDiskUsage {
  readonly data: DiskUsage | null;
  readonly wal: DiskUsage | null;
  /** The fullest disk of a tablespace, if there is one. */
  readonly tablespace?: DiskUsage | undefined;
}

/** A disk on which PostgreSQL cannot fill a new file. */
export interface FullDisk {
  readonly disk: DatabaseDisk;
  /** What the temporary files of running queries take there. */
  readonly temporaryBytes: number;
  /** It has too few inodes for a promotion. */
  readonly lacksInodes?: boolean | undefined;
}
