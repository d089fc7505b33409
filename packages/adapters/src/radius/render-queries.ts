/** The SQL statements that write the routers' accounting records into `radacct`. */
import { RECORD_COLUMNS, recordQuery } from '../postgres/migrations/radius-functions.ts';
import type { TEXT_ATTRIBUTES } from './render-record-format.ts';

type TextAttribute = (typeof TEXT_ATTRIBUTES)[number];

const ROUTER = `'%{%{NAS-IPv6-Address}:-%{NAS-IP-Address}}'`;
const WHEN = '%{%{integer:Event-Timestamp}:-%l}';
const SESSION_SECONDS = '%{%{Acct-Session-Time}:-0}';
/** At most 2^53 - 1: a faulty router must not write a number that is too large for later sums. */
const octets = (way: 'Input' | 'Output') =>
  `(('%{%{Acct-${way}-Gigawords}:-0}'::bigint & 2097151) << 32) + '%{%{Acct-${way}-Octets}:-0}'::bigint`;
const text = (attribute: string) => `nullif('%{${attribute}}', '')`;
/** A router's own text travels in Base64, so that it stays text inside any kind of SQL quotes. */
const routerText = (attribute: TextAttribute): string =>
  `convert_from(decode('%{base64:&${attribute}}', 'base64'), 'UTF8')`;
const optionalText = (attribute: TextAttribute): string => `nullif(${routerText(attribute)}, '')`;
const address = (attribute: string) => `nullif('%{${attribute}}', '')::inet`;
/** The address from which the record came. null in the spool of an earlier release. */
const SOURCE = address('FreeRADIUS-Client-Shortname');

type Kind = 'start' | 'interim-update' | 'stop';

/** Returns for each column its SQL value for one accounting record. */
function columnsOf(kind: Kind): Record<(typeof RECORD_COLUMNS)[number], string> {
  return {
    source_address: SOURCE,
    acctsessionid: routerText('Acct-Session-Id'),
    acctuniqueid: `'%{Acct-Unique-Session-Id}'`,
    username: routerText('User-Name'),
    nasipaddress: ROUTER,
    nasportid: `coalesce(${optionalText('NAS-Port-Id')}, ${text('NAS-Port')})`,
    nasporttype: text('NAS-Port-Type'),
    acctstarttime: `to_timestamp(${WHEN} - ${SESSION_SECONDS})`,
    acctupdatetime: `to_timestamp(${WHEN})`,
    acctstoptime: kind === 'stop' ? `to_timestamp(${WHEN})` : 'NULL',
    acctsessiontime: SESSION_SECONDS,
    acctauthentic: text('Acct-Authentic'),
    connectinfo_start: kind === 'start' ? optionalText('Connect-Info') : 'NULL',
    connectinfo_stop: kind === 'stop' ? optionalText('Connect-Info') : 'NULL',
    acctinputoctets: octets('Input'),
    acctoutputoctets: octets('Output'),
    calledstationid: optionalText('Called-Station-Id'),
    callingstationid: optionalText('Calling-Station-Id'),
    acctterminatecause: kind === 'stop' ? text('Acct-Terminate-Cause') : 'NULL',
    servicetype: text('Service-Type'),
    framedprotocol: text('Framed-Protocol'),
    framedipaddress: address('Framed-IP-Address'),
    framedipv6address: address('Framed-IPv6-Address'),
    framedipv6prefix: address('Framed-IPv6-Prefix'),
    framedinterfaceid: text('Framed-Interface-Id'),
    delegatedipv6prefix: address('Delegated-IPv6-Prefix'),
    class: text('Class'),
  };
}

function valuesOf(kind: Kind): string[] {
  const columns = columnsOf(kind);
  return RECORD_COLUMNS.map((column) => columns[column]);
}

const entryOf = (source: string): string =>
  `(SELECT id FROM nas WHERE nasname::inet >>= ${source} ORDER BY masklen(nasname::inet) DESC LIMIT 1)`;

