/**
 * The interfaces through which the panel's code uses its tables in the local PostgreSQL, and the stores of revoked sessions.
 * The implementations are in the adapters' `postgres/panel-store/`, `redis/` and `host/`. They use the panel's own PostgreSQL role, and never a
 * superuser. Every call has its own time-out.
 *
 * Faults of all methods: DATABASE_DOWN, READ_ONLY (the database is in recovery). Other faults are listed at each method.
 */
import type { ListAuditQuery } from '@proxpanel/contracts/panel/audit-search';
import type { InvoiceFilters, InvoiceTotals, ListInvoicesQuery } from '@proxpanel/contracts/panel/invoice-search';
import type { SignInOutlook } from '@proxpanel/contracts/panel/sign-in-outlook';
import type { StoredToken, TokenRow } from '@proxpanel/contracts/accounts/api-tokens';
import type { DashboardReply } from '@proxpanel/contracts/panel/dashboard';
import type { BodyOf, ReplyOf } from '@proxpanel/contracts/api/endpoints';
import type { Nas } from '@proxpanel/contracts/panel/nas';
import type { BandwidthRule, Invoice, PageQuery } from '@proxpanel/contracts/panel/records';
import type { Reseller } from '@proxpanel/contracts/panel/resellers';
import type { PersonRole } from '@proxpanel/contracts/accounts/people';
import type { UserRole } from '@proxpanel/contracts/roles';
import type { SignIn } from '@proxpanel/contracts/accounts/sessions';
import type { Service } from '@proxpanel/contracts/panel/services';
import type {
  ChangeSubscriberBody,
  ListSubscribersQuery,
  Subscriber,
  SubscriberFilters,
  SubscriberListReply,
} from '@proxpanel/contracts/panel/subscribers';
import type { Upload, UploadKind } from '@proxpanel/contracts/panel/uploads';
import type { Credentials } from './revocation-ids.ts';

export interface Account extends Credentials {
  readonly role: UserRole;
}

export interface StoredUser extends Account {
  /** The password's hash (argon2id), in the standard text form (PHC). */
  readonly passwordHash: string;
  /** False: the user may not sign in. */
  readonly isActive: boolean;
  /** null: the password is enough to sign in. */
  readonly secondFactor: StoredSecondFactor | null;
}

export interface StoredSecondFactor {
  /** The app's secret, encrypted by `ColumnSeal`, in base64. */
  readonly secret_sealed: string;
  readonly recovery_hashes: readonly string[];
}

interface ByAdmin {
  /** The admin who asks. If that account has changed meanwhile, the write is refused with NOT_SIGNED_IN, so that it cannot undo a demotion. */
  readonly byAdmin?: Credentials;
}

export interface UserStore {
  /** Finds the user with exactly this name. With `ignoreCase` and no such user, finds the only one whose name differs in case alone. */
  findByName(username: string, options?: { readonly ignoreCase: boolean }): Promise<StoredUser | null>;
  /**
   * Throws DUPLICATE when the name is taken, in any letter case.
   *
   * @param actor who adds the user, for the audit log. Missing: no signed-in person.
   */
  insert(user: Pick<StoredUser, 'username' | 'role' | 'passwordHash'> & ByAdmin, actor?: string): Promise<void>;
  count(): Promise<number>;
}

export interface AccountChange
  extends ByAdmin, Partial<Pick<StoredUser, 'passwordHash' | 'isActive' | 'secondFactor'>> {
  readonly role?: PersonRole | undefined;
  /** If the account has another value by now, the change is refused with NOT_SIGNED_IN. */
  readonly ifSessionsFromMs?: number;
}

export interface AccountStore {
  /** Returns each user who may sign in, sorted by name. */
  accounts(): Promise<Account[]>;
  /** Returns all users, sorted by name. */
  list(): Promise<StoredUser[]>;
  /**
   * Changes the role, the password, the second factor, or whether the user may sign in. Each call ends all sessions of this user.
   * Without a change, it does only this. Returns the user. Faults: NOT_FOUND; IN_USE if no admin who can sign in would remain;
   * INVALID_REQUEST for the role of a reseller.
   */
  change(username: string, change: AccountChange, actor: string): Promise<StoredUser>;
}

