/** Compares the subscribers from a backup with this database. It only reads. */
import { Fault } from '@proxpanel/contracts/fault';
import type { DatabasePool } from '../connections/pool.ts';
import { onlyRow, type Session } from '../connections/session.ts';
import { hasJournal } from '../journal/journal-state.ts';
import { atDeletion } from './at-deletion.ts';
import { ORIGIN_SQL } from './export-script.ts';
import type { BackupExport } from './read-export.ts';

/** A subscriber of the backup, and what this database says about it. */
export interface Candidate {
  /** Its line of the export. */
  readonly json: string;
  readonly id: number;
  readonly username: string;
  readonly name_in_backup: string;
  readonly password_sealed: Buffer | null;
  readonly expires_at: string | null;
  readonly is_active: boolean;
  readonly fixed_ip: string | null;
  /** The name of the subscriber who has this id now. */
  readonly id_holder: string | null;
  /** That subscriber is this one, perhaps renamed. A restore of an older backup lets ids be given again. */
  readonly is_present: boolean;
  readonly is_name_taken: boolean;
  readonly address_holder: string | null;
  /** The name in the backup. */
  readonly service: string | null;
  /** Its id here. null: there is none, or it is gone. */
  readonly service_id: number | null;
  readonly reseller: string | null;
  readonly reseller_id: number | null;
  /** The service or the reseller is gone, and one with the same name stands in. */
  readonly has_namesake: boolean;
  readonly detached_invoices: number;
  readonly missing_invoices: number;
  /** Some values are the backup's, so an edit since then may be missing. */
  readonly may_be_outdated: boolean;
}

const BATCH_ROWS = 2_000;

export function* batchesOf<Item>(items: readonly Item[]): Generator<readonly Item[]> {
  for (let start = 0; start < items.length; start += BATCH_ROWS) yield items.slice(start, start + BATCH_ROWS);
}

/** The invoices of the export's line `item`. */
export const SAVED_INVOICES_SQL =
  "jsonb_to_recordset(item -> 'invoices') AS saved_invoice (id bigint, issued_at timestamptz)";

const sameOrNamesake = (kind: string, rows: string): string => `
  LEFT JOIN LATERAL (
    SELECT id, is_same FROM (${rows}) AS known (id, name, created_at),
           LATERAL (SELECT id = saved.${kind}_id AND created_at = (item -> '${kind}' ->> 'created_at')::timestamptz) AS test (is_same)
     WHERE (id = saved.${kind}_id AND is_same) OR name = item -> '${kind}' ->> 'name'
     ORDER BY is_same DESC LIMIT 1) AS ${kind} ON true`;

const COMPARE_SQL = `
  SELECT saved.id, saved.username, saved.password_sealed, saved.is_active, host(saved.fixed_ip) AS fixed_ip,
         to_char(saved.expires_at AT TIME ZONE (SELECT panel_time_zone()), 'YYYY-MM-DD HH24:MI') AS expires_at,
         coalesce(item ->> 'name_in_backup', saved.username) AS name_in_backup,
         item -> 'is_as_deleted' IS DISTINCT FROM 'true' AS may_be_outdated,
         holder.username AS id_holder,
         coalesce(holder.created_at = saved.created_at OR holder.username = saved.username, false) AS is_present,
         (SELECT id FROM subscribers WHERE username = saved.username) IS NOT NULL AS is_name_taken,
         (SELECT username FROM subscribers WHERE fixed_ip = saved.fixed_ip) AS address_holder,
         item -> 'service' ->> 'name' AS service, service.id AS service_id,
         item -> 'reseller' ->> 'name' AS reseller, reseller.id AS reseller_id,
         coalesce(NOT (service.is_same AND reseller.is_same), false) AS has_namesake,
         counted.*
    FROM jsonb_array_elements($1) WITH ORDINALITY AS items (item, place)
   CROSS JOIN jsonb_populate_record(NULL::subscribers, item -> 'row') AS saved
    LEFT JOIN subscribers AS holder ON holder.id = saved.id
    ${sameOrNamesake('service', 'SELECT id, name, created_at FROM services')}
    ${sameOrNamesake('reseller', "SELECT id, username, created_at FROM users WHERE role = 'reseller'")}
   CROSS JOIN LATERAL (
     SELECT count(*) FILTER (WHERE is_detached) AS detached_invoices, count(*) FILTER (WHERE is_detached IS NULL) AS missing_invoices
       FROM (SELECT (SELECT subscriber_id IS NULL FROM invoices WHERE (id, issued_at) = (saved_invoice.id, saved_invoice.issued_at))
               FROM ${SAVED_INVOICES_SQL} OFFSET 0) AS found (is_detached)) AS counted
   ORDER BY place`;

/** @throws Fault INVALID_REQUEST if the backup is of another installation, whose ids mean other subscribers. */
export async function refuseUnrelated(cluster: DatabasePool, { header }: BackupExport): Promise<void> {
  const { origin } = onlyRow(await cluster.query<{ origin: string }>(ORIGIN_SQL));
  if (origin === header.origin) return;
  throw new Fault(
    'INVALID_REQUEST',
    `This backup is of another installation: its database was created at ${String(header.origin)}, and this one at ${origin}. Nothing was changed.`,
  );
}

export async function compareExport(session: Session, { subscribers }: BackupExport): Promise<Candidate[]> {
  const isJournalled = await hasJournal(session);
  const candidates: Candidate[] = [];
  for (const saved of batchesOf(subscribers)) {
    const batch = isJournalled ? await atDeletion(session, saved) : saved;
    const rows = await session.query<Omit<Candidate, 'json'>>(COMPARE_SQL, [`[${batch.join()}]`]);
    candidates.push(...rows.map((row, index) => ({ ...row, json: batch[index] ?? '' })));
  }
  return candidates;
}
