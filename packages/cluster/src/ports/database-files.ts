/** What the local PostgreSQL says about its own files. */
import type { Damage } from '@proxpanel/contracts/cluster/damage';

export interface DatabaseFiles {
  /** When initdb or a clone made this data directory, in whole seconds. */
  readonly createdAt: string;
  /** The last one in any session, also of other programs. */
  readonly checksumFailure: Damage | null;
  /** The running `postgres` was replaced on disk, by whatever version. */
  readonly isProgramReplaced?: boolean;
  /** A standby cannot read a WAL file that a power cut has left short, and says so only in its log. */
  readonly shortWalFile?: Damage | undefined;
}

export interface DatabaseFilesPort {
  /** Returns the last damage that the panel's own statements have met, once. */
  takeCorruption(): Damage | null;
  /** Also tries the file of each table and index, for `takeCorruption`. Throws the faults of the database. */
  inspectFiles(): Promise<DatabaseFiles>;
  /** Reads every row, for `takeCorruption`. Takes about as long as a dump. Throws the faults of the database. */
  readAllTables(): Promise<void>;
  /** Makes PostgreSQL crash (docs/safety.md#read-only-disk). Throws HOST_FAULT if no disk is read-only any more. */
  crashIfReadOnly(): Promise<void>;
}
