/** Reads what an undo needs from whole tables. That may take seconds, so it happens before the undo locks anything. */
import { z } from 'zod';
import { Fault } from '@proxpanel/contracts/fault';
import { UNDO_DAYS } from '@proxpanel/contracts/panel/undo';
import type { UndoTransaction } from '@proxpanel/panel/mass-change-ports';
import {
  findChange,
  IS_RECOVERY,
  readMigrationWriters,
  SCAN_LIMIT,
  type FoundChange,
  type Pools,
} from './find-changes.ts';
import type { Query } from './transaction.ts';

export interface ReadChange extends FoundChange, Pick<UndoTransaction, 'ids'> {
  /** By subscriber: the invoices that its deletion has detached. */
  readonly invoiceIds: ReadonlyMap<number, readonly number[]>;
  /** A subscriber that the change has created counts as used by what came after this time. */
  readonly usedAfter: string;
  /** Those of them that have had a session. */
  readonly withSessions: ReadonlySet<number>;
  readonly payerIds: ReadonlySet<number>;
  /** The later transactions of Recovery, and those that have changed several subscribers. */
  readonly laterWriters: readonly { readonly writer: string; readonly is_recovery: boolean }[];
  readonly deletedServices: readonly { readonly id: number; readonly name: string }[];
}

const ROWS_AT_ONCE = 10_000;

/** A subscriber who came and went in the transaction is left out. One who was deleted and inserted again counts as updated. */
const SUBSCRIBERS_SQL = `
  SELECT row_id AS id, CASE WHEN is_new THEN 'created' WHEN is_gone THEN 'deleted' ELSE 'updated' END AS act, has_insert, has_deletion
    FROM (SELECT row_id, min(lsn) FILTER (WHERE old_values IS NULL) IS NOT DISTINCT FROM min(lsn) AS is_new,
                 max(lsn) FILTER (WHERE new_values IS NULL) IS NOT DISTINCT FROM max(lsn) AS is_gone,
                 bool_or(old_values IS NULL) AS has_insert, bool_or(new_values IS NULL) AS has_deletion
            FROM cluster_journal WHERE table_name = 'subscribers' AND xid = $1 GROUP BY 1) AS net
   WHERE NOT (is_new AND is_gone) ORDER BY 1`;

const INVOICES_SQL = `
  SELECT (old_values ->> 'subscriber_id')::integer AS id, json_agg(row_id) AS invoices FROM cluster_journal
   WHERE table_name = 'invoices' AND xid = $1 AND new_values = '{"subscriber_id": null}' GROUP BY 1`;

const SESSIONS_SQL = `
  SELECT DISTINCT subscriber_id AS id FROM cluster_sessions JOIN radacct USING (radacctid)
   WHERE (subscriber_id, subscriber_created_at) IN (
           SELECT row_id::integer, (new_values ->> 'created_at')::timestamptz FROM cluster_journal
            WHERE table_name = 'subscribers' AND xid = $1 AND old_values IS NULL)
     AND coalesce(acctstoptime, 'infinity') > $2`;

const LATER_WRITERS_SQL = `
  SELECT xid::xid::text AS writer, bool_or(${IS_RECOVERY}) AS is_recovery FROM cluster_journal
   WHERE table_name = 'subscribers' AND lsn > $1 GROUP BY xid HAVING min(row_id) < max(row_id) OR bool_or(${IS_RECOVERY})`;

const PAYERS_SQL = `
  SELECT DISTINCT subscriber_id AS id FROM cluster_journal JOIN invoices ON invoices.id = row_id
   WHERE table_name = 'invoices' AND lsn > $1 AND xid <> $2 AND new_values ->> 'status' = 'paid' AND status = 'paid'`;

const DELETED_SERVICES_SQL = `
  SELECT row_id AS id, old_values ->> 'name' AS name FROM cluster_journal
   WHERE table_name = 'services' AND old_values IS NOT NULL AND new_values IS NULL ORDER BY lsn`;

/** In pieces, so that a million rows do not hold the event loop. */
async function* fetchAll<Row extends object>(
  query: Query,
  sql: string,
  values: readonly unknown[],
): AsyncGenerator<Row[]> {
  await query(`DECLARE pieces NO SCROLL CURSOR FOR ${sql}`, values);
  for (;;) {
    const rows = await query<Row>(`FETCH ${String(ROWS_AT_ONCE)} FROM pieces`);
    if (rows.length === 0) break;
    yield rows;
  }
  await query('CLOSE pieces');
}

async function readIds(query: Query, sql: string, values: readonly unknown[]): Promise<Set<number>> {
  const ids = new Set<number>();
  for await (const rows of fetchAll<{ id: number }>(query, sql, values)) for (const { id } of rows) ids.add(id);
  return ids;
}

/** Faults: NOT_FOUND, DATABASE_DOWN. */
export async function readChange(pools: Pools, entryId: string): Promise<ReadChange> {
  const migrations = await readMigrationWriters(pools);
  if (migrations === null)
    throw new Fault('NOT_FOUND', 'The change journal may have missed changes, so nothing can be undone.');
  const read = async (query: Query): Promise<ReadChange | undefined> => {
    await query('BEGIN READ ONLY; SET LOCAL cursor_tuple_fraction = 1');
    const change = await findChange(query, migrations, entryId);
    const details = change && (await readDetails(query, change));
    await query('COMMIT');
    return details;
  };
  const isId = z.guid().safeParse(entryId).success;
  const change = isId
    ? await pools.panel.session((session) => read(session.query.bind(session)), SCAN_LIMIT)
    : undefined;
  if (change !== undefined) return change;
  const why = `A failover may have lost it, or it is older than ${String(UNDO_DAYS)} days.`;
  throw new Fault('NOT_FOUND', `This server has no such change to undo. ${why}`);
}

async function readDetails(query: Query, change: FoundChange): Promise<ReadChange> {
  const ids: Record<keyof ReadChange['ids'], number[]> = { created: [], updated: [], deleted: [] };
  type Found = { id: number; act: keyof typeof ids; has_insert: boolean; has_deletion: boolean };
  let [hasInserts, hasDeletions] = [false, false];
  for await (const rows of fetchAll<Found>(query, SUBSCRIBERS_SQL, [change.xid])) {
    for (const { id, act } of rows) ids[act].push(id);
    hasInserts ||= rows.some((row) => row.has_insert);
    hasDeletions ||= rows.some((row) => row.has_deletion);
  }
  const invoiceIds = new Map<number, number[]>();
  if (hasDeletions) {
    for await (const rows of fetchAll<{ id: number; invoices: number[] }>(query, INVOICES_SQL, [change.xid]))
      for (const { id, invoices } of rows) invoiceIds.set(id, invoices);
  }
  // An undo has brought its subscribers back with their invoices and sessions. These must not keep it from being undone.
  const usedAfter = change.kind === 'undo' ? change.at : '-infinity';
  const withSessions = hasInserts ? await readIds(query, SESSIONS_SQL, [change.xid, usedAfter]) : new Set<number>();
  const payerIds = await readIds(query, PAYERS_SQL, [change.lsn, change.xid]);
  const laterWriters = await query<ReadChange['laterWriters'][number]>(LATER_WRITERS_SQL, [change.lsn]);
  const deletedServices = await query<{ id: number; name: string }>(DELETED_SERVICES_SQL);
  return { ...change, ids, invoiceIds, usedAfter, withSessions, payerIds, laterWriters, deletedServices };
}
