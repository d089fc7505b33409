/**
 * The statements of a sign-in and of an accounting record, as functions. A function plans once for each connection, and planning a
 * sign-in takes far longer than reading its views. FreeRADIUS sends the statements themselves to a database that lacks this migration.
 */

/**
 * Whether this database may say no: it takes writes, or it streams and has replayed all that it has received. No clock is
 * involved, so an idle copy stays current. A diverged copy has no receiver, or has replayed more than it has received.
 */
const IS_CURRENT = `
  CASE WHEN pg_is_in_recovery()
       THEN pg_last_wal_receive_lsn() = pg_last_wal_replay_lsn() AND EXISTS (SELECT FROM pg_stat_wal_receiver)
       ELSE current_setting('transaction_read_only') = 'off' END`;

/** Marks a past expiry for the reject log. FreeRADIUS cannot compare it itself, because its dates end in 2106. */
const CHECK_ATTRIBUTE = `
  CASE WHEN attribute <> 'Expiration' THEN attribute
       WHEN value::bigint <= extract(epoch FROM now()) THEN 'ProxPanel-Expired-At' ELSE attribute END`;

/**
 * Selects a subscriber's check and reply items, in the five columns that FreeRADIUS reads. The same statement reads the database's
 * state, so that it is the state in which the subscriber was looked up. In the reply, the subscriber's own value comes before the
 * service's. `radgroupcheck` is always empty.
 *
 * @param username an SQL expression.
 */
export const signInQuery = (username: string): string => `
  SELECT 0, '', attribute::text, value::text, ':=' FROM (
    SELECT ${CHECK_ATTRIBUTE} AS attribute, value FROM radcheck WHERE username = ${username}
    UNION ALL
    SELECT 'ProxPanel-May-Reject', '1' WHERE ${IS_CURRENT}
    UNION ALL (
      SELECT DISTINCT ON (attribute) attribute, value FROM (
        SELECT 0 AS rank, attribute, value FROM radreply WHERE username = ${username}
        UNION ALL
        SELECT 1, attribute, value FROM radgroupreply
         WHERE groupname = (SELECT groupname FROM radusergroup WHERE username = ${username})) AS offered
       ORDER BY attribute, rank)) AS items`;

/** The columns of `radacct` that a record fills, in the order of the parameters of `panel_store_record`. */
export const RECORD_COLUMNS = [
  'source_address',
  'acctsessionid',
  'acctuniqueid',
  'username',
  'nasipaddress',
  'nasportid',
  'nasporttype',
  'acctstarttime',
  'acctupdatetime',
  'acctstoptime',
  'acctsessiontime',
  'acctauthentic',
  'connectinfo_start',
  'connectinfo_stop',
  'acctinputoctets',
  'acctoutputoctets',
  'calledstationid',
  'callingstationid',
  'acctterminatecause',
  'servicetype',
  'framedprotocol',
  'framedipaddress',
  'framedipv6address',
  'framedipv6prefix',
  'framedinterfaceid',
  'delegatedipv6prefix',
  'class',
] as const;

/**
 * For each column: how the value of a new record is combined with the value in the existing row. The result does not
 * depend on the order of the records, and does not change when a record arrives twice.
 */
const MERGING: Readonly<Record<string, 'least' | 'greatest' | 'counter' | 'first' | 'newest'>> = {
  acctstarttime: 'least',
  acctupdatetime: 'greatest',
  acctstoptime: 'first',
  acctsessiontime: 'greatest',
  acctinputoctets: 'counter',
  acctoutputoctets: 'counter',
  acctterminatecause: 'first',
  connectinfo_start: 'first',
  connectinfo_stop: 'first',
  framedipaddress: 'newest',
  framedipv6address: 'newest',
  framedipv6prefix: 'newest',
  framedinterfaceid: 'newest',
  delegatedipv6prefix: 'newest',
  source_address: 'newest',
};

function merged(column: string): string {
  switch (MERGING[column]) {
    case 'least':
    case 'greatest':
      // Both functions ignore null.
      return `${column} = ${MERGING[column]}(radacct.${column}, excluded.${column})`;
    case 'counter':
      // A newer record with a lower counter: the router has begun again at 0. The database then adds up both parts.
      return `${column} = CASE WHEN excluded.acctsessiontime > radacct.acctsessiontime THEN excluded.${column} ELSE greatest(radacct.${column}, excluded.${column}) END`;
    case 'newest':
      return `${column} = CASE WHEN excluded.acctupdatetime >= radacct.acctupdatetime THEN coalesce(excluded.${column}, radacct.${column}) ELSE coalesce(radacct.${column}, excluded.${column}) END`;
    default:
      return `${column} = coalesce(radacct.${column}, excluded.${column})`;
  }
}

/**
 * Stores one accounting record. FreeRADIUS' own statements need all records in their order, but ours wait in spools on two servers.
 * A late interim update would then lower newer counters, and a late Start would change when a finished session began.
 *
 * @param values an SQL expression for each of `RECORD_COLUMNS`.
 */
export const recordQuery = (values: readonly string[]): string =>
  `INSERT INTO radacct (${RECORD_COLUMNS.join(', ')}) VALUES (${values.join(', ')}) ` +
  `ON CONFLICT (acctuniqueid) DO UPDATE SET ${Object.keys(MERGING).map(merged).join(', ')}`;

/** Both run with the caller's rights, so everybody may call them. */
export const RADIUS_FUNCTIONS = [
  `CREATE OR REPLACE FUNCTION panel_sign_in(text)
   RETURNS TABLE (item_id integer, item_owner text, item_attribute text, item_value text, item_op text)
   LANGUAGE plpgsql STABLE SET plan_cache_mode = force_generic_plan SET jit = off AS $$
   BEGIN RETURN QUERY ${signInQuery('$1')};
   END $$`,
  `CREATE OR REPLACE FUNCTION panel_store_record(${RECORD_COLUMNS.map((column) => `radacct.${column}%TYPE`).join(', ')})
   RETURNS void LANGUAGE plpgsql AS $$
   BEGIN ${recordQuery(RECORD_COLUMNS.map((_, index) => `$${String(index + 1)}`))};
   END $$`,
] as const;
