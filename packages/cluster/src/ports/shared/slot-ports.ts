/** What PostgreSQL says about its replication slots. */

/** One row of pg_replication_slots. */
export interface Slot {
  readonly name: string;
  readonly active: boolean;
  /** The slot keeps all WAL from here on. null: it keeps none. */
  readonly restartLsn: bigint | null;
  /** A `temporary` slot ends with its connection, for example that of pg_basebackup. Default: `physical`. */
  readonly kind?: 'physical' | 'logical' | 'temporary';
}
