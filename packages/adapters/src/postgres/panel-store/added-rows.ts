/**
 * Implements `AddedRowsPort`. The rows are written with the panel's own role, and not as superuser: the table's name is from another
 * server, and somebody else's trigger may run. The table `added_rows` is written in the same transaction, so no row is added twice.
 */
import { CompiledQuery } from 'kysely';
import type { AddedRow } from '@proxpanel/contracts/cluster/lost-rows';
import type { AddedRowsPort } from '@proxpanel/cluster/ports/lost-row-ports';
import type { Connections } from '../connections/connection.ts';
import type { Session } from '../connections/session.ts';
import { openMainsTable } from '../lost-rows/mains-table.ts';
import { withAuditRow } from './audit.ts';

/** Advisory-lock key; it must be unique among our locks. */
const ADDING_LOCK = 7_220_007;
const ADDED_SQL = 'SELECT number, at, actor AS "by", new_key, missing_secrets FROM added_rows WHERE list_id = $1';
/** All 200 000 rows of a list may take longer than a statement has. */
const ROWS_AT_ONCE = 5_000;
const actions = { created: 'create', changed: 'change', deleted: 'remove' } as const;

export function createAddedRows({ panel, cluster }: Pick<Connections, 'panel' | 'cluster'>): AddedRowsPort {
  return {
    async *list(listId) {
      let page: AddedRow[] = [];
      do {
        const values = [listId, page.at(-1)?.number ?? -1, ROWS_AT_ONCE];
        page = await panel.query<AddedRow>(`${ADDED_SQL} AND number > $2 ORDER BY number LIMIT $3`, values);
        yield* page;
      } while (page.length === ROWS_AT_ONCE);
    },
    change: (listId, work) =>
      withAuditRow(panel, async (db, audit) => {
        const query: Session['query'] = async <Row extends object>(text: string, values: readonly unknown[] = []) =>
          (await db.executeQuery<Row>(CompiledQuery.raw(text, [...values]))).rows;
        await query('SELECT pg_advisory_xact_lock($1)', [ADDING_LOCK]);
        return work({
          table: (name) => openMainsTable({ query }, cluster, name),
          added: async (number) => (await query<AddedRow>(`${ADDED_SQL} AND number = $2`, [listId, number]))[0] ?? null,
          async record({ number, at, by, new_key: newKey, missing_secrets: secrets }, { act, row, changes }) {
            await query(
              'INSERT INTO added_rows (list_id, number, at, actor, new_key, missing_secrets) VALUES ($1, $2, $3, $4, $5, $6)',
              [listId, number, at, by, newKey, secrets],
            );
            await audit({ actor: by, action: actions[act], entity: 'lost_row', entityId: row, changes });
          },
        });
      }),
  };
}
