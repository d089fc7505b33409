/**
 * How accounting records become one row for each session, and the bytes of each subscriber and day. The rules hold for every
 * program that writes `radacct`, also for FreeRADIUS with its own statements. So records may come late, twice, or in another
 * order.
 */

/**
 * The time of a session tells which record is newer, because it only grows. A record that is late or comes twice changes no
 * counter that is higher already: FreeRADIUS' own statements would lower it, and the next record would count the same bytes
 * again.
 */
const MERGE_RECORDS = `
  CREATE OR REPLACE FUNCTION panel_merge_record() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN
    -- least() and greatest() ignore null.
    NEW.acctstarttime := least(OLD.acctstarttime, NEW.acctstarttime);
    NEW.acctupdatetime := greatest(OLD.acctupdatetime, NEW.acctupdatetime);
    IF NEW.acctsessiontime > OLD.acctsessiontime THEN RETURN NEW; END IF;
    NEW.acctsessiontime := greatest(OLD.acctsessiontime, NEW.acctsessiontime);
    NEW.acctinputoctets := greatest(OLD.acctinputoctets, NEW.acctinputoctets);
    NEW.acctoutputoctets := greatest(OLD.acctoutputoctets, NEW.acctoutputoctets);
    RETURN NEW;
  END $$`;

/**
 * After a restart, a router may use the name of an old session again. Then the old row gets another name, and the new session
 * has a row of its own. Otherwise FreeRADIUS would drop all its records, because the session has ended already. A late record of
 * the old session may have no time of its own, but it is at most some minutes late.
 */
const PART_SESSIONS = `
  CREATE OR REPLACE FUNCTION panel_part_sessions() RETURNS trigger LANGUAGE plpgsql
    SECURITY DEFINER SET search_path = public, pg_temp AS $$
  BEGIN
    UPDATE radacct SET acctuniqueid = acctuniqueid || '-' || radacctid
     WHERE acctuniqueid = NEW.acctuniqueid
       AND acctstoptime + CASE acctterminatecause WHEN 'NAS-Reboot' THEN interval '0' ELSE interval '5 minutes' END
         < NEW.acctupdatetime - coalesce(NEW.acctsessiontime, 0) * interval '1 second';
    RETURN NEW;
  END $$`;

/**
 * Records who is online, and how much traffic each subscriber has used. "Output" is what the router sent to the subscriber. A
 * counter that is lower than before has begun again at 0. A tool may delete old sessions: then nobody stays online because of
 * them, and the traffic stays counted. Sums never exceed the largest safe integer of JavaScript.
 */
const COUNT_SESSIONS = `
  CREATE OR REPLACE FUNCTION panel_count_session() RETURNS trigger LANGUAGE plpgsql
    SECURITY DEFINER SET search_path = public, pg_temp AS $$
  DECLARE
    was_open integer := 0;
    is_open integer := 0;
    down bigint := 0;
    up bigint := 0;
    counted integer;
  BEGIN
    IF TG_OP <> 'INSERT' THEN
      was_open := (OLD.acctstoptime IS NULL)::integer;
    END IF;
    IF TG_OP <> 'DELETE' THEN
      is_open := (NEW.acctstoptime IS NULL)::integer;
      down := coalesce(NEW.acctoutputoctets, 0);
      up := coalesce(NEW.acctinputoctets, 0);
    END IF;
    IF TG_OP = 'UPDATE' THEN
      down := down - CASE WHEN down >= OLD.acctoutputoctets THEN OLD.acctoutputoctets ELSE 0 END;
      up := up - CASE WHEN up >= OLD.acctinputoctets THEN OLD.acctinputoctets ELSE 0 END;
    END IF;
    SELECT id INTO counted FROM subscribers
     WHERE username = CASE TG_OP WHEN 'DELETE' THEN OLD.username ELSE NEW.username END;
    IF counted IS NULL THEN RETURN NULL; END IF;
    IF was_open <> is_open THEN
      UPDATE subscribers SET open_sessions = greatest(0, open_sessions + is_open - was_open) WHERE id = counted;
    END IF;
    IF down > 0 OR up > 0 THEN
      INSERT INTO fup_counters AS counter (subscriber_id, day, download_bytes, upload_bytes)
      VALUES (counted, coalesce(NEW.acctupdatetime, NEW.acctstoptime, now())::date, greatest(down, 0), greatest(up, 0))
      ON CONFLICT (subscriber_id, day) DO UPDATE
        SET download_bytes = least(counter.download_bytes::numeric + excluded.download_bytes, 9007199254740991),
            upload_bytes = least(counter.upload_bytes::numeric + excluded.upload_bytes, 9007199254740991);
    END IF;
    RETURN NULL;
  END $$`;

