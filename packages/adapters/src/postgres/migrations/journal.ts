/**
 * The change journal and its triggers (docs/safety.md#journal). Every release leaves tables named `cluster_*` out of its lists of rows.
 *
 * The triggers only append and never read it, so they add no wait and no serialization failure to anybody's SQL.
 */
const TABLES = ['services', 'bandwidth_rules', 'nas_devices', 'subscribers', 'invoices', 'reseller_transactions'];

/** The same columns as a list hides. */
const SECRET = "'pass|secret|sealed|token|private_key|second_factor'";

/** Selects the journal's triggers in `pg_trigger`: four on each table. */
export const IS_JOURNAL_TRIGGER = `
  tgname IN ('panel_journal_insert', 'panel_journal_update', 'panel_journal_delete', 'panel_journal_truncate', 'panel_note_edit')
  AND tgrelid IN (${TABLES.map((name) => `to_regclass('public.${name}')`).join(', ')})`;

/**
 * Changes with a restore, and whenever a trigger is switched off or on. A physical replica has the same value. null: a trigger is
 * off or missing, or logical replication writes the table, which fires no statement trigger.
 */
export const JOURNAL_FINGERPRINT = `(
  SELECT md5((SELECT system_identifier FROM pg_control_system()) || string_agg(format(' %s/%s', oid, xmin), '' ORDER BY oid))
    FROM pg_trigger WHERE ${IS_JOURNAL_TRIGGER} AND tgenabled = 'A' AND tgrelid NOT IN (SELECT srrelid FROM pg_subscription_rel)
  HAVING count(*) = ${String(4 * TABLES.length)})`;

const STORAGE = [
  // An insert has no `old_values`, a deletion no `new_values`, and an update only the changed columns in both. An entry with an
  // `origin` has neither: it says that main has settled that entry of another server.
  // The writer holds the row's lock, so `lsn` orders the entries of one row.
  `CREATE TABLE IF NOT EXISTS cluster_journal (
     id uuid PRIMARY KEY DEFAULT gen_random_uuid(),
     lsn pg_lsn NOT NULL DEFAULT pg_current_wal_insert_lsn(),
     xid xid8 NOT NULL DEFAULT pg_current_xact_id(),
     at timestamptz NOT NULL DEFAULT clock_timestamp(),
     row_id bigint NOT NULL,
     table_name text COLLATE "C" NOT NULL,
     old_values jsonb,
     new_values jsonb,
     origin uuid,
     request_key text DEFAULT nullif(current_setting('proxpanel.request_key', true), ''))`,
  'CREATE INDEX IF NOT EXISTS cluster_journal_of_row ON cluster_journal (row_id, table_name)',
  'CREATE INDEX IF NOT EXISTS cluster_journal_origins ON cluster_journal (origin) WHERE origin IS NOT NULL',
  // While the fingerprint holds, the journal has every change after `pruned_lsn`.
  `CREATE TABLE IF NOT EXISTS cluster_journal_state (
     the_only boolean PRIMARY KEY DEFAULT true CHECK (the_only),
     fingerprint text NOT NULL,
     pruned_lsn pg_lsn NOT NULL)`,
];

/** How a value is written must not depend on the writer's session. */
const AS_OWNER = `LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp
    SET TimeZone = 'UTC' SET DateStyle = 'ISO' SET IntervalStyle = 'postgres' SET bytea_output = 'hex' SET extra_float_digits = 1 SET jit = off`;

/** A deleted subscriber keeps the encrypted password, so that `undelete` can bring it back. */
const WHOLE_ROWS = `
  CREATE OR REPLACE FUNCTION panel_journal_rows() RETURNS trigger ${AS_OWNER} AS $$
  #variable_conflict use_variable
  DECLARE
    left_out text[] := ARRAY(
      SELECT attname::text FROM pg_attribute
       WHERE attrelid = TG_RELID AND (attname = 'open_sessions' OR attname ~* ${SECRET} AND (TG_OP = 'INSERT' OR attname <> 'password_sealed')));
  BEGIN
    IF TG_OP = 'INSERT' THEN
      INSERT INTO cluster_journal (table_name, row_id, new_values) SELECT TG_TABLE_NAME, id, to_jsonb(came.*) - left_out FROM came;
    ELSIF TG_OP = 'DELETE' THEN
      INSERT INTO cluster_journal (table_name, row_id, old_values) SELECT TG_TABLE_NAME, id, to_jsonb(went.*) - left_out FROM went;
    ELSE
      EXECUTE format('INSERT INTO cluster_journal (table_name, row_id, old_values) SELECT $1, id, to_jsonb(went.*) - $2 FROM ONLY %s AS went',
                     TG_RELID::regclass) USING TG_TABLE_NAME, left_out;
    END IF;
    RETURN NULL;
  END $$`;

