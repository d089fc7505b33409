/**
 * The tables of FreeRADIUS' own schema, as views of the panel's tables. FreeRADIUS' own statements read them. What other
 * programs write into them is in `radius-writes.ts`.
 */

/** The service's speeds at this time of day. A rule may go over midnight. */
const SPEEDS_NOW = `
  LATERAL (
    SELECT coalesce(rule.download_kbps, services.download_kbps) AS download_kbps,
           coalesce(rule.upload_kbps, services.upload_kbps) AS upload_kbps
      FROM (VALUES (true)) AS always LEFT JOIN LATERAL (
        SELECT download_kbps, upload_kbps FROM bandwidth_rules
         WHERE service_id = services.id AND is_active
           AND CASE WHEN from_time <= to_time THEN localtime >= from_time AND localtime < to_time
                    ELSE localtime >= from_time OR localtime < to_time END
         ORDER BY id LIMIT 1) AS rule ON true) AS now_sold`;

/**
 * What each subscriber has used today, and since the service's reset day. `is_slowed`: one of the service's quotas is used up,
 * and the service has a slower speed for this. A subscriber without a service has no row.
 */
const FUP_STATES = `
  CREATE OR REPLACE VIEW fup_states AS
    SELECT subscribers.id AS subscriber_id, subscribers.username, services.id AS service_id, period.began_on,
           used.today_bytes, used.period_bytes, services.daily_quota_bytes, services.monthly_quota_bytes,
           coalesce((services.slow_download_kbps IS NOT NULL OR services.slow_upload_kbps IS NOT NULL)
             AND (used.today_bytes >= services.daily_quota_bytes OR used.period_bytes >= services.monthly_quota_bytes), false)
             AS is_slowed
      FROM subscribers
      JOIN services ON services.id = subscribers.service_id
      CROSS JOIN LATERAL (
        SELECT CASE WHEN extract(day FROM current_date) >= services.quota_reset_day THEN date_trunc('month', current_date)
                    ELSE date_trunc('month', current_date) - interval '1 month' END::date + services.quota_reset_day - 1
                 AS began_on) AS period
      CROSS JOIN LATERAL (
        SELECT least(coalesce(sum(download_bytes + upload_bytes) FILTER (WHERE day >= current_date), 0), 9007199254740991)::bigint
                 AS today_bytes,
               least(coalesce(sum(download_bytes + upload_bytes), 0), 9007199254740991)::bigint AS period_bytes
          FROM fup_counters WHERE subscriber_id = subscribers.id AND day >= period.began_on) AS used`;

/**
 * FreeRADIUS removes quotes around a value, and interprets backslashes in it. Only a value that it would change gets our own
 * quotes. So other programs read most passwords as they are.
 */
const QUOTED = `
  CREATE OR REPLACE FUNCTION panel_radius_value(clear text) RETURNS text LANGUAGE sql IMMUTABLE PARALLEL SAFE AS $$
    SELECT CASE WHEN clear ~ '^[^\\s''"\`\\\\]([^\\\\]*[^\\s\\\\])?$' THEN clear
                ELSE '"' || replace(replace(clear, '\\', '\\\\'), '"', '\\"') || '"' END
  $$`;

/**
 * Each subscriber has up to three rows. `Auth-Type := Reject` refuses the inactive and the expired. `Expiration` is in seconds
 * since 1970, which FreeRADIUS reads alike in every time zone.
 */
const CHECK = `
  CREATE OR REPLACE VIEW radcheck AS
    SELECT id, username, attribute, op, value FROM (
      SELECT id * 4 + item.place AS id, username, item.attribute, ':='::text AS op,
             CASE item.place WHEN 0 THEN panel_radius_value(panel_open(password_sealed))
                             WHEN 1 THEN floor(extract(epoch FROM expires_at))::bigint::text
                             ELSE 'Reject' END AS value
        FROM subscribers
       CROSS JOIN (VALUES (0, 'Cleartext-Password'), (1, 'Expiration'), (2, 'Auth-Type')) AS item (place, attribute)
       WHERE CASE item.place WHEN 0 THEN password_sealed IS NOT NULL
                             WHEN 1 THEN expires_at IS NOT NULL
                             ELSE NOT is_active OR coalesce(expires_at <= now(), false) END) AS known
     WHERE value IS NOT NULL`;

/**
 * The session ends when the subscriber expires. A subscriber whose quota is used up gets the slower speed. The service's speed
 * in `radgroupreply` has the operator `=`, so it does not replace this one.
 */
const REPLY = `
  CREATE OR REPLACE VIEW radreply AS
    SELECT id * 2 AS id, username, 'Session-Timeout'::text AS attribute, ':='::text AS op,
           greatest(60, least(2147483647, extract(epoch FROM expires_at - now())))::bigint::text AS value
      FROM subscribers WHERE expires_at > now()
    UNION ALL
    SELECT subscriber_id * 2 + 1, username, 'Mikrotik-Rate-Limit', ':=',
           least(services.slow_upload_kbps, now_sold.upload_kbps) || 'k/'
             || least(services.slow_download_kbps, now_sold.download_kbps) || 'k'
      FROM fup_states JOIN services ON services.id = service_id CROSS JOIN ${SPEEDS_NOW}
     WHERE is_slowed`;

const GROUP_REPLY = `
  CREATE OR REPLACE VIEW radgroupreply AS
    SELECT services.id * 10 + 1 AS id, 'service-' || services.id AS groupname, 'Mikrotik-Rate-Limit'::text AS attribute,
           '='::text AS op, now_sold.upload_kbps || 'k/' || now_sold.download_kbps || 'k' AS value
      FROM services CROSS JOIN ${SPEEDS_NOW}
    UNION ALL
    SELECT id * 10 + 2, 'service-' || id, 'Framed-Pool', ':=', pool FROM services WHERE pool <> ''`;

const NAS = `
  CREATE OR REPLACE VIEW nas AS
    SELECT id, address AS nasname, name AS shortname, type, ports, panel_open(secret_sealed) AS secret,
           NULL::text AS server, NULL::text AS community, coalesce(description, name) AS description
      FROM nas_devices`;

export const RADIUS_VIEWS_SQL = [
  `ALTER TABLE services
     ADD COLUMN IF NOT EXISTS quota_reset_day integer NOT NULL DEFAULT 1 CHECK (quota_reset_day BETWEEN 1 AND 28),
     ADD COLUMN IF NOT EXISTS slow_download_kbps integer CHECK (slow_download_kbps > 0),
     ADD COLUMN IF NOT EXISTS slow_upload_kbps integer CHECK (slow_upload_kbps > 0)`,
  'ALTER TABLE nas_devices ADD COLUMN IF NOT EXISTS description text',
  QUOTED,
  FUP_STATES,
  CHECK,
  REPLY,
  GROUP_REPLY,
  NAS,
] as const;
