/**
 * Reads the environment variables (docs/settings.md#environment). No other file reads them: the program gets these
 * values.
 */
import { networkInterfaces } from 'node:os';
import { join } from 'node:path';
import { builtPageDirectory } from '../built-page.ts';
import { readInitialSettings, readWantedTls } from './settings.ts';
import * as shape from './shapes.ts';
import packageJson from '../../../../package.json' with { type: 'json' };

export { EnvironmentFault } from './shapes.ts';

export interface TlsFiles {
  readonly certPath: string;
  readonly keyPath: string;
}

/** The checked values of all environment variables. */
export type Environment = Readonly<ReturnType<typeof readEnvironment>>;

/** Returns the variables unchecked. The command line uses this, because it may add variables from a service's file. */
export function givenVariables(): NodeJS.ProcessEnv {
  return process.env;
}

/**
 * Reads and checks the environment. A bad value throws EnvironmentFault: one line that names the variable and never repeats
 * its value. An empty variable counts as absent, because Docker Compose passes an unset variable as an empty text.
 */
export function readEnvironment(env: NodeJS.ProcessEnv = process.env) {
  const port = shape.read(env, 'PORT', shape.port) ?? 80;
  const databaseUrl = shape.readRequired(env, 'DATABASE_URL', shape.postgresUrl);
  const redisUrl = shape.readRequired(env, 'REDIS_URL', shape.redisUrl);
  const nodeAddress = shape.read(env, 'NODE_ADDRESS', shape.hostName) ?? routableAddress();
  const tls = readTls(env);
  const stateDir = shape.read(env, 'STATE_DIR', shape.directory) ?? '/var/lib/proxpanel';
  const givenApiUrl = shape.read(env, 'NODE_API_URL', shape.baseUrl);
  const scheme = tls === null ? 'http' : 'https';
  return {
    host: shape.read(env, 'HOST', shape.hostName) ?? '0.0.0.0',
    port,
    /** URL with a superuser of the local database. Only the cluster's adapters use it. */
    databaseUrl,
    /**
     * URL with the panel's own role. null: the panel uses the server of `databaseUrl`, with a role that the panel makes
     * itself.
     */
    panelDatabaseUrl: shape.read(env, 'PANEL_DATABASE_URL', shape.postgresUrl),
    redisUrl,
    stateDir,
    /** The host at which other servers reach this server: a name or an IP address, IPv6 without brackets. */
    nodeAddress,
    /** Without a slash at its end. */
    nodeApiUrl: givenApiUrl ?? defaultApiUrl(scheme, nodeAddress, port),
    hasHttpsApiUrl: givenApiUrl?.startsWith('https:') === true,
    nodePostgresPort: shape.read(env, 'NODE_POSTGRES_PORT', shape.port) ?? shape.postgresPortOf(databaseUrl),
    nodeRedisPort: shape.read(env, 'NODE_REDIS_PORT', shape.port) ?? shape.redisPortOf(redisUrl),
    /** Used only at the first start. null: the panel makes a password and prints it once. */
    adminPassword: shape.readSecret(env, 'ADMIN_PASSWORD'),
    uploadsDir: shape.read(env, 'UPLOADS_DIR', shape.directory) ?? '/opt/proxpanel/frontend/dist/uploads',
    hooksDir: shape.read(env, 'HOOKS_DIR', shape.directory) ?? '/etc/proxpanel/hooks.d',
    hookTimeoutMs: shape.read(env, 'HOOK_TIMEOUT_MS', shape.hookTimeout) ?? 30_000,
    /** Root runs the files in it. So by default it is where no other user may write. */
    scriptDir: shape.read(env, 'SCRIPT_DIR', shape.directory) ?? join(stateDir, 'scripts'),
    panelEncryptionKey: shape.read(env, 'PANEL_ENCRYPTION_KEY', shape.encryptionKey),
    /** As written, e.g. `docker:proxpanel-db`; it is parsed where it is used. null: the panel detects it. */
    postgresControl: shape.read(env, 'POSTGRES_CONTROL', shape.text),
    runScripts: shape.read(env, 'RUN_SCRIPTS', shape.boolean) ?? false,
    /** null: only the versions of PostgreSQL that the panel was tested with. */
    allowedPostgres: shape.read(env, 'ALLOW_POSTGRES', shape.integer),
    /** The program that gets the path of a generated script. */
    scriptRunner: shape.read(env, 'SCRIPT_RUNNER', shape.text) ?? 'bash',
    /**
     * The program that stops and starts a Debian cluster for a panel that is neither root nor the owner of the data. null:
     * the panel does it itself.
     */
    postgresAgent: shape.read(env, 'POSTGRES_AGENT', shape.directory),
    /** null: plain http. */
    tls,
    /** Proxies whose headers X-Forwarded-For and X-Forwarded-Proto count. */
    trustedProxies: shape.read(env, 'TRUST_PROXY', shape.networkList) ?? [],
    /** null: no arbiter. */
    arbiter: readArbiter(env),
    leaseTtlMs: shape.read(env, 'LEASE_TTL_MS', shape.leaseTtl) ?? 10_000,
    panelVersion: shape.read(env, 'PANEL_VERSION', shape.version) ?? packageJson.version,
    /** First values of a new cluster's settings (docs/settings.md#the-clusters-settings). */
    initialSettings: readInitialSettings(env),
    wantedTls: readWantedTls(env),
    telegramApiUrl: shape.read(env, 'TELEGRAM_API_URL', shape.baseUrl) ?? 'https://api.telegram.org',
    logLevel: shape.read(env, 'LOG_LEVEL', shape.logLevel) ?? 'info',
    /** systemd sets it: its socket for messages of the panel. null: systemd does not wait for any. */
    notifySocket: shape.read(env, 'NOTIFY_SOCKET', shape.text),
    /** Directory of the built single-page app. */
    webDist: shape.read(env, 'WEB_DIST', shape.directory) ?? builtPageDirectory(),
  };
}

