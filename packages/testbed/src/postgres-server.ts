import { createHash, createHmac, pbkdf2Sync, randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import pg from 'pg';
import { runChecked } from './command.ts';
import { makePostgresCluster, type PostgresFiles } from './postgres-files.ts';
import { reservePort } from './free-port.ts';
import { loopback, postgresAccount, type Account, type Placement } from './placement.ts';
import { TEMPLATE_VARIABLE } from './postgres-template.ts';
import { findPostmaster, readPostmasterFile, waitUntilPidIsFree } from './postmaster.ts';
import { isAlive, readProcess, signalProcess, withDescendants } from './processes.ts';
import { QueryConnections } from './query-connections.ts';
import { waitFor } from './wait-for.ts';
import { openWorkspace, type Workspace } from './workspace.ts';

export interface StartPostgresOptions {
  /** Name of the server in messages, and of its directory in the workspace. Default `postgres`. */
  name?: string;
  /** The directory for the server's files. Default: a new workspace, which `dispose` of this server removes. */
  workspace?: Workspace;
  placement?: Placement;
  /** Default: a reserved free port. */
  port?: number;
  /**
   * Default: a random password. Servers that will join each other need the same password, because the join copies main's
   * accounts.
   */
  superuserPassword?: string;
  /** Extra lines for postgresql.conf. All other settings have PostgreSQL's defaults. */
  settings?: Record<string, string | number | boolean>;
  /**
   * Whether PostgreSQL syncs its data to the disk. Default: false, which is faster. A test that only kills processes loses
   * no data by this.
   */
  fsync?: boolean;
  /**
   * Extra lines for pg_hba.conf. Without them, no server may replicate from this one. The product must add such a line
   * itself (docs/joining.md).
   */
  hbaLines?: readonly string[];
  /** Major version, such as `17`. Default: the version that this test run has chosen (`postgres-programs`). */
  version?: string;
  /**
   * `debian` (needs root): pg_createcluster creates the PostgreSQL in Debian's normal directories, with the package's
   * configuration. `settings`, `hbaLines` and `fsync` then have no effect. Default: all files are in the workspace.
   */
  layout?: 'debian';
  /** Default true. */
  start?: boolean;
}

export interface QueryOptions {
  /** Default `proxpanel`. */
  database?: string;
  /** Time-out for the connection and for each statement. Default 20 000 ms. */
  timeoutMs?: number;
}

interface PostgresSurroundings {
  placement: Placement;
  account: Account;
  workspace: Workspace;
  ownsWorkspace: boolean;
}

/**
 * One real PostgreSQL. The panel or a script may stop it, replace its data directory and start it again. So this class does
 * not remember the process. It always finds it again through the files in the data directory.
 */
export class PostgresServer {
  readonly name: string;
  /** The address at which other servers reach this PostgreSQL. */
  readonly host: string;
  readonly port: number;
  /** Major version, such as `17`. */
  readonly version: string;
  readonly dataDirectory: string;
  readonly socketDirectory: string;
  readonly logPath: string;
  readonly binDirectory: string;
  readonly superuser: { readonly user: 'postgres'; readonly password: string };
  readonly #placement: Placement;
  readonly #account: Account;
  readonly #directory: string;
  readonly #workspace: Workspace;
  readonly #ownsWorkspace: boolean;
  readonly #connections: QueryConnections;
  readonly #startCommand: readonly string[] | undefined;

  constructor(files: PostgresFiles, { placement, account, workspace, ownsWorkspace }: PostgresSurroundings) {
    this.name = files.name;
    this.host = placement.address;
    this.port = files.port;
    this.version = files.version;
    this.#directory = files.directory;
    this.dataDirectory = files.dataDirectory;
    this.socketDirectory = files.socketDirectory;
    this.logPath = files.logPath;
    this.binDirectory = files.binDirectory;
    this.superuser = { user: 'postgres', password: files.superuserPassword };
    this.#placement = placement;
    this.#account = account;
    this.#workspace = workspace;
    this.#ownsWorkspace = ownsWorkspace;
    this.#connections = new QueryConnections(files);
    this.#startCommand = files.startCommand;
  }

  /**
   * Returns the superuser's connection URL. `host` is the address that the caller can reach. Default: the address for other
   * servers.
   */
  url(database = 'proxpanel', host = this.host): string {
    return `postgresql://postgres:${encodeURIComponent(this.superuser.password)}@${host}:${this.port}/${database}`;
  }

  /**
   * Starts PostgreSQL and waits until it accepts connections. Passes no settings on the command line, because the product
   * refuses a PostgreSQL with such settings (docs/safety.md#fail-safe). Does nothing if PostgreSQL already runs.
   *
   * @throws TestbedError `COMMAND_FAILED` with the end of the log.
   */
  async start(timeoutMs = 60_000): Promise<void> {
    this.#workspace.assertOpen();
    if (this.isRunning()) return;
    const file = readPostmasterFile(this.dataDirectory);
    const former = file && readProcess(file.pid);
    if (former?.state === 'Z') await waitUntilPidIsFree(this.dataDirectory, former);
    try {
      if (this.#startCommand !== undefined) await runChecked(this.#startCommand, { cwd: '/', timeoutMs });
      else await this.#pgCtl(['start', '--wait', `--timeout=${timeoutMs / 1000}`, `--log=${this.logPath}`], timeoutMs);
    } catch (error) {
      throw new Error(`PostgreSQL "${this.name}" did not start; its log ends:\n${this.readLog().slice(-2_000)}`, {
        cause: error,
      });
    }
  }

  /** Stops PostgreSQL if it runs. `fast`: PostgreSQL ends in the normal way. `immediate`: it ends without a checkpoint. */
  async stop(mode: 'fast' | 'immediate' = 'fast', timeoutMs = 60_000): Promise<void> {
    if (!this.isRunning()) return;
    await this.#pgCtl(['stop', `--mode=${mode}`, '--wait', `--timeout=${timeoutMs / 1000}`], timeoutMs);
  }

  /**
   * Kills PostgreSQL and all its child processes (SIGKILL), as the kernel does when memory is full. Waits until all have
   * ended.
   */
  async kill(): Promise<void> {
    const postmaster = findPostmaster(this.dataDirectory);
    if (!postmaster) return;
    // A child that started after the list was made would keep the shared memory, and the next start would fail.
    signalProcess(postmaster, 'SIGSTOP');
    const family = withDescendants(postmaster);
    for (const member of family) signalProcess(member, 'SIGKILL');
    await waitFor(() => !family.some(isAlive), { describe: `PostgreSQL "${this.name}" to die` });
    await waitUntilPidIsFree(this.dataDirectory, postmaster);
  }

  /**
   * Says whether PostgreSQL's main process runs in the data directory, even if a script started it. PostgreSQL may still
   * refuse connections.
   */
  isRunning(): boolean {
    return findPostmaster(this.dataDirectory) !== undefined;
  }

  /**
   * Runs SQL as superuser and returns the rows. The call uses the Unix socket, so it also works while the network is cut.
   *
   * Without `params`, `sql` may contain several statements, and the rows of the last one are returned. Only a single SELECT
   * may reuse an open connection. Everything else gets a new one.
   */
  async query<Row extends object = Record<string, unknown>>(
    sql: string,
    params: readonly unknown[] = [],
    { database = 'proxpanel', timeoutMs = 20_000 }: QueryOptions = {},
  ): Promise<Row[]> {
    return this.#connections.query<Row>(sql, params, { database, timeoutMs });
  }

  /** Keeps the locks that `sql` takes, until the returned function rolls its transaction back. */
  holdLocks(sql: string): Promise<() => Promise<void>> {
    return this.#connections.hold(sql, { database: 'proxpanel', timeoutMs: 20_000 });
  }

  /** Returns `pg_is_in_recovery()`, which is true on a standby. */
  async isInRecovery(): Promise<boolean> {
    const [row] = await this.query<{ in_recovery: boolean }>('SELECT pg_is_in_recovery() AS in_recovery', [], {
      database: 'postgres',
    });
    return row?.in_recovery === true;
  }

  readLog(): string {
    return readFileSync(this.logPath, 'utf8');
  }

  /** Runs one of PostgreSQL's programs on the server's host, as PostgreSQL's user. `variables`: `NAME=value`. */
  async runProgram(
    program: string,
    args: readonly string[],
    timeoutMs = 60_000,
    variables: readonly string[] = [],
  ): Promise<string> {
    const command = this.#account.wrap(['env', ...variables, join(this.binDirectory, program), ...args]);
    const options = { cwd: this.#directory, timeoutMs: timeoutMs + 5_000 };
    return (await runChecked(this.#placement.wrap(command), options)).stdout;
  }

  /**
   * Stops PostgreSQL. If it has its own workspace, also removes its files. Files in a shared workspace stay until somebody
   * disposes of that workspace.
   */
  async dispose(): Promise<void> {
    this.#connections.close();
    if (this.#ownsWorkspace) await this.#workspace.dispose();
    else await this.stop('immediate');
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.dispose();
  }

  async #pgCtl(args: readonly string[], timeoutMs: number): Promise<void> {
    const [action, ...rest] = args;
    await this.runProgram('pg_ctl', [action ?? 'status', `--pgdata=${this.dataDirectory}`, ...rest], timeoutMs);
  }
}

/** Creates and starts a new PostgreSQL with an empty database `proxpanel`. Takes about 1 s. */
export async function startPostgres(options: StartPostgresOptions = {}): Promise<PostgresServer> {
  const workspace = options.workspace ?? (await openWorkspace());
  try {
    const account = postgresAccount();
    const placement = options.placement ?? loopback;
    let port = options.port;
    if (port === undefined) {
      const reservation = await reservePort();
      workspace.recordReservation(reservation);
      port = reservation.value;
    }
    const files = await makePostgresCluster({ ...options, workspace, port, placement, account });
    const server = new PostgresServer(files, { placement, account, workspace, ownsWorkspace: !options.workspace });
    await server.start();
    await makeOwn(server);
    if (options.start === false) await server.stop();
    return server;
  } catch (error) {
    if (!options.workspace) await workspace.dispose();
    throw error;
  }
}

/** Creates the database `proxpanel` if the template did not contain it. Sets the superuser's password. */
async function makeOwn(server: PostgresServer): Promise<void> {
  const inPostgres = { database: 'postgres' };
  const there = await server.query("SELECT FROM pg_database WHERE datname = 'proxpanel'", [], inPostgres);
  if (there.length === 0) await server.query('CREATE DATABASE proxpanel', [], inPostgres);
  const { password } = server.superuser;
  // Only a test run has a template. Benchmarks and the demo pay for each sign-in as real servers do.
  const stored = process.env[TEMPLATE_VARIABLE] === undefined ? password : makeCheapVerifier(password);
  await server.query(`ALTER ROLE postgres PASSWORD ${pg.escapeLiteral(stored)}`, [], inPostgres);
}

/** Returns a SCRAM verifier with one iteration. PostgreSQL's usual 4 096 cost the client up to 10 ms for each connection. */
function makeCheapVerifier(password: string): string {
  const salt = randomBytes(16);
  const salted = pbkdf2Sync(password.normalize('NFKC'), salt, 1, 32, 'sha256');
  const keyOf = (name: string): Buffer => createHmac('sha256', salted).update(name).digest();
  const storedKey = createHash('sha256').update(keyOf('Client Key')).digest('base64');
  return `SCRAM-SHA-256$1:${salt.toString('base64')}$${storedKey}:${keyOf('Server Key').toString('base64')}`;
}
