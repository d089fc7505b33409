/**
 * A connection pool that survives changes of its database: a clone replaces the roles, node.json gets new passwords,
 * PostgreSQL is stopped, restarted or replaced. No error of a connection ends the process.
 */
import { Kysely, PostgresDialect, type PostgresPool } from 'kysely';
import pg from 'pg';
import type { AdapterClock, LogPort } from '@proxpanel/cluster/ports/ports';
import { errorFields } from '@proxpanel/contracts/defect';
import { KEEPALIVE_IDLE_MS } from '@proxpanel/cluster/ports/shared/keepalive';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { letsIn } from '../server/probe-upstream.ts';
import pTimeout from 'p-timeout';
import { isConnectionFault, isDiskFull, isLoginRefused, sqlState, toFault } from './faults.ts';
import { ownSettings } from './own-settings.ts';
import { CLIENT_GRACE_MS, processIdOf, sessionOf, type Session, type StatementOptions } from './session.ts';
import { sqlTypes } from './sql-types.ts';
import type { Tables } from './tables.ts';

/** A server and a login for it. Several targets are tried in their order. */
export type Target = Pick<pg.ClientConfig, 'host' | 'port' | 'database' | 'user' | 'password' | 'ssl'>;

export interface PoolOptions {
  readonly applicationName: string;
  /** Best target first. Called for each new connection. An empty list gives DATABASE_DOWN with `noTargetSentence`. */
  readonly targets: () => readonly Target[];
  readonly noTargetSentence: string;
  readonly max: number;
  /** While it returns true, the pool makes no new connection, and callers get DATABASE_DOWN. */
  readonly isSuspended?: () => boolean;
  readonly clock: AdapterClock;
  readonly log: LogPort;
  /** Time limit of one statement in PostgreSQL, in ms. The client waits one second longer. Default 5 000. */
  readonly statementTimeoutMs?: number;
  /** No commit of the whole connection waits for a synchronous standby, which may be gone (docs/safety.md#promotion). */
  readonly commitLocally?: boolean;
  /** Gets the driver's error of each failed statement or connection. */
  readonly onError?: (error: unknown) => void;
}

export interface SessionOptions {
  /** Time limit of each statement, in ms. Default: the pool's limit. */
  readonly timeoutMs?: number;
  /** Close the connection afterwards, so that its settings and its role cannot affect the next caller. */
  readonly discard?: boolean;
}

type QueryOptions = SessionOptions & StatementOptions;
type Elsewhere<T> = (session: Session, client: pg.Client) => Promise<T>;

export interface DatabasePool {
  /** The clock with which callers measure time and wait. */
  readonly clock: AdapterClock;
  readonly log: LogPort;
  /** Typed queries. Run them inside `guard`, so that their errors become Faults. */
  readonly db: Kysely<Tables>;
  guard<T>(work: () => Promise<T>): Promise<T>;
  query<Row extends object>(text: string, values?: readonly unknown[], options?: QueryOptions): Promise<Row[]>;
  session<T>(work: (session: Session) => Promise<T>, options?: SessionOptions): Promise<T>;
  /**
   * Runs `work` in another database of the same server. Needed because PostgreSQL keeps rights on functions per database.
   */
  elsewhere<T>(database: string, work: Elsewhere<T>, more?: pg.ClientConfig): Promise<T>;
  /** Returns whether PostgreSQL answers and accepts the best target with these changes. Throws errors of TLS. */
  letsIn(target: Partial<Target>): Promise<boolean>;
  /** Calls `listener` at error 25006 (read-only) and when a connection is lost. Returns a function that removes it. */
  onTrouble(listener: () => void): () => void;
  /** Ends the connections of logins that are no longer in `targets`. Busy connections end when they are done. */
  refresh(): void;
  /** Ends idle connections now and busy ones when they are done; resolves when all have ended, or after `limitMs`. */
  endIdle(limitMs: number): Promise<void>;
  /** The logins, best first, for a connection of another kind. */
  targets(): readonly Target[];
  /** Process ids of this pool's backends. A caller that ends other backends needs them, so that it does not end these. */
  processIds(): number[];
  close(): Promise<void>;
}

const CONNECT_TIMEOUT_MS = 2_000;
/** A PostgreSQL that hangs never closes its side of a connection. */
const CLOSE_LIMIT_MS = 3_000;
const DEFAULT_STATEMENT_TIMEOUT_MS = 5_000;
/** Idle connections to keep. If PostgreSQL has no free connection, the panel needs one of them to make main read-only. */
const KEPT_IDLE = 2;
/** Other idle connections end after this time, because a stop of PostgreSQL waits for each connection. */
const IDLE_MS = 10_000;

