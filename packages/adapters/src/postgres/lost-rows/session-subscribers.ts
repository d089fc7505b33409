/** Brings a session's subscriber from an old main to main (docs/safety.md#merging-radius-rows). */
import type { SessionSubscriber } from '@proxpanel/contracts/cluster/lost-rows';
import type { Adding } from '@proxpanel/cluster/ports/lost-row-ports';
import { onlyRow, type Session } from '../connections/session.ts';
import { fingerprintOf } from '../migrations/moved-sessions.ts';
import { isSubscriberOf } from '../migrations/session-subscribers.ts';

type Transaction = Pick<Session, 'query'>;

const READ_SQL = `
  SELECT radacctid::text, subscriber_id::text AS id, subscriber_created_at::text AS created_at, first_seconds::text
    FROM cluster_sessions WHERE radacctid = ANY ($1::bigint[]) AND subscriber_id IS NOT NULL`;

const GIVEN = 'json_populate_record(NULL::radacct, $1) AS given';
const dayOf = (time: string): string => `(${time} AT TIME ZONE panel_time_zone())::date`;
const HEARD_ON = dayOf('coalesce(acctupdatetime, acctstoptime, now())');

/**
 * The sessions of a name that were counted for nobody. The start is taken from `received_at`, because a router's clock may be hours off.
 * The two servers' clocks may differ a little too. The lock holds back the next record, which would not see the subscriber yet.
 *
 * A subscriber who was deleted has lost the counters, so one without any gets its own sessions again.
 */
const UNCOUNTED_SQL = `
  SELECT radacctid FROM radacct LEFT JOIN cluster_sessions AS bound USING (radacctid), subscribers
   WHERE subscribers.id = $1 AND radacct.radacctid = ANY ($2) AND acctstarttime > $3::timestamptz - interval '2 days'
     AND received_at - coalesce(acctsessiontime, 0) * interval '1 second' > $3::timestamptz - interval '1 minute'
     AND (bound.subscriber_id IS NULL AND radacct.username = subscribers.username
       OR ${isSubscriberOf('bound')} AND subscribers.created_at = $3 AND NOT EXISTS (SELECT FROM fup_counters WHERE subscriber_id = $1))
     FOR NO KEY UPDATE OF radacct`;

const NAMES_SQL = `
  SELECT id::text, created_at::text, since, username || ARRAY(SELECT username FROM cluster_former_names WHERE subscriber_id = id) AS names
    FROM unnest($1::text[], $2::text[]) AS given (name, since) JOIN subscribers ON username = name`;

interface Named {
  readonly id: string;
  readonly created_at: string;
  readonly since: string;
  readonly names: readonly string[];
}

/** Most new subscribers have no session on main, and then need no statement of their own. */
const SESSIONS_SQL = `
  SELECT radacctid::text, username FROM radacct
   WHERE username = ANY ($1) AND acctstarttime > (SELECT min(since) FROM unnest($2::timestamptz[]) AS since) - interval '2 days'
   UNION SELECT radacctid::text, username FROM radacct WHERE username = ANY ($1) AND acctstoptime IS NULL`;

/** Has a row if the session must go to the other server's subscriber. Of two servers, the one that heard of it first knows who signed in. */
const MISBOUND_SQL = `
  SELECT (SELECT id FROM subscribers WHERE ${isSubscriberOf('bound')}) AS "countedId",
         listed.subscriber_id AS id, listed.subscriber_created_at::text AS "createdAt"
    FROM radacct JOIN cluster_sessions AS bound USING (radacctid),
         panel_find_subscriber(radacct, (NULL, NULL, NULL, $3, $2)::cluster_sessions) AS listed
   WHERE radacct.radacctid = $1 AND ($5 OR bound.subscriber_id IS NULL OR bound.first_seconds > $4)
     AND (bound.subscriber_id, bound.subscriber_created_at) IS DISTINCT FROM (listed.subscriber_id, listed.subscriber_created_at)`;

interface Misbound {
  readonly countedId: number | null;
  readonly id: number;
  readonly createdAt: string;
}

const takenBack = (counter: string, octets: string): string =>
  `least(${counter}, greatest(0, ${octets} - (sum(${counter}) OVER (ORDER BY day DESC) - ${counter})))`;

/** A row does not say on which of its days the traffic was, so the newest days give it back first. */
const UNCOUNT_SQL = `
  WITH taken AS (
    SELECT day, ${takenBack('download_bytes', 'acctoutputoctets')} AS down, ${takenBack('upload_bytes', 'acctinputoctets')} AS up
      FROM radacct, fup_counters
     WHERE radacctid = $1 AND subscriber_id = $2 AND day BETWEEN least(${dayOf('acctstarttime')}, ${HEARD_ON}) AND ${HEARD_ON})
  UPDATE fup_counters SET download_bytes = download_bytes - down, upload_bytes = upload_bytes - up
    FROM taken WHERE subscriber_id = $2 AND fup_counters.day = taken.day AND down + up > 0`;

