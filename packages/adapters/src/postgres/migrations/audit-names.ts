/**
 * Stores with each new entry of the audit log what its ids and its price meant at that time (docs/panel.md#the-audit-log). A trigger
 * does it, so that the entries of RADIUS' views, of commands and of 2.2.0 get it too.
 */

/** A change has an id, or two as [before, after]. An import, a bulk action or an undo may have set any id: the journal knows which. */
const namesIn = (table: string, name: string, field: string, among = 'true'): string => `
      CASE WHEN is_mass_change OR NEW.changes ? '${field}' THEN (
        SELECT jsonb_object_agg(id, ${name}) FROM ${table}
         WHERE ${among} AND (is_mass_change OR id::text IN (NEW.changes -> '${field}' ->> 0, NEW.changes -> '${field}' ->> 1))) END`;

const NOTE_NAMES = `
  CREATE OR REPLACE FUNCTION panel_note_audit_names() RETURNS trigger LANGUAGE plpgsql
    SECURITY DEFINER SET search_path = public, pg_temp AS $$
  DECLARE
    is_mass_change boolean := NEW.entity = 'subscriber' AND NEW.action IN ('import', 'bulk', 'undo');
    kind text := CASE NEW.entity WHEN 'lost_row' THEN split_part(NEW.entity_id, ' ', 1) ELSE NEW.entity END;
    own_id bigint := substring(NEW.entity_id FROM '^(?:[a-z_]+ )?([0-9]{1,15})$');
    own_name text;
  BEGIN
    IF kind IN ('subscriber', 'subscribers') THEN
      SELECT username INTO own_name FROM subscribers WHERE id = own_id;
    ELSIF kind IN ('service', 'services') THEN
      SELECT name INTO own_name FROM services WHERE id = own_id;
    ELSIF kind IN ('bandwidth_rule', 'bandwidth_rules') THEN
      SELECT name INTO own_name FROM bandwidth_rules WHERE id = own_id;
    ELSIF kind IN ('nas', 'nas_devices') THEN
      SELECT name INTO own_name FROM nas_devices WHERE id = own_id;
    ELSIF kind IN ('user', 'users', 'reseller') THEN
      SELECT username INTO own_name FROM users WHERE id = own_id;
    ELSIF kind IN ('transaction', 'reseller_transactions') THEN
      SELECT username INTO own_name FROM reseller_transactions AS paid JOIN users ON users.id = reseller_id WHERE paid.id = own_id;
    END IF;
    NEW.names := nullif(jsonb_strip_nulls(jsonb_build_object(
      'entity', own_name,
      'service_id', ${namesIn('services', 'name', 'service_id')},
      'reseller_id', ${namesIn('users', 'username', 'reseller_id', "role = 'reseller'")},
      'currency', CASE WHEN NEW.changes ?| '{price_minor,amount_minor}' THEN panel_currency() END)), '{}');
    RETURN NEW;
  END $$`;

export const AUDIT_NAMES = [
  'ALTER TABLE audit_log ADD COLUMN IF NOT EXISTS names jsonb',
  NOTE_NAMES,
  'REVOKE ALL ON FUNCTION panel_note_audit_names() FROM public',
  // A row that was given up has the ids of an old main. A removal and its undo name their record, and may be many at once.
  `CREATE OR REPLACE TRIGGER panel_note_names BEFORE INSERT ON audit_log FOR EACH ROW
     WHEN (NEW.names IS NULL AND NEW.action NOT IN ('give_up', 'remove', 'undelete')) EXECUTE FUNCTION panel_note_audit_names()`,
] as const;
