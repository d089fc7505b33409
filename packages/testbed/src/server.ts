import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { BffProcess, type BffEnvironment } from './bff-process.ts';
import { plainEnvironment, run, type CommandResult, type RunOptions } from './command.ts';
import { startDaemon, type Daemon } from './daemon.ts';
import type { Reservation } from './free-port.ts';
import type { Host } from './hosts.ts';
import { PanelClient } from './panel-client.ts';
import { loopbackAt, type Placement } from './placement.ts';
import { startPostgres, type PostgresServer } from './postgres-server.ts';
import { startRedis, type RedisServer } from './redis-server.ts';
import { waitFor } from './wait-for.ts';
import type { Workspace } from './workspace.ts';

export interface ServerPorts {
  bff: number;
  postgres: number;
  redis: number;
}

export interface MakeServerOptions {
  name: string;
  workspace: Workspace;
  ports: ServerPorts;
  /** The virtual host. Only in hosts mode. */
  host?: Host;
  /** The server's address in 127.0.0.0/8. Only in ports mode. Default 127.0.0.1. */
  address?: string;
  superuserPassword: string;
  adminPassword: string;
  /** Changes to `defaultEnvironment`. undefined removes a variable. */
  environment?: Record<string, string | undefined>;
  postgresSettings?: Record<string, string | number | boolean>;
  postgresFsync?: boolean;
  /** More lines for pg_hba.conf. */
  hbaLines?: readonly string[];
  /** PostgreSQL's major version. Default: the version that this test run has chosen. */
  postgresVersion?: string;
  redisSnapshots?: boolean;
  /**
   * `debian` (needs root): the server is installed as on a normal Debian server (docs/install.md). PostgreSQL is a Debian
   * cluster, and Redis listens only on 127.0.0.1. POSTGRES_CONTROL is not set, and RUN_SCRIPTS is true.
   */
  profile?: 'debian';
  /** The programs to start now. Default: all. */
  start?: { postgres?: boolean; redis?: boolean; bff?: boolean };
  /** Path of another build of the BFF. */
  bffMainPath?: string;
}

/** One panel server: PostgreSQL, Redis and BFF, with their own directories and addresses. */
export class TestServer {
  readonly name: string;
  /** Directory that contains all its files. */
  readonly directory: string;
  readonly stateDirectory: string;
  readonly uploadsDirectory: string;
  readonly scriptDirectory: string;
  readonly ports: ServerPorts;
  /** The virtual host. Only in hosts mode. */
  readonly host: Host | undefined;
  /** The URL for other servers (NODE_API_URL). Browsers can use it too, but only while the network is not cut. */
  readonly url: string;
  /**
   * The URL at which the test always reaches the BFF, even while the network is cut. In ports mode it is the same as `url`.
   */
  readonly managementUrl: string;
  readonly adminPassword: string;
  readonly postgres: PostgresServer;
  readonly redis: RedisServer;
  readonly bff: BffProcess;
  readonly #workspace: Workspace;
  readonly #placement: Placement;

  constructor(options: MakeServerOptions, postgres: PostgresServer, redis: RedisServer) {
    const directory = join(options.workspace.directory, options.name);
    this.name = options.name;
    this.directory = directory;
    this.stateDirectory = join(directory, 'state');
    this.uploadsDirectory = join(directory, 'uploads');
    this.scriptDirectory = join(directory, 'scripts');
    this.ports = options.ports;
    this.host = options.host;
    this.adminPassword = options.adminPassword;
    this.postgres = postgres;
    this.redis = redis;
    this.#workspace = options.workspace;
    this.#placement = placementOf(options);
    const port = options.ports.bff === 80 ? '' : `:${options.ports.bff}`;
    this.url = `http://${this.#placement.address}${port}`;
    this.managementUrl = options.host ? `http://${options.host.managementAddress}${port}` : this.url;
    this.bff = new BffProcess({
      name: options.name,
      workspace: options.workspace,
      directory,
      environment: this.#environment(options),
      url: this.managementUrl,
      placement: this.#placement,
      ...(options.bffMainPath === undefined ? {} : { mainPath: options.bffMainPath }),
    });
  }

  /** The address at which other servers reach this server. */
  get address(): string {
    return this.#placement.address;
  }

  /** Returns a new client for this server's panel. Call its `signIn()` first. Without arguments, it signs in as admin. */
  panel(): PanelClient {
    return new PanelClient(this.managementUrl, this.adminPassword);
  }

  /** Runs a program on this server, as the BFF's user. Returns its exit code and output. */
  run(command: readonly string[], options: RunOptions = {}): Promise<CommandResult> {
    return run(this.#placement.wrap(command), { cwd: this.directory, ...options });
  }

  /** Records a reserved port. The testbed releases the port after it has removed the server. */
  recordReservation(reservation: Reservation<unknown>): void {
    this.#workspace.recordReservation(reservation);
  }

  /**
   * Starts a program on this server and does not wait for its end. So a test can, for example, kill a script while it runs.
   */
  startProgram(command: readonly string[], logPath: string): Promise<Daemon> {
    return startDaemon(this.#placement.wrap(command), {
      name: `"${command.join(' ')}" on ${this.name}`,
      workspace: this.#workspace,
      cwd: this.directory,
      environment: plainEnvironment,
      logPath,
    });
  }