const DROP_EMPTY_SQL = 'DELETE FROM fup_counters WHERE subscriber_id = $1 AND download_bytes = 0 AND upload_bytes = 0';

/** Binds the sessions, and counts them as `panel_count_session` would have done. */
const COUNT_SQL = `
  WITH sessions AS MATERIALIZED (
    SELECT panel_bind_session(radacct, (radacctid, NULL, coalesce($4, first_seconds), $3, $2)::cluster_sessions) AS id,
           ${HEARD_ON} AS day, acctoutputoctets AS down, acctinputoctets AS up
      FROM radacct LEFT JOIN cluster_sessions USING (radacctid) WHERE radacctid = ANY ($1))
  INSERT INTO fup_counters AS counter (subscriber_id, day, download_bytes, upload_bytes)
  SELECT id, day, least(sum(greatest(down, 0)), 9007199254740991), least(sum(greatest(up, 0)), 9007199254740991)
    FROM sessions WHERE id IS NOT NULL AND (down > 0 OR up > 0) GROUP BY 1, 2
  ON CONFLICT (subscriber_id, day) DO UPDATE
    SET download_bytes = least(counter.download_bytes::numeric + excluded.download_bytes, 9007199254740991),
        upload_bytes = least(counter.upload_bytes::numeric + excluded.upload_bytes, 9007199254740991)`;

const OPEN_SQL = 'SELECT panel_count_open_sessions($1)';

/** On the old main: returns the subscribers of these sessions, by `radacctid`. */
export async function readSessionSubscribers(
  session: Transaction,
  ids: readonly string[],
): Promise<ReadonlyMap<unknown, SessionSubscriber>> {
  if (ids.length === 0) return new Map();
  const rows = await session.query<SessionSubscriber & { radacctid: string }>(READ_SQL, [ids]);
  return new Map(rows.map(({ radacctid, ...subscriber }) => [radacctid, subscriber]));
}

/** @param sinces for each subscriber's name, the time from which its sessions count. */
async function countSessions(transaction: Transaction, sinces: ReadonlyMap<string, string>): Promise<void> {
  if (sinces.size === 0) return;
  const subscribers = await transaction.query<Named>(NAMES_SQL, [[...sinces.keys()], [...sinces.values()]]);
  const values = [subscribers.flatMap(({ names }) => names), [...sinces.values()]];
  const sessions = await transaction.query<{ radacctid: string; username: string }>(SESSIONS_SQL, values);
  for (const { id, created_at: createdAt, since, names } of subscribers) {
    const named = sessions.filter(({ username }) => names.includes(username)).map(({ radacctid }) => radacctid);
    if (named.length === 0) continue;
    const uncounted = await transaction.query<{ radacctid: number }>(UNCOUNTED_SQL, [id, named, since]);
    const ids = uncounted.map(({ radacctid }) => radacctid);
    if (ids.length > 0) await transaction.query(COUNT_SQL, [ids, id, createdAt, null]);
    await transaction.query(
      'SELECT FROM radacct WHERE acctstoptime IS NULL AND username = ANY ($1) FOR NO KEY UPDATE',
      [names],
    );
    await transaction.query(OPEN_SQL, [id]);
  }
}

/** `countSessions` only notes the name. Call `countNotedSessions` before the commit. */
export function sessionsIn(transaction: Transaction): Pick<
  Adding,
  'countSessions' | 'bindSession' | 'findMovedSession'
> & {
  readonly countNotedSessions: () => Promise<void>;
} {
  const noted = new Map<string, string>();
  return {
    countSessions: (username, since) => Promise.resolve(void noted.set(username, since)),
    countNotedSessions: () => countSessions(transaction, noted),
    async bindSession(radacctid, { id, created_at: createdAt, first_seconds: firstSeconds }, isNew) {
      const [found] = await transaction.query<Misbound>(MISBOUND_SQL, [radacctid, id, createdAt, firstSeconds, isNew]);
      if (found === undefined) return;
      await transaction.query(UNCOUNT_SQL, [radacctid, found.countedId]);
      await transaction.query(DROP_EMPTY_SQL, [found.countedId]);
      await transaction.query(COUNT_SQL, [[radacctid], found.id, found.createdAt, firstSeconds]);
      for (const each of [found.countedId, found.id]) await transaction.query(OPEN_SQL, [each]);
    },
    async findMovedSession(row) {
      const values = [JSON.stringify(row)];
      await transaction.query(`SELECT pg_advisory_xact_lock(${fingerprintOf('given')}) FROM ${GIVEN}`, values);
      const sql = `SELECT panel_find_moved_session(given)::text AS id FROM ${GIVEN}`;
      return onlyRow(await transaction.query<{ id: string | null }>(sql, values)).id;
    },
  };
}
