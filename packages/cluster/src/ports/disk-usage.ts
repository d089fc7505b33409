import type { DatabaseDisk } from '@proxpanel/failover/health/disk-space';

/** How full one file system is. */
export interface DiskUsage {
  readonly usedPercent: number;
  readonly freeBytes: number;
}

/** A disk on which PostgreSQL cannot fill a new file. */
export interface FullDisk {
  readonly disk: DatabaseDisk;
  /** What the temporary files of running queries take there. */
  readonly temporaryBytes: number;
}
