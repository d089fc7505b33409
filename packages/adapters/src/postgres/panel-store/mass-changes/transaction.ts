/** The transaction of a bulk action or an undo, and what it shares with an import's. */
import { CompiledQuery } from 'kysely';
import { Fault } from '@proxpanel/contracts/fault';
import type { Acting } from '@proxpanel/panel/mass-change-ports';
import type { DatabasePool } from '../../connections/pool.ts';
import type { Session } from '../../connections/session.ts';
import { withPatientAuditRow, type Audit, type Changing } from '../audit.ts';

export type Query = Session['query'];

/** An advisory-lock key; it must be unique among our locks. */
const MASS_CHANGE_LOCK = 7_220_020;

/**
 * Without statistics of the growing tables, the planner may read a whole table for each batch. Without the idle time-out, a suspended
 * command would keep its locks.
 */
export const BATCH_SETTINGS = `
  SET LOCAL enable_seqscan = off; SET LOCAL enable_hashjoin = off; SET LOCAL enable_mergejoin = off;
  SET LOCAL idle_in_transaction_session_timeout = '60s'`;

export const queryIn =
  (db: Changing): Query =>
  async <Row extends object>(text: string, values: readonly unknown[] = []) =>
    (await db.executeQuery<Row>(CompiledQuery.raw(text, [...values]))).rows;

/** Two large changes would wait for each other's rows until one of them timed out. Fault: BUSY. */
export async function lockMassChanges(query: Query): Promise<void> {
  if ((await query('SELECT WHERE pg_try_advisory_xact_lock($1)', [MASS_CHANGE_LOCK])).length === 0)
    throw new Fault('BUSY', 'An import or another large change is being saved. Try again when it has ended.');
}

export interface MassTransaction {
  readonly db: Changing;
  readonly query: Query;
  readonly audit: Audit;
}

/** A preview locks nothing, and does not use up its idempotency key. */
export function inMassTransaction<Result>(
  panel: DatabasePool,
  { isPreview }: Acting,
  work: (transaction: MassTransaction) => Promise<Result>,
): Promise<Result> {
  const run = async (db: Changing, audit: Audit): Promise<Result> => {
    const query = queryIn(db);
    await query(BATCH_SETTINGS);
    if (!isPreview) await lockMassChanges(query);
    return work({ db, query, audit });
  };
  if (!isPreview) return withPatientAuditRow(panel, run);
  const readOnly = panel.db.transaction().setAccessMode('read only');
  return panel.guard(() => readOnly.execute((db) => run(db, () => Promise.resolve())));
}

/** Each gets the audit entry of a single deletion, by which `undelete` and the search by name find it after the journal's period. */
export async function removeSubscribers(
  { query, audit }: MassTransaction,
  actor: string,
  ids: readonly number[],
): Promise<void> {
  if (ids.length === 0) return;
  const sql = 'DELETE FROM subscribers WHERE id = ANY ($1::integer[]) RETURNING id, username';
  const removed = await query<{ id: number; username: string }>(sql, [ids]);
  const acts = removed.map(({ id, username }) => ({ entityId: id, changes: { username: [username, null] } }));
  await audit(...acts.map((act) => ({ ...act, actor, action: 'remove', entity: 'subscriber' })));
}
