/** How main deletes old rows, and builds the index of one user's sessions (docs/safety.md#retention). */
import type { RetentionKind, RetentionPeriods } from '@proxpanel/contracts/panel/retention';

/** The change journal and the expired revocations have fixed periods. */
export type PrunedKind = RetentionKind | 'journal' | 'revocations';

export interface DeletedBatch {
  readonly rows: number;
  /** Where the next batch begins. null: the table's end is reached. */
  readonly nextPage: number | null;
}

/** Each method throws the faults of the database. */
export interface RetentionPort {
  readPeriods(): Promise<RetentionPeriods>;
  /** Moves the time from which periods count towards the database's clock, by at most `limitMs`. Returns its business day. */
  advanceTime(limitMs: number): Promise<string>;
  /** Deletes a limited number of expired rows from a limited part of the table, in one transaction. */
  deleteBatch(kind: PrunedKind, page: number): Promise<DeletedBatch>;
  /** Begins a new journal after a restore, or after one of its triggers was off. `off`: one still is. */
  ensureJournal(): Promise<'complete' | 'restarted' | 'off'>;
}

export interface SessionIndexFacts {
  /** `invalid`: a build was interrupted. */
  readonly state: 'valid' | 'invalid' | 'missing';
  readonly tableBytes: number;
  /** A build would wait for a long transaction, such as a backup, or for another build. */
  readonly isBusy: boolean;
}

/** Each method throws the faults of the database. Neither change blocks reads or writes, and both end when the signal aborts. */
export interface SessionIndexPort {
  inspect(): Promise<SessionIndexFacts>;
  build(signal: AbortSignal): Promise<void>;
  dropInvalid(signal: AbortSignal): Promise<void>;
}
