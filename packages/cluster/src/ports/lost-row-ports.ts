/**
 * How the rows are found that only an old main has, where their list is kept, and how one of them is added to main
 * (docs/failover.md#rows-of-the-old-main).
 */
import type { BodyOf, ReplyOf } from '@proxpanel/contracts/api/endpoints';
import type {
  AddedRow,
  FoundRow,
  LostRow,
  LostRowList,
  LostTable,
  MainsVersion,
  RequestKey,
  RowValues,
  SessionSubscriber,
  StoredRow,
} from '@proxpanel/contracts/cluster/lost-rows';

/** The tables of the found rows, without their counts. */
export type RowTable = Pick<LostTable, 'name' | 'sql_name' | 'columns' | 'required' | 'references'>;

/** How many changes are not in the list, for each reason. */
export interface MissingRows {
  /** Changes of rows that are not in the table any more. */
  readonly vanished: number;
  /** Changes of tables that do not exist any more under this file: they were dropped, emptied or rewritten. */
  readonly removedTables: number;
  /** Changes of something other than rows: of a table's columns, a function, a right, or a large object. */
  readonly structure: number;
  /** Changes in other databases. */
  readonly elsewhere: number;
  /** Changes beyond the limit of one list. */
  readonly leftOut: number;
  /** These two count RADIUS' rows and sign-ins, which `vanished` and `leftOut` do not. */
  readonly accountingVanished: number;
  readonly accountingLeftOut: number;
  /** Values that are too long for the list. */
  readonly shortened: number;
  /** A transaction may have begun in WAL that PostgreSQL has removed already. */
  readonly mayBeginEarlier: boolean;
  /** PostgreSQL has removed WAL from after the fork already. */
  readonly isStartRemoved: boolean;
  /** What pg_waldump said when it could not read on. null: it has read everything. */
  readonly unreadable: string | null;
}

export interface FoundRows {
  readonly tables: readonly RowTable[];
  /** The time of the last commit that both servers have. null: not known. */
  readonly forkedAt: string | null;
  readonly missing: MissingRows;
  /** The journalled tables were read from the change journal. */
  readonly usesJournal?: boolean;
}

export type CompareJournals = (body: BodyOf<'compareJournals'>) => Promise<ReplyOf<'compareJournals'>>;

export interface ReadRowsOptions {
  /** Asks the other server. Missing: all rows are read from the WAL. */
  readonly compareJournals?: CompareJournals;
  readonly fork: bigint;
  /** The same as `fork`: only the journal's rows are read. */
  readonly end: bigint;
  /** The most rows of each class. Missing: as many as the memory of a small server allows. */
  readonly maxRows?: { readonly accounting?: number; readonly other?: number };
  /** Turns a secret into a code. The code changes with the secret, and nobody can compute the secret from it. */
  readonly hide: (secret: string) => string;
  /**
   * Takes the rows, newest first.
   *
   * @param nextXid the first transaction of main after the fork has this number.
   */
  readonly take: (rows: readonly FoundRow[], nextXid: number) => Promise<void>;
  readonly signal: AbortSignal;
}

export interface CompareOptions extends Pick<ReadRowsOptions, 'hide'> {
  readonly nextXid: number;
}

export interface LostRowsPort {
  /**
   * Reads the rows that committed transactions have changed between `fork` and `end`. Works also in recovery, and reads no table
   * but the journal as a whole. Throws the faults of the database, and HOST_FAULT if pg_waldump cannot be run.
   */
  read(options: ReadRowsOptions): Promise<FoundRows>;
  /** On the other server: returns its own version of each row, in the same order. */
  compare(rows: readonly FoundRow[], options: CompareOptions): Promise<readonly MainsVersion[]>;
  /** On the other server. */
  readonly compareJournals: CompareJournals;
}

