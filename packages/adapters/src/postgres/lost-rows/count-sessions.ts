/**
 * A router goes on reporting the session of a subscriber whom a failover has lost. Main stores these records, and counts them for
 * nobody. So they are counted when the subscriber arrives, as `panel_count_session` would have done.
 */
import type { Session } from '../connections/session.ts';

/**
 * The start is taken from `received_at`, because a router's clock may be hours off. The two servers' clocks may differ a little too.
 * The lock holds back the next record, which would otherwise not see the subscriber yet.
 */
const COUNT_SQL = `
  WITH sessions AS (
    SELECT acctoutputoctets AS down, acctinputoctets AS up, coalesce(acctupdatetime, acctstoptime, now()) AS heard_at
      FROM radacct
     WHERE username = $1 AND acctstarttime > $2::timestamptz - interval '2 days'
       AND received_at - coalesce(acctsessiontime, 0) * interval '1 second' > $2::timestamptz - interval '1 minute'
       FOR NO KEY UPDATE)
  INSERT INTO fup_counters AS counter (subscriber_id, day, download_bytes, upload_bytes)
  SELECT id, (heard_at AT TIME ZONE panel_time_zone())::date,
         least(sum(greatest(down, 0)), 9007199254740991), least(sum(greatest(up, 0)), 9007199254740991)
    FROM sessions, subscribers WHERE username = $1 AND (down > 0 OR up > 0) GROUP BY 1, 2
  ON CONFLICT (subscriber_id, day) DO UPDATE
    SET download_bytes = least(counter.download_bytes::numeric + excluded.download_bytes, 9007199254740991),
        upload_bytes = least(counter.upload_bytes::numeric + excluded.upload_bytes, 9007199254740991)`;

const OPEN_SQL = `
  UPDATE subscribers SET open_sessions = counted.sessions
    FROM (SELECT count(*) FROM (SELECT FROM radacct WHERE acctstoptime IS NULL AND username = $1 FOR NO KEY UPDATE) AS open)
      AS counted (sessions)
   WHERE username = $1 AND open_sessions <> counted.sessions`;

export async function countSessions(
  transaction: Pick<Session, 'query'>,
  username: string,
  since: string,
): Promise<void> {
  await transaction.query(COUNT_SQL, [username, since]);
  await transaction.query(OPEN_SQL, [username]);
}