export const BEING_STOPPED_SENTENCE = 'PostgreSQL is being stopped for a switchover.';

const keyOf = (target: Target): string =>
  JSON.stringify([target.host, target.port, target.database, target.user, target.password]);

/** Returns the driver's configuration of one connection. The watch uses it too, for its own connection. */
export function clientConfig(
  target: Target,
  options: Pick<PoolOptions, 'applicationName' | 'statementTimeoutMs' | 'commitLocally'>,
): pg.ClientConfig {
  const statementTimeoutMs = options.statementTimeoutMs ?? DEFAULT_STATEMENT_TIMEOUT_MS;
  return {
    ...target,
    application_name: options.applicationName,
    connectionTimeoutMillis: CONNECT_TIMEOUT_MS,
    statement_timeout: statementTimeoutMs,
    query_timeout: statementTimeoutMs + CLIENT_GRACE_MS,
    keepAlive: true,
    keepAliveInitialDelayMillis: KEEPALIVE_IDLE_MS,
    types: sqlTypes,
    options: ownSettings(options.commitLocally === true ? 'local' : 'on'),
  };
}

/** Creates the pool without connecting. `close` ends it. */
export const createDatabasePool = (options: PoolOptions): DatabasePool => new SwitchingPool(options);

/** Returns whether the session is like a new one again. */
function resetSession(client: pg.PoolClient): Promise<boolean> {
  return client.query('ROLLBACK; RESET ALL; SELECT pg_advisory_unlock_all()').then(
    () => true,
    () => false,
  );
}

class SwitchingPool implements DatabasePool {
  readonly clock: AdapterClock;
  readonly log: LogPort;
  readonly db: Kysely<Tables>;
  readonly #options: PoolOptions;
  readonly #pools = new Map<string, pg.Pool>();
  readonly #clients = new Set<pg.PoolClient>();
  readonly #troubleListeners = new Set<() => void>();
  /** Key of the target that last accepted its login. */
  #preferred: string | null = null;
  /** Keys of all targets at the last `refresh`. */
  #known = '';
  #closed = false;

  constructor(options: PoolOptions) {
    this.#options = options;
    this.clock = options.clock;
    this.log = options.log;
    // Kysely asks for a connection for each query or transaction, so it uses a changed login at once.
    const pool: PostgresPool = {
      options: {},
      connect: async () => this.#kyselyClient(await this.#connect()),
      end: () => Promise.resolve(),
    };
    this.db = new Kysely<Tables>({ dialect: new PostgresDialect({ pool }) });
  }

  async guard<T>(work: () => Promise<T>): Promise<T> {
    try {
      return await work();
    } catch (error) {
      if (error instanceof Fault) this.#options.onError?.(error.cause);
      else this.#notice(error);
      throw toFault(error);
    }
  }

  query<Row extends object>(text: string, values: readonly unknown[] = [], options: QueryOptions = {}): Promise<Row[]> {
    return this.session((session) => session.query<Row>(text, values, options), options);
  }

  session<T>(work: (session: Session) => Promise<T>, options: SessionOptions = {}): Promise<T> {
    return this.guard(async () => {
      const client = await this.#connect();
      let broken = options.discard === true;
      try {
        const { timeoutMs } = options;
        if (timeoutMs !== undefined) await client.query(`SET statement_timeout = ${Math.ceil(timeoutMs)}`);
        const result = await work(sessionOf(client, timeoutMs, this.clock));
        if (timeoutMs !== undefined && !broken) await client.query('RESET statement_timeout');
        return result;
      } catch (error) {
        // After an error the session may have an open transaction or changed settings. A new session costs milliseconds.
        // But on a full disk none may be able to begin, and the fence needs one.
        broken ||= !isDiskFull(error) || !(await resetSession(client));
        throw error;
      } finally {
        client.release(broken);
      }
    });
  }