/** STATE_DIR/lost-rows: one file with the rows of each list, and one with its head. */
export interface LostRowFilesPort {
  /** Returns all complete lists, newest first. */
  list(): readonly LostRowList[];
  /** Begins the rows of a list anew. */
  begin(id: string): Promise<void>;
  append(id: string, rows: readonly StoredRow[]): Promise<void>;
  /**
   * Makes the list valid, or replaces its head. From now on it is complete, and survives a power cut.
   *
   * @param openIds these lists stay, even if there are too many.
   */
  finish(list: LostRowList, openIds?: ReadonlySet<string>): Promise<void>;
  /** Reads the rows of a complete list, newest first. Rows outside `table` or before the number `first` may be null. Throws NOT_FOUND. */
  rows(id: string, table?: string, first?: number): AsyncIterable<readonly (StoredRow | null)[]>;
  /** Does nothing if there is no such list. */
  remove(id: string): Promise<void>;
}

export type MainsColumn = LostTable['columns'][number] & {
  /** A list may have only a code in place of this column's value. */
  readonly may_be_secret: boolean;
  readonly is_required: boolean;
};

/** A foreign key. */
interface Reference {
  /** The table to which it refers, as a list names it. */
  readonly table: string;
  /** Each own column, with the column of that table. */
  readonly columns: readonly (readonly [own: string, theirs: string])[];
}

/** Either mark is enough: a program may backdate a row, and a later change gives it a newer transaction. */
export interface Since {
  /** The column with the time at which a row was created. */
  readonly column: string;
  readonly at: string;
  /** Main's first transaction after the fork. */
  readonly xid: number | undefined;
}

/**
 * One table as main's own catalog describes it. Another server has sent the list, so no name of a list goes into a statement. Each
 * method throws a Fault with one sentence if a constraint refuses the row. The transaction can go on after that.
 */
export interface MainsTable {
  readonly columns: readonly MainsColumn[];
  readonly references: readonly Reference[];
  /** The columns of each unique key but the primary one. */
  readonly uniques: readonly (readonly string[])[];
  /** Returns the row with this key, with codes in place of its secrets. Nobody else can change it until the transaction ends. */
  lock(key: RowValues, hide?: ReadRowsOptions['hide']): Promise<RowValues | null>;
  /** Returns the ids of the rows with these values that main has created since the fork, oldest first. Only reads. */
  createdSince(values: RowValues, since: Since): Promise<string[]>;
  /** Returns this row's values at its creation, without secrets. null: the journal has no creation after this position. */
  asCreated(id: string, afterLsn: string): Promise<RowValues | null>;
  /** Returns the ids of the rows that were created after this position and have another value in `column` now, by the first one. */
  renamedSince(column: string, afterLsn: string): Promise<ReadonlyMap<string, string>>;
  /** Returns those columns of `sealed` in which this row has the same secret, also if it was encrypted apart. */
  sameSecrets(key: RowValues, sealed: RowValues): Promise<string[]>;
  /** Throws as `remove` would if other rows need this one. Only reads. */
  checkRemoval(key: RowValues): Promise<void>;
  /** Throws as `insert` would if a unique or foreign key refuses these values. Only reads. */
  check(values: RowValues): Promise<void>;
  /** Returns the next number that the database counts for this column. */
  nextNumber(column: string): Promise<string>;
  /** Afterwards, the database never gives a number of this row to another row. */
  insert(values: RowValues): Promise<void>;
  update(key: RowValues, values: RowValues): Promise<void>;
  remove(key: RowValues): Promise<void>;
}

/** What the audit log says about an added row. */
export interface RowAuditEntry {
  readonly act: LostRow['act'] | 'already_there' | 'resolved';
  /** The table and the key, such as `subscribers 13`. */
  readonly row: string;
  /** Each column with its value, or with [before, after]. Never a secret. */
  readonly changes: Readonly<Record<string, unknown>>;
}

/** An entry of another server's journal, with the id of its idempotency key. */
interface Origin {
  readonly id: string;
  readonly requestKey: string | null;
}

/**
 * - `arrived`: the account has the old main's password, which is valid.
 * - `kept`: it has main's, which stays as valid as it was.
 * - `unknown`: no password is valid until somebody sets one.
 */
export type PasswordState = 'arrived' | 'kept' | 'unknown';

