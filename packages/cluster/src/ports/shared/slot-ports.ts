/** What PostgreSQL says about its replication slots, and about the slot from which it reads. */
import type { ReceiverError } from '@proxpanel/contracts/cluster/own-replication';

/** One row of pg_replication_slots. */
export interface Slot {
  readonly name: string;
  readonly active: boolean;
  /** The slot keeps all WAL from here on. null: it keeps none. */
  readonly restartLsn: bigint | null;
  /** A `temporary` slot ends with its connection, for example that of pg_basebackup. Default: `physical`. */
  readonly kind?: 'physical' | 'logical' | 'temporary';
}

export interface ReceiverPort {
  /**
   * On a standby: connects to main as the WAL receiver does, and asks for its slot. Takes some seconds if main does not
   * answer. null: both work, or the standby follows no server.
   */
  receiverError(): Promise<ReceiverError | null>;
  /** On a standby: ends a WAL receiver that has been connecting for 10 s, so that a new one starts. Returns whether there was one. */
  endStuckReceiver(): Promise<boolean>;
}