/** A router that reports its restart has no sessions from before. FreeRADIUS can write this into `nasreload` alone. */
const END_SESSIONS = `
  CREATE OR REPLACE FUNCTION panel_end_sessions_of_nas() RETURNS trigger LANGUAGE plpgsql
    SECURITY DEFINER SET search_path = public, pg_temp AS $$
  BEGIN
    UPDATE radacct SET acctstoptime = NEW.reloadtime, acctupdatetime = NEW.reloadtime, acctterminatecause = 'NAS-Reboot'
     WHERE acctstoptime IS NULL AND nasipaddress = NEW.nasipaddress AND acctstarttime <= NEW.reloadtime;
    RETURN NULL;
  END $$`;

/**
 * FreeRADIUS writes the password that somebody typed into `pass`, in clear. Every server and every backup would have it, so
 * it is not kept. Sign-ins of more than 90 days ago are removed a few at a time, with each new one.
 */
const KEEP_SIGN_INS = `
  CREATE OR REPLACE FUNCTION panel_keep_postauth() RETURNS trigger LANGUAGE plpgsql
    SECURITY DEFINER SET search_path = public, pg_temp AS $$
  BEGIN
    NEW.pass := NULL;
    DELETE FROM radpostauth WHERE id IN (
      SELECT id FROM radpostauth WHERE authdate < now() - interval '90 days' ORDER BY authdate LIMIT 2 FOR UPDATE SKIP LOCKED);
    RETURN NEW;
  END $$`;

/** The tables that FreeRADIUS itself writes, with the names and types of its own schema. */
export const RADIUS_COUNTING = [
  `CREATE TABLE IF NOT EXISTS radpostauth (
     id bigserial PRIMARY KEY,
     username text NOT NULL,
     pass text,
     reply text,
     calledstationid text,
     callingstationid text,
     authdate timestamptz NOT NULL DEFAULT now(),
     class text)`,
  'CREATE INDEX IF NOT EXISTS radpostauth_of_user ON radpostauth (username, authdate)',
  'CREATE INDEX IF NOT EXISTS radpostauth_oldest ON radpostauth (authdate)',
  `CREATE TABLE IF NOT EXISTS nasreload (
     nasipaddress inet PRIMARY KEY,
     reloadtime timestamptz NOT NULL)`,
  MERGE_RECORDS,
  PART_SESSIONS,
  COUNT_SESSIONS,
  END_SESSIONS,
  KEEP_SIGN_INS,
  `CREATE OR REPLACE TRIGGER panel_merge_record BEFORE UPDATE ON radacct
     FOR EACH ROW EXECUTE FUNCTION panel_merge_record()`,
  `CREATE OR REPLACE TRIGGER panel_part_sessions BEFORE INSERT ON radacct
     FOR EACH ROW EXECUTE FUNCTION panel_part_sessions()`,
  `CREATE OR REPLACE TRIGGER panel_count_session AFTER INSERT OR UPDATE OR DELETE ON radacct
     FOR EACH ROW EXECUTE FUNCTION panel_count_session()`,
  `CREATE OR REPLACE TRIGGER panel_end_sessions_of_nas AFTER INSERT OR UPDATE ON nasreload
     FOR EACH ROW EXECUTE FUNCTION panel_end_sessions_of_nas()`,
  `CREATE OR REPLACE TRIGGER panel_keep_postauth BEFORE INSERT ON radpostauth
     FOR EACH ROW EXECUTE FUNCTION panel_keep_postauth()`,
] as const;
