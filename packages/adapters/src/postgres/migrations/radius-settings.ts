/**
 * The table `radius_settings`, and the views and functions that depend on it (docs/settings.md#radius-settings). The time zone is a
 * row and not a setting of PostgreSQL, so that replicas, backups and open connections all have the same one.
 */

/**
 * The zone of this session, under a name that means the same on every machine. `localtime` does not, and AT TIME ZONE reads `CET`
 * as a fixed offset. Such a name is replaced by that of a zone with the same clock in the coming year.
 */
const PRESENT_ZONE = `
  CASE WHEN current_setting('TimeZone') ~ '^(UTC$|[A-Z][A-Za-z]+/)' THEN current_setting('TimeZone') ELSE coalesce(
    (SELECT name FROM pg_timezone_names
      WHERE name ~ '^(Etc|Europe|Asia|Africa|America|Australia|Pacific|Atlantic|Indian)/'
        AND NOT EXISTS (SELECT FROM generate_series(now(), now() + interval '1 year', interval '1 hour') AS at
                         WHERE at AT TIME ZONE name <> at::timestamp)
      ORDER BY name <> 'Etc/UTC', name !~ '^(Etc|Europe)/', name LIMIT 1),
    current_setting('TimeZone')) END`;

const TABLE = [
  `CREATE TABLE IF NOT EXISTS radius_settings (
     the_only boolean PRIMARY KEY DEFAULT true CHECK (the_only),
     time_zone text NOT NULL,
     interim_interval_seconds integer NOT NULL DEFAULT 300 CHECK (interim_interval_seconds BETWEEN 60 AND 86400),
     interval_changed_at timestamptz(3) NOT NULL DEFAULT now(),
     router_logins text[] NOT NULL DEFAULT '{}',
     row_version integer NOT NULL DEFAULT 0)`,
  `INSERT INTO radius_settings (time_zone) VALUES (${PRESENT_ZONE}) ON CONFLICT DO NOTHING`,
  // A running FreeRADIUS reads the table as soon as it exists, which is before `prepareDatabase` grants the other rights.
  `DO $$ BEGIN
     IF to_regrole('proxpanel_radius') IS NOT NULL THEN GRANT SELECT ON radius_settings TO proxpanel_radius; END IF;
   END $$`,
] as const;

/** A server whose tzdata lacks the zone uses its own: an error here would stop all sign-ins and all accounting. */
const TIME_ZONE = `
  CREATE OR REPLACE FUNCTION panel_time_zone() RETURNS text LANGUAGE plpgsql STABLE
    SECURITY DEFINER SET search_path = public, pg_temp AS $$
  DECLARE
    business_zone text;
    tried timestamp;
  BEGIN
    SELECT time_zone INTO STRICT business_zone FROM radius_settings;
    tried := now() AT TIME ZONE business_zone;
    RETURN business_zone;
  EXCEPTION WHEN invalid_parameter_value OR no_data_found THEN
    RETURN current_setting('TimeZone');
  END $$`;

/** As subqueries, these are evaluated only when a row needs them, and not by the planner. */
const TODAY = '(SELECT (now() AT TIME ZONE panel_time_zone())::date)';
const TIME_OF_DAY = '(SELECT (now() AT TIME ZONE panel_time_zone())::time)';

/** Whether a row of `bandwidth_rules` is for the row of `services`, at this time of day. Over midnight, one of the two bounds is enough. */
export const RULE_APPLIES = `service_id = services.id AND is_active
       AND ((${TIME_OF_DAY} >= from_time) = (${TIME_OF_DAY} < to_time)) = (from_time < to_time)`;

const JOIN_RULE = `
  LEFT JOIN LATERAL (
    SELECT download_kbps, upload_kbps FROM bandwidth_rules
     WHERE ${RULE_APPLIES}
     ORDER BY id LIMIT 1) AS rule ON true`;

const speedNow = (way: 'upload' | 'download'): string => `coalesce(rule.${way}_kbps, services.${way}_kbps)`;

/**
 * The slower speed of a subscriber whose quota is used up, or null. It is a function because FreeRADIUS' own statements are planned
 * anew for each sign-in, while a function keeps its plan.
 */
const SLOW_RATE = `
  CREATE OR REPLACE FUNCTION panel_slow_rate(subscriber integer) RETURNS text LANGUAGE plpgsql STABLE
    SECURITY DEFINER SET search_path = public, pg_temp AS $$
  BEGIN
    RETURN (SELECT least(slow_upload_kbps, ${speedNow('upload')}) || 'k/' || least(slow_download_kbps, ${speedNow('download')}) || 'k'
              FROM fup_states JOIN services ON services.id = service_id ${JOIN_RULE}
             WHERE subscriber_id = subscriber AND is_slowed);
  END $$`;

