/** What the doctor needs to know of PostgreSQL and the arbiter. Adapters find it out. */
import type { ForeignOrder } from '@proxpanel/contracts/messages/reindex';
import type { DiskUsage } from './disk-usage.ts';

export interface SlotFacts {
  readonly name: string;
  readonly active: boolean;
  /** PostgreSQL has removed WAL that the reader still needs. */
  readonly lost: boolean;
  readonly keptBytes: number;
}

/** A data directory that a join or a rejoin has moved aside. */
export interface OldData {
  readonly path: string;
  readonly bytes: number;
}

export interface DatabaseFacts {
  readonly inRecovery: boolean;
  readonly hasChecksums: boolean;
  readonly dataDisk: DiskUsage | null;
  readonly walDisk: DiskUsage | null;
  readonly slots: readonly SlotFacts[];
  /** Lines of pg_hba.conf that PostgreSQL does not understand. */
  readonly hbaErrors: readonly string[];
  /** Databases whose sort order was made by another version of the C library. */
  readonly foreignCollations: readonly ForeignOrder[];
  /** null: it could not be measured. */
  readonly oldData: readonly OldData[] | null;
}

/** How many of a sample of the stored secrets PANEL_ENCRYPTION_KEY decrypts. */
export interface KeyFacts {
  readonly hasKey: boolean;
  readonly tried: number;
  readonly opened: number;
}
