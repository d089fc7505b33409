/** `primary_conninfo`: with these values a standby connects to its main (docs/joining.md#the-script). */
import type { StandbySource } from '@proxpanel/cluster/ports/postgres-ports';
import { TLS_AUTHORITIES_FILE, TLS_WORDS } from '@proxpanel/cluster/ports/shared/tls-files';

/**
 * This path is relative to the data directory, which is PostgreSQL's working directory. So the path stays right when the
 * directory is cloned, moved or mounted elsewhere.
 */
export const PASSFILE = 'proxpanel.pgpass';

/**
 * The WAL receiver ignores `connect_timeout`, and `wal_receiver_timeout` counts only while it streams. Without these, it would wait
 * for two hours on a connection that main has given up (docs/safety.md#dead-connections). The scripts' basics.sh has the same.
 */
const KEEPALIVES = [
  ['keepalives_idle', '10'],
  ['keepalives_interval', '5'],
  ['keepalives_count', '3'],
  ['tcp_user_timeout', '25000'],
] as const;

/** Returns primary_conninfo in libpq's keyword/value form. */
export function conninfoOf(source: StandbySource): string {
  const words: readonly (readonly [string, string])[] = [
    ['host', source.host],
    ['port', String(source.port)],
    ['user', source.login.user],
    ['passfile', PASSFILE],
    ['application_name', `node_${source.nodeId}`],
    ['connect_timeout', '5'],
    ...(source.tls === undefined ? [] : TLS_WORDS),
  ];
  return withKeepalives(words.map(([key, value]) => `${key}='${value.replace(/[\\']/g, '\\$&')}'`).join(' '));
}

/** Adds the keep-alive parameters that `conninfo` lacks. An admin's own values stay. */
export function withKeepalives(conninfo: string): string {
  const present = parseConninfo(conninfo);
  const missing = KEEPALIVES.filter(([key]) => !present.has(key));
  return [conninfo, ...missing.map(([key, value]) => `${key}=${value}`)].join(' ');
}

/**
 * Returns whether a primary_conninfo already says the same as `source`. If it does, the caller does not write it again,
 * because a change makes the walreceiver reconnect. setup_replica.sh may have written it, with the full path of the password
 * file.
 */
export function matchesSource(conninfo: string, source: StandbySource, dataDirectory: string): boolean {
  const words = parseConninfo(conninfo);
  const passfile = words.get('passfile');
  return (
    words.get('host') === source.host &&
    words.get('port') === String(source.port) &&
    words.get('user') === source.login.user &&
    words.get('application_name') === `node_${source.nodeId}` &&
    !words.has('password') &&
    (source.tls === undefined
      ? words.get('sslrootcert') !== TLS_AUTHORITIES_FILE
      : TLS_WORDS.every(([key, value]) => words.get(key) === value)) &&
    (passfile === PASSFILE || passfile === `${dataDirectory}/${PASSFILE}`)
  );
}

/** Parses libpq's keyword/value form. Values may be in single quotes. A backslash comes before `'` and `\`. */
function parseConninfo(conninfo: string): ReadonlyMap<string, string> {
  const words = conninfo.matchAll(/(?<key>[a-z_]+)\s*=\s*(?:'(?<quoted>(?:[^'\\]|\\.)*)'|(?<bare>(?:[^\s\\]|\\.)*))/gs);
  return new Map(
    [...words].map(({ groups }) => [
      groups?.['key'] ?? '',
      (groups?.['quoted'] ?? groups?.['bare'] ?? '').replace(/\\(.)/gs, '$1'),
    ]),
  );
}
