/**
 * Notes which transaction has last edited each subscriber: it is the `xmin` of the subscriber's row in `cluster_subscriber_edits`. The
 * subscriber's own `xmin` cannot tell, because each RADIUS session changes `open_sessions`, and plain SQL need not raise `row_version`.
 * Every release leaves tables named `cluster_*` out of its lists of rows.
 */
const noteEdits = (name: string, source: string): string => `
  CREATE OR REPLACE FUNCTION ${name}() RETURNS trigger LANGUAGE plpgsql
    SECURITY DEFINER SET search_path = public, pg_temp AS $$
  BEGIN
    INSERT INTO cluster_subscriber_edits ${source} ON CONFLICT (subscriber_id) DO UPDATE SET subscriber_id = excluded.subscriber_id;
    RETURN NULL;
  END $$`;

export const SUBSCRIBER_EDITS = [
  'CREATE TABLE IF NOT EXISTS cluster_subscriber_edits (subscriber_id integer PRIMARY KEY)',
  noteEdits('panel_note_inserts', 'SELECT id FROM came'),
  noteEdits('panel_note_edit', 'VALUES (NEW.id)'),
  'REVOKE ALL ON FUNCTION panel_note_inserts(), panel_note_edit() FROM public',
  `CREATE OR REPLACE TRIGGER panel_note_inserts AFTER INSERT ON subscribers REFERENCING NEW TABLE AS came
     FOR EACH STATEMENT EXECUTE FUNCTION panel_note_inserts()`,
  `CREATE OR REPLACE TRIGGER panel_note_edit AFTER UPDATE ON subscribers FOR EACH ROW
     WHEN (to_jsonb(OLD) - 'open_sessions' <> to_jsonb(NEW) - 'open_sessions') EXECUTE FUNCTION panel_note_edit()`,
  // Also for tools that set `session_replication_role`.
  'ALTER TABLE subscribers ENABLE ALWAYS TRIGGER panel_note_inserts, ENABLE ALWAYS TRIGGER panel_note_edit',
] as const;
