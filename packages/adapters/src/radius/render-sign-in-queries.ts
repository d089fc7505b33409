/** The SQL statements of a sign-in. They read only what every released schema has. */

/**
 * Whether this database may say no: it takes writes, or it streams and has replayed all that it has received. No clock is
 * involved, so an idle copy stays current. A diverged copy has no receiver, or has replayed more than it has received.
 */
const IS_CURRENT = `
  CASE WHEN pg_is_in_recovery()
       THEN pg_last_wal_receive_lsn() = pg_last_wal_replay_lsn() AND EXISTS (SELECT FROM pg_stat_wal_receiver)
       ELSE current_setting('transaction_read_only') = 'off' END`;

/** A prepared statement fails for good if a migration changes the types of its result. */
const columns = (attribute: string): string => `0, '', (${attribute})::text, value::text, op::text`;

/** Marks a past expiry for the reject log. FreeRADIUS cannot compare it itself, because its dates end in 2106. */
const CHECK_ATTRIBUTE = `
  CASE WHEN attribute <> 'Expiration' THEN attribute
       WHEN value::bigint <= extract(epoch FROM now()) THEN 'ProxPanel-Expired-At' ELSE attribute END`;

/** One statement reads both, so that the state is the one in which the subscriber was looked up. */
const CHECK = `
  SELECT ${columns(CHECK_ATTRIBUTE)} FROM radcheck WHERE username = $1
  UNION ALL SELECT 0, '', 'ProxPanel-May-Reject', '1', ':=' WHERE ${IS_CURRENT}`;

/** The subscriber's own value comes before the service's. `radgroupcheck` is always empty. */
const REPLY = `
  SELECT ${columns('attribute')} FROM (
    SELECT DISTINCT ON (attribute) * FROM (
      SELECT 0 AS rank, id, attribute, value, op FROM radreply WHERE username = $1
      UNION ALL
      SELECT 1, id, attribute, value, op FROM radgroupreply
       WHERE groupname = (SELECT groupname FROM radusergroup WHERE username = $1)) AS offered
     ORDER BY attribute, rank) AS chosen
   ORDER BY rank, id`;

/**
 * Planning these views takes far longer than reading them, so each connection plans once. This is one statement, because
 * FreeRADIUS would not notice the failure of a second one.
 */
const PREPARE = `DO $do$ BEGIN
  SET plan_cache_mode = force_generic_plan;
  SET jit = off;
  EXECUTE $sql$PREPARE sign_in_check (text) AS ${CHECK}$sql$;
  EXECUTE $sql$PREPARE sign_in_reply (text) AS ${REPLY}$sql$;
  END $do$`;

/** Returns settings of the module `sql`. */
export function renderSignInQueries(): string {
  return `open_query = "${PREPARE.replaceAll(/\s+/g, ' ')}"
authorize_check_query = "EXECUTE sign_in_check ('%{SQL-User-Name}')"
authorize_reply_query = "EXECUTE sign_in_reply ('%{SQL-User-Name}')"
`;
}
