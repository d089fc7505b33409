/**
 * This server's settings from the environment, as the cluster's operations use them, and what follows from them: its URL,
 * and the login of FreeRADIUS.
 */
import { hkdfSync } from 'node:crypto';
import type { HostCommands, Installation } from '@proxpanel/contracts/messages/host-commands';
import type { ClusterSettings } from '@proxpanel/contracts/cluster/settings';
import type { Login } from '@proxpanel/contracts/cluster/peer';
import type { BootMs } from './clocks.ts';
import type { PostgresControl } from './postgres-control.ts';

/** Facts of this server that the environment fixes for the life of the process (docs/settings.md#environment). */
export interface OwnServer {
  readonly address: string;
  readonly hostName: string;
  readonly apiUrl: string;
  /** The URL at which a script on this machine reaches this process. */
  readonly localApiUrl: string;
  readonly postgresPort: number;
  /** The database of DATABASE_URL, in which the panel's tables and RADIUS' views are. */
  readonly databaseName: string;
  /** Whether DATABASE_URL certainly names this machine. If not, it may name the machine from which this disk was copied. */
  isDatabaseHere(): boolean;
  readonly redisPort: number;
  readonly version: string;
  readonly postgresControl: PostgresControl | null;
  readonly installation: Installation;
  /** What an admin can run on this server. */
  readonly commands: HostCommands;
  readonly runScripts: boolean;
  /** ALLOW_POSTGRES: a major version of PostgreSQL that the panel was not tried with. null: none. */
  readonly allowedPostgres: number | null;
  /** SCRIPT_RUNNER: the program that runs the generated scripts. Default: bash. */
  readonly scriptRunner?: string;
  /** TLS_CERT_PATH; null: plain http. */
  readonly certificatePath: string | null;
  /**
   * Describes the environment variables that both servers of a cluster need, so that they can be compared. `prove` turns a
   * secret value into a hash that may be shown.
   */
  environmentProofs(prove: (value: string) => string): Readonly<Record<string, string>>;
  readonly scriptDirectory: string;
  /** STATE_DIR, with the panel's own files. */
  readonly stateDirectory: string;
  readonly initialSettings: ClusterSettings;
  /** The variable TLS, for a new cluster. null: it is not set. */
  readonly wantedTls: 'on' | 'off' | null;
  /** An admin has set NODE_API_URL to https, so a proxy may terminate the other members' TLS. */
  readonly hasHttpsApiUrl: boolean;
  /** LEASE_TTL_MS. If there is a lease already, the length that the arbiter stores counts instead. */
  readonly leaseTtlMs: number;
  /** Hosts of the arbiter's endpoints; empty if there is no arbiter. */
  readonly arbiterHosts: readonly string[];
  /**
   * How other people can use the arbiter, according to this server's own settings: without a login, or with a login that they read
   * from the network. null: they cannot, or there is no arbiter.
   */
  readonly arbiterGap: 'no_login' | 'no_tls' | null;
  /** Random id of this start of the panel, by which other servers recognise it (docs/safety.md#copies). */
  readonly startId: string;
  /** When this process began, boot clock, ms (docs/safety.md#lease). */
  readonly startedMs: BootMs;
  /** wal_sender_timeout and wal_receiver_timeout, in ms. Without an arbiter: 10 s (docs/safety.md#silence). */
  readonly walTimeoutMs: number;
  /** How long a fast stop of PostgreSQL may take in a planned change (docs/safety.md#limits). */
  readonly stopLimitMs: number;
}

/** Returns whether the panel may stop and start PostgreSQL by itself to repair this server's data. */
export function mayRunRepair({ runScripts, postgresControl }: OwnServer): boolean {
  return runScripts && postgresControl !== null && postgresControl.kind !== 'supervised';
}

/**
 * Returns this server's API URL with `address` as its host. Used after an admin has confirmed another address than
 * NODE_ADDRESS. If the host in NODE_API_URL is not NODE_ADDRESS, the URL stays unchanged.
 */
export function apiUrlAt(own: OwnServer, address: string): string {
  const url = new URL(own.apiUrl);
  const bracketed = (host: string): string => (host.includes(':') ? `[${host}]` : host);
  if (url.hostname !== bracketed(own.address)) return own.apiUrl;
  url.hostname = bracketed(address);
  return url.origin;
}

/**
 * Returns how a server is called if its admin gives it no name: by its host name, or by its address if the host has no name of
 * its own. Never by its role, because roles move (docs/joining.md#names).
 */
export function usualName({ hostName }: Pick<OwnServer, 'hostName'>, address: string): string {
  // Docker calls a container by the first digits of its id.
  return /^(|localhost(\..*)?|[0-9a-f]{12})$/i.test(hostName) ? address : hostName;
}

export const RADIUS_ROLE = 'proxpanel_radius';

const LABEL = 'proxpanel radius database role 1';

/**
 * Returns the same login on every server that has the same PANEL_ENCRYPTION_KEY. So a new main can create the role that the
 * RADIUS configurations of all servers already use, and no further secret has to be sent. The password is derived from the
 * key, so a person who sees the password does not know the key.
 */
export function radiusLogin(encryptionKeyHex: string): Login {
  const key = Buffer.from(encryptionKeyHex, 'hex');
  const password = Buffer.from(hkdfSync('sha256', key, Buffer.alloc(0), LABEL, 32)).toString('hex');
  return { user: RADIUS_ROLE, password };
}
