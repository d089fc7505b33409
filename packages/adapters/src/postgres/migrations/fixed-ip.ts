/** A subscriber's fixed IP address, which `radreply` shows and takes as `Framed-IP-Address`. */

/** The same limits as `fixedIpSchema`. */
const COLUMN = `
  ALTER TABLE subscribers ADD COLUMN IF NOT EXISTS fixed_ip inet UNIQUE
    CHECK (family(fixed_ip) = 4 AND masklen(fixed_ip) = 32 AND NOT fixed_ip <<= ANY ('{0.0.0.0/8,127.0.0.0/8,224.0.0.0/3}'::inet[]))`;

/** The other rows keep their ids, which leaves only the lowest integers for the address. */
const ID_OFFSET = '2147483647';

const REPLY = `
  CREATE OR REPLACE VIEW radreply AS
    SELECT item.id, username, item.attribute, ':='::text AS op, item.value
      FROM subscribers CROSS JOIN LATERAL (VALUES
        (id - ${ID_OFFSET}, 'Framed-IP-Address', host(fixed_ip)),
        (-id, 'Acct-Interim-Interval', (SELECT interim_interval_seconds::text FROM radius_settings)),
        (id * 2, 'Session-Timeout', CASE WHEN expires_at > now()
           THEN greatest(60, least(2147483647, extract(epoch FROM expires_at - now())))::bigint::text END),
        (id * 2 + 1, 'Mikrotik-Rate-Limit', (
           SELECT panel_slow_rate(subscribers.id) FROM services
            WHERE services.id = service_id AND coalesce(slow_download_kbps, slow_upload_kbps) IS NOT NULL))
      ) AS item (id, attribute, value)
     WHERE item.value IS NOT NULL`;

/** OLD is null for an INSERT, and NEW for a DELETE. */
const WRITE = `
  CREATE OR REPLACE FUNCTION panel_write_radreply() RETURNS trigger LANGUAGE plpgsql
    SECURITY DEFINER SET search_path = public, pg_temp AS $$
  DECLARE
    item text := coalesce(OLD.attribute, NEW.attribute, '');
    before subscribers;
    changed subscribers;
  BEGIN
    IF lower(item) <> 'framed-ip-address' THEN
      PERFORM panel_refuse(format('The panel keeps no "%s" in radreply.', item),
        CASE lower(item) WHEN 'session-timeout' THEN 'It follows from Expiration in radcheck.'
                         WHEN 'mikrotik-rate-limit' THEN 'The speed belongs to the service: change it in radgroupreply.'
                         WHEN 'framed-pool' THEN 'The pool belongs to the service: change it in radgroupreply.'
                         ELSE 'A subscriber gets what the service has, in radgroupreply.' END, '0A000');
    ELSIF NEW.op NOT IN (':=', '=') THEN
      PERFORM panel_refuse(format('The operator "%s" has no meaning for "%s".', NEW.op, item), 'Write := instead.');
    ELSIF NEW.username <> OLD.username OR lower(NEW.attribute) <> lower(OLD.attribute) THEN
      PERFORM panel_refuse('A row of radreply keeps its user name and attribute.', 'Delete the row, and insert another one.');
    END IF;
    SELECT * INTO before FROM subscribers WHERE username = coalesce(OLD.username, NEW.username) FOR UPDATE;
    IF before.id IS NULL AND TG_OP = 'INSERT' THEN
      PERFORM panel_refuse(format('There is no subscriber "%s".', NEW.username), 'First write a password into radcheck.', '23503');
    ELSIF before.id IS NULL THEN
      RETURN NULL;
    ELSIF TG_OP = 'INSERT' AND before.fixed_ip IS NOT NULL THEN
      PERFORM panel_refuse(format('"%s" has a row with "%s" already.', NEW.username, item), 'UPDATE this row, or DELETE it first.', '23505');
    END IF;
    BEGIN
      UPDATE subscribers
         SET fixed_ip = CASE WHEN TG_OP <> 'DELETE' THEN btrim(panel_plain_value(coalesce(NEW.value, '')))::inet END,
             updated_at = now(), row_version = row_version + 1
       WHERE id = before.id RETURNING * INTO changed;
    EXCEPTION
      WHEN invalid_text_representation OR check_violation THEN
        PERFORM panel_refuse(format('"%s" is no address for a subscriber.', NEW.value), 'Write one IPv4 address, such as 10.20.0.15.', '22P02');
      WHEN unique_violation THEN
        PERFORM panel_refuse(format('Another subscriber has the address %s.', NEW.value), 'Choose another one.', '23505');
    END;
    PERFORM panel_audit('change', 'subscriber', before.id, panel_changes(to_jsonb(before), to_jsonb(changed)));
    IF TG_OP = 'DELETE' THEN RETURN OLD; END IF;
    NEW.id := before.id - ${ID_OFFSET};
    NEW.op := ':=';
    RETURN NEW;
  END $$`;

export const FIXED_IP = [
  // This locks the view before the table, as a sign-in does. The other order could deadlock.
  'DROP TRIGGER IF EXISTS panel_write ON radreply',
  COLUMN,
  REPLY,
  WRITE,
  'REVOKE ALL ON FUNCTION panel_write_radreply() FROM public',
  'CREATE TRIGGER panel_write INSTEAD OF INSERT OR UPDATE OR DELETE ON radreply FOR EACH ROW EXECUTE FUNCTION panel_write_radreply()',
] as const;
