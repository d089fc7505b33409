/** What bulk actions and undos need from the database (docs/mass-changes.md). */
import type { BulkActionBody, BulkCounts, BulkExample } from '@proxpanel/contracts/panel/bulk-actions';
import type { Row } from '@proxpanel/contracts/panel/journal-values';
import type { PageQuery } from '@proxpanel/contracts/panel/records';
import type { Calendar, Validity } from '@proxpanel/contracts/panel/renewed-expiry';
import type { SubscriberFilters } from '@proxpanel/contracts/panel/subscribers';
import type { MassChangeList, UndoReply } from '@proxpanel/contracts/panel/undo';
import type { Owner } from './ports.ts';

export interface BulkTransaction {
  /** Locks these subscribers and changes them. In a preview, it only counts. */
  apply(ids: readonly number[]): Promise<Partial<BulkCounts>>;
  findExamples(ids: readonly number[], limit: number): Promise<BulkExample[]>;
  audit(changed: number): Promise<void>;
}

/** An insert has no `before`, a deletion no `after`, and an update only the changed columns in both. */
export interface JournalEntry {
  /** The transaction's id on this server. */
  readonly writer: string;
  readonly at: string;
  readonly before: Row | null;
  readonly after: Row | null;
}

export interface History {
  readonly id: number;
  /** null: no subscriber has this id now. */
  readonly present: Row | null;
  /** The entries of the change, oldest first. */
  readonly own: readonly JournalEntry[];
  readonly later: readonly JournalEntry[];
}

/**
 * What is known of a later transaction:
 *
 * - `own_undo`: an undo of this change.
 * - `cancelled`: another undo, or a change that one has undone.
 * - `no_sale`: an import, which states the expiry that it holds to be right, or a bulk action other than a renewal.
 * - `sql`: plain SQL on several subscribers.
 * - `recovery`: it has added changes of an old main, which may have been renewals or an undo.
 */
export type WriterKind = 'own_undo' | 'cancelled' | 'no_sale' | 'sql' | 'recovery';

export interface UndoFacts {
  /** The columns that can be written. */
  readonly columns: ReadonlySet<string>;
  /** Those of them whose values the journal may hide. */
  readonly secrets: readonly string[];
  readonly writers: ReadonlyMap<string, WriterKind>;
  /** By id. A deleted service maps to the one that has its name now. */
  readonly services: ReadonlyMap<unknown, Validity & { readonly id: number }>;
  /** The subscribers who have paid an invoice since the change. */
  readonly payerIds: ReadonlySet<number>;
  readonly resellerIds: ReadonlySet<unknown>;
}

export type UniqueColumn = 'username' | 'fixed_ip';

export interface Holder {
  readonly id: number;
  readonly column: UniqueColumn;
  readonly value: string;
}

export interface WantedRow {
  readonly id: number;
  readonly values: Row;
}

export interface UndoTransaction {
  /** The subscribers' ids, in their order. */
  readonly ids: Readonly<Record<'created' | 'updated' | 'deleted', readonly number[]>>;
  readonly facts: UndoFacts;
  readonly calendar: Calendar;
  /** Locks the subscribers first, unless this is a preview. */
  readHistories(ids: readonly number[], lock: 'update' | 'delete'): Promise<History[]>;
  /** Returns those who have an invoice, a session, traffic or a router login. */
  findInUse(ids: readonly number[]): Promise<ReadonlySet<number>>;
  /** Returns who has the names and fixed addresses of these rows now. */
  findHolders(rows: readonly Row[]): Promise<Holder[]>;
  remove(ids: readonly number[]): Promise<void>;
  revert(rows: readonly WantedRow[]): Promise<void>;
  restore(rows: readonly WantedRow[]): Promise<void>;
  audit(counts: UndoReply['counts']): Promise<void>;
}

export interface Acting {
  readonly actor: string;
  readonly isPreview: boolean;
}

/** Faults: BUSY while another import, bulk action or undo saves, READ_ONLY, DATABASE_DOWN. */
export interface MassChangeStore {
  findIds(filters: SubscriberFilters, owner: Owner, limit: number): Promise<number[]>;
  /** Fault: INVALID_REQUEST if there is no such service or reseller. */
  inBulk<Result>(
    body: BulkActionBody,
    acting: Acting & { readonly owner: Owner },
    work: (transaction: BulkTransaction) => Promise<Result>,
  ): Promise<Result>;
  list(query: PageQuery): Promise<MassChangeList>;
  /** Faults: NOT_FOUND if the change is not offered, ROW_CHANGED if a constraint refuses an old value. */
  inUndo<Result>(id: string, acting: Acting, work: (transaction: UndoTransaction) => Promise<Result>): Promise<Result>;
}