/** The interval is here and not in `radgroupreply`, because a subscriber may have no service. */
const REPLY = `
  CREATE OR REPLACE VIEW radreply AS
    SELECT item.id, username, item.attribute, ':='::text AS op, item.value
      FROM subscribers CROSS JOIN LATERAL (VALUES
        (-id, 'Acct-Interim-Interval', (SELECT interim_interval_seconds::text FROM radius_settings)),
        (id * 2, 'Session-Timeout', CASE WHEN expires_at > now()
           THEN greatest(60, least(2147483647, extract(epoch FROM expires_at - now())))::bigint::text END),
        (id * 2 + 1, 'Mikrotik-Rate-Limit', (
           SELECT panel_slow_rate(subscribers.id) FROM services
            WHERE services.id = service_id AND coalesce(slow_download_kbps, slow_upload_kbps) IS NOT NULL))
      ) AS item (id, attribute, value)
     WHERE item.value IS NOT NULL`;

/** Billing programs remove a user with a DELETE on each table. The interval's row must not make that fail. */
const KEEP_INTERVAL = [
  `CREATE OR REPLACE FUNCTION panel_keep_interval() RETURNS trigger LANGUAGE plpgsql AS $$
   BEGIN
     IF OLD.attribute = 'Acct-Interim-Interval' THEN RETURN NULL; END IF;
     RETURN OLD;
   END $$`,
  // Triggers run in the order of their names, so this one comes before the refusal of `panel_write`.
  'CREATE OR REPLACE TRIGGER panel_keep_interval INSTEAD OF DELETE ON radreply FOR EACH ROW EXECUTE FUNCTION panel_keep_interval()',
] as const;

export const GROUP_REPLY = `
  CREATE OR REPLACE VIEW radgroupreply AS
    SELECT services.id * 10 + 1 AS id, 'service-' || services.id AS groupname, 'Mikrotik-Rate-Limit'::text AS attribute,
           '='::text AS op, ${speedNow('upload')} || 'k/' || ${speedNow('download')} || 'k' AS value
      FROM services ${JOIN_RULE}
    UNION ALL
    SELECT id * 10 + 2, 'service-' || id, 'Framed-Pool', ':=', pool FROM services WHERE pool <> ''`;

const FUP_STATES = `
  CREATE OR REPLACE VIEW fup_states AS
    SELECT subscribers.id AS subscriber_id, username, service_id, began_on, today_bytes, period_bytes,
           daily_quota_bytes, monthly_quota_bytes,
           (coalesce(slow_download_kbps, slow_upload_kbps) IS NOT NULL
             AND (today_bytes >= daily_quota_bytes OR period_bytes >= monthly_quota_bytes)) IS TRUE AS is_slowed
      FROM subscribers
      JOIN services ON services.id = service_id
      CROSS JOIN LATERAL (
        SELECT date_trunc('month', (${TODAY} - quota_reset_day + 1)::timestamp)::date + quota_reset_day - 1 AS began_on) AS period
      CROSS JOIN LATERAL (
        SELECT least(coalesce(sum(download_bytes + upload_bytes) FILTER (WHERE day >= ${TODAY}), 0), 9007199254740991)::bigint
                 AS today_bytes,
               least(coalesce(sum(download_bytes + upload_bytes), 0), 9007199254740991)::bigint AS period_bytes
          FROM fup_counters WHERE subscriber_id = subscribers.id AND day >= began_on) AS used`;

/** As in `radius-counting.ts`, but traffic belongs to the business day. OLD is null for an INSERT, and NEW for a DELETE. */
const COUNT_SESSIONS = `
  CREATE OR REPLACE FUNCTION panel_count_session() RETURNS trigger LANGUAGE plpgsql
    SECURITY DEFINER SET search_path = public, pg_temp AS $$
  DECLARE
    opened integer := (TG_OP <> 'DELETE' AND NEW.acctstoptime IS NULL)::integer
                    - (TG_OP <> 'INSERT' AND OLD.acctstoptime IS NULL)::integer;
    down bigint := greatest(0,
      NEW.acctoutputoctets - CASE WHEN NEW.acctoutputoctets >= OLD.acctoutputoctets THEN OLD.acctoutputoctets ELSE 0 END);
    up bigint := greatest(0,
      NEW.acctinputoctets - CASE WHEN NEW.acctinputoctets >= OLD.acctinputoctets THEN OLD.acctinputoctets ELSE 0 END);
    account text := CASE TG_OP WHEN 'DELETE' THEN OLD.username ELSE NEW.username END;
  BEGIN
    IF opened <> 0 THEN
      UPDATE subscribers SET open_sessions = greatest(0, open_sessions + opened) WHERE username = account;
    END IF;
    IF down > 0 OR up > 0 THEN
      INSERT INTO fup_counters AS counter (subscriber_id, day, download_bytes, upload_bytes)
      SELECT id, (coalesce(NEW.acctupdatetime, NEW.acctstoptime, now()) AT TIME ZONE panel_time_zone())::date, down, up
        FROM subscribers WHERE username = account
      ON CONFLICT (subscriber_id, day) DO UPDATE
        SET download_bytes = least(counter.download_bytes::numeric + excluded.download_bytes, 9007199254740991),
            upload_bytes = least(counter.upload_bytes::numeric + excluded.upload_bytes, 9007199254740991);
    END IF;
    RETURN NULL;
  END $$`;