/**
 * Says whose rows a query may use: the user name of a reseller, or null for the rows of everybody. Rows of other resellers
 * are treated as if they did not exist (NOT_FOUND).
 */
export type Owner = string | null;

/** The columns to write for a subscriber; `undefined` leaves one as it is. `ColumnSeal` encrypts the password. */
export type SubscriberValues = Omit<ChangeSubscriberBody, 'row_version' | 'password'> & {
  readonly password_sealed?: Buffer | undefined;
};

export type ExportedSubscriber = Omit<
  Subscriber,
  'has_password' | 'service_id' | 'reseller_id' | 'updated_at' | 'row_version'
>;

/**
 * Each method that changes a row also writes a row of the audit log, in the same transaction. The stores of services,
 * routers, resellers, records, bandwidth rules and settings below do the same, and have the same faults.
 *
 * Faults: ROW_CHANGED when the row is no longer at `rowVersion`; NOT_FOUND; DUPLICATE when the name is already used; IN_USE
 * when other rows need this row.
 */
export interface SubscriberStore {
  /** Throws INVALID_REQUEST if the cursor is not valid. */
  list(query: ListSubscribersQuery, owner: Owner): Promise<SubscriberListReply>;
  /** Returns all matching subscribers, sorted by name, in batches. Stops reading when the caller stops. */
  stream(filters: SubscriberFilters, owner: Owner): AsyncIterable<readonly ExportedSubscriber[]>;
  /** Returns a time such that each change which a later `stream` lacks has a later time in the change journal. */
  exportTime(): Promise<string>;
  find(id: number, owner: Owner): Promise<Subscriber>;
  insert(values: SubscriberValues & { readonly username: string }, actor: string): Promise<Subscriber>;
  update(target: RowTarget, values: SubscriberValues, actor: string): Promise<Subscriber>;
  remove(target: RowTarget, actor: string): Promise<void>;
  usage(id: number, owner: Owner): Promise<ReplyOf<'subscriberUsage'>>;
  signInFacts(id: number, owner: Owner): Promise<SignInFacts>;
  heldName(id: number, owner: Owner): Promise<HeldName>;
  count(): Promise<number>;
}

export interface HeldName {
  readonly username: string;
  /** Since then, the name has been this subscriber's without a break. */
  readonly since: string;
}

export interface SignInFacts extends Omit<SignInOutlook, 'refusals'> {
  readonly is_active: boolean;
  /** By the database's clock, as for RADIUS. */
  readonly is_expired: boolean;
  readonly password_sealed: Buffer | null;
}

export interface RowTarget {
  readonly id: number;
  readonly rowVersion: number;
  readonly owner: Owner;
}

export interface NamedRow {
  readonly id: number;
  readonly name: string;
  readonly row_version: number;
}

export interface NamedRowStore<Row extends NamedRow, New, Change> {
  list(): Promise<Row[]>;
  find(id: number): Promise<Row>;
  insert(row: New, actor: string): Promise<Row>;
  update(id: number, change: Change, actor: string): Promise<Row>;
  remove(id: number, rowVersion: number, actor: string): Promise<void>;
}

export type ServiceStore = NamedRowStore<Service, BodyOf<'createService'>, BodyOf<'changeService'>>;

/** Throws INVALID_REQUEST when there is no such service, or the rule would end when it begins. */
export type BandwidthRuleStore = NamedRowStore<
  BandwidthRule,
  BodyOf<'createBandwidthRule'>,
  BodyOf<'changeBandwidthRule'>
>;

export type NasStore = NamedRowStore<
  Nas,
  Omit<BodyOf<'createNas'>, 'secret'> & { readonly secret_sealed: Buffer },
  Omit<BodyOf<'changeNas'>, 'secret'> & { readonly secret_sealed?: Buffer | undefined }
