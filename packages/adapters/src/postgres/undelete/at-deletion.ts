/** Brings the subscribers of a backup to the state in which they were deleted, where the journal has it. */
import type { Session } from '../connections/session.ts';
import { deletionSql, detachedInvoicesSql } from '../journal/deletions.ts';

const NAMED = {
  service: 'SELECT id, name, created_at FROM services',
  reseller: 'SELECT id, username, created_at FROM users',
};

/** Without a row: it is another one than in the backup, and gone, so its name is unknown. Then the backup's stands in. */
const parentSql = (kind: keyof typeof NAMED): string => `
  LEFT JOIN LATERAL (
    SELECT item -> '${kind}' AS named WHERE deleted -> '${kind}_id' = item -> 'row' -> '${kind}_id'
    UNION ALL SELECT 'null' WHERE deleted -> '${kind}_id' = 'null'
    UNION ALL SELECT to_jsonb(known) - 'id' FROM (${NAMED[kind]}) AS known (id, name, created_at) WHERE id = (deleted ->> '${kind}_id')::integer
    LIMIT 1) AS ${kind} ON true`;

const AT_DELETION_SQL = `
  WITH items AS (SELECT item, place, item -> 'row' ->> 'id' AS subscriber FROM jsonb_array_elements($1) WITH ORDINALITY AS given (item, place)),
  detached AS MATERIALIZED (
    SELECT jsonb_object_agg(owner, invoices) AS by_owner FROM (
      SELECT owner, jsonb_agg(jsonb_build_object('id', id, 'issued_at', issued_at)) AS invoices
        FROM (${detachedInvoicesSql('ARRAY(SELECT subscriber FROM items)')}) AS found JOIN invoices ON id = invoice_id GROUP BY 1) AS owners)
  SELECT (item || CASE WHEN deleted IS NULL THEN '{}' ELSE jsonb_build_object(
            'row', (item -> 'row') || deleted - ARRAY[CASE WHEN service.named IS NULL THEN 'service_id' END,
                                                      CASE WHEN reseller.named IS NULL THEN 'reseller_id' END],
            'service', coalesce(service.named, item -> 'service'),
            'reseller', coalesce(reseller.named, item -> 'reseller'),
            'invoices', ARRAY(SELECT DISTINCT ON (value -> 'id') value
                                FROM jsonb_array_elements((item -> 'invoices') || coalesce(by_owner -> subscriber, '[]'))),
            'name_in_backup', item -> 'row' -> 'username',
            'is_as_deleted', service.named IS NOT NULL AND reseller.named IS NOT NULL) END)::text AS json
    FROM detached, items
    LEFT JOIN LATERAL (SELECT old_values AS deleted FROM (${deletionSql('subscriber::bigint')}) AS newest) AS deletion
      ON (deleted ->> 'created_at')::timestamptz = (item -> 'row' ->> 'created_at')::timestamptz
    ${parentSql('service')}
    ${parentSql('reseller')}
   ORDER BY place`;

/** Takes and returns lines of the export. */
export async function atDeletion(session: Session, lines: readonly string[]): Promise<string[]> {
  return (await session.query<{ json: string }>(AT_DELETION_SQL, [`[${lines.join()}]`])).map(({ json }) => json);
}