/** An `Expiration` without an offset is in the business zone, unless the program has chosen a zone for its connection. */
const EXPIRATION = [
  // The SET clause gives the caller's zone back at the end.
  `CREATE OR REPLACE FUNCTION panel_parse_time(written text, in_zone text) RETURNS timestamptz LANGUAGE plpgsql STABLE SET TimeZone = 'UTC' AS $$
   BEGIN
     PERFORM set_config('TimeZone', in_zone, true);
     RETURN CASE WHEN written ~ '^\\d{5,11}$' THEN to_timestamp(written::bigint) ELSE written::timestamptz END;
   EXCEPTION WHEN data_exception THEN RETURN NULL;
   END $$`,
  `CREATE OR REPLACE FUNCTION panel_time_of(written text) RETURNS timestamptz LANGUAGE plpgsql STABLE AS $$
   DECLARE
     chosen text := (SELECT setting FROM pg_settings
                      WHERE name = 'TimeZone' AND source IN ('session', 'client', 'user', 'database user'));
     parsed timestamptz := panel_parse_time(written, coalesce(chosen, panel_time_zone()));
   BEGIN
     IF parsed IS NULL OR parsed < '1970-01-01Z' OR parsed >= '9999-01-01Z' THEN
       PERFORM panel_refuse(format('"%s" is no time.', written), 'Write for example: 31 Dec 2026 23:59:59', '22007');
     END IF;
     RETURN parsed;
   END $$`,
] as const;

/** FreeRADIUS' own statement writes its machine's local time without an offset. It runs at the sign-in, so that time is now. */
const SIGN_IN_TIMES = [
  `CREATE OR REPLACE FUNCTION panel_date_postauth() RETURNS trigger LANGUAGE plpgsql AS $$
   BEGIN
     NEW.authdate := now();
     RETURN NEW;
   END $$`,
  `CREATE OR REPLACE TRIGGER panel_date_postauth BEFORE INSERT ON radpostauth
     FOR EACH ROW WHEN (session_user = 'proxpanel_radius') EXECUTE FUNCTION panel_date_postauth()`,
  "ALTER FUNCTION panel_keep_postauth() SET TimeZone = 'UTC'",
] as const;

/** Otherwise whoever takes a name that has become free could log in to the routers. */
const FOLLOW_ROUTER_LOGINS = [
  `CREATE OR REPLACE FUNCTION panel_follow_router_login() RETURNS trigger LANGUAGE plpgsql
     SECURITY DEFINER SET search_path = public, pg_temp AS $$
   BEGIN
     UPDATE radius_settings
        SET router_logins = array_remove(array_replace(router_logins, OLD.username, NEW.username), NULL), row_version = row_version + 1
      WHERE OLD.username = ANY (router_logins) AND NEW.username IS DISTINCT FROM OLD.username;
     RETURN NULL;
   END $$`,
  `CREATE OR REPLACE TRIGGER panel_follow_router_login AFTER DELETE OR UPDATE OF username ON subscribers
     FOR EACH ROW EXECUTE FUNCTION panel_follow_router_login()`,
  'REVOKE ALL ON FUNCTION panel_follow_router_login() FROM public',
] as const;

export const RADIUS_SETTINGS = [
  ...TABLE,
  TIME_ZONE,
  SLOW_RATE,
  // In the order in which a sign-in locks the views.
  REPLY,
  FUP_STATES,
  GROUP_REPLY,
  ...KEEP_INTERVAL,
  COUNT_SESSIONS,
  ...EXPIRATION,
  ...SIGN_IN_TIMES,
  ...FOLLOW_ROUTER_LOGINS,
] as const;