>;

/** The passwords are hashed already. */
export interface ResellerStore {
  list(): Promise<Reseller[]>;
  idOf(username: string): Promise<number | null>;
  insert(
    reseller: Omit<BodyOf<'createReseller'>, 'password'> & { readonly password_hash: string },
    actor: string,
  ): Promise<Reseller>;
  update(
    id: number,
    change: Omit<BodyOf<'changeReseller'>, 'password'> & { readonly password_hash?: string | undefined },
    actor: string,
  ): Promise<Reseller>;
}

export type ExportedInvoice = Omit<Invoice, 'number' | 'row_version'> & { readonly currency: string };

/**
 * The lists have the newest rows first. A cursor marks the last row of the previous page, and the next page begins after it.
 * A cursor of another list causes INVALID_REQUEST.
 */
export interface RecordStore {
  /** @param entities leaves out the entries about other kinds of record. */
  listAudit(query: ListAuditQuery, entities?: readonly string[]): Promise<ReplyOf<'listAudit'>>;
  listAuditActors(): Promise<string[]>;
  listTransactions(query: PageQuery): Promise<ReplyOf<'listTransactions'>>;
  /** Throws INVALID_REQUEST when there is no such reseller, and ROW_CHANGED when the company has another currency. */
  insertTransaction(
    body: BodyOf<'createTransaction'>,
    actor: string,
    expectedCurrency?: string,
  ): Promise<ReplyOf<'createTransaction'>>;
  listInvoices(query: ListInvoicesQuery): Promise<ReplyOf<'listInvoices'>>;
  /** Returns all matching invoices in batches, newest first. Stops reading when the caller stops. */
  streamInvoices(filters: InvoiceFilters): AsyncIterable<readonly ExportedInvoice[]>;
  totalInvoices(filters: InvoiceFilters): Promise<InvoiceTotals>;
  findInvoice(id: number): Promise<Invoice>;
  /** Throws INVALID_REQUEST when there is no such subscriber, and ROW_CHANGED when the company has another currency. */
  insertInvoice(body: BodyOf<'createInvoice'>, actor: string, expectedCurrency?: string): Promise<Invoice>;
  updateInvoice(id: number, body: BodyOf<'changeInvoice'>, actor: string): Promise<Invoice>;
}

export interface SettingsStore {
  read(): Promise<ReplyOf<'readPanelSettings'>>;
  update(body: BodyOf<'changePanelSettings'>, actor: string): Promise<ReplyOf<'readPanelSettings'>>;
}

export interface RadiusSettingsStore {
  read(): Promise<ReplyOf<'readRadiusSettings'>>;
  /** Faults: ROW_CHANGED, INVALID_REQUEST for an unknown zone or subscriber. */
  update(body: BodyOf<'changeRadiusSettings'>, actor: string): Promise<ReplyOf<'readRadiusSettings'>>;
}

/** Calculates in the business time zone. Results are ISO 8601. */
export interface BusinessCalendar {
  timeZone(): Promise<string>;
  startOfDay(atMs: number): Promise<string>;
  /** Converts a time without an offset. */
  toUtc(localTime: string): Promise<string>;
  /** One month later is the same day of the next month, or that month's last day. */
  add(atMs: number, count: number, unit: Service['expiry_unit']): Promise<string>;
}

/** The dashboard's counts, and the time when they were counted. */
export type DashboardCounts = Pick<DashboardReply, 'counted_at' | 'subscribers' | 'sessions'>;

export interface CountStore {
  /**
   * Counts the subscribers of this owner and their sessions. For "today", a day begins at midnight in the database's time
   * zone.
   */
  countForDashboard(owner: Owner): Promise<DashboardCounts>;
}

/** Stores recent counts, one set for each owner. Its methods never throw, and take at most 300 ms. */
export interface CountCache {
  /** Returns null when the cache has no counts or does not answer. */
  read(owner: Owner): Promise<DashboardCounts | null>;
  /** Keeps the counts for `keptMs`. Does nothing when the cache cannot be written, for example on a replica. */
  write(owner: Owner, counts: DashboardCounts, keptMs: number): Promise<void>;
}