  elsewhere<T>(database: string, work: Elsewhere<T>, more: pg.ClientConfig = {}): Promise<T> {
    return this.guard(async () => {
      // Roles belong to the whole server, so the login that works in this database also works in the other one.
      (await this.#connect()).release();
      const target = this.#options.targets().find((candidate) => keyOf(candidate) === this.#preferred);
      const client = new pg.Client({ ...clientConfig({ ...target, database }, this.#options), ...more });
      client.on('error', (error) => this.#notice(error));
      try {
        await client.connect();
        return await work(sessionOf(client, undefined, this.clock), client);
      } finally {
        await pTimeout(client.end(), { milliseconds: CLOSE_LIMIT_MS, fallback: () => undefined });
      }
    });
  }

  letsIn(target: Partial<Target>): Promise<boolean> {
    return letsIn(clientConfig({ ...this.#options.targets()[0], ...target }, this.#options));
  }

  onTrouble(listener: () => void): () => void {
    this.#troubleListeners.add(listener);
    return () => this.#troubleListeners.delete(listener);
  }

  refresh(): void {
    const wanted = new Set(this.#options.targets().map(keyOf));
    const known = [...wanted].join();
    // There may be a new best target. An old login still works until it is locked, so stop preferring it.
    if (known !== this.#known) this.#preferred = null;
    this.#known = known;
    for (const [key, pool] of this.#pools) {
      if (wanted.has(key)) continue;
      this.#pools.delete(key);
      this.#end(pool);
    }
  }

  targets(): readonly Target[] {
    return this.#options.targets();
  }

  processIds(): number[] {
    return [...this.#clients].map(processIdOf);
  }

  async endIdle(limitMs: number): Promise<void> {
    const pools = [...this.#pools.values()];
    this.#pools.clear();
    await pTimeout(Promise.all(pools.map((pool) => pool.end())), { milliseconds: limitMs, fallback: () => undefined });
  }

  async close(): Promise<void> {
    this.#closed = true;
    await this.endIdle(CLOSE_LIMIT_MS);
  }

  async #connect(): Promise<pg.PoolClient> {
    if (this.#closed) throw new Fault('SHUTTING_DOWN', 'This server is shutting down.');
    if (this.#options.isSuspended?.() === true) throw new Fault('DATABASE_DOWN', BEING_STOPPED_SENTENCE);
    const targets = [...this.#options.targets()];
    targets.sort((left, right) => Number(keyOf(right) === this.#preferred) - Number(keyOf(left) === this.#preferred));
    let refusal: Error | null = null;
    for (const target of targets) {
      try {
        const client = await this.#poolFor(target).connect();
        this.#prefer(keyOf(target));
        return client;
      } catch (error) {
        if (!isLoginRefused(error)) throw error;
        // After a clone the roles are main's, so the next login may be the right one (docs/joining.md#after-the-join).
        refusal ??= error as Error;
      }
    }
    throw refusal ?? new Fault('DATABASE_DOWN', this.#options.noTargetSentence);
  }

  /** Remembers the target that works, and ends the connections of the others. */
  #prefer(key: string): void {
    if (this.#preferred === key) return;
    this.#preferred = key;
    for (const [other, pool] of this.#pools) {
      if (other === key || pool.waitingCount > 0) continue;
      this.#pools.delete(other);
      this.#end(pool);
    }
  }

  #poolFor(target: Target): pg.Pool {
    const key = keyOf(target);
    const known = this.#pools.get(key);
    if (known !== undefined) return known;
    const limits = { max: this.#options.max, min: KEPT_IDLE, idleTimeoutMillis: IDLE_MS };
    const pool = new pg.Pool({ ...clientConfig(target, this.#options), ...limits });
    pool.on('connect', (client) => {
      this.#clients.add(client);
      // Without this listener, a connection that breaks between two queries would end the process.
      client.on('error', (error) => this.#notice(error));
    });
    pool.on('remove', (client) => this.#clients.delete(client));
    pool.on('error', (error) => {
      const fields = { pool: this.#options.applicationName, reason: messageOf(error) };
      this.log.info(fields, 'an idle database connection was lost');
    });
    this.#pools.set(key, pool);
    return pool;
  }

  #kyselyClient(client: pg.PoolClient): Awaited<ReturnType<PostgresPool['connect']>> {
    let broken = false;
    const query = async (text: string, values: readonly unknown[]): Promise<pg.QueryResult> => {
      // After a time-out, Kysely sends a ROLLBACK. It would have to wait for the statement that timed out, so refuse it.
      if (broken) throw new Error('Connection terminated after a fault');
      try {
        return await client.query(text, [...values]);
      } catch (error) {
        // After a time-out the answer may still arrive. The next user of this connection would get this old answer.
        if (sqlState(error) === null || isConnectionFault(error)) broken = true;
        throw error;
      }
    };
    return { query: query as never, release: (destroy) => client.release(broken || destroy === true) };
  }

  #notice(error: unknown): void {
    this.#options.onError?.(error);
    if (sqlState(error) !== '25006' && !isConnectionFault(error)) return;
    for (const listener of this.#troubleListeners) listener();
  }

  #end(pool: pg.Pool): void {
    pool.end().catch((error: unknown) => {
      this.log.warn(errorFields(error), 'an old pool of database connections did not close cleanly');
    });
  }
}
