/** The parts of SQL with which all statements of Disconnect and CoA evaluate a session. */
import { unlessTableMissing } from '../../connections/before-migration.ts';

export const ORDER_KINDS = "'disabled', 'expired', 'removed'";
export const QUEUE = 'cluster_coa_queue';
export const CHANGES = 'cluster_coa_changes';
/** Between an Accept and the start that accounting reports. */
export const ACCEPT_MARGIN = "interval '10 seconds'";
/** A row of `radacct` began then at the latest, even if its router's clock is ahead. */
export const BEGAN_AT =
  'least(acctstarttime, received_at - make_interval(secs => least(greatest(acctsessiontime, 0), 4294967295)))';
/** Routers report these for a session that has no address yet. */
const NO_ADDRESS = "'{0.0.0.0,255.255.255.254,255.255.255.255}'::inet[]";

const mayConnect = (row: string): string => `${row}.is_active AND coalesce(${row}.expires_at > now(), true)`;

/** How sessions and subscribers find each other. */
export interface Binding {
  /** The id of the subscriber of `session`. */
  readonly subscriber: string;
  /** The last name of that subscriber, if it is deleted. */
  readonly lastName: string;
  /** Selects the ids of a subscriber's open sessions under former names. */
  readonly renamed: (subscriberId: string) => string;
}

const BOUND: Binding = {
  subscriber: 'panel_subscriber_of(session)',
  lastName: `(
    SELECT username FROM cluster_sessions JOIN cluster_former_names USING (subscriber_id, subscriber_created_at)
     WHERE radacctid = session.radacctid ORDER BY until DESC LIMIT 1)`,
  renamed: (subscriberId) => `
    SELECT radacctid FROM cluster_former_names AS former, LATERAL (
      SELECT radacctid FROM radacct WHERE acctstoptime IS NULL AND username = former.username OFFSET 0) AS named
     WHERE former.subscriber_id = ${subscriberId}
       AND (SELECT subscriber_id FROM cluster_sessions WHERE radacctid = named.radacctid) = former.subscriber_id`,
};

/** In the tables of an older main, only the queue follows a rename. */
const QUEUED: Binding = {
  subscriber: 'coalesce(known.subscriber_id, (SELECT id FROM subscribers WHERE username = session.username))',
  lastName: 'NULL',
  renamed: () => 'SELECT 0 WHERE false',
};

/** Runs a read that must also work on an updated secondary. Not for use in a transaction. */
export async function withAnyBinding<Result extends object>(
  read: (binding: Binding) => Promise<Result>,
): Promise<Result> {
  return (await unlessTableMissing<Result | null>(read(BOUND), null)) ?? read(QUEUED);
}

/**
 * The CTE `sessions`: those whose ids `picked` selects, each with its router and its subscriber.
 *
 * The router is the narrowest entry that has the source address, as for FreeRADIUS. A deleted subscriber may have been entered again. So its
 * session is not refused while somebody may connect under its last name.
 */
export const describeSessions = (picked: string, binding: Binding = BOUND): string => `
  entries AS MATERIALIZED (
    SELECT id, name, address::inet AS network, coa_enabled, coa_address, coa_port, secret_sealed FROM nas_devices),
  sessions AS MATERIALIZED (
    SELECT session.radacctid, session.acctsessionid, session.username, nasipaddress, acctstarttime, seen.source,
           CASE WHEN framedipaddress <> ALL (${NO_ADDRESS}) THEN framedipaddress END AS framedipaddress,
           ${BEGAN_AT} AS began_at, acctstoptime IS NULL AS is_open,
           router.id AS router_id, router.name AS router_name, router.coa_enabled IS TRUE AS coa_enabled,
           coalesce(coa_address, seen.source) AS target, coa_port, secret_sealed,
           (acctstoptime IS NULL AND router.coa_enabled AND octet_length(session.acctsessionid) BETWEEN 1 AND 253
             AND octet_length(session.username) BETWEEN 1 AND 253) IS TRUE AS is_reachable,
           owner.id AS subscriber_id, owner.service_id, owner.username AS subscriber_name, session.class,
           CASE WHEN owner.id IS NOT NULL THEN ${mayConnect('owner')} ELSE (
             SELECT ${mayConnect('subscribers')} FROM subscribers WHERE username = coalesce(${binding.lastName}, session.username))
           END IS NOT TRUE AS is_refused,
           known.task IS NOT NULL AS is_known, known.rate AS known_rate, known.subscriber_id AS known_subscriber_id
      FROM radacct AS session
     CROSS JOIN LATERAL (SELECT coalesce(source_address, nasipaddress) AS source) AS seen
      LEFT JOIN ${QUEUE} AS known
             ON known.radacctid = session.radacctid AND known.acctsessionid = session.acctsessionid AND known.task = 'speed'
      LEFT JOIN LATERAL (SELECT * FROM entries WHERE network >>= seen.source ORDER BY masklen(network) DESC LIMIT 1) AS router ON true
      LEFT JOIN LATERAL (SELECT * FROM subscribers WHERE id = (SELECT ${binding.subscriber}) LIMIT 1) AS owner ON true
     WHERE session.radacctid = ANY (ARRAY(${picked})))`;

/** The CTE `routes`: each `source` that `picked` selects, with the address and port to which its requests go. */
export const describeRoutes = (picked: string): string => `
  networks AS MATERIALIZED (SELECT id, address::inet AS network, coa_address, coa_port FROM nas_devices),
  routes AS MATERIALIZED (
    SELECT picked.*, router.id AS router_id, coalesce(coa_address, source) AS address, coalesce(coa_port, 0) AS port
      FROM (${picked}) AS picked
      LEFT JOIN LATERAL (SELECT * FROM networks WHERE network >>= source ORDER BY masklen(network) DESC LIMIT 1) AS router ON true)`;

/** Selects the ids of the sessions that may be a subscriber's: the open ones, and those in the queue. */
export const sessionIdsOf = (subscriberId: string, username: string, binding: Binding = BOUND): string => `
  SELECT radacctid FROM radacct WHERE acctstoptime IS NULL AND username = ${username}
  UNION ${binding.renamed(subscriberId)}
  UNION SELECT radacctid FROM ${QUEUE} WHERE subscriber_id = ${subscriberId}`;

/** The CTE that `RATE` needs. */
export const SERVICE_RATES = `
  rates AS MATERIALIZED (
    SELECT services.id AS service_id, value AS service_rate, coalesce(slow_download_kbps, slow_upload_kbps) IS NOT NULL AS can_slow
      FROM services JOIN radgroupreply ON groupname = 'service-' || services.id AND attribute = 'Mikrotik-Rate-Limit')`;

/** What a sign-in would get now, for `sessions LEFT JOIN rates USING (service_id)`. null without a service. */
export const RATE = 'coalesce(CASE WHEN can_slow THEN panel_slow_rate(sessions.subscriber_id) END, service_rate)';

/** Whether the present state still calls for a queued disconnect. */
export const IS_WANTED = "(is_reachable AND (is_refused OR reason = 'manual')) IS TRUE";
