/**
 * What other programs write into FreeRADIUS' tables, such as `radcheck`. These tables are views, and each change of them becomes
 * a change of a subscriber, a service or a router, with a row of the audit log. What the panel does not have is refused with
 * one sentence. The limits of the values are those of `packages/contracts`.
 */

const HELPERS = [
  `CREATE OR REPLACE FUNCTION panel_refuse(sentence text, cure text, state text DEFAULT '22023') RETURNS void
     LANGUAGE plpgsql AS $$
   BEGIN
     RAISE EXCEPTION '%', sentence USING ERRCODE = state, HINT = cure;
   END $$`,
  `CREATE OR REPLACE FUNCTION panel_require_key() RETURNS void LANGUAGE plpgsql AS $$
   BEGIN
     IF coalesce(current_setting('proxpanel.encryption_key', true), '') !~ '^[0-9A-Fa-f]{64}$' THEN
       PERFORM panel_refuse('This session has no encryption key, so it cannot read or write passwords.',
         'Connect with options=''-c proxpanel.encryption_key=...'', the value of PANEL_ENCRYPTION_KEY.', '55000');
     END IF;
   END $$`,
  // The audit log names the login, because no person of the panel has made the change.
  `CREATE OR REPLACE FUNCTION panel_audit(action text, entity text, id integer, changes jsonb) RETURNS void LANGUAGE sql
     SET search_path = public, pg_temp AS $$
     INSERT INTO audit_log (actor, action, entity, entity_id, changes) VALUES (session_user || ' (SQL)', action, entity, id, changes)
   $$`,
  // Returns each changed column with both values, as the panel writes them into the audit log. It never contains a secret.
  `CREATE OR REPLACE FUNCTION panel_changes(before jsonb, after jsonb) RETURNS jsonb LANGUAGE sql IMMUTABLE AS $$
     SELECT coalesce(jsonb_object_agg(replace(key, '_sealed', ''),
              CASE WHEN key LIKE '%\\_sealed' THEN '"changed"' ELSE jsonb_build_array(before -> key, value) END), '{}')
       FROM jsonb_each(after)
      WHERE value <> before -> key AND key NOT IN ('updated_at', 'row_version', 'name_key')
   $$`,
  // Takes a value as FreeRADIUS would: without the quotes around it. Backslashes in it protect themselves and quotes.
  `CREATE OR REPLACE FUNCTION panel_plain_value(written text) RETURNS text LANGUAGE sql IMMUTABLE AS $$
     SELECT regexp_replace(CASE WHEN written ~ '^".*"$' OR written ~ '^''.*''$' THEN substr(written, 2, length(written) - 2)
                                ELSE written END, '\\\\([\\\\"])', '\\1', 'g')
   $$`,
] as const;

