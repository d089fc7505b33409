/** What the import of subscribers needs from the database. */
import type { ImportAction } from '@proxpanel/contracts/panel/subscriber-import';
import type { Owner } from './ports.ts';

export interface NamedRow {
  readonly id: number;
  readonly name: string;
}

export interface ImportCatalog {
  readonly timeZone: string;
  readonly nowMs: number;
  /** `expiresAt`: when a subscriber who begins now expires. */
  readonly services: readonly (NamedRow & { readonly expiresAt: string | null })[];
  readonly resellers: readonly NamedRow[];
}

export interface ImportedValues {
  username: string;
  service_id: number | null;
  reseller_id: number | null;
  expires_at: string | null;
  is_active: boolean;
  fixed_ip: string | null;
  note: string;
}

export interface StoredSubscriber extends ImportedValues {
  readonly id: number;
  readonly row_version: number;
  readonly password_sealed: Buffer | null;
  /** Of the stored values. It shows a change by plain SQL, which leaves `row_version` as it is. */
  readonly digest: string;
}

export interface JournalFacts {
  /** The change journal has every change from this time on. null: it may have missed any. */
  readonly completeSinceMs: number | null;
  /** By user name: when its subscriber was last deleted or renamed. */
  readonly goneAtMs: ReadonlyMap<string, number>;
}

/**
 * The columns of a subscriber that were changed after a time, each with its value at that time. A password's is null.
 * With `username`, the subscriber was added or got the name after that time.
 */
export type EarlierValues = Readonly<Partial<Record<keyof ImportedValues | 'password_sealed', unknown>>>;

/** A subscriber as it will be after the import. */
export interface PlannedRow extends Omit<StoredSubscriber, 'id'> {
  readonly id: number | null;
  readonly row: number;
  readonly action: ImportAction;
}

export interface Conflict {
  readonly row: number;
  /** `similar`: an added row's name is like `value`. */
  readonly field: 'username' | 'fixed_ip' | 'similar';
  readonly value: string;
  /** The row of the file that has the same value. null: a stored subscriber has it. */
  readonly earlier: number | null;
}

export interface ImportTransaction {
  find(usernames: readonly string[]): Promise<readonly StoredSubscriber[]>;
  /** Returns the subscribers that were changed since, by id. Needs the change journal's table. */
  findChangedSince(wanted: readonly { id: number; sinceMs: number }[]): Promise<ReadonlyMap<number, EarlierValues>>;
  /** Returns the user names that are among these in lower case. `ownerId`: only those of this reseller. */
  findNames(lowerCase: readonly string[], ownerId: number | null): Promise<readonly string[]>;
  /** Finds the rows whose fixed address a stored subscriber of another name has. */
  findTakenAddresses(rows: readonly PlannedRow[]): Promise<readonly Conflict[]>;
  /** Keeps rows for `save`, in the file's order. Locks and changes no subscriber. Faults: BUSY, NOT_AVAILABLE. */
  stage(rows: readonly PlannedRow[]): Promise<void>;
  /** Faults: BUSY while another import saves; DUPLICATE or ROW_CHANGED if somebody was faster. */
  save(actor: string, onSaved: (rows: number) => Promise<void>): Promise<void>;
}

/** Waits until a second server lacks at most `slackBytes` of what was written. false: a commit may be lost with this server's role. */
export type AwaitCopy = (slackBytes: number) => Promise<boolean>;

/** Faults: READ_ONLY, DATABASE_DOWN. */
export interface ImportStore {
  /** A reseller's catalog has no other reseller. */
  readCatalog(owner: Owner): Promise<ImportCatalog>;
  /** Reads the whole change journal. null: the tables are those of an older version, which has none. */
  readJournal(): Promise<JournalFacts | null>;
  transaction<Result>(work: (transaction: ImportTransaction) => Promise<Result>): Promise<Result>;
}