/**
 * A row with a new key is another row.
 *
 * @param isOldValueHidden a condition on the column's name `key`.
 */
const updateFunction = (name: string, more: string, isOldValueHidden = `key ~* ${SECRET}`): string => `
  CREATE OR REPLACE FUNCTION ${name}() RETURNS trigger ${AS_OWNER} AS $$
  DECLARE
    before jsonb := to_jsonb(OLD) - 'open_sessions';
    after jsonb := to_jsonb(NEW) - 'open_sessions';
  BEGIN
    ${more}
    IF NEW.id = OLD.id THEN
      INSERT INTO cluster_journal (table_name, row_id, old_values, new_values)
      SELECT TG_TABLE_NAME, NEW.id, jsonb_object_agg(key, CASE WHEN ${isOldValueHidden} THEN '"changed"' ELSE value END),
             jsonb_object_agg(key, CASE WHEN key ~* ${SECRET} THEN '"changed"' ELSE after -> key END)
        FROM jsonb_each(before) WHERE value <> after -> key HAVING count(*) > 0;
    ELSE
      INSERT INTO cluster_journal (table_name, row_id, old_values, new_values)
      SELECT TG_TABLE_NAME, id, went - secrets, came - secrets
        FROM (VALUES (OLD.id, before, NULL), (NEW.id, NULL, after)) AS moved (id, went, came),
             (SELECT ARRAY(SELECT key FROM jsonb_each(before) WHERE key ~* ${SECRET})) AS hidden (secrets);
    END IF;
    RETURN NULL;
  END $$`;

const NOTE_EDIT =
  'INSERT INTO cluster_subscriber_edits VALUES (NEW.id) ON CONFLICT (subscriber_id) DO UPDATE SET subscriber_id = excluded.subscriber_id;';

/** A subscriber's edits have the trigger `panel_note_edit` already. The condition of a second one would slow down each session. */
function triggersOf(table: string): string[] {
  const events = {
    insert: `AFTER INSERT ON ${table} REFERENCING NEW TABLE AS came EXECUTE FUNCTION panel_journal_rows()`,
    delete: `AFTER DELETE ON ${table} REFERENCING OLD TABLE AS went EXECUTE FUNCTION panel_journal_rows()`,
    truncate: `BEFORE TRUNCATE ON ${table} EXECUTE FUNCTION panel_journal_rows()`,
    ...(table === 'subscribers'
      ? {}
      : { update: `AFTER UPDATE ON ${table} FOR EACH ROW EXECUTE FUNCTION panel_journal_update()` }),
  };
  return Object.entries(events).flatMap(([event, definition]) => [
    `CREATE OR REPLACE TRIGGER panel_journal_${event} ${definition}`,
    // Also for tools that set `session_replication_role`.
    `ALTER TABLE ${table} ENABLE ALWAYS TRIGGER panel_journal_${event}`,
  ]);
}

export const JOURNAL = [
  ...STORAGE,
  WHOLE_ROWS,
  updateFunction('panel_journal_update', ''),
  updateFunction('panel_note_edit', NOTE_EDIT),
  'REVOKE ALL ON FUNCTION panel_journal_rows(), panel_journal_update() FROM public',
  ...TABLES.flatMap(triggersOf),
  `INSERT INTO cluster_journal_state (fingerprint, pruned_lsn) VALUES (coalesce(${JOURNAL_FINGERPRINT}, ''), pg_current_wal_insert_lsn())
   ON CONFLICT DO NOTHING`,
  // Retention's clock has stood still while no period was set, and would need years to catch up.
  'UPDATE retention_settings SET confirmed_at = now() WHERE num_nonnulls(sessions_days, daily_counters_days, audit_log_days, events_days) = 0',
  'ALTER TABLE added_rows ADD COLUMN IF NOT EXISTS had_conflict boolean NOT NULL DEFAULT false',
] as const;

/** A replaced password stays, encrypted, so that an undo can bring it back. Readers of 2.2.0 use only the column's name. */
export const JOURNAL_PASSWORDS = [
  updateFunction('panel_note_edit', NOTE_EDIT, `key ~* ${SECRET} AND key <> 'password_sealed'`),
] as const;
