/** Describes this server for the cluster's operations, from the environment. */
import { hostname, networkInterfaces } from 'node:os';
import { withDataDirectory } from '@proxpanel/cluster/ports/shared-node-file';
import type { HostCommands, Installation } from '@proxpanel/contracts/messages/host-commands';
import { hostCommands } from '@proxpanel/cluster/ports/host-commands';
import type { OwnServer } from '@proxpanel/cluster/ports/own-server';
import type { DatabaseWatchPort, LogPort, NodeFilePort } from '@proxpanel/cluster/ports/ports';
import {
  formatPostgresControl,
  parsePostgresControl,
  type PostgresControl,
} from '@proxpanel/cluster/ports/postgres-control';
import { installedBy } from '../installed-by.ts';
import { databaseHostOf, databaseNameOf, postgresPortOf } from './shapes.ts';
import type { Environment } from './environment.ts';
import { proveEnvironment } from './proofs.ts';
import { errorFields } from '@proxpanel/contracts/defect';

/**
 * Time-out of WAL connections when there is no arbiter. With an arbiter, the time-out is half the length of the lease
 * (docs/safety.md#silence).
 */
const WAL_TIMEOUT_WITHOUT_ARBITER_MS = 10_000;
const MIN_STOP_LIMIT_MS = 20_000;

export interface OwnServerParts {
  readonly database: Pick<DatabaseWatchPort, 'onChange'>;
  readonly nodeFile: Pick<NodeFilePort, 'get' | 'update'>;
  readonly log: LogPort;
  /** Random id of this start of the panel. */
  readonly startId: string;
  /** When this process began, by the boot clock. */
  readonly startedMs: number;
}

export function describeOwnServer(environment: Environment, parts: OwnServerParts): OwnServer {
  const dataDirectory = rememberDataDirectory(parts);
  const { startedMs, startId } = parts;
  const walTimeoutMs = environment.arbiter === null ? WAL_TIMEOUT_WITHOUT_ARBITER_MS : environment.leaseTtlMs / 2;
  const given = givenControl(environment);
  const localPort = postgresPortOf(environment.databaseUrl);
  return {
    address: environment.nodeAddress,
    hostName: hostname(),
    apiUrl: environment.nodeApiUrl,
    localApiUrl: localApiUrl(environment),
    postgresPort: environment.nodePostgresPort,
    databaseName: databaseNameOf(environment.databaseUrl),
    isDatabaseHere: () => isThisMachine(databaseHostOf(environment.databaseUrl)),
    redisPort: environment.nodeRedisPort,
    version: environment.panelVersion,
    get postgresControl() {
      return given ?? detectPostgresControl(dataDirectory());
    },
    get installation() {
      return installationOf(localPort, this.postgresControl);
    },
    get commands() {
      return hostCommands(this.installation, dataDirectory());
    },
    runScripts: environment.runScripts,
    allowedPostgres: environment.allowedPostgres,
    scriptRunner: environment.scriptRunner,
    certificatePath: environment.tls?.certPath ?? null,
    environmentProofs(prove) {
      return proveEnvironment(environment, this.postgresControl !== null, prove);
    },
    scriptDirectory: environment.scriptDir,
    stateDirectory: environment.stateDir,
    initialSettings: environment.initialSettings,
    wantedTls: environment.wantedTls,
    hasHttpsApiUrl: environment.hasHttpsApiUrl,
    leaseTtlMs: environment.leaseTtlMs,
    arbiterHosts: environment.arbiter?.urls.map((url) => new URL(url).hostname) ?? [],
    arbiterGap: arbiterGapOf(environment.arbiter),
    startId,
    startedMs,
    walTimeoutMs,
    // When a standby has disappeared, PostgreSQL may need one WAL time-out longer to stop. This limit is longer than
    // that, so that the panel does not kill PostgreSQL too early.
    stopLimitMs: Math.max(MIN_STOP_LIMIT_MS, 2 * walTimeoutMs),
  };
}

