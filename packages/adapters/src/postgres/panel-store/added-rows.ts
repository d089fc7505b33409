/**
 * Implements `AddedRowsPort`. The rows are written with the panel's own role, and not as superuser: the table's name is from another
 * server, and somebody else's trigger may run. The table `added_rows` is written in the same transaction, so no row is added twice.
 */
import { CompiledQuery } from 'kysely';
import type { AddedRow, RequestKey } from '@proxpanel/contracts/cluster/lost-rows';
import type { AddedRowsPort, Adding } from '@proxpanel/cluster/ports/lost-row-ports';
import type { AuditedAct } from '@proxpanel/panel/ports';
import { unlessTableMissing } from '../connections/before-migration.ts';
import type { Connections } from '../connections/connection.ts';
import { onlyRow, type Session } from '../connections/session.ts';
import { countSessions } from '../lost-rows/count-sessions.ts';
import { openMainsTable } from '../lost-rows/mains-table.ts';
import { KEY_COLUMNS } from '../lost-rows/read-writers.ts';
import { withAuditRow } from './audit.ts';
import { lockKey } from './idempotency-keys.ts';

/** Advisory-lock key; it must be unique among our locks. */
const ADDING_LOCK = 7_220_007;
/** The tables of an older main lack `was_there`. */
const ADDED_SQL = `
  SELECT number, at, actor AS "by", new_key, missing_secrets, to_jsonb(added_rows) -> 'was_there' = 'true' AS was_there
    FROM added_rows WHERE list_id = $1`;
const GIVEN_UP_SQL = 'SELECT number FROM cluster_given_up_rows WHERE list_id = $1';
const KEYS_SQL = `SELECT ${KEY_COLUMNS} FROM idempotency_keys WHERE id = ANY ($1)`;
const STORE_KEY_SQL = `
  INSERT INTO idempotency_keys (id, fingerprint, reply, expires_at) VALUES ($1, $2, $3, $4)
  ON CONFLICT (id) DO UPDATE SET fingerprint = excluded.fingerprint, reply = excluded.reply, expires_at = excluded.expires_at`;
/** All rows of a list may take longer than a statement has. */
const ROWS_AT_ONCE = 5_000;
const actions = { created: 'create', changed: 'change', deleted: 'remove', already_there: 'match' } as const;

type StoredAddition = Omit<AddedRow, 'was_there'> & { readonly was_there: boolean | null };

const asAddedRow = ({ was_there: wasThere, ...row }: StoredAddition): AddedRow =>
  wasThere === true ? { ...row, was_there: true } : row;

export function createAddedRows({ panel, cluster }: Pick<Connections, 'panel' | 'cluster'>): AddedRowsPort {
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
    change: (listId, work) =>
      withAuditRow(panel, async (db, audit) => {
        const query: Session['query'] = async <Row extends object>(text: string, values: readonly unknown[] = []) =>
          (await db.executeQuery<Row>(CompiledQuery.raw(text, [...values]))).rows;
        await query('SELECT pg_advisory_xact_lock($1)', [ADDING_LOCK]);
        return work({
          ...outcomesOf(listId, query, audit),
          table: (name) => openMainsTable({ query }, cluster, name),
          async lockKeys(ids) {
            for (const id of ids) await lockKey(db, id);
            return query<RequestKey>(KEYS_SQL, [ids]);
          },
          async storeKey({ id, fingerprint, reply, expires_at: expiresAt }) {
            await query(STORE_KEY_SQL, [id, fingerprint, reply, expiresAt]);
          },
          countSessions: (username, since) => countSessions({ query }, username, since),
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
    async record({ number, at, by, new_key: newKey, missing_secrets: secrets, was_there: wasThere }, deed) {
      await query(
        'INSERT INTO added_rows (list_id, number, at, actor, new_key, missing_secrets) VALUES ($1, $2, $3, $4, $5, $6)',
        [listId, number, at, by, newKey, secrets],
      );
      if (wasThere === true)
        await query('UPDATE added_rows SET was_there = true WHERE list_id = $1 AND number = $2', [listId, number]);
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
