/**
 * The two queries of a sign-in, as functions. Planning their views takes far longer than reading them, and a function plans once
 * for each connection. FreeRADIUS sends the queries themselves to a database that lacks this migration.
 */

/**
 * Whether this database may say no: it takes writes, or it streams and has replayed all that it has received. No clock is
 * involved, so an idle copy stays current. A diverged copy has no receiver, or has replayed more than it has received.
 */
const IS_CURRENT = `
  CASE WHEN pg_is_in_recovery()
       THEN pg_last_wal_receive_lsn() = pg_last_wal_replay_lsn() AND EXISTS (SELECT FROM pg_stat_wal_receiver)
       ELSE current_setting('transaction_read_only') = 'off' END`;

/** FreeRADIUS reads five columns, and ignores the first two. */
const columns = (attribute: string): string => `0, '', (${attribute})::text, value::text, op::text`;

/** Marks a past expiry for the reject log. FreeRADIUS cannot compare it itself, because its dates end in 2106. */
const CHECK_ATTRIBUTE = `
  CASE WHEN attribute <> 'Expiration' THEN attribute
       WHEN value::bigint <= extract(epoch FROM now()) THEN 'ProxPanel-Expired-At' ELSE attribute END`;

/**
 * One statement reads both the subscriber and the database's state, so that the state is the one in which the subscriber was
 * looked up.
 *
 * @param username an SQL expression.
 */
export const checkQuery = (username: string): string => `
  SELECT ${columns(CHECK_ATTRIBUTE)} FROM radcheck WHERE username = ${username}
  UNION ALL SELECT 0, '', 'ProxPanel-May-Reject', '1', ':=' WHERE ${IS_CURRENT}`;

/**
 * The subscriber's own value comes before the service's. `radgroupcheck` is always empty.
 *
 * @param username an SQL expression.
 */
export const replyQuery = (username: string): string => `
  SELECT ${columns('attribute')} FROM (
    SELECT DISTINCT ON (attribute) * FROM (
      SELECT 0 AS rank, id, attribute, value, op FROM radreply WHERE username = ${username}
      UNION ALL
      SELECT 1, id, attribute, value, op FROM radgroupreply
       WHERE groupname = (SELECT groupname FROM radusergroup WHERE username = ${username})) AS offered
     ORDER BY attribute, rank) AS chosen
   ORDER BY rank, id`;

/** It runs with the caller's rights, so everybody may call it. */
const asFunction = (name: string, query: string): string => `
  CREATE OR REPLACE FUNCTION ${name}(text)
  RETURNS TABLE (item_id integer, item_owner text, item_attribute text, item_value text, item_op text)
  LANGUAGE plpgsql STABLE SET plan_cache_mode = force_generic_plan SET jit = off AS $$
  BEGIN RETURN QUERY ${query};
  END $$`;

export const SIGN_IN_FUNCTIONS = [
  asFunction('panel_sign_in_check', checkQuery('$1')),
  asFunction('panel_sign_in_reply', replyQuery('$1')),
] as const;
