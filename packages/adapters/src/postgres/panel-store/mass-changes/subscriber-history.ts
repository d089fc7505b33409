/**
 * An import, a bulk action or an undo has one audit entry for all its subscribers. The change journal says what it did to one of them
 * (docs/panel.md#the-audit-log).
 */
import { sql, type RawBuilder } from 'kysely';
import { type Row, describeChanges, PASSWORD, shownValue } from '@proxpanel/contracts/panel/journal-values';
import type { StoredEntry } from '../audit-names.ts';
import { IS_MASS_CHANGE } from './audited-writers.ts';

/** Viewers read the audit log too, so an admin's own columns stay out. */
const SHOWN = ['username', PASSWORD, 'service_id', 'reseller_id', 'expires_at', 'is_active', 'fixed_ip', 'note'];

/** The name that the subscriber's next renaming or removal has replaced. */
const NAME_THEN = sql`
  SELECT old_values ->> 'username' FROM cluster_journal AS later
   WHERE table_name = 'subscribers' AND row_id = entry.row_id AND lsn > entry.lsn AND old_values ? 'username' ORDER BY lsn LIMIT 1`;

/**
 * Returns a table with the columns of `audit_log`. A deletion, and an undo's return from it, have audit entries of their own. It reads
 * `names` through JSON, because the tables of 2.2.0 lack that column.
 */
export function massChangesOf(subscriberIds: readonly string[]): RawBuilder<unknown> {
  return sql`(
    SELECT audit.id, audit.at, actor, address, action, entity, row_id::text AS entity_id,
           jsonb_build_object('before', old_values - ${PASSWORD}::text, 'after', new_values) AS changes,
           coalesce(nullif(to_jsonb(audit) -> 'names', 'null'), '{}') || jsonb_strip_nulls(jsonb_build_object('entity', (${NAME_THEN}))) AS names
      FROM cluster_journal AS entry
      JOIN (SELECT xmin AS writer, * FROM audit_log WHERE ${sql.raw(IS_MASS_CHANGE)}) AS audit
        ON writer = entry.xid::xid AND audit.at BETWEEN entry.at - interval '1 day' AND entry.at + interval '1 day'
     WHERE table_name = 'subscribers' AND row_id = ANY (${subscriberIds}::bigint[]) AND new_values IS NOT NULL
       AND (old_values IS NOT NULL OR action = 'import'))`;
}

/** Gives a row of that table the `changes` of an entry about one subscriber. */
export function asAuditEntry(entry: StoredEntry): StoredEntry {
  const { before, after } = entry.changes as { before: Row | null; after: Row };
  const shown = SHOWN.filter((name) => name in after);
  const valuesOf = (format: (name: string) => unknown): Row =>
    Object.fromEntries(shown.map((name) => [name, format(name)]));
  if (before === null) return { ...entry, changes: valuesOf((name) => shownValue(name, after[name])) };
  return {
    ...entry,
    changes: describeChanges(
      before,
      valuesOf((name) => after[name]),
    ),
  };
}
