/**
 * Implements `AddedRowsPort`. The rows are written with the panel's own role, and not as superuser: the table's name is from another
 * server, and somebody else's trigger may run. The table `added_rows` is written in the same transaction, so no row is added twice.
 */
import type { RequestKey } from '@proxpanel/contracts/cluster/lost-rows';
import type { AddedRowsPort, MainsTable } from '@proxpanel/cluster/ports/lost-row-ports';
import { renewedExpiry, type Validity } from '@proxpanel/contracts/panel/renewed-expiry';
import { givenTimeSchema } from '@proxpanel/contracts/primitives';
import { unlessTableMissing } from '../connections/before-migration.ts';
import type { Connections } from '../connections/connection.ts';
import { onlyRow } from '../connections/session.ts';
import { detachedInvoicesSql } from '../journal/deletions.ts';
import { findOrigins } from '../journal/origins.ts';
import type { OpenSealed } from '../lost-rows/mains-lookups.ts';
import { openMainsTable, type Catalog } from '../lost-rows/mains-table.ts';
import { sessionsIn } from '../lost-rows/session-subscribers.ts';
import { accountsIn } from './added-accounts.ts';
import { withPatientAuditRow } from './audit.ts';
import { createBusinessCalendar } from './business-calendar.ts';
import { currencyReplacedSince } from './currency.ts';
import { queryIn } from './mass-changes/transaction.ts';
import { ADDED_SQL, asAddedRow, KEYS_SQL, recordsIn, type StoredAddition } from './row-records.ts';

/** Advisory-lock key; it must be unique among our locks. */
const ADDING_LOCK = 7_220_007;
const GIVEN_UP_SQL = 'SELECT number FROM cluster_given_up_rows WHERE list_id = $1';
const REATTACH_SQL = `
  UPDATE invoices SET subscriber_id = owner FROM (${detachedInvoicesSql('$1')}) AS detached WHERE id = invoice_id AND subscriber_id IS NULL`;
/** All rows of a list may take longer than a statement has. */
const ROWS_AT_ONCE = 5_000;

export function createAddedRows(
  { panel, cluster }: Pick<Connections, 'panel' | 'cluster'>,
  open: OpenSealed,
): AddedRowsPort {
  async function* inPages<Row extends { readonly number: number }>(sql: string, listId: string): AsyncGenerator<Row> {
    let page: Row[] = [];
    do {
      const values = [listId, page.at(-1)?.number ?? -1, ROWS_AT_ONCE];
      page = await unlessTableMissing(panel.query<Row>(`${sql} AND number > $2 ORDER BY number LIMIT $3`, values), []);
      yield* page;
    } while (page.length === ROWS_AT_ONCE);
  }
  const countIn = async (table: string, listIds: readonly string[]): Promise<number> => {
    const sql = `SELECT count(*)::int AS count FROM ${table} WHERE list_id = ANY ($1)`;
    return onlyRow(await unlessTableMissing(panel.query<{ count: number }>(sql, [listIds]), [{ count: 0 }])).count;
  };
  const catalogs = new WeakMap<object, Catalog>();
  return {
    async *list(listId) {
      for await (const row of inPages<StoredAddition>(ADDED_SQL, listId)) yield asAddedRow(row);
    },
    async givenUp(listId) {
      const numbers = new Set<number>();
      for await (const { number } of inPages(GIVEN_UP_SQL, listId)) numbers.add(number);
      return numbers;
    },
    countSettled: async (listIds) =>
      (await countIn('added_rows', listIds)) + (await countIn('cluster_given_up_rows', listIds)),
    findKeys: (ids) => panel.query<RequestKey>(KEYS_SQL, [ids]),
    currencyReplacedSince: (at) => panel.guard(() => currencyReplacedSince(panel.db, at)),
    findOrigins: (ids) => findOrigins(panel, ids),
    change: (listId, work, call = {}) =>
      withPatientAuditRow(panel, async (db, audit) => {
        const query = queryIn(db);
        await query('SELECT pg_advisory_xact_lock($1)', [ADDING_LOCK]);
        const tables = new Map<string, MainsTable | null>();
        const catalog: Catalog = catalogs.get(call) ?? new Map();
        catalogs.set(call, catalog);
        const { save, ...records } = recordsIn({ query }, db, audit, listId);
        const { countNotedSessions, ...sessions } = sessionsIn({ query });
        const result = await work({
          accounts: accountsIn(db, () => panel.clock.nowMs()),
          ...records,
          ...sessions,
          async table(name) {
            if (!tables.has(name)) tables.set(name, await openMainsTable({ query }, cluster, name, { open, catalog }));
            return tables.get(name) ?? null;
          },
          async giveUp(numbers, actor, { row, changes }) {
            const sql = 'INSERT INTO cluster_given_up_rows SELECT $1, unnest($2::integer[]) ON CONFLICT DO NOTHING';
            for (let start = 0; start < numbers.length; start += ROWS_AT_ONCE)
              await query(sql, [listId, numbers.slice(start, start + ROWS_AT_ONCE)]);
            await audit({ actor, action: 'give_up', entity: 'lost_row', entityId: row, changes });
          },
          async reattachInvoices(subscriberId) {
            await query(REATTACH_SQL, [[subscriberId]]);
          },
          async renewedExpiry(serviceId, expiresAtMs, atMs = panel.clock.nowMs()) {
            const [service] = await query<Validity>('SELECT expiry_value, expiry_unit FROM services WHERE id = $1', [
              serviceId,
            ]);
            if (service === undefined) return null;
            const deps = { calendar: createBusinessCalendar(cluster), nowMs: () => atMs };
            const at = await renewedExpiry(deps, service, expiresAtMs);
            return givenTimeSchema.safeParse(at).success ? at : null;
          },
        });
        await save();
        await countNotedSessions();
        return result;
      }),
  };
}
