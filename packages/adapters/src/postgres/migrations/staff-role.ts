/**
 * Stores staff as disabled viewers with a `staff_state`. A panel that does not know the role then refuses them, and still reads the other
 * accounts (docs/updating.md#stored-formats).
 */
export const STAFF_ROLE: readonly string[] = [
  'ALTER TABLE users ADD COLUMN IF NOT EXISTS staff_state text',
  // Such a panel and plain SQL switch an account with `is_active`. That must neither be ignored, nor let staff in as viewers.
  `CREATE OR REPLACE FUNCTION panel_switch_staff() RETURNS trigger LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
   BEGIN
     NEW.staff_state := CASE WHEN NEW.is_active THEN 'active' ELSE 'disabled' END;
     NEW.is_active := false;
     RETURN NEW;
   END $$`,
  `CREATE OR REPLACE TRIGGER panel_switch_staff BEFORE UPDATE OF is_active ON users
     FOR EACH ROW WHEN (NEW.staff_state = OLD.staff_state) EXECUTE FUNCTION panel_switch_staff()`,
  'REVOKE ALL ON FUNCTION panel_switch_staff() FROM public',
];
