/**
 * Writes the psql script that exports deleted subscribers from a test restore (docs/backup.md#after-a-mistake). That database has no
 * network, so the script carries what it must know of this one. `read-export.ts` reads its output.
 */
import type { DatabasePool } from '../connections/pool.ts';
import { onlyRow } from '../connections/session.ts';

/** The audit log has no index on its entities, and the counters of all subscribers may be millions of rows. */
export const UNDELETE_LIMIT = { timeoutMs: 600_000 } as const;

/**
 * Identifies an installation by the millisecond of its first migration. Replicas, restores and upgrades of PostgreSQL keep it, while
 * they may change the cluster's id and PostgreSQL's system identifier.
 */
export const ORIGIN_SQL = 'SELECT min("timestamp") AS origin FROM kysely_migration';

/** The newest entry of each subscriber whom the audit log knows as deleted. A DELETE in SQL leaves no entry. */
const REMOVALS_SQL = `
  SELECT id, at, name FROM (
    SELECT DISTINCT ON (1) subscriber::bigint AS id, at, action, changes -> 'username' ->> 0 AS name
      FROM audit_log, substring(CASE entity WHEN 'subscriber' THEN 'subscribers ' ELSE '' END || entity_id
                                FROM '^subscribers ([0-9]{1,10})$') AS subscriber
     WHERE entity IN ('subscriber', 'lost_row') AND subscriber IS NOT NULL
     ORDER BY 1, audit_log.id DESC) AS newest
   WHERE action = 'remove' AND NOT EXISTS (SELECT FROM subscribers WHERE subscribers.id = newest.id)`;

/** `after` is in ISO 8601. */
export type Selection = { readonly names: readonly string[] } | { readonly after: string };

/** Returns SQL for a constant. Base64 keeps a name from meaning anything to SQL or psql. */
const jsonSql = (value: unknown): string =>
  `convert_from(decode('${Buffer.from(JSON.stringify(value)).toString('base64')}', 'base64'), 'UTF8')::jsonb`;

/** Faults: DATABASE_DOWN. */
export async function exportScript(panel: DatabasePool, selection: Selection): Promise<string> {
  const { condition, removals } = await ('names' in selection
    ? selectByName(panel, selection.names)
    : selectByTime(panel, selection.after));
  // The dump brings the settings of its database along. Whole rows are exported, because each release has other columns.
  return `SET default_transaction_read_only = off; SET search_path = public; SET bytea_output = hex; SET client_encoding = UTF8;
SET TimeZone = UTC; SET temp_tablespaces = ''; SET jit = off;
\\set FETCH_COUNT 500
CREATE TEMPORARY TABLE wanted AS SELECT id FROM subscribers WHERE ${condition};
ANALYZE wanted;
SELECT 'header ' || (${jsonSql({ selection, removals })} || jsonb_build_object(
  'origin', (${ORIGIN_SQL}), 'audited_until', (SELECT max(at) FROM audit_log)))::text;
SELECT 'subscriber ' || jsonb_build_object(
    'row', to_jsonb(saved),
    'service', (SELECT jsonb_build_object('name', name, 'created_at', created_at) FROM services WHERE id = saved.service_id),
    'reseller', (SELECT jsonb_build_object('name', username, 'created_at', created_at) FROM users WHERE id = saved.reseller_id),
    'invoices', ARRAY(SELECT jsonb_build_object('id', id, 'issued_at', issued_at) FROM invoices WHERE subscriber_id = saved.id))::text
  FROM subscribers AS saved JOIN wanted USING (id) ORDER BY saved.username;
SELECT format('counters %s %s', subscriber_id, json_agg(json_build_array(day, download_bytes, upload_bytes)))
  FROM fup_counters JOIN wanted ON id = subscriber_id GROUP BY subscriber_id;
SELECT 'end';
`;
}

interface Selected {
  /** SQL about a row of the backup's `subscribers`. */
  readonly condition: string;
  /** The deletions in the audit log that the admin has asked to undo. */
  readonly removals: readonly { readonly id: number; readonly name: string | null }[];
}

/** The audit log also finds a subscriber who was renamed between the backup and the deletion. */
async function selectByName(panel: DatabasePool, names: readonly string[]): Promise<Selected> {
  const removals = await panel.query<Selected['removals'][number]>(
    `SELECT DISTINCT ON (name) id, name FROM (${REMOVALS_SQL}) AS removals WHERE name = ANY ($1) ORDER BY name, at DESC`,
    [names],
    UNDELETE_LIMIT,
  );
  const ids = removals.map(({ id }) => id).join(',');
  const condition = `username IN (SELECT jsonb_array_elements_text(${jsonSql(names)})) OR id = ANY ('{${ids}}'::bigint[])`;
  return { condition, removals };
}

/** Takes every missing subscriber who is not known to have been deleted earlier. */
async function selectByTime(panel: DatabasePool, after: string): Promise<Selected> {
  const sql = `
    WITH removals AS (${REMOVALS_SQL})
    SELECT (SELECT coalesce(range_agg(int8range(id, id, '[]')), '{}')::text
              FROM (SELECT id FROM subscribers UNION ALL SELECT id FROM removals WHERE at < $1) AS kept) AS unwanted,
           ARRAY(SELECT json_build_object('id', id, 'name', name) FROM removals WHERE at >= $1 ORDER BY name) AS removals`;
  const { unwanted, removals } = onlyRow(
    await panel.query<Pick<Selected, 'removals'> & { unwanted: string }>(sql, [after], UNDELETE_LIMIT),
  );
  return { condition: `NOT id::bigint <@ '${unwanted}'::int8multirange`, removals };
}
