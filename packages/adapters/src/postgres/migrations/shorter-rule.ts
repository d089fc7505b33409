/** Of two bandwidth rules for the same moment, the shorter one applies (docs/radius.md#what-it-reads). */
import { RULE_APPLIES } from './radius-settings.ts';

/** Of two rules with the same length, the older one comes first. */
export const RULE_ORDER = `to_time - from_time + CASE WHEN to_time < from_time THEN interval '24 hours' ELSE '0' END, id`;

const JOIN_RULE = `
  LEFT JOIN LATERAL (
    SELECT download_kbps, upload_kbps FROM bandwidth_rules
     WHERE ${RULE_APPLIES}
     ORDER BY ${RULE_ORDER} LIMIT 1) AS rule ON true`;

const speedNow = (way: 'upload' | 'download'): string => `coalesce(rule.${way}_kbps, services.${way}_kbps)`;

/** As in `radius-settings.ts` and `port-limit.ts`, but for the order. Sign-ins and CoA both read these two. */
export const SHORTER_RULE = [
  `CREATE OR REPLACE VIEW radgroupreply AS
    SELECT services.id * 10 + 1 AS id, 'service-' || services.id AS groupname, 'Mikrotik-Rate-Limit'::text AS attribute,
           '='::text AS op, ${speedNow('upload')} || 'k/' || ${speedNow('download')} || 'k' AS value
      FROM services ${JOIN_RULE}
    UNION ALL
    SELECT id * 10 + 2, 'service-' || id, 'Framed-Pool', ':=', pool FROM services WHERE pool <> ''
    UNION ALL
    SELECT id * 10 + 3, 'service-' || id, 'Port-Limit', ':=', port_limit::text FROM services WHERE port_limit IS NOT NULL`,
  `CREATE OR REPLACE FUNCTION panel_slow_rate(subscriber integer) RETURNS text LANGUAGE plpgsql STABLE
    SECURITY DEFINER SET search_path = public, pg_temp AS $$
  BEGIN
    RETURN (SELECT least(slow_upload_kbps, ${speedNow('upload')}) || 'k/' || least(slow_download_kbps, ${speedNow('download')}) || 'k'
              FROM fup_states JOIN services ON services.id = service_id ${JOIN_RULE}
             WHERE subscriber_id = subscriber AND is_slowed);
  END $$`,
] as const;