export const WRITE_RADCHECK = `
  CREATE OR REPLACE FUNCTION panel_write_radcheck() RETURNS trigger LANGUAGE plpgsql
    SECURITY DEFINER SET search_path = public, pg_temp AS $$
  DECLARE
    item text := lower(CASE TG_OP WHEN 'DELETE' THEN OLD.attribute ELSE NEW.attribute END);
    given text := CASE TG_OP WHEN 'DELETE' THEN NULL ELSE panel_plain_value(NEW.value) END;
    before subscribers;
    changed subscribers;
    later timestamptz;
  BEGIN
    IF item NOT IN ('cleartext-password', 'expiration', 'auth-type') THEN
      PERFORM panel_refuse(format('The panel keeps no "%s" for a subscriber.', NEW.attribute),
        'A subscriber has Cleartext-Password, Expiration, and Auth-Type := Reject. Speeds and pools belong to the service.');
    ELSIF TG_OP <> 'DELETE' AND coalesce(NEW.op, ':=') NOT IN (':=', '==', '=') THEN
      PERFORM panel_refuse(format('The operator "%s" has no meaning for "%s".', NEW.op, NEW.attribute), 'Write := instead.');
    ELSIF TG_OP = 'UPDATE' AND item <> lower(OLD.attribute) THEN
      PERFORM panel_refuse('A row of radcheck keeps its attribute.', 'Delete the row, and insert another one.');
    END IF;
    IF item = 'cleartext-password' AND given !~ '^[\\x20-\\x7e]{1,128}$' THEN
      PERFORM panel_refuse('A password has 1 to 128 printable ASCII characters.', 'Choose another one.');
    ELSIF item = 'auth-type' AND lower(given) <> 'reject' THEN
      PERFORM panel_refuse('The only Auth-Type that the panel keeps is Reject.', 'FreeRADIUS finds the others by itself.');
    ELSIF item = 'expiration' AND given IS NOT NULL THEN
      later := panel_time_of(given);
    END IF;
    IF TG_OP <> 'DELETE' AND coalesce(NEW.username, '') !~ '^[A-Za-z0-9._@-]{1,64}$' THEN
      PERFORM panel_refuse('A user name has 1 to 64 letters, digits and . _ @ -', 'Choose another one.');
    END IF;
    IF TG_OP = 'INSERT' THEN
      INSERT INTO subscribers (username) VALUES (NEW.username) ON CONFLICT (username) DO NOTHING RETURNING * INTO before;
      IF before.id IS NOT NULL THEN PERFORM panel_audit('create', 'subscriber', before.id, jsonb_build_object('username', NEW.username)); END IF;
      SELECT * INTO before FROM subscribers WHERE username = NEW.username FOR UPDATE;
      IF (CASE item WHEN 'cleartext-password' THEN before.password_sealed IS NOT NULL
                    WHEN 'expiration' THEN before.expires_at IS NOT NULL ELSE NOT before.is_active END) THEN
        PERFORM panel_refuse(format('"%s" has a row with "%s" already.', NEW.username, NEW.attribute),
          'UPDATE this row, or DELETE it first.', '23505');
      END IF;
    ELSE
      SELECT * INTO before FROM subscribers WHERE id = OLD.id / 4 FOR UPDATE;
      -- Somebody else has removed the subscriber.
      IF before.id IS NULL THEN RETURN NULL; END IF;
    END IF;
    IF TG_OP = 'DELETE' AND item = 'auth-type' AND before.is_active AND before.expires_at <= now() THEN
      PERFORM panel_refuse(format('"%s" is refused because the paid time is over.', OLD.username),
        'Change or delete the row with Expiration.');
    END IF;
    UPDATE subscribers SET
      username = CASE TG_OP WHEN 'DELETE' THEN before.username ELSE NEW.username END,
      password_sealed = CASE WHEN item <> 'cleartext-password' THEN before.password_sealed
                             WHEN given IS NOT NULL THEN panel_seal(given) END,
      expires_at = CASE item WHEN 'expiration' THEN later ELSE before.expires_at END,
      is_active = CASE item WHEN 'auth-type' THEN given IS NULL ELSE before.is_active END,
      updated_at = now(), row_version = row_version + 1
     WHERE id = before.id RETURNING * INTO changed;
    PERFORM panel_audit('change', 'subscriber', before.id, panel_changes(to_jsonb(before), to_jsonb(changed)));
    IF TG_OP = 'DELETE' THEN RETURN OLD; END IF;
    NEW.id := before.id * 4 + CASE item WHEN 'cleartext-password' THEN 0 WHEN 'expiration' THEN 1 ELSE 2 END;
    NEW.op := ':=';
    RETURN NEW;
  END $$`;