function readTls(env: NodeJS.ProcessEnv): TlsFiles | null {
  const certPath = shape.read(env, 'TLS_CERT_PATH', shape.directory);
  const keyPath = shape.read(env, 'TLS_KEY_PATH', shape.directory);
  if (certPath === null && keyPath === null) return null;
  if (certPath === null) throw new shape.EnvironmentFault('TLS_CERT_PATH', 'is missing, but TLS_KEY_PATH is set');
  if (keyPath === null) throw new shape.EnvironmentFault('TLS_KEY_PATH', 'is missing, but TLS_CERT_PATH is set');
  return { certPath, keyPath };
}

function readArbiter(env: NodeJS.ProcessEnv) {
  const urls = shape.read(env, 'ARBITER_URL', shape.urlList);
  const username = shape.read(env, 'ARBITER_USERNAME', shape.text);
  const password = shape.readSecret(env, 'ARBITER_PASSWORD');
  const caPath = shape.read(env, 'ARBITER_CA_PATH', shape.directory);
  if ((username === null) !== (password === null)) {
    throw new shape.EnvironmentFault('ARBITER_USERNAME', 'and ARBITER_PASSWORD must be set together');
  }
  return urls === null ? null : { urls, username, password, caPath };
}

function defaultApiUrl(scheme: 'http' | 'https', address: string, port: number): string {
  const host = address.includes(':') ? `[${address}]` : address;
  const isDefaultPort = port === (scheme === 'http' ? 80 : 443);
  return `${scheme}://${host}${isDefaultPort ? '' : `:${String(port)}`}`;
}

/**
 * Returns an address at which other machines can probably reach this one. Prefers IPv4. Never returns a link-local address.
 */
function routableAddress(): string {
  const addresses = Object.values(networkInterfaces()).flatMap((interfaces) => interfaces ?? []);
  const outward = addresses.filter(({ internal, address }) => !internal && !/^(169\.254\.|fe80:)/i.test(address));
  const found = outward.find(({ family }) => family === 'IPv4') ?? outward[0];
  return found?.address ?? '127.0.0.1';
}
