/** Reads what decides a subscriber's next sign-in. The rule and the slow speed come from the same SQL as RADIUS' own. */
import { sql } from 'kysely';
import type { SignInSpeed } from '@proxpanel/contracts/panel/sign-in-outlook';
import type { SignInFacts } from '@proxpanel/panel/ports';
import { unlessTableMissing } from '../connections/before-migration.ts';
import type { DatabasePool } from '../connections/pool.ts';
import { RULE_APPLIES } from '../migrations/radius-settings.ts';
import { RULE_ORDER } from '../migrations/shorter-rule.ts';
import { requireRow } from './audit.ts';

type Db = DatabasePool['db'];

const NO_SERVICE: SignInSpeed = {
  reason: 'no_service',
  download_kbps: null,
  upload_kbps: null,
  rule_name: null,
  slow_until: null,
};

/** The speed is that of RADIUS' own view, because in the tables of 2.2.0 the oldest rule applies, and not the shortest. */
async function readSpeed(db: Db, id: number): Promise<SignInSpeed> {
  const { rows } = await sql<SignInSpeed>`
    SELECT reason, rule_name, rtrim(split_part(rate, '/', 2), 'k')::integer AS download_kbps,
           rtrim(split_part(rate, '/', 1), 'k')::integer AS upload_kbps,
           to_char(CASE WHEN NOT is_slowed OR 0 IN (used.daily_quota_bytes, used.monthly_quota_bytes) THEN NULL
                        WHEN reason = 'monthly_quota' THEN began_on + interval '1 month'
                        ELSE (now() AT TIME ZONE panel_time_zone()) + interval '1 day' END, 'YYYY-MM-DD') AS slow_until
      FROM fup_states AS used JOIN services ON services.id = used.service_id
      JOIN radgroupreply AS reply ON groupname = 'service-' || services.id AND attribute = 'Mikrotik-Rate-Limit'
      LEFT JOIN LATERAL (
        SELECT name AS rule_name FROM bandwidth_rules
         WHERE ${sql.raw(RULE_APPLIES)} AND upload_kbps || 'k/' || download_kbps || 'k' = reply.value
         ORDER BY ${sql.raw(RULE_ORDER)} LIMIT 1) AS rule ON true
     CROSS JOIN LATERAL (
       SELECT coalesce(panel_slow_rate(subscriber_id), reply.value) AS rate,
              CASE WHEN is_slowed AND period_bytes >= used.monthly_quota_bytes THEN 'monthly_quota'
                   WHEN is_slowed THEN 'daily_quota' WHEN rule_name IS NOT NULL THEN 'rule' ELSE 'service' END AS reason
       OFFSET 0) AS speed
     WHERE subscriber_id = ${id}`.execute(db);
  return rows[0] ?? NO_SERVICE;
}

export async function readSignInFacts(db: Db, id: number): Promise<SignInFacts> {
  // `port_limit` through JSON, because the column is missing until main is updated.
  const { rows } = await sql<Omit<SignInFacts, 'speed'>>`
    SELECT is_active, (expires_at <= now()) IS TRUE AS is_expired, password_sealed,
           (open_sessions >= (to_jsonb(services) ->> 'port_limit')::integer) IS TRUE AS is_at_session_limit
      FROM subscribers LEFT JOIN services ON services.id = service_id WHERE subscribers.id = ${id}`.execute(db);
  return { ...requireRow(rows[0], 'subscriber'), speed: await unlessTableMissing(readSpeed(db, id), null) };
}
