/** Queues a CoA for each session whose router may have another speed than a sign-in would get now. */
import { onlyRow, type Session } from '../../connections/session.ts';
import {
  ACCEPT_MARGIN,
  CHANGES,
  describeRoutes,
  describeSessions,
  QUEUE,
  RATE,
  SERVICE_RATES,
  sessionIdsOf,
} from './session-sql.ts';

const SCANNED_PER_STEP = 2_000;

/**
 * Changes with a rule's hour, an edit of a service, a rule, the time zone or a router, and the day on which quotas begin again. A rule's
 * hour has no transaction that could queue it, so all of these are found by comparing.
 */
export const FINGERPRINT = `encode(sha256(convert_to(concat_ws('|',
  (SELECT string_agg(groupname || ' ' || value, ',' ORDER BY id) FROM radgroupreply WHERE attribute = 'Mikrotik-Rate-Limit'),
  (SELECT string_agg((id, daily_quota_bytes, monthly_quota_bytes, quota_reset_day, slow_download_kbps, slow_upload_kbps,
                      (SELECT (now() AT TIME ZONE panel_time_zone())::date))::text, ',' ORDER BY id)
     FROM services WHERE coalesce(slow_download_kbps, slow_upload_kbps) IS NOT NULL),
  (SELECT string_agg((id, address, coa_enabled, coa_address, coa_port, secret_sealed)::text, ',' ORDER BY id) FROM nas_devices)),
  'UTF8')), 'hex')`;

/** FreeRADIUS puts the speed of its Accept into `Class` (`policy.conf`), which the router returns and `radacct` has in hexadecimal. */
const CLASS_PREFIX = `'0x' || encode('proxpanel-rate=', 'hex')`;

const changedSince = (time: string): string => `EXISTS (
  SELECT FROM ${CHANGES} WHERE username = ANY (ARRAY[rated.username, subscriber_name] COLLATE "default")
     AND kind = 'speed' AND (NOT is_planned OR due_at > ${time}))`;

/** A stale copy may have accepted the session. Without `Class`, a slowed or recently changed subscriber is in doubt. */
const WAS_ACCEPTED_RIGHT = `
  CASE WHEN starts_with(class, ${CLASS_PREFIX}) THEN class = ${CLASS_PREFIX} || encode(convert_to(rate, 'UTF8'), 'hex')
       ELSE rate = service_rate AND NOT ${changedSince("'-infinity'")} END`;

/** A session that is seen for the first time has the speed of its Accept, unless something has changed since then. */
const queueSpeeds = (picked: string): string => `
  WITH ${describeSessions(picked)}, ${SERVICE_RATES},
  rated AS MATERIALIZED (
    SELECT sessions.*, service_rate, ${RATE} AS rate FROM sessions LEFT JOIN rates USING (service_id) WHERE is_reachable),
  evaluated AS MATERIALIZED (
    SELECT *, (NOT is_known
                AND began_at - ${ACCEPT_MARGIN} > (SELECT greatest(changed_at, now() - interval '24 hours') FROM cluster_coa_state)
                AND ${WAS_ACCEPTED_RIGHT} AND NOT ${changedSince(`began_at - ${ACCEPT_MARGIN}`)}) IS TRUE AS is_current
      FROM rated)
  INSERT INTO ${QUEUE} AS queued (radacctid, acctsessionid, task, source, subscriber_id, rate, due_at)
  SELECT radacctid, acctsessionid, 'speed', source, subscriber_id,
         CASE WHEN is_current THEN rate END, CASE WHEN NOT is_current AND rate IS NOT NULL THEN now() END
    FROM evaluated WHERE NOT is_known OR (rate IS NOT NULL AND rate IS DISTINCT FROM known_rate)
                   OR subscriber_id IS DISTINCT FROM known_subscriber_id
  ON CONFLICT (radacctid, acctsessionid, task) DO UPDATE
    SET source = excluded.source, subscriber_id = excluded.subscriber_id, rate = NULL, due_at = now(), turn = queued.turn + 1, tries = 0,
        outcome = NULL, error_cause = NULL, sent_at = NULL`;

const OF_CHANGES_SQL = queueSpeeds(`
  SELECT radacctid FROM ${CHANGES} WHERE id = ANY ($1) AND kind = 'session'
  UNION ALL
  SELECT found.radacctid FROM ${CHANGES} AS change, LATERAL (${sessionIdsOf('change.subscriber_id', 'change.username')}) AS found
   WHERE change.id = ANY ($1) AND kind IN ('speed', 'removed')`);

const OF_NAMES_SQL = queueSpeeds(
  'SELECT radacctid FROM radacct WHERE acctstoptime IS NULL AND username > $1 AND username <= $2',
);

const LAST_NAME_SQL = `
  SELECT max(username) AS name FROM (
    SELECT username FROM radacct WHERE acctstoptime IS NULL AND username > $1 ORDER BY username LIMIT $2) AS next`;

const HAS_FORKED = '(SELECT forks < panel_count_forks() FROM cluster_coa_state)';

/**
 * Another main may have sent speeds, so all are sent again. That begins when the failover's own load has passed, and takes a fifth of a
 * target's pace, so that real changes go first.
 */
const RESEND_SQL = `
  WITH ${describeRoutes(`SELECT DISTINCT source FROM ${QUEUE} WHERE ${HAS_FORKED}`)}
  UPDATE ${QUEUE} AS queued SET rate = NULL, tries = 0, due_at = now() + interval '1 minute' + place * interval '100 ms'
    FROM (SELECT radacctid, acctsessionid, task, row_number() OVER (PARTITION BY address, port) AS place
            FROM routes JOIN ${QUEUE} USING (source) WHERE task = 'speed' AND rate IS NOT NULL AND ${HAS_FORKED}) AS known
   WHERE (queued.radacctid, queued.acctsessionid, queued.task) = (known.radacctid, known.acctsessionid, known.task);
  UPDATE cluster_coa_state SET forks = panel_count_forks() WHERE forks IS DISTINCT FROM panel_count_forks()`;

export async function planSpeeds(session: Session, changeIds: readonly string[]): Promise<void> {
  await session.query(RESEND_SQL);
  await session.query(
    `UPDATE cluster_coa_state SET fingerprint = present, changed_at = clock_timestamp(), scanned_name = ''
       FROM (SELECT ${FINGERPRINT} AS present) AS now WHERE fingerprint IS DISTINCT FROM present`,
  );
  await session.query(OF_CHANGES_SQL, [changeIds]);
  const { name: from } = onlyRow(
    await session.query<{ name: string | null }>('SELECT scanned_name AS name FROM cluster_coa_state'),
  );
  if (from === null) return;
  const { name: until } = onlyRow(
    await session.query<{ name: string | null }>(LAST_NAME_SQL, [from, SCANNED_PER_STEP]),
  );
  if (until !== null) await session.query(OF_NAMES_SQL, [from, until]);
  await session.query('UPDATE cluster_coa_state SET scanned_name = $1', [until]);
}
