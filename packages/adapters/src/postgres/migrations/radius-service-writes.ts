/** What other programs write into `radgroupreply` and `nas`, and the tables in which the panel lets nobody write. See `radius-writes.ts`. */

/** The part of a MikroTik speed, for example "20M", in kbit/s. */
const SPEED = `
  CREATE OR REPLACE FUNCTION panel_kbps_of(written text) RETURNS integer LANGUAGE plpgsql IMMUTABLE AS $$
  DECLARE kbps numeric;
  BEGIN
    IF written ~ '^\\d{1,12}[kKmMgG]?$' THEN
      kbps := rtrim(written, 'kKmMgG')::numeric
        * CASE lower(right(written, 1)) WHEN 'k' THEN 1 WHEN 'm' THEN 1000 WHEN 'g' THEN 1000000 ELSE 0.001 END;
    END IF;
    IF kbps IS NULL OR kbps < 1 OR kbps > 100000000 THEN
      PERFORM panel_refuse(format('"%s" is no speed from 1 kbit/s to 100 Gbit/s.', written),
        'Write upload and download, for example 5M/20M. The panel keeps no bursts.');
    END IF;
    RETURN kbps::integer;
  END $$`;

const GROUP_REPLY = `
  CREATE OR REPLACE FUNCTION panel_write_radgroupreply() RETURNS trigger LANGUAGE plpgsql
    SECURITY DEFINER SET search_path = public, pg_temp AS $$
  DECLARE
    item text := lower(CASE TG_OP WHEN 'DELETE' THEN OLD.attribute ELSE NEW.attribute END);
    given text := CASE TG_OP WHEN 'DELETE' THEN '' ELSE panel_plain_value(NEW.value) END;
    before services;
    changed services;
  BEGIN
    IF item NOT IN ('mikrotik-rate-limit', 'framed-pool') THEN
      PERFORM panel_refuse(format('The panel keeps no "%s" for a service.', NEW.attribute),
        'A service has Mikrotik-Rate-Limit and Framed-Pool.');
    ELSIF TG_OP = 'UPDATE' AND (item <> lower(OLD.attribute) OR NEW.groupname <> OLD.groupname) THEN
      PERFORM panel_refuse('A row of radgroupreply keeps its group and its attribute.', 'Delete the row, and insert another one.');
    ELSIF TG_OP <> 'UPDATE' AND item = 'mikrotik-rate-limit' THEN
      PERFORM panel_refuse('Every service has one speed.', 'UPDATE the row with Mikrotik-Rate-Limit.');
    ELSIF given !~ '^[A-Za-z0-9._-]{0,64}$' AND item = 'framed-pool' THEN
      PERFORM panel_refuse('A pool has at most 64 letters, digits and . _ -', 'Choose another name.');
    END IF;
    SELECT * INTO before FROM services
     WHERE CASE TG_OP WHEN 'INSERT' THEN NEW.groupname IN ('service-' || id, name) ELSE id = OLD.id / 10 END
     ORDER BY NEW.groupname = name LIMIT 1 FOR UPDATE;
    IF before.id IS NULL AND TG_OP = 'INSERT' THEN
      PERFORM panel_refuse(format('There is no service "%s".', NEW.groupname), 'Add it on the page Services, with its price.', '23503');
    ELSIF before.id IS NULL THEN
      RETURN NULL;
    ELSIF TG_OP = 'INSERT' AND before.pool <> '' THEN
      PERFORM panel_refuse('This service has a pool already.', 'UPDATE this row, or DELETE it first.', '23505');
    END IF;
    changed := before;
    IF item = 'framed-pool' THEN
      changed.pool := given;
    ELSE
      changed.upload_kbps := panel_kbps_of(split_part(given, '/', 1));
      changed.download_kbps := panel_kbps_of(CASE WHEN given LIKE '%/%' THEN substr(given, strpos(given, '/') + 1) ELSE given END);
    END IF;
    UPDATE services SET pool = changed.pool, upload_kbps = changed.upload_kbps, download_kbps = changed.download_kbps,
      updated_at = now(), row_version = row_version + 1
     WHERE id = before.id;
    PERFORM panel_audit('change', 'service', before.id, panel_changes(to_jsonb(before), to_jsonb(changed)));
    IF TG_OP = 'DELETE' THEN RETURN OLD; END IF;
    NEW.id := before.id * 10 + CASE item WHEN 'framed-pool' THEN 2 ELSE 1 END;
    NEW.groupname := 'service-' || before.id;
    RETURN NEW;
  END $$`;

