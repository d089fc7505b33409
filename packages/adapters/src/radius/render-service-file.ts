/**
 * `pg_service.conf`: the addresses and logins with which libpq connects. All secrets of the configuration are in this file.
 */
import { Fault } from '@proxpanel/contracts/fault';
import type { DatabaseHost, RadiusSettings } from './radius-settings.ts';

/** The longest line that libpq of PostgreSQL 15 reads, in bytes. With a longer line every connection would fail. */
const LONGEST_LINE = 1_000;

export const LOCAL_SERVICE = 'proxpanel-local';
export const MAIN_SERVICE = 'proxpanel-main';
/** For a FreeRADIUS that somebody else has configured, with one connection for everything. */
export const STOCK_SERVICE = 'proxpanel';

/**
 * Returns a file with three services:
 *
 * - `proxpanel-local` reads this server's own database, in recovery or not, and its sessions can decrypt passwords.
 * - `proxpanel-main` finds the one database of the cluster that takes writes now, on any server. It gets no key, because
 *   accounting records hold nothing encrypted.
 * - `proxpanel` is for FreeRADIUS' own configuration, which reads and writes with one connection. It must be main's: on a
 *   read-only database, that configuration acknowledges accounting records and drops them. This connection carries the key and
 *   passwords to main, so it is always encrypted.
 *
 * The connections are in a service file, and not in the module's own `radius_db`, because FreeRADIUS prints that line when
 * it runs with -X.
 *
 * @throws Fault INVALID_REQUEST for a value that the format cannot hold.
 */
export function renderServiceFile(settings: RadiusSettings): string {
  const { databaseName, local, members, login, encryptionKey } = settings;
  const keyOption = `-c proxpanel.encryption_key=${encryptionKey}`;
  const common = {
    dbname: databaseName,
    user: login.user,
    password: login.password,
    // In seconds. libpq tries one host after another, and each gets this time. A server without power does not answer at
    // all.
    connect_timeout: '3',
    keepalives_idle: '5',
    keepalives_interval: '2',
    keepalives_count: '3',
    tcp_user_timeout: '8000',
  };
  return [
    '# The connections of FreeRADIUS to PostgreSQL. Holds secrets.',
    ...section(LOCAL_SERVICE, {
      ...hostsOf([local]),
      ...common,
      options: `${keyOption} -c statement_timeout=5000`,
    }),
    ...section(MAIN_SERVICE, {
      ...hostsOf(members),
      ...common,
      target_session_attrs: 'read-write',
      // A record leaves the spool after its COMMIT on main. With `durability=sync` the COMMIT also waits for a secondary, as
      // for the panel's other rows. FreeRADIUS never closes a connection that it does not use, and each server may have 16.
      options: '-c statement_timeout=20000 -c idle_session_timeout=600000',
    }),
    ...section(STOCK_SERVICE, {
      ...hostsOf(members),
      ...common,
      target_session_attrs: 'read-write',
      sslmode: 'require',
      options: `${keyOption} -c statement_timeout=20000`,
    }),
    '',
  ].join('\n');
}

function hostsOf(hosts: readonly DatabaseHost[]): Record<string, string> {
  return { host: hosts.map(({ host }) => host).join(','), port: hosts.map(({ port }) => String(port)).join(',') };
}

function section(name: string, values: Record<string, string>): string[] {
  return ['', `[${name}]`, ...Object.entries(values).map(([key, value]) => lineOf(key, value))];
}

/** In this file format, everything after the first "=" is the value. There are no quotes and no escapes. */
function lineOf(key: string, value: string): string {
  const line = `${key}=${value}`;
  if (/[\n\r\0]/.test(value) || value.trim() !== value || Buffer.byteLength(line) > LONGEST_LINE) {
    throw new Fault(
      'INVALID_REQUEST',
      `FreeRADIUS cannot be given this ${key}: a service file of libpq has no way to write it.`,
    );
  }
  return line;
}
