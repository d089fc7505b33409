/** Inserts subscribers from a backup or the change journal. As with lost rows, the panel's own role writes them, because an admin's trigger may run. */
import pg from 'pg';
import { Fault } from '@proxpanel/contracts/fault';
import type { Connections } from '../connections/connection.ts';
import { sqlState } from '../connections/faults.ts';
import type { DatabasePool } from '../connections/pool.ts';
import type { Session } from '../connections/session.ts';
import { PASS_NUMBER_SQL } from '../lost-rows/mains-table.ts';
import { outcomeUnknown } from '../connections/outcome-unknown.ts';
import { batchesOf, SAVED_INVOICES_SQL, type Candidate } from './compare-export.ts';
import { UNDELETE_LIMIT } from './export-script.ts';
import type { BackupExport } from './read-export.ts';

/** An advisory-lock key; it must be unique among our locks. */
const UNDELETE_LOCK = 7_220_031;
const COUNTER_BATCH_CHARACTERS = 1_000_000;

/** Without the time-out, a suspended command would keep its locks. */
const BEGIN_SQL = `BEGIN; SET LOCAL idle_in_transaction_session_timeout = '60s'`;

/** A column that the backup lacks gets its default. */
const COLUMNS_SQL = `
  SELECT attname AS name FROM pg_attribute
   WHERE attrelid = 'subscribers'::regclass AND attnum > 0 AND NOT attisdropped AND attgenerated = ''
     AND attname <> 'open_sessions' AND $1::jsonb -> 'row' ? attname`;

/** Just after a deletion, the statistics know of no detached invoice. With a plain condition, each batch would read them all. */
export const ifDetachedSql = (value: string): string => `CASE WHEN invoices.subscriber_id IS NULL THEN ${value} END`;

const insertSql = (columns: string): string => `
  WITH items AS (
    SELECT item, (item -> 'row') || own AS saved, (item -> 'row' ->> 'id')::integer AS owner
      FROM ROWS FROM (jsonb_array_elements($1), jsonb_array_elements($2)) AS given (item, own)
  ), inserted AS (
    INSERT INTO subscribers (${columns}) OVERRIDING SYSTEM VALUE
    SELECT added.* FROM items, LATERAL (SELECT ${columns} FROM jsonb_populate_record(NULL::subscribers, saved)) AS added
    RETURNING id, username
  ), attached AS (
    UPDATE invoices SET subscriber_id = owner FROM items, ${SAVED_INVOICES_SQL}
     WHERE invoices.id = saved_invoice.id AND ${ifDetachedSql('invoices.issued_at')} = saved_invoice.issued_at
  )
  INSERT INTO audit_log (actor, action, entity, entity_id, changes)
  SELECT $3, 'undelete', 'subscriber', id, jsonb_strip_nulls(jsonb_build_object('username', username, 'backup', $4::text)) FROM inserted`;

const COUNTERS_SQL = `
  INSERT INTO fup_counters (subscriber_id, day, download_bytes, upload_bytes)
  SELECT key::integer, (day ->> 0)::date, (day ->> 1)::bigint, (day ->> 2)::bigint
    FROM jsonb_each($1) AS saved, jsonb_array_elements(saved.value) AS day`;

/** A deletion ends no session, and nobody has counted those that began or ended since the backup. */
export const RECOUNT_SQL = 'SELECT count(panel_count_open_sessions(id)) FROM unnest($1::integer[]) AS id';

/** These replace the values in `json`. */
type Overrides = Pick<Candidate, 'service_id' | 'reseller_id' | 'password_sealed'>;

export interface Saving {
  readonly subscribers: readonly (Pick<Candidate, 'json' | 'id'> & Partial<Overrides>)[];
  /** Missing, like `backup`, if the subscribers come from the change journal. */
  readonly counters?: BackupExport['counters'];
  readonly actor: string;
  /** The backup's name, for the audit log. */
  readonly backup?: string;
}

/**
 * Runs `work` in one transaction, after any other undelete has ended.
 *
 * @throws Fault ROW_CHANGED, READ_ONLY, DATABASE_DOWN. Nothing was changed then, unless the reason is `outcome_unknown`.
 */
export async function inUndeleteTransaction<Result>(
  panel: DatabasePool,
  work: (session: Session) => Promise<Result>,
): Promise<Result> {
  let isCommitting = false;
  const run = async (session: Session): Promise<Result> => {
    await session.query(BEGIN_SQL);
    await session.query('SELECT pg_advisory_xact_lock($1)', [UNDELETE_LOCK]);
    const result = await work(session).catch(refuseChanged);
    isCommitting = true;
    await session.query('COMMIT');
    return result;
  };
  return panel.session(run, UNDELETE_LIMIT).catch((error: unknown) => {
    throw isCommitting && error instanceof Fault && error.code === 'DATABASE_DOWN' ? outcomeUnknown(error) : error;
  });
}

export function refuseChanged(error: unknown): never {
  if (sqlState(error) !== '23505' && sqlState(error) !== '23503') throw error;
  const rule = String((error as pg.DatabaseError).constraint);
  const sentence = `A subscriber breaks the constraint ${rule}, so nothing was changed. If somebody has just taken a name or an address, try again.`;
  throw new Fault('ROW_CHANGED', sentence, { cause: error });
}

export async function saveUndeleted(
  session: Pick<Session, 'query'>,
  { cluster }: Pick<Connections, 'cluster'>,
  { subscribers, counters, actor, backup }: Saving,
): Promise<void> {
  const [first] = subscribers;
  if (first === undefined) return;
  const ids = subscribers.map(({ id }) => id);
  // After a restore of an older backup, the sequence has not reached these ids.
  await cluster.query(PASS_NUMBER_SQL, ['subscribers', 'id', ids.reduce((left, right) => Math.max(left, right))]);
  const columns = await session.query<{ name: string }>(COLUMNS_SQL, [first.json]);
  const sql = insertSql(columns.map(({ name }) => pg.escapeIdentifier(name)).join(', '));
  for (const batch of batchesOf(subscribers)) {
    const own = batch.map(({ service_id, reseller_id, password_sealed: sealed }) => ({
      service_id,
      reseller_id,
      password_sealed: sealed == null ? sealed : `\\x${sealed.toString('hex')}`,
    }));
    await session.query(sql, [`[${batch.map(({ json }) => json).join()}]`, JSON.stringify(own), actor, backup]);
  }
  if (counters !== undefined) await saveCounters(session, new Set(ids), counters);
  // This comes last, because a Stop changes no subscriber who is not committed yet.
  await session.query(RECOUNT_SQL, [ids]);
}

async function saveCounters(
  session: Pick<Session, 'query'>,
  ids: ReadonlySet<number>,
  counters: BackupExport['counters'],
): Promise<void> {
  let batch = '';
  const flush = async (): Promise<void> => {
    await session.query(COUNTERS_SQL, [`{${batch.slice(1)}}`]);
    batch = '';
  };
  for await (const { id, days } of counters) {
    if (ids.has(id)) batch += `,"${String(id)}":${days}`;
    if (batch.length > COUNTER_BATCH_CHARACTERS) await flush();
  }
  await flush();
}