const NAS = `
  CREATE OR REPLACE FUNCTION panel_write_nas() RETURNS trigger LANGUAGE plpgsql
    SECURITY DEFINER SET search_path = public, pg_temp AS $$
  DECLARE
    before nas_devices;
    changed nas_devices;
  BEGIN
    IF TG_OP = 'DELETE' THEN
      DELETE FROM nas_devices WHERE id = OLD.id;
      PERFORM panel_audit('remove', 'nas', OLD.id, jsonb_build_object('name', jsonb_build_array(OLD.shortname, NULL)));
      RETURN OLD;
    END IF;
    NEW.type := coalesce(NEW.type, 'other');
    NEW.shortname := coalesce(NEW.shortname, NEW.nasname);
    IF NEW.type NOT IN ('mikrotik', 'cisco', 'juniper', 'other') THEN
      PERFORM panel_refuse(format('The panel has no type "%s" of routers.', NEW.type), 'Write mikrotik, cisco, juniper or other.');
    ELSIF coalesce(NEW.server, '') <> '' OR coalesce(NEW.community, '') <> '' THEN
      PERFORM panel_refuse('The panel keeps no "server" and no "community" of a router.', 'Leave these two columns empty.');
    ELSIF coalesce(NEW.shortname, '') !~ '^[^[:cntrl:]]{1,100}$' OR NEW.ports NOT BETWEEN 0 AND 65535 THEN
      PERFORM panel_refuse('A router has a name of 1 to 100 characters, and 0 to 65535 ports.', 'Correct shortname or ports.');
    ELSIF (TG_OP = 'INSERT' OR NEW.secret IS DISTINCT FROM OLD.secret)
      AND coalesce(NEW.secret, '') !~ '^[\\x21-\\x26\\x28-\\x5b\\x5d-\\x7e]{8,128}$' THEN
      PERFORM panel_refuse('A secret has 8 to 128 printable ASCII characters, without spaces, '' and \\.', 'Choose another one.');
    END IF;
    BEGIN
      PERFORM NEW.nasname::inet;
    EXCEPTION WHEN invalid_text_representation THEN
      PERFORM panel_refuse(format('"%s" is no address.', NEW.nasname), 'Write an IP address, or a network such as 10.0.0.0/24.', '22P02');
    END;
    IF TG_OP = 'INSERT' THEN
      INSERT INTO nas_devices (name, address, type, ports, description, secret_sealed)
      VALUES (NEW.shortname, NEW.nasname, NEW.type, NEW.ports, NEW.description, panel_seal(NEW.secret)) RETURNING * INTO changed;
      PERFORM panel_audit('create', 'nas', changed.id,
        jsonb_build_object('name', changed.name, 'address', changed.address, 'secret', 'set'));
    ELSE
      SELECT * INTO before FROM nas_devices WHERE id = OLD.id FOR UPDATE;
      IF before.id IS NULL THEN RETURN NULL; END IF;
      UPDATE nas_devices SET name = NEW.shortname, address = NEW.nasname, type = NEW.type, ports = NEW.ports,
        description = CASE WHEN NEW.description IS DISTINCT FROM OLD.description THEN NEW.description ELSE description END,
        secret_sealed = CASE WHEN NEW.secret IS DISTINCT FROM OLD.secret THEN panel_seal(NEW.secret) ELSE secret_sealed END,
        updated_at = now(), row_version = row_version + 1
       WHERE id = OLD.id RETURNING * INTO changed;
      PERFORM panel_audit('change', 'nas', changed.id, panel_changes(to_jsonb(before), to_jsonb(changed)));
    END IF;
    NEW.id := changed.id;
    RETURN NEW;
  END $$`;

/** `radreply` has only values that the panel calculates, and `radgroupcheck` is always empty. */
const REFUSE = `
  CREATE OR REPLACE FUNCTION panel_refuse_write() RETURNS trigger LANGUAGE plpgsql AS $$
  DECLARE item text := CASE TG_OP WHEN 'DELETE' THEN OLD.attribute ELSE NEW.attribute END;
  BEGIN
    PERFORM panel_refuse(
      format('The panel keeps no "%s" in %s.', item, TG_TABLE_NAME),
      CASE lower(item) WHEN 'session-timeout' THEN 'It follows from Expiration in radcheck.'
                       WHEN 'mikrotik-rate-limit' THEN 'The speed belongs to the service: change it in radgroupreply.'
                       WHEN 'framed-pool' THEN 'The pool belongs to the service: change it in radgroupreply.'
                       ELSE 'A subscriber gets what the service has, in radgroupreply.' END,
      '0A000');
    RETURN NULL;
  END $$`;

const writesOf = (view: string, procedure: string): string =>
  `CREATE OR REPLACE TRIGGER panel_write INSTEAD OF INSERT OR UPDATE OR DELETE ON ${view}
     FOR EACH ROW EXECUTE FUNCTION ${procedure}()`;

export const RADIUS_SERVICE_WRITES = [
  SPEED,
  GROUP_REPLY,
  NAS,
  REFUSE,
  writesOf('radgroupreply', 'panel_write_radgroupreply'),
  writesOf('nas', 'panel_write_nas'),
  writesOf('radreply', 'panel_refuse_write'),
  writesOf('radgroupcheck', 'panel_refuse_write'),
  // These functions run with their owner's rights. Otherwise a login could make a view of its own, and call them with it.
  `REVOKE ALL ON FUNCTION panel_write_radcheck(), panel_write_radusergroup(), panel_write_radgroupreply(), panel_write_nas(),
     panel_part_sessions(), panel_count_session(), panel_end_sessions_of_nas(), panel_keep_postauth() FROM public`,
] as const;
