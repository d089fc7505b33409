import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Redis } from 'ioredis';
import { plainEnvironment } from './command.ts';
import { startDaemon, type Daemon } from './daemon.ts';
import { TestbedError } from './errors.ts';
import { reservePort } from './free-port.ts';
import { loopback, type Placement } from './placement.ts';
import { findRedis } from './setup/find-programs.ts';
import { waitFor } from './wait-for.ts';
import { openWorkspace, type Workspace } from './workspace.ts';

export interface StartRedisOptions {
  /** Name of the server in messages, and of its directory in the workspace. Default `redis`. */
  name?: string;
  /** The directory for the server's files. Default: a new workspace, which `dispose` of this server removes. */
  workspace?: Workspace;
  placement?: Placement;
  /** Default: a reserved free port. */
  port?: number;
  /** Default: random. */
  password?: string;
  /** True: Redis saves snapshots, as installed. Default false: Redis saves nothing, and is empty after a restart. */
  snapshots?: boolean;
  /** Extra lines of redis.conf. */
  settings?: Record<string, string | number>;
  /** Default true. */
  start?: boolean;
}

interface RedisPaths {
  name: string;
  port: number;
  password: string;
  directory: string;
  configPath: string;
  socketPath: string;
  logPath: string;
}

/** One real Redis with a password. It has its own configuration file, so that CONFIG REWRITE works. */
export class RedisServer {
  readonly name: string;
  /** The address at which other servers reach this Redis. */
  readonly host: string;
  readonly port: number;
  readonly password: string;
  readonly configPath: string;
  readonly logPath: string;
  readonly #paths: RedisPaths;
  readonly #placement: Placement;
  readonly #workspace: Workspace;
  readonly #ownsWorkspace: boolean;
  #daemon: Daemon | undefined;

  constructor(paths: RedisPaths, placement: Placement, workspace: Workspace, ownsWorkspace: boolean) {
    this.name = paths.name;
    this.host = placement.address;
    this.port = paths.port;
    this.password = paths.password;
    this.configPath = paths.configPath;
    this.logPath = paths.logPath;
    this.#paths = paths;
    this.#placement = placement;
    this.#workspace = workspace;
    this.#ownsWorkspace = ownsWorkspace;
  }

  /** Returns the connection URL. `host` is the address that the caller can reach. Default: the address for other servers. */
  url(host = this.host): string {
    return `redis://default:${encodeURIComponent(this.password)}@${host}:${this.port}`;
  }

  /**
   * Starts Redis and waits until it answers. Does nothing if Redis already runs.
   *
   * @throws TestbedError `PROCESS_DIED` with the end of Redis's log.
   */
  async start(): Promise<void> {
    if (this.isRunning()) return;
    const program = findRedis();
    if (program === undefined) throw new TestbedError('MISSING_PROGRAM', 'there is no Redis: `npm test` installs it');
    this.#daemon = await startDaemon(this.#placement.wrap([program, this.configPath]), {
      name: `Redis "${this.name}"`,
      workspace: this.#workspace,
      cwd: this.#paths.directory,
      environment: plainEnvironment,
      logPath: this.logPath,
    });
    await this.#waitUntilReady();
  }

  /** Stops Redis (SIGTERM) if it runs. With `snapshots`, Redis saves its data before it ends. */
  async stop(): Promise<void> {
    await this.#daemon?.end('SIGTERM');
  }

  /** Sends SIGKILL and waits until Redis has ended. */
  async kill(): Promise<void> {
    await this.#daemon?.end('SIGKILL');
  }

  isRunning(): boolean {
    return this.#daemon?.isRunning() ?? false;
  }

  /**
   * Returns a connected client. The client uses the Unix socket, so it also works while the network is cut. It never
   * reconnects. The caller must disconnect it.
   */
  async client(): Promise<Redis> {
    const client = new Redis({
      path: this.#paths.socketPath,
      password: this.password,
      lazyConnect: true,
      connectTimeout: 10_000,
      commandTimeout: 20_000,
      maxRetriesPerRequest: 0,
      retryStrategy: () => null,
    });
    // The failed call reports the error. Without this listener, ioredis also prints it.
    client.on('error', () => undefined);
    await client.connect();
    return client;
  }

  /** Sends one command on a new connection and returns the reply. */
  async command(name: string, ...args: (string | number)[]): Promise<unknown> {
    const client = await this.client();
    try {
      return await client.call(name, ...args);
    } finally {
      client.disconnect();
    }
  }

  readLog(): string {
    return readFileSync(this.logPath, 'utf8');
  }

  /**
   * Stops Redis. If it has its own workspace, also removes its files. Files in a shared workspace stay until somebody
   * disposes of that workspace.
   */
  async dispose(): Promise<void> {
    if (this.#ownsWorkspace) await this.#workspace.dispose();
    else await this.kill();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.dispose();
  }

  async #waitUntilReady(): Promise<void> {
    await waitFor(
      async () => {
        if (!this.isRunning()) return 'dead';
        return (await this.command('PING')) === 'PONG';
      },
      { describe: `Redis "${this.name}" to answer`, intervalMs: 10 },
    );
    if (this.isRunning()) return;
    throw new TestbedError(
      'PROCESS_DIED',
      `Redis "${this.name}" ended; its log ends:\n${this.readLog().slice(-1_000)}`,
    );
  }
}

/** Creates and starts a new Redis or Valkey. Takes about 50 ms. */
export async function startRedis(options: StartRedisOptions = {}): Promise<RedisServer> {
  const workspace = options.workspace ?? (await openWorkspace());
  try {
    const placement = options.placement ?? loopback;
    const paths = await writeRedisFiles(workspace, placement, options);
    const server = new RedisServer(paths, placement, workspace, options.workspace === undefined);
    if (options.start !== false) await server.start();
    return server;
  } catch (error) {
    if (!options.workspace) await workspace.dispose();
    throw error;
  }
}

async function writeRedisFiles(
  workspace: Workspace,
  placement: Placement,
  options: StartRedisOptions,
): Promise<RedisPaths> {
  const name = options.name ?? 'redis';
  const directory = workspace.makeDirectory(`${name}/redis`);
  let port = options.port;
  if (port === undefined) {
    const reservation = await reservePort();
    workspace.recordReservation(reservation);
    port = reservation.value;
  }
  const paths: RedisPaths = {
    name,
    port,
    directory,
    password: options.password ?? randomBytes(12).toString('hex'),
    configPath: join(directory, 'redis.conf'),
    socketPath: join(directory, 'redis.sock'),
    logPath: join(directory, 'redis.log'),
  };
  const settings: Record<string, string | number> = {
    bind: placement.listenAddresses.join(' '),
    port,
    dir: directory,
    unixsocket: paths.socketPath,
    unixsocketperm: 700,
    // Set the password in the file, not as an argument: every user of the machine can read a program's arguments.
    requirepass: paths.password,
    save: options.snapshots ? '60 1' : '""',
    // By default Redis waits 5 s for more replicas before the first synchronisation.
    'repl-diskless-sync-delay': 0,
    ...options.settings,
  };
  const lines = Object.entries(settings).map(([key, value]) => `${key} ${value}`);
  await writeFile(paths.configPath, `${lines.join('\n')}\n`, { mode: 0o600 });
  return paths;
}
