/** Closes the sessions whose interims have stopped (docs/radius.md#lost-stops). */
import type { DatabasePool } from '../connections/pool.ts';
import { unlessTableMissing } from '../connections/before-migration.ts';
import { isSubscriberOf } from '../migrations/session-subscribers.ts';

/** For one call, so that its WAL does not leave a secondary behind. */
const MAX_CLOSED = 5_000;
/** Each session runs several triggers. A statement that times out closes nothing, and would fail in the same way next time. */
const BATCH_SIZE = 250;
/** Three missed interims, and half an interval for the third to arrive. */
const SILENT_INTERVALS = 3.5;
/** RFC 2869 allows no interval under a minute. A router that reports sooner has had another reason, such as a new address. */
const MIN_INTERVAL_SECONDS = 55;
/** A row from before the migration has only the router's time, so its silence counts from the migration at the earliest. */
const HEARD_AT = 'coalesce(received_at, greatest(acctupdatetime, interval_changed_at))';

/**
 * A session that has sent interims is measured by its own interval. One that has not is measured by its router's, but only if it
 * was asked for the present interval, and the router sent interims for sessions of its kind when it began. Routers that report
 * the same address are told apart by their entries in the panel. Entry 0 stands for all of them, for a session whose entry is unknown.
 */
const FIND_SQL = `
  WITH quiet AS MATERIALIZED (
    SELECT radacctid, nasipaddress, source_address, coalesce(nasporttype, '') AS kind, acctstarttime, received_at,
           ${HEARD_AT} AS heard_at,
           least(received_at, acctstarttime) > interval_changed_at AS was_asked,
           CASE WHEN acctinterval >= $2 THEN acctinterval WHEN acctsessiontime >= $2 THEN least(acctsessiontime, 86400) END AS own_seconds
      FROM radacct, (SELECT * FROM radius_settings LIMIT 1) AS settings
     WHERE acctstoptime IS NULL
       AND ${HEARD_AT} < $1::timestamptz - make_interval(secs => $3::float8 * interim_interval_seconds)),
  reporting AS MATERIALIZED (
    SELECT nasipaddress, source_address, coalesce(nasporttype, '') AS kind, acctinterval, acctstarttime, acctupdatetime
      FROM radacct
     WHERE (acctstoptime IS NULL OR acctstarttime > now() - interval '24 hours') AND acctinterval >= $2
       AND EXISTS (SELECT FROM quiet WHERE own_seconds IS NULL AND was_asked)),
  entries AS MATERIALIZED (
    SELECT source_address,
           (SELECT id FROM nas_devices WHERE address::inet >>= source_address ORDER BY masklen(address::inet) DESC LIMIT 1) AS entry
      FROM (SELECT source_address FROM reporting UNION SELECT source_address FROM quiet) AS sources),
  routers AS MATERIALIZED (
    SELECT nasipaddress, kind, CASE grouping(entry) WHEN 0 THEN entry ELSE 0 END AS entry,
           percentile_disc(0.5) WITHIN GROUP (ORDER BY acctinterval) AS seconds, min(acctstarttime) AS since, max(acctupdatetime) AS until
      FROM reporting LEFT JOIN entries USING (source_address)
     GROUP BY nasipaddress, kind, ROLLUP (entries.entry)),
  measured AS (
    SELECT quiet.*, coalesce(own_seconds, CASE WHEN was_asked AND acctstarttime
             BETWEEN since - make_interval(secs => seconds) AND until + make_interval(secs => seconds) THEN seconds END) AS seconds
      FROM quiet LEFT JOIN entries USING (source_address)
      LEFT JOIN routers ON (routers.nasipaddress, routers.kind, routers.entry) = (quiet.nasipaddress, quiet.kind, coalesce(entries.entry, 0)))
  SELECT radacctid, received_at::text FROM measured
   WHERE heard_at < $1::timestamptz - make_interval(secs => $3::float8 * seconds)
     AND $5::timestamptz < $1::timestamptz - make_interval(secs => seconds)
   LIMIT $4`;

/**
 * A session that has reported since the search stays open. Locked rows are left for the next call, so this never waits for
 * accounting and cannot deadlock with it.
 */
const CLOSE_SQL = `
  WITH silent AS MATERIALIZED (
    SELECT session.* FROM json_to_recordset($1) AS found (radacctid bigint, received_at timestamptz), LATERAL (
      SELECT radacctid, panel_subscriber_of(radacct) AS subscriber_id FROM radacct
       WHERE radacctid = found.radacctid AND acctstoptime IS NULL AND received_at IS NOT DISTINCT FROM found.received_at
         FOR NO KEY UPDATE SKIP LOCKED) AS session)
  UPDATE radacct SET acctstoptime = coalesce(acctupdatetime, acctstarttime, received_at), acctterminatecause = 'Stale-Session'
   WHERE radacctid = ANY (ARRAY(
     SELECT radacctid FROM silent
      WHERE subscriber_id IS NULL OR EXISTS (SELECT FROM subscribers WHERE id = subscriber_id FOR NO KEY UPDATE SKIP LOCKED)))
  RETURNING 1`;

/** These rows only serve late records, and stations with random addresses would add to them for ever. */
const PRUNE_SQL = `
  DELETE FROM newest_sessions WHERE ctid = ANY (ARRAY(
    SELECT ctid FROM newest_sessions WHERE started_at < $1::timestamptz - interval '168 hours' LIMIT $2 FOR UPDATE SKIP LOCKED))`;

/** The names of a deleted subscriber only serve late records and the disconnect. */
const PRUNE_NAMES_SQL = `
  DELETE FROM cluster_former_names WHERE ctid = ANY (ARRAY(
    SELECT ctid FROM cluster_former_names WHERE (subscriber_id, subscriber_created_at) IN (
      SELECT subscriber_id, subscriber_created_at FROM cluster_former_names AS former
       WHERE deleted_at < $1::timestamptz - interval '168 hours' AND NOT EXISTS (SELECT FROM subscribers WHERE ${isSubscriberOf('former')})
       LIMIT $2)
       FOR UPDATE SKIP LOCKED))`;

/**
 * Returns how many sessions it has closed: none before the migration. Faults: READ_ONLY, DATABASE_DOWN.
 *
 * @param completeUntil Every record that a member received before this time is in the database.
 * @param healthySince RADIUS has worked since then. Routers drop interims during an outage, so each session gets an interval to report.
 */
export async function closeSilentSessions(
  panel: DatabasePool,
  completeUntil: Date,
  healthySince: Date = new Date(0),
): Promise<number> {
  const until = completeUntil.toISOString();
  const close = async (): Promise<number> => {
    for (const sql of [PRUNE_SQL, PRUNE_NAMES_SQL]) await panel.query(sql, [until, MAX_CLOSED]);
    const values = [until, MIN_INTERVAL_SECONDS, SILENT_INTERVALS, MAX_CLOSED, healthySince.toISOString()];
    const silent = await panel.query(FIND_SQL, values);
    let count = 0;
    for (let start = 0; start < silent.length; start += BATCH_SIZE)
      count += (await panel.query(CLOSE_SQL, [JSON.stringify(silent.slice(start, start + BATCH_SIZE))])).length;
    return count;
  };
  return unlessTableMissing(close(), 0);
}
