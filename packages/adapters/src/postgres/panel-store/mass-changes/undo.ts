/** The statements of an undo. Each handles one batch (docs/safety.md#undo). */
import pg from 'pg';
import type { Row } from '@proxpanel/contracts/panel/journal-values';
import type {
  Acting,
  History,
  Holder,
  JournalEntry,
  UndoTransaction,
  WantedRow,
} from '@proxpanel/panel/mass-change-ports';
import { mapInTurns } from '@proxpanel/panel/next-turn';
import { ifDetachedSql, RECOUNT_SQL, saveUndeleted, type Saving } from '../../undelete/save-undeleted.ts';
import { createBatchedCalendar } from './batched-calendar.ts';
import type { Pools } from './find-changes.ts';
import type { ReadChange } from './read-change.ts';
import { removeSubscribers, type MassTransaction, type Query } from './transaction.ts';
import { readUndoFacts } from './undo-facts.ts';

const LOCKS = { update: 'FOR NO KEY UPDATE', delete: 'FOR UPDATE' } as const;

const PRESENT_SQL =
  'SELECT id, to_jsonb(subscribers)::text AS json FROM subscribers WHERE id = ANY ($1::integer[]) ORDER BY id';

const ENTRIES_SQL = `
  SELECT row_id AS id, xid::xid::text AS writer, to_json(at) #>> '{}' AS at, old_values::text AS before, new_values::text AS after
    FROM cluster_journal WHERE row_id = ANY ($1::bigint[]) AND table_name = 'subscribers' AND origin IS NULL AND lsn >= $2
   ORDER BY lsn`;

/** A session that began before its subscriber was created is bound to it only by its next record. */
const IN_USE_SQL = `
  SELECT id FROM subscribers
   WHERE id = ANY ($1::integer[]) AND (
     open_sessions > 0 OR username IN (SELECT unnest(router_logins) FROM radius_settings)
     OR (SELECT true FROM radacct WHERE acctstoptime IS NULL AND username = subscribers.username COLLATE "default" LIMIT 1)
     OR (SELECT true FROM fup_counters WHERE subscriber_id = subscribers.id LIMIT 1)
     OR (SELECT true FROM invoices WHERE subscriber_id = subscribers.id AND issued_at > $2 LIMIT 1))`;

const HOLDERS_SQL = `
  SELECT id, 'username' AS column, username AS value FROM subscribers WHERE username = ANY ($1::text[])
  UNION ALL SELECT id, 'fixed_ip', host(fixed_ip) FROM subscribers WHERE fixed_ip = ANY ($2::inet[])`;

const revertSql = (columns: string): string => `
  UPDATE subscribers
     SET (${columns}) = (SELECT ${columns} FROM jsonb_populate_record(subscribers.*, proxpanel_wanted.value)),
         row_version = row_version + 1, updated_at = now()
    FROM jsonb_each($1) AS proxpanel_wanted WHERE subscribers.id = proxpanel_wanted.key::integer`;

const REATTACH_SQL = `
  UPDATE invoices SET subscriber_id = owner FROM json_to_recordset($1) AS detached (id bigint, owner integer)
   WHERE invoices.id = detached.id AND ${ifDetachedSql('invoices.id')} = detached.id`;

const INVOICES_SQL = 'SELECT id, issued_at FROM invoices WHERE id = ANY ($1::bigint[])';

/** A number in an admin's own column may have more digits than JavaScript's. */
function parseRow(json: string | null): Row | null {
  if (json === null) return null;
  return JSON.parse(json, (_, value: unknown, { source = '' }: { source?: string } = {}) =>
    typeof value === 'number' && String(value) !== source ? JSON.rawJSON(source) : value,
  ) as Row;
}

export interface UndoSetting extends Acting {
  readonly timeZone: string;
}