  /**
   * Waits until an admin can sign in. This is later than the first answer on /health: the BFF already answers there while
   * its database is not ready and has no accounts (docs/architecture.md#nodejson).
   */
  async waitUntilUsable(deadlineMs = 60_000): Promise<void> {
    await this.bff.waitUntilReady(deadlineMs);
    await waitFor(() => this.postgres.query("SELECT 1 FROM users WHERE username = 'admin'"), {
      describe: `the admin's account on ${this.name}`,
      until: (rows) => rows.length > 0,
      deadlineMs,
    });
  }

  /** Kills PostgreSQL, Redis and the BFF at the same time (SIGKILL), as in a power cut. */
  async kill(): Promise<void> {
    await Promise.all([this.postgres.kill(), this.redis.kill(), this.bff.kill()]);
  }

  /** Starts all programs that do not run, and waits until all are ready. */
  async start(): Promise<void> {
    await Promise.all([this.postgres.start(), this.redis.start()]);
    await this.bff.start();
    await this.bff.waitUntilReady();
  }

  #environment(options: MakeServerOptions): BffEnvironment {
    const profile = options.profile === 'debian' ? { POSTGRES_CONTROL: undefined, RUN_SCRIPTS: 'true' } : {};
    const merged = Object.entries({ ...defaultEnvironment(this), ...profile, ...options.environment });
    return Object.fromEntries(merged.filter((pair): pair is [string, string] => pair[1] !== undefined));
  }
}

/**
 * Returns the environment variables for one server (docs/settings.md#environment). The timers are short, so that things that
 * normally take minutes take only seconds in a test.
 */
export function defaultEnvironment(server: TestServer): Record<string, string> {
  return {
    HOST: server.host ? '0.0.0.0' : server.address,
    PORT: String(server.ports.bff),
    // Use 127.0.0.1, because the BFF must reach its own database even while the network is cut.
    DATABASE_URL: server.postgres.url('proxpanel', '127.0.0.1'),
    REDIS_URL: server.redis.url('127.0.0.1'),
    STATE_DIR: server.stateDirectory,
    NODE_ADDRESS: server.address,
    NODE_POSTGRES_PORT: String(server.ports.postgres),
    NODE_REDIS_PORT: String(server.ports.redis),
    ADMIN_PASSWORD: server.adminPassword,
    // A test or a demo must never run the hooks of a panel that is installed on this machine.
    HOOKS_DIR: join(server.uploadsDirectory, '..', 'hooks.d'),
    UPLOADS_DIR: server.uploadsDirectory,
    // No test may reach the real Telegram.
    TELEGRAM_API_URL: 'http://127.0.0.1:0',
    // Nor this machine's gateway, or a router that a test has made up.
    ISOLATION_CHECKS: 'false',
    SCRIPT_DIR: server.scriptDirectory,
    POSTGRES_CONTROL: `pg_ctl:${server.postgres.dataDirectory}`,
    PANEL_ENCRYPTION_KEY: 'a0'.repeat(32),
    HEARTBEAT_INTERVAL_MS: '1000',
    PROBE_INTERVAL_MS: '1000',
    LATE_AFTER_MS: '3000',
    OFFLINE_AFTER_MS: '6000',
    FAILOVER_AFTER_MS: '6000',
    // Most tests decide themselves when main changes. Only tests of automatic failover switch this on.
    AUTO_FAILOVER: 'false',
  };
}

function placementOf({ host, address = '127.0.0.1' }: MakeServerOptions): Placement {
  return host ?? loopbackAt(address);
}

/** Creates a server with its directories and databases, and starts the programs in `start`. */
export async function makeServer(options: MakeServerOptions): Promise<TestServer> {
  const { name, workspace, ports, profile, start = {} } = options;
  workspace.makeDirectory(name);
  const common = { name, workspace, placement: placementOf(options) };
  const [postgres, redis] = await Promise.all([
    startPostgres({
      ...common,
      port: ports.postgres,
      superuserPassword: options.superuserPassword,
      start: start.postgres ?? true,
      ...(profile === undefined ? {} : { layout: profile }),
      ...(options.postgresVersion === undefined ? {} : { version: options.postgresVersion }),
      hbaLines: options.hbaLines ?? [],
      // Spares each main the restart after it is configured. The journey in the browser tests this restart.
      settings: { wal_log_hints: true, ...options.postgresSettings },
      ...(options.postgresFsync === undefined ? {} : { fsync: options.postgresFsync }),
    }),
    startRedis({
      ...common,
      port: ports.redis,
      start: start.redis ?? true,
      snapshots: options.redisSnapshots ?? false,
      ...(profile === undefined ? {} : { settings: { bind: '127.0.0.1 -::1', save: '3600 1 300 100 60 10000' } }),
    }),
  ]);
  const server = new TestServer(options, postgres, redis);
  await mkdir(server.stateDirectory, { mode: 0o700 });
  await mkdir(server.uploadsDirectory);
  await mkdir(server.scriptDirectory);
  if (start.bff ?? true) {
    await server.bff.start();
    // If PostgreSQL does not run, the BFF answers requests, but nobody can sign in. So do not wait for the admin's account
    // in that case.
    await ((start.postgres ?? true) ? server.waitUntilUsable() : server.bff.waitUntilReady());
  }
  return server;
}
