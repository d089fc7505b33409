/**
 * Closes sessions whose Stop was lost, and takes such a close back when the router knows better (docs/radius.md#lost-stops).
 * Triggers do this, so that it holds for every program's statements, in any order of the records.
 *
 * Locks are taken in this order: the reboot lock, `newest_sessions`, `radacct`, `subscribers`, `fup_counters`.
 */

/** Shared by records, exclusive for a reboot. Otherwise a Start and the reboot that ends it could miss each other. */
export const REBOOT_LOCK = '7220008';
/** The values of `acctterminatecause` that mark a close without a Stop. */
export const INFERRED = "('Superseded', 'NAS-Reboot', 'Stale-Session')";
export const CORRECTIONS = 'proxpanel.session_corrections';
/**
 * A function keeps its plans. Made while `radacct` was empty, they would read all of it for each record of a reconnect storm. JIT
 * is off because a scan that cannot be avoided then looks expensive.
 */
export const BY_INDEX = 'SET enable_seqscan = off SET enable_sort = off SET jit = off';

const TABLES = [
  'LOCK TABLE nasreload IN SHARE ROW EXCLUSIVE MODE',
  // When the session's newest record arrived. The other times may be by the router's clock, which can be hours off.
  'ALTER TABLE radacct ADD COLUMN IF NOT EXISTS received_at timestamptz',
  'ALTER TABLE radacct ALTER COLUMN received_at SET DEFAULT now()',
  // Instead of an index on all of radacct, which could take longer to build than a migration may.
  `CREATE TABLE IF NOT EXISTS newest_sessions (
     username text COLLATE "C" NOT NULL,
     nasipaddress inet NOT NULL,
     callingstationid text COLLATE "C" NOT NULL,
     started_at timestamptz NOT NULL,
     PRIMARY KEY (username, nasipaddress, callingstationid))`,
] as const;

/** Closes a record that a reboot or a newer session has overtaken. A time in the future comes from a wrong clock. */
const INFER_STOP = `
  CREATE OR REPLACE FUNCTION panel_infer_stop(given radacct, began timestamptz) RETURNS radacct LANGUAGE plpgsql AS $$
  DECLARE
    heard timestamptz := coalesce(given.acctupdatetime, began);
    horizon timestamptz := now() + interval '1 minute';
    rebooted timestamptz;
    superseded timestamptz;
  BEGIN
    IF given.acctstoptime IS NOT NULL THEN RETURN given; END IF;
    SELECT reloadtime INTO rebooted FROM nasreload
     WHERE nasipaddress = given.nasipaddress AND reloadtime > heard AND reloadtime <= horizon;
    SELECT started_at INTO superseded FROM newest_sessions
     WHERE username = given.username AND nasipaddress = given.nasipaddress AND callingstationid = given.callingstationid
       AND started_at > began AND started_at BETWEEN heard AND horizon;
    IF superseded < coalesce(rebooted, 'infinity') THEN
      given.acctstoptime := heard;
      given.acctterminatecause := 'Superseded';
    ELSIF rebooted IS NOT NULL THEN
      given.acctstoptime := rebooted;
      given.acctterminatecause := 'NAS-Reboot';
    END IF;
    RETURN given;
  END $$`;

/**
 * Sees each record of a new or closed session: FreeRADIUS' own statements also try an INSERT then. It takes over the job of
 * `panel_part_sessions` in `radius-counting.ts`, to look the row up only once.
 *
 * ON CONFLICT DO UPDATE refuses a row that a trigger of its statement has changed. So a correction waits in a variable of the
 * transaction until the statement ends.
 */
const RECEIVE_RECORD = `
  CREATE OR REPLACE FUNCTION panel_receive_record() RETURNS trigger LANGUAGE plpgsql
    SECURITY DEFINER SET search_path = public, pg_temp ${BY_INDEX} AS $$
  DECLARE
    reported_start timestamptz := NEW.acctupdatetime - coalesce(NEW.acctsessiontime, 0) * interval '1 second';
    began timestamptz := least(NEW.acctstarttime, reported_start);
    has_station boolean := NEW.username <> '' AND NEW.callingstationid <> '' AND began IS NOT NULL;
    known radacct;
    older bigint[];
  BEGIN
    PERFORM pg_advisory_xact_lock_shared(${REBOOT_LOCK});
    SELECT * INTO known FROM radacct WHERE acctuniqueid = NEW.acctuniqueid FOR NO KEY UPDATE;
    IF known.acctstoptime + (CASE known.acctterminatecause WHEN 'NAS-Reboot' THEN interval '0' ELSE interval '5 minutes' END)
       < reported_start THEN
      UPDATE radacct SET acctuniqueid = acctuniqueid || '-' || radacctid WHERE radacctid = known.radacctid;
      known := NULL;
    END IF;
    IF known.radacctid IS NULL AND has_station THEN
      -- This row's lock lets a station's new sessions in one at a time. The one before may have been this same session.
      INSERT INTO newest_sessions AS newest VALUES (NEW.username, NEW.nasipaddress, NEW.callingstationid, began)
      ON CONFLICT (username, nasipaddress, callingstationid) DO UPDATE SET started_at = greatest(newest.started_at, began);
      SELECT * INTO known FROM radacct WHERE acctuniqueid = NEW.acctuniqueid FOR NO KEY UPDATE;
      -- Only the index by user gives this order. With "=", the planner may read the router's index of all open sessions.
      older := ARRAY(
        SELECT radacctid FROM radacct
         WHERE acctstoptime IS NULL AND username BETWEEN NEW.username AND NEW.username AND nasipaddress = NEW.nasipaddress
           AND callingstationid = NEW.callingstationid AND acctuniqueid <> NEW.acctuniqueid
           AND acctstarttime < began AND coalesce(acctupdatetime, acctstarttime) <= began
         ORDER BY username FOR NO KEY UPDATE);
      IF older <> '{}' THEN
        UPDATE radacct SET acctstoptime = coalesce(acctupdatetime, acctstarttime), acctterminatecause = 'Superseded'
         WHERE radacctid = ANY (older);
      END IF;
    END IF;
    IF known.radacctid IS NULL THEN RETURN panel_infer_stop(NEW, began); END IF;
    IF known.acctstoptime IS NOT NULL AND known.acctterminatecause IN ${INFERRED}
       AND (NEW.acctstoptime IS NOT NULL OR NEW.acctsessiontime > coalesce(known.acctsessiontime, 0)) THEN
      PERFORM FROM subscribers WHERE username = known.username FOR NO KEY UPDATE;
      PERFORM set_config('${CORRECTIONS}',
        concat_ws(',', nullif(current_setting('${CORRECTIONS}', true), ''), to_json(panel_infer_stop(NEW, began))), true);
    END IF;
    RETURN NEW;
  END $$`;