export async function openUndo(
  pools: Pools,
  transaction: MassTransaction,
  change: ReadChange,
  { actor, isPreview, timeZone }: UndoSetting,
): Promise<UndoTransaction> {
  const { query, audit } = transaction;
  // The journal has its times in UTC.
  await query("SET LOCAL TimeZone = 'UTC'");
  return {
    ids: change.ids,
    facts: await readUndoFacts(query, change),
    calendar: createBatchedCalendar(query, timeZone),
    readHistories: (ids, lock) => readHistories(query, change, ids, isPreview ? '' : LOCKS[lock]),
    async findInUse(ids) {
      const found = await query<{ id: number }>(IN_USE_SQL, [ids, change.usedAfter]);
      return new Set([
        ...found.map(({ id }) => id),
        ...ids.filter((id) => change.withSessions.has(id) || change.payerIds.has(id)),
      ]);
    },
    findHolders: (rows) =>
      query<Holder>(
        HOLDERS_SQL,
        ['username', 'fixed_ip'].map((column) => rows.flatMap((row) => row[column] ?? [])),
      ),
    remove: (ids) => removeSubscribers(transaction, actor, ids),
    revert: (rows) => revert(query, change, rows),
    restore: async (rows) =>
      saveUndeleted({ query }, pools, { actor, subscribers: await asUndeleted(query, change, rows) }),
    audit({ reverted, restored, removed }) {
      const changes = { change_id: change.id, reverted, restored, removed };
      return audit({ actor, action: 'undo', entity: 'subscriber', entityId: 'undo', changes });
    },
  };
}

/** The entries are read after the rows are locked, so none of a later writer is missed. */
async function readHistories(
  query: Query,
  change: ReadChange,
  ids: readonly number[],
  lock: string,
): Promise<History[]> {
  const rows = await query<{ id: number; json: string }>(`${PRESENT_SQL} ${lock}`, [ids]);
  const present = new Map(rows.map(({ id, json }) => [id, json]));
  type Stored = Pick<JournalEntry, 'writer' | 'at'> & Record<'before' | 'after', string | null> & { id: number };
  const stored = Map.groupBy(await query<Stored>(ENTRIES_SQL, [ids, change.lsn]), ({ id }) => id);
  const isOwn = ({ writer }: JournalEntry): boolean => writer === change.writer;
  return mapInTurns(ids, (id) => {
    const entries = (stored.get(id) ?? []).map(({ writer, at, before, after }) => ({
      writer,
      at,
      before: parseRow(before),
      after: parseRow(after),
    }));
    const later = entries.slice(entries.findLastIndex(isOwn) + 1);
    return { id, present: parseRow(present.get(id) ?? null), own: entries.filter(isOwn), later };
  });
}

async function revert(query: Query, { invoiceIds }: ReadChange, rows: readonly WantedRow[]): Promise<void> {
  if (rows.length === 0) return;
  const columns = [...new Set(rows.flatMap(({ values }) => Object.keys(values)))].map(pg.escapeIdentifier);
  await query(revertSql(columns.join(', ')), [
    JSON.stringify(Object.fromEntries(rows.map(({ id, values }) => [id, values]))),
  ]);
  // A reload of the table has deleted these subscribers, and inserted rows with their ids.
  const invoices = rows.flatMap(({ id: owner }) => (invoiceIds.get(owner) ?? []).map((id) => ({ id, owner })));
  if (invoices.length > 0) await query(REATTACH_SQL, [JSON.stringify(invoices)]);
  const replaced = rows.filter(({ values }) => 'created_at' in values).map(({ id }) => id);
  if (replaced.length > 0) await query(RECOUNT_SQL, [replaced]);
}

async function asUndeleted(
  query: Query,
  { invoiceIds }: ReadChange,
  rows: readonly WantedRow[],
): Promise<Saving['subscribers']> {
  const found = await query<{ id: number }>(INVOICES_SQL, [rows.flatMap(({ id }) => invoiceIds.get(id) ?? [])]);
  const invoices = new Map(found.map((invoice) => [invoice.id, invoice]));
  return rows.map(({ id, values: row }) => ({
    id,
    json: JSON.stringify({ row, invoices: (invoiceIds.get(id) ?? []).flatMap((each) => invoices.get(each) ?? []) }),
  }));
}