/** What a row of `users` needs besides its values (docs/safety.md#panel-accounts). */
export interface StaffAccounts {
  /** Locks all admins, in the order in which each change of an account does. Returns the ids of those who can sign in. */
  lockAdmins(): Promise<string[]>;
  /** Returns the name of main's account that has this name in any letter case. */
  nameInAnyCase(name: string): Promise<string | null>;
  /** Returns whether main, or one of these rows of `revoked_tokens`, has revoked the credentials of this version. */
  isOutdated(version: RowValues, revocations: readonly RowValues[]): Promise<boolean>;
  /** Stores rows of `revoked_tokens`, except those that would make an account of main outdated. */
  revoke(rows: readonly RowValues[]): Promise<void>;
  /** Ends the sessions of both versions. Main's row with this id, if there is one, gets a value above both. */
  endSessions(id: string, old: RowValues, password: PasswordState): Promise<void>;
}

/** One transaction on main. No other row of a list is added at the same time. */
export interface Adding {
  readonly accounts: StaffAccounts;
  /** null: main has no such table, or the panel may not change it. */
  table(name: string): Promise<MainsTable | null>;
  /** Does for many rows at once what `added`, `findOrigins` and `lockKeys` would do for each. That only saves time. */
  readAhead(rows: readonly (Pick<StoredRow, 'entries' | 'requests'> & { readonly number: number })[]): Promise<void>;
  /** null: this row of the list was not added yet. */
  added(number: number): Promise<AddedRow | null>;
  /** Notes that the row was added, also in the audit log. */
  record(added: AddedRow, deed: RowAuditEntry): Promise<void>;
  /** Notes that an admin does without these rows, with one row in the audit log. */
  giveUp(numbers: readonly number[], actor: string, deed: Omit<RowAuditEntry, 'act'>): Promise<void>;
  /** As `findKeys`, but waits for running requests with these keys, and holds back new ones. */
  lockKeys(ids: readonly string[]): Promise<RequestKey[]>;
  /** Replaces a key with the same id. */
  storeKey(key: RequestKey): Promise<void>;
  /** Counts, before the commit, the sessions that began at or after `since`, and were stored while main had no subscriber of this name. */
  countSessions(username: string, since: string): Promise<void>;
  /** Gives a session and its traffic to this subscriber, unless main has heard of it first. `isNew`: it was just inserted. */
  bindSession(radacctid: string, subscriber: SessionSubscriber, isNew: boolean): Promise<void>;
  /** Returns the `radacctid` under which main has this session from another address or name of its router, or null. */
  findMovedSession(row: RowValues): Promise<string | null>;
  /** Returns those of the journal entries that main has, or has settled, each with the id of main's row. */
  findOrigins(ids: readonly string[]): Promise<ReadonlyMap<string, string>>;
  /** Notes in the journal that this row of main stands for these entries. */
  noteOrigins(table: string, rowId: string, origins: readonly Origin[]): Promise<void>;
  /** Gives a subscriber back the invoices that its deletion on main has detached. */
  reattachInvoices(subscriberId: string): Promise<void>;
  /** Returns the expiry that Renew gives now, or gave at `atMs`. null: the service is gone or has no period, or the date is out of range. */
  renewedExpiry(serviceId: string, expiresAtMs: number, atMs?: number): Promise<string | null>;
}

export interface AddedRowsPort extends Pick<Adding, 'findOrigins'> {
  /** Reads in pages, so that the caller's work on 200 000 rows is spread over turns of the event loop. */
  list(listId: string): AsyncIterable<AddedRow>;
  /** Returns the numbers of the rows that were given up. A row that was added later is among them. */
  givenUp(listId: string): Promise<ReadonlySet<number>>;
  /** Returns a number that grows with each row of these lists that is added or given up. */
  countSettled(listIds: readonly string[]): Promise<number>;
  /** Returns those of the idempotency keys that main has. */
  findKeys(ids: readonly string[]): Promise<RequestKey[]>;
  /** Returns the first currency that main has replaced since then without relabelling its rows. null: there is none. */
  currencyReplacedSince(at: string): Promise<string | null>;
  /**
   * Saves everything that `work` does, or nothing. The commit waits for the standbys, as each commit of the panel does.
   *
   * @param call the transactions that name the same object read a table's description only once.
   */
  change<Result>(listId: string, work: (adding: Adding) => Promise<Result>, call?: object): Promise<Result>;
}