/** A Stop replaces the inferred end. An interim reopens the session if it is later than that end. */
const CORRECT_SESSIONS = `
  CREATE OR REPLACE FUNCTION panel_correct_sessions() RETURNS trigger LANGUAGE plpgsql
    SECURITY DEFINER SET search_path = public, pg_temp ${BY_INDEX} AS $$
  DECLARE
    corrections json := '[' || current_setting('${CORRECTIONS}') || ']';
    given radacct;
  BEGIN
    PERFORM set_config('${CORRECTIONS}', '', true);
    FOR given IN SELECT * FROM json_populate_recordset(NULL::radacct, corrections) LOOP
      UPDATE radacct SET acctstoptime = given.acctstoptime, acctterminatecause = given.acctterminatecause,
             acctupdatetime = given.acctupdatetime, acctsessiontime = given.acctsessiontime,
             acctinputoctets = given.acctinputoctets, acctoutputoctets = given.acctoutputoctets
       WHERE acctuniqueid = given.acctuniqueid AND acctterminatecause IN ${INFERRED}
         AND (given.acctstoptime IS NOT NULL OR given.acctupdatetime > acctstoptime);
    END LOOP;
    RETURN NULL;
  END $$`;

/** Notes what `closeSilentSessions` needs. `acctinterval` is the time between the last two interims, as in FreeRADIUS' schema. */
const NOTE_ARRIVAL = `
  CREATE OR REPLACE FUNCTION panel_note_arrival() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN
    NEW.received_at := now();
    IF NEW.acctstoptime IS NULL AND NEW.acctsessiontime > OLD.acctsessiontime THEN
      NEW.acctinterval := NEW.acctsessiontime - OLD.acctsessiontime;
    ELSIF NEW.acctterminatecause = 'Stale-Session' THEN
      -- The router's interval may be longer than it seemed.
      NEW.acctinterval := greatest(OLD.acctinterval, NEW.acctsessiontime - OLD.acctsessiontime);
    END IF;
    RETURN NEW;
  END $$`;

const LOCK_FOR_REBOOT = `
  CREATE OR REPLACE FUNCTION panel_lock_for_reboot() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN
    PERFORM pg_advisory_xact_lock(${REBOOT_LOCK});
    RETURN NULL;
  END $$`;

/** The Stop of a renamed subscriber has the old name, and would leave the subscriber online. */
const RECOUNT_SESSIONS = `
  CREATE OR REPLACE FUNCTION panel_recount_sessions() RETURNS trigger LANGUAGE plpgsql
    SECURITY DEFINER SET search_path = public, pg_temp AS $$
  DECLARE account text := NEW.username;
  BEGIN
    NEW.open_sessions := (SELECT count(*) FROM radacct WHERE acctstoptime IS NULL AND username = account);
    RETURN NEW;
  END $$`;

export const RADIUS_LOST_STOPS = [
  ...TABLES,
  INFER_STOP,
  RECEIVE_RECORD,
  CORRECT_SESSIONS,
  NOTE_ARRIVAL,
  LOCK_FOR_REBOOT,
  RECOUNT_SESSIONS,
  'DROP TRIGGER IF EXISTS panel_part_sessions ON radacct',
  'CREATE OR REPLACE TRIGGER panel_receive_record BEFORE INSERT ON radacct FOR EACH ROW EXECUTE FUNCTION panel_receive_record()',
  `CREATE OR REPLACE TRIGGER panel_correct_sessions AFTER INSERT ON radacct
     FOR EACH STATEMENT WHEN (current_setting('${CORRECTIONS}', true) <> '') EXECUTE FUNCTION panel_correct_sessions()`,
  `CREATE OR REPLACE TRIGGER panel_note_arrival BEFORE UPDATE ON radacct FOR EACH ROW
     WHEN ((NEW.acctupdatetime, NEW.acctsessiontime) IS DISTINCT FROM (OLD.acctupdatetime, OLD.acctsessiontime))
     EXECUTE FUNCTION panel_note_arrival()`,
  `CREATE OR REPLACE TRIGGER panel_lock_for_reboot BEFORE INSERT OR UPDATE ON nasreload
     FOR EACH STATEMENT EXECUTE FUNCTION panel_lock_for_reboot()`,
  `CREATE OR REPLACE TRIGGER panel_recount_sessions BEFORE UPDATE OF username ON subscribers
     FOR EACH ROW WHEN (NEW.username <> OLD.username) EXECUTE FUNCTION panel_recount_sessions()`,
  'REVOKE ALL ON FUNCTION panel_receive_record(), panel_correct_sessions(), panel_recount_sessions() FROM public',
] as const;
