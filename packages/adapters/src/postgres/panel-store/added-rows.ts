/**
 * Implements `AddedRowsPort`. The rows are written with the panel's own role, and not as superuser: the table's name is from another
 * server, and somebody else's trigger may run. The table `added_rows` is written in the same transaction, so no row is added twice.
 */
import { CompiledQuery } from 'kysely';
import type { AddedRow, RequestKey } from '@proxpanel/contracts/cluster/lost-rows';
import type { AddedRowsPort, Adding, MainsTable } from '@proxpanel/cluster/ports/lost-row-ports';
import { renewedExpiry, type Validity } from '@proxpanel/contracts/panel/renewed-expiry';
import { givenTimeSchema } from '@proxpanel/contracts/primitives';
import type { AuditedAct } from '@proxpanel/panel/ports';
import { unlessTableMissing } from '../connections/before-migration.ts';
import type { Connections } from '../connections/connection.ts';
import { onlyRow, type Session } from '../connections/session.ts';
import { detachedInvoicesSql } from '../journal/deletions.ts';
import { originsIn } from '../journal/origins.ts';
import type { OpenSealed } from '../lost-rows/mains-lookups.ts';
import { openMainsTable } from '../lost-rows/mains-table.ts';
import { KEY_COLUMNS } from '../lost-rows/read-writers.ts';
import { sessionsIn } from '../lost-rows/session-subscribers.ts';
import { accountsIn } from './added-accounts.ts';
import { withAuditRow } from './audit.ts';
import { createBusinessCalendar } from './business-calendar.ts';
import { lockKey } from './idempotency-keys.ts';

/** Advisory-lock key; it must be unique among our locks. */
const ADDING_LOCK = 7_220_007;
/** The tables of an older main lack `was_there` and `had_conflict`. */
const ADDED_SQL = `
  SELECT number, at, actor AS "by", new_key, missing_secrets, to_jsonb(added_rows) -> 'was_there' = 'true' AS was_there,
         to_jsonb(added_rows) -> 'had_conflict' = 'true' AS had_conflict
    FROM added_rows WHERE list_id = $1`;
const GIVEN_UP_SQL = 'SELECT number FROM cluster_given_up_rows WHERE list_id = $1';
const KEYS_SQL = `SELECT ${KEY_COLUMNS} FROM idempotency_keys WHERE id = ANY ($1)`;
const STORE_KEY_SQL = `
  INSERT INTO idempotency_keys (id, fingerprint, reply, expires_at) VALUES ($1, $2, $3, $4)
  ON CONFLICT (id) DO UPDATE SET fingerprint = excluded.fingerprint, reply = excluded.reply, expires_at = excluded.expires_at`;
const REATTACH_SQL = `
  UPDATE invoices SET subscriber_id = owner FROM (${detachedInvoicesSql('$1')}) AS detached WHERE id = invoice_id AND subscriber_id IS NULL`;
/** All rows of a list may take longer than a statement has. */
const ROWS_AT_ONCE = 5_000;
const actions = {
  created: 'create',
  changed: 'change',
  deleted: 'remove',
  already_there: 'match',
  resolved: 'resolve',
} as const;

const FLAGS = ['was_there', 'had_conflict'] as const;
type Flag = (typeof FLAGS)[number];
type StoredAddition = Omit<AddedRow, Flag> & Readonly<Record<Flag, boolean | null>>;

const asAddedRow = ({ was_there: wasThere, had_conflict: hadConflict, ...row }: StoredAddition): AddedRow => ({
  ...row,
  ...(wasThere === true ? { was_there: true } : {}),
  ...(hadConflict === true ? { had_conflict: true } : {}),
});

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
    findOrigins: originsIn(panel).findOrigins,
    change: (listId, work) =>
      withAuditRow(panel, async (db, audit) => {
        const query: Session['query'] = async <Row extends object>(text: string, values: readonly unknown[] = []) =>
          (await db.executeQuery<Row>(CompiledQuery.raw(text, [...values]))).rows;
        await query('SELECT pg_advisory_xact_lock($1)', [ADDING_LOCK]);
        const tables = new Map<string, MainsTable | null>();
        return work({
          accounts: accountsIn(db, () => panel.clock.nowMs()),
          ...originsIn({ query }),
          ...sessionsIn({ query }),
          ...outcomesOf(listId, query, audit),
          async table(name) {
            if (!tables.has(name)) tables.set(name, await openMainsTable({ query }, cluster, name, open));
            return tables.get(name) ?? null;
          },
          async lockKeys(ids) {
            for (const id of ids) await lockKey(db, id);
            return query<RequestKey>(KEYS_SQL, [ids]);
          },
          async storeKey({ id, fingerprint, reply, expires_at: expiresAt }) {
            await query(STORE_KEY_SQL, [id, fingerprint, reply, expiresAt]);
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
      }),
  };
}

function outcomesOf(
  listId: string,
  query: Session['query'],
  audit: (act: AuditedAct) => Promise<void>,
): Pick<Adding, 'added' | 'record' | 'giveUp'> {
  return {
    async added(number) {
      const [row] = await query<StoredAddition>(`${ADDED_SQL} AND number = $2`, [listId, number]);
      return row === undefined ? null : asAddedRow(row);
    },
    async record({ number, at, by, new_key: newKey, missing_secrets: secrets, ...flags }, deed) {
      await query(
        'INSERT INTO added_rows (list_id, number, at, actor, new_key, missing_secrets) VALUES ($1, $2, $3, $4, $5, $6)',
        [listId, number, at, by, newKey, secrets],
      );
      for (const flag of FLAGS.filter((each) => flags[each] === true))
        await query(`UPDATE added_rows SET ${flag} = true WHERE list_id = $1 AND number = $2`, [listId, number]);
      const { act, row, changes } = deed;
      await audit({ actor: by, action: actions[act], entity: 'lost_row', entityId: row, changes });
    },
    async giveUp(numbers, actor, { row, changes }) {
      const sql = 'INSERT INTO cluster_given_up_rows SELECT $1, unnest($2::integer[]) ON CONFLICT DO NOTHING';
      for (let start = 0; start < numbers.length; start += ROWS_AT_ONCE)
        await query(sql, [listId, numbers.slice(start, start + ROWS_AT_ONCE)]);
      await audit({ actor, action: 'give_up', entity: 'lost_row', entityId: row, changes });
    },
  };
}
