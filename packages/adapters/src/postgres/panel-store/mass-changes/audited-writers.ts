/**
 * Links the change journal with the audit log. An entry and its audit row were written by one transaction, so the entry's `xid` is the
 * row's `xmin`, on every member.
 */
import { UNDO_DAYS } from '@proxpanel/contracts/panel/undo';
import { AUDIT_ID } from '../../migrations/search-indexes.ts';
import type { Query } from './transaction.ts';

/** A condition on `audit_log`: the one entry of an import, a bulk action or an undo. */
export const IS_MASS_CHANGE = `${AUDIT_ID} IN ('csv', 'bulk', 'undo') AND entity = 'subscriber'`;

/** An audit row has the time at which its transaction began, which is less than a day before its first journal entry. */
export const IS_RECENT_AUDIT = `at > now() - interval '${String(UNDO_DAYS + 1)} days'`;

export interface AuditedWriter {
  readonly writer: string;
  readonly action: 'import' | 'bulk' | 'undo';
  readonly is_renewal: boolean;
  readonly at: string;
  /** Of an undo: the transaction that it has undone. */
  readonly target: string | null;
}

const WRITERS_SQL = `
  SELECT xmin::text AS writer, action, at, changes @> '{"action": "renew"}' AS is_renewal,
         (SELECT xid::xid::text FROM cluster_journal WHERE id = (changes ->> 'change_id')::uuid) AS target
    FROM audit_log WHERE ${IS_MASS_CHANGE} AND ${IS_RECENT_AUDIT} ORDER BY id DESC`;

/** Newest first. */
export const readAuditedWriters = (query: Query): Promise<AuditedWriter[]> => query<AuditedWriter>(WRITERS_SQL);

/** Returns when each transaction was last undone, by an undo that still stands. */
export function undoneTimes(writers: readonly AuditedWriter[]): ReadonlyMap<string, string> {
  const times = new Map<string, string>();
  for (const { writer, target, at } of writers)
    if (target !== null && !times.has(writer) && !times.has(target)) times.set(target, at);
  return times;
}