/** Returns POSTGRES_CONTROL; null if it is not set. */
export function givenControl({ postgresControl }: Pick<Environment, 'postgresControl'>): PostgresControl | null {
  return postgresControl === null ? null : parsePostgresControl(postgresControl);
}

/** Returns what an admin can run on this server. For the command line, which does not ask PostgreSQL for its directory. */
export function commandsOfHost(environment: Pick<Environment, 'databaseUrl' | 'postgresControl'>): HostCommands {
  return hostCommands(installationOf(postgresPortOf(environment.databaseUrl), givenControl(environment)));
}

/** It cannot change while this program runs. The status is read several times a second, and must not ask the disk for it. */
const INSTALLED_BY = installedBy();

function installationOf(port: number, control: PostgresControl | null): Installation {
  return {
    installed_by: INSTALLED_BY,
    postgres_control: control === null ? null : formatPostgresControl(control),
    postgres_port: port,
  };
}

/**
 * Remembers PostgreSQL's data directory, as PostgreSQL last reported it. Without this directory the panel could not start a
 * stopped PostgreSQL. So the panel keeps it in memory, and in node.json for the next start of the panel.
 */
function rememberDataDirectory({ database, nodeFile, log }: OwnServerParts): () => string | null {
  let known = nodeFile.get().postgres_data_directory;
  database.onChange(({ dataDirectory }) => {
    // null: PostgreSQL is down, or our role may not see the directory. The last known directory is still right.
    if (dataDirectory === null) return;
    known = dataDirectory;
    if (nodeFile.get().postgres_data_directory === dataDirectory) return;
    nodeFile
      .update((file) => withDataDirectory(file, dataDirectory))
      .catch((error: unknown) => {
        log.warn(errorFields(error), "saving PostgreSQL's data directory path to node.json failed");
      });
  });
  return () => known;
}

/**
 * Returns true for a socket, the loopback address, or an address that this machine has now. Any other name gives false,
 * because it may lead to another machine.
 */
export function isThisMachine(host: string): boolean {
  if (/^(\/|localhost$|127\.|::1$)/.test(host)) return true;
  return Object.values(networkInterfaces()).some((all) => all?.some(({ address }) => address === host) === true);
}

/**
 * Returns the URL at which a script on this machine reaches this process: by loopback if the panel listens there, else by
 * the address that it listens on.
 */
export function localApiUrl(environment: Pick<Environment, 'host' | 'port' | 'tls'>): string {
  const everywhere = environment.host === '0.0.0.0' || environment.host === '::';
  const host = everywhere ? '127.0.0.1' : environment.host;
  const bracketed = host.includes(':') ? `[${host}]` : host;
  return `${environment.tls === null ? 'http' : 'https'}://${bracketed}:${String(environment.port)}`;
}

/**
 * Returns how to control PostgreSQL if Debian's package manages it, else null. Debian keeps the data in
 * `/var/lib/postgresql/<version>/<name>`, and its command pg_ctlcluster needs this version and this name.
 */
export function detectPostgresControl(dataDirectory: string | null): PostgresControl | null {
  const match = /^\/var\/lib\/postgresql\/(\d+)\/([\w-]+)\/?$/.exec(dataDirectory ?? '');
  const [, version, name] = match ?? [];
  // `/var/lib/postgresql/data` is the directory in docker's image. With docker, POSTGRES_CONTROL must name the container.
  if (version === undefined || name === undefined) return null;
  return { kind: 'pg_ctlcluster', version, name };
}

function arbiterGapOf(arbiter: Environment['arbiter']): OwnServer['arbiterGap'] {
  if (arbiter === null) return null;
  // This server uses etcd without a login. So etcd asks nobody for a login.
  if (arbiter.username === null) return 'no_login';
  return arbiter.urls.some((url) => url.startsWith('http:')) ? 'no_tls' : null;
}