/**
 * Selects the open sessions that have the sender's NAS-IP-Address, but came from another router in the panel. If either source
 * is unknown, a session counts as the sender's.
 * `OFFSET 0` makes PostgreSQL look a router up once for each source, not for each session.
 */
const OTHER_ROUTERS_SESSIONS = `
  SELECT unnest(ids) FROM (
    SELECT source_address AS source, array_agg(radacctid) AS ids FROM radacct
     WHERE acctstoptime IS NULL AND nasipaddress = ${ROUTER} GROUP BY 1 OFFSET 0) AS sources
   WHERE ${SOURCE} IS NOT NULL AND ${entryOf('source')} <> coalesce(${entryOf(SOURCE)}, 0)`;

/**
 * A router has restarted, or reports its shutdown. A row in `nasreload` ends all sessions with its address, also those that arrive
 * late. So if another router shares the address, the statement closes the sender's sessions itself.
 *
 * The INSERT comes first even then, because it takes the locks in the order of `radius-lost-stops.ts`. The UPDATE leaves
 * `acctupdatetime` alone, or `panel_check_record` would take it for a record.
 */
const routerQuery = `
  WITH noted AS (
    INSERT INTO nasreload (nasipaddress, reloadtime)
    SELECT ${ROUTER}::inet, to_timestamp(${WHEN}) WHERE NOT EXISTS (${OTHER_ROUTERS_SESSIONS})
    ON CONFLICT (nasipaddress) DO UPDATE SET reloadtime = greatest(nasreload.reloadtime, excluded.reloadtime) RETURNING 1),
  closed AS (
    UPDATE radacct SET acctstoptime = to_timestamp(${WHEN}), acctterminatecause = 'NAS-Reboot'
     WHERE NOT EXISTS (SELECT FROM noted) AND radacctid IN (
       SELECT radacctid FROM radacct WHERE acctstoptime IS NULL AND nasipaddress = ${ROUTER} EXCEPT ${OTHER_ROUTERS_SESSIONS})
       AND acctstoptime IS NULL AND acctstarttime <= to_timestamp(${WHEN}))
  SELECT 1`
  .replaceAll(/\s+/g, ' ')
  .trim();

/**
 * FreeRADIUS does not tell why a statement has failed. So the first of these queries runs it again, and notes the request's
 * number (`%n`) after a data error. The second returns a row only then.
 */
function diagnosisOf(query: string): string[] {
  return [
    `DO $do$ BEGIN EXECUTE $sql$${query}$sql$; EXCEPTION WHEN data_exception OR integrity_constraint_violation THEN SET proxpanel.refused_request = '%n'; END $do$`,
    `SELECT 1 WHERE current_setting('proxpanel.refused_request', true) = '%n'`,
  ];
}

/** Returns the statements of the spools' SQL modules. `ProxPanel-Queries` chooses a section. */
export function renderAccountingQueries(): string {
  const section = (name: string, store: (values: string[]) => string, wrap = (query: string) => [query]): string => {
    const queries = Object.entries({
      start: store(valuesOf('start')),
      'interim-update': store(valuesOf('interim-update')),
      stop: store(valuesOf('stop')),
      'accounting-on': routerQuery,
      'accounting-off': routerQuery,
    });
    const lines = queries.flatMap(([type, query]) => [
      `\t\t${type} {`,
      ...wrap(query).map((each) => `\t\t\tquery = "${each}"`),
      '\t\t}',
    ]);
    return [`\t${name} {`, ...lines, '\t}'].join('\n');
  };
  return `accounting {
	reference = "%{tolower:%{control:ProxPanel-Queries}.%{Acct-Status-Type}.query}"
${section('store', (values) => `SELECT panel_store_record(${values.join(', ')})`)}
${section('store_without_function', recordQuery)}
${section('diagnose', recordQuery, diagnosisOf)}
}
`;
}