/** Reads a time as FreeRADIUS does: as seconds since 1970, or for example as "31 Dec 2026". */
const TIME = `
  CREATE OR REPLACE FUNCTION panel_time_of(written text) RETURNS timestamptz LANGUAGE plpgsql STABLE AS $$
  DECLARE read timestamptz;
  BEGIN
    BEGIN
      read := CASE WHEN written ~ '^\\d{5,11}$' THEN to_timestamp(written::bigint) ELSE written::timestamptz END;
    EXCEPTION WHEN data_exception THEN read := NULL;
    END;
    IF read IS NULL OR read < '1970-01-01Z' OR read >= '9999-01-01Z' THEN
      PERFORM panel_refuse(format('"%s" is no time.', written), 'Write for example: 31 Dec 2026 23:59:59', '22007');
    END IF;
    RETURN read;
  END $$`;

const USER_GROUP = `
  CREATE OR REPLACE FUNCTION panel_write_radusergroup() RETURNS trigger LANGUAGE plpgsql
    SECURITY DEFINER SET search_path = public, pg_temp AS $$
  DECLARE
    before subscribers;
    sold integer;
  BEGIN
    IF TG_OP <> 'DELETE' THEN
      SELECT id INTO sold FROM services WHERE NEW.groupname IN ('service-' || id, name) ORDER BY NEW.groupname = name LIMIT 1;
      IF sold IS NULL THEN
        PERFORM panel_refuse(format('There is no service "%s".', NEW.groupname),
          'A group is a service of the panel: write its name, or "service-" and its number.', '23503');
      END IF;
    END IF;
    SELECT * INTO before FROM subscribers WHERE username = CASE TG_OP WHEN 'INSERT' THEN NEW.username ELSE OLD.username END FOR UPDATE;
    IF before.id IS NULL AND TG_OP = 'INSERT' THEN
      PERFORM panel_refuse(format('There is no subscriber "%s".', NEW.username), 'First write a password into radcheck.', '23503');
    ELSIF before.id IS NULL THEN
      RETURN NULL;
    ELSIF TG_OP = 'INSERT' AND before.service_id IS NOT NULL THEN
      PERFORM panel_refuse(format('"%s" has a service already, and can have only one.', NEW.username),
        'UPDATE this row, or DELETE it first.', '23505');
    ELSIF TG_OP = 'UPDATE' AND NEW.username <> OLD.username THEN
      PERFORM panel_refuse('A subscriber gets another name in radcheck.', 'UPDATE radcheck SET username = ...');
    END IF;
    UPDATE subscribers SET service_id = sold, updated_at = now(), row_version = row_version + 1 WHERE id = before.id;
    PERFORM panel_audit('change', 'subscriber', before.id,
      jsonb_build_object('service_id', jsonb_build_array(before.service_id, sold)));
    IF TG_OP = 'DELETE' THEN RETURN OLD; END IF;
    NEW.id := before.id;
    NEW.groupname := 'service-' || sold;
    NEW.priority := 1;
    RETURN NEW;
  END $$`;

export const RADIUS_WRITES = [
  ...HELPERS,
  TIME,
  WRITE_RADCHECK,
  USER_GROUP,
  // Without the key, the view has no passwords. Then an UPDATE would change nothing, and say nothing.
  `CREATE OR REPLACE FUNCTION panel_need_key() RETURNS trigger LANGUAGE plpgsql AS $$
   BEGIN
     PERFORM panel_require_key();
     RETURN NULL;
   END $$`,
  `CREATE OR REPLACE TRIGGER panel_need_key BEFORE UPDATE OR DELETE ON radcheck
     FOR EACH STATEMENT EXECUTE FUNCTION panel_need_key()`,
  `CREATE OR REPLACE TRIGGER panel_write INSTEAD OF INSERT OR UPDATE OR DELETE ON radcheck
     FOR EACH ROW EXECUTE FUNCTION panel_write_radcheck()`,
  `CREATE OR REPLACE TRIGGER panel_write INSTEAD OF INSERT OR UPDATE OR DELETE ON radusergroup
     FOR EACH ROW EXECUTE FUNCTION panel_write_radusergroup()`,
] as const;