export interface SignInStore {
  /** Adds new sessions. It does no harm to add the same one again. */
  add(signIns: readonly SignIn[]): Promise<void>;
  /** Returns a person's sessions whose normal end has not passed yet, at most `limit`, the newest first. */
  newestOf(username: string, limit: number): Promise<SignIn[]>;
  /** Returns those of these sessions that the store has. */
  known(ids: readonly string[]): Promise<ReadonlySet<string>>;
}

/** This server's own copy of new sessions that the database does not have yet. */
export interface SignInFile {
  /** The file's content when the process started. */
  readonly found: readonly SignIn[];
  /** Replaces the copy. Faults: HOST_FAULT. */
  save(all: readonly SignIn[]): Promise<void>;
}

/** A session that was signed out before its end. */
export interface RevokedSession {
  readonly jti: string;
  /** When the session would have ended by itself; milliseconds since 1970. */
  readonly endsAtMs: number;
}

/**
 * A store of revoked sessions. There is one in PostgreSQL and one in Redis (docs/panel.md#sessions). Both remove a
 * revocation when the session would have ended anyway.
 */
export interface RevocationStore {
  /** Adds revocations. It does no harm to add the same one again. */
  add(revoked: readonly RevokedSession[]): Promise<void>;
  /** Returns all revoked sessions whose normal end has not passed yet. */
  list(): Promise<RevokedSession[]>;
}

/**
 * This server's own copy of the revocations. After a restart, it is there even if PostgreSQL and Redis cannot be reached.
 */
export interface RevocationFile {
  /** The file's content when the process started. */
  readonly found: readonly KeptRevocation[];
  /**
   * Replaces the copy. If there are too many revocations, leaves some out, and first those that the database also has.
   * Faults: HOST_FAULT.
   */
  save(all: readonly KeptRevocation[]): Promise<void>;
}

export interface KeptRevocation extends RevokedSession {
  /** True when the local database also has this revocation. False: this server must still send it to main. */
  readonly stored: boolean;
}

export interface StoredImage {
  readonly upload: Upload;
  readonly bytes: Buffer;
}

/** UPLOADS_DIR. Every method may fail with HOST_FAULT; its sentence names the directory. */
export interface ImageStore {
  list(): Promise<readonly Upload[] | null>;
  /** Returns null when there is no image of this kind, or its file is damaged. */
  read(kind: UploadKind): Promise<StoredImage | null>;
  /**
   * Replaces the image of this kind, or removes it when `next` is null. Changes run one after another. `record` receives
   * the old image, and must call `switchOver` just before it commits. With this call, the change takes effect. When
   * `record` fails, the old image is restored.
   */
  change(
    kind: UploadKind,
    next: StoredImage | null,
    record: (before: Upload | null, switchOver: () => Promise<void>) => Promise<void>,
  ): Promise<void>;
}

export interface AuditedAct {
  readonly actor: string;
  readonly action: string;
  readonly entity: string;
  readonly entityId: number | string;
  /** Field → [before, after]. For a secret it says `set` or `changed`, never the value. */
  readonly changes: Readonly<Record<string, unknown>>;
}

export interface AuditTrail {
  /**
   * Audits a change that is made outside of the database. `work` runs inside the transaction that writes the audit row, so
   * that both take effect or neither. Faults: READ_ONLY, DATABASE_DOWN, and the faults of `work`.
   */
  around(act: AuditedAct, work: () => Promise<void>): Promise<void>;
}

/** Each change is audited. Faults: DATABASE_DOWN, READ_ONLY. */
export interface TokenStore {
  /** Sorted by name. */
  list(): Promise<StoredToken[]>;
  /** Throws DUPLICATE when the name is taken. */
  insert(row: TokenRow): Promise<void>;
  /** Does nothing if the token is gone. */
  remove(id: string, actor: string): Promise<void>;
}
