import { Socket } from 'node:net';
import pg from 'pg';
import { waitFor } from './wait-for.ts';

export interface QueryTarget {
  socketDirectory: string;
  port: number;
}

interface Connection {
  client: pg.Client;
  socket: Socket;
  /** False after an error, or if settings of an earlier caller may still be active on the connection. */
  usable: boolean;
  /** Closes the connection when it has been idle for too long. */
  timer?: NodeJS.Timeout;
}

interface QueryScope {
  database: string;
  timeoutMs: number;
}

const RELOADS = /pg_reload_conf/i;
const KEPT_IDLE = 4;
/**
 * How long an idle connection stays open. It must be longer than the pause between two calls of `waitFor`. But it must be
 * short, because a PostgreSQL that stops may wait for each connection to end.
 */
const KEPT_IDLE_MS = 1_000;

/**
 * The superuser's connections over the Unix socket. Statements that only read share a few open connections. Otherwise each
 * of them would start a new PostgreSQL process, which needs much CPU time. All other statements use a new connection, so
 * that their settings and open transactions cannot affect a later caller.
 */
export class QueryConnections {
  readonly #target: QueryTarget;
  readonly #idle = new Map<string, Connection[]>();
  #closed = false;

  constructor(target: QueryTarget) {
    this.#target = target;
  }

  /**
   * Runs SQL and returns the rows of the last statement. Throws PostgreSQL's errors unchanged. SQL that reloads the
   * configuration returns when the new settings apply to the next statement of every connection.
   */
  async query<Row extends object>(sql: string, params: readonly unknown[], scope: QueryScope): Promise<Row[]> {
    if (RELOADS.test(sql)) return this.#reload<Row>(sql, params, scope);
    const { database, timeoutMs } = scope;
    const shares = /^\s*SELECT\b[^;]*;?\s*$/i.test(sql);
    const idle = this.#idleFor(`${database} ${timeoutMs}`);
    const kept = shares ? takeUsable(idle) : undefined;
    if (kept !== undefined) {
      try {
        return await this.#use<Row>(kept, idle, sql, params);
      } catch (error) {
        // The server has closed this old connection. The statement only reads, so it is safe to repeat it on another
        // connection.
        if (!isEnd(error)) throw error;
      }
    }
    const fresh = await this.#connect(database, timeoutMs);
    return this.#use<Row>(fresh, shares ? idle : undefined, sql, params);
  }

  /** Runs SQL in a transaction that stays open until the returned function is called. */
  async hold(sql: string, { database, timeoutMs }: QueryScope): Promise<() => Promise<void>> {
    const connection = await this.#connect(database, timeoutMs);
    try {
      await connection.client.query(`BEGIN; ${sql}`);
    } catch (error) {
      await end(connection);
      throw error;
    }
    return () => end(connection);
  }

  /** Closes all idle connections. */
  close(): void {
    this.#closed = true;
    for (const { socket, timer } of [...this.#idle.values()].flatMap((idle) => idle.splice(0))) {
      clearTimeout(timer);
      socket.destroy();
    }
  }

  /**
   * pg_reload_conf() only signals the postmaster. That reads the files and signals its children before it accepts another
   * connection. So a later load time on a new connection shows that all open ones have been told.
   */
  async #reload<Row extends object>(sql: string, params: readonly unknown[], scope: QueryScope): Promise<Row[]> {
    const connect = (): Promise<Connection> => this.#connect(scope.database, scope.timeoutMs);
    const loadTime = async (): Promise<string | undefined> => {
      const query = 'SELECT pg_conf_load_time()::text AS at';
      return (await this.#use<{ at: string }>(await connect(), undefined, query, []))[0]?.at;
    };
    const before = await loadTime();
    const rows = await this.#use<Row>(await connect(), undefined, sql, params);
    await waitFor(loadTime, { describe: 'PostgreSQL to reload its configuration', until: (at) => at !== before });
    return rows;
  }

  async #use<Row extends object>(
    connection: Connection,
    idle: Connection[] | undefined,
    sql: string,
    params: readonly unknown[],
  ): Promise<Row[]> {
    const { client, socket } = connection;
    let succeeded = false;
    socket.ref();
    try {
      const result: unknown = params.length > 0 ? await client.query(sql, [...params]) : await client.query(sql);
      succeeded = true;
      return ((Array.isArray(result) ? result.at(-1) : result) as pg.QueryResult<Row>).rows;
    } finally {
      if (idle !== undefined && succeeded && connection.usable && !this.#closed && idle.length < KEPT_IDLE) {
        idle.push(connection);
        // An idle connection must not keep this program running.
        socket.unref();
        connection.timer = setTimeout(() => {
          idle.splice(idle.indexOf(connection), 1);
          void end(connection);
        }, KEPT_IDLE_MS).unref();
      } else {
        await end(connection);
      }
    }
  }

  async #connect(database: string, timeoutMs: number): Promise<Connection> {
    const socket = new Socket();
    const client = new pg.Client({
      stream: () => socket,
      host: this.#target.socketDirectory,
      port: this.#target.port,
      user: 'postgres',
      database,
      connectionTimeoutMillis: timeoutMs,
      query_timeout: timeoutMs,
      statement_timeout: timeoutMs,
      application_name: 'testbed',
    });
    const connection: Connection = { client, socket, usable: true };
    // If the server dies, the running query reports it. Without this listener, the event would end the test process.
    client.on('error', () => (connection.usable = false));
    client.on('end', () => (connection.usable = false));
    try {
      await client.connect();
      return connection;
    } catch (error) {
      await end(connection);
      throw error;
    }
  }

  #idleFor(key: string): Connection[] {
    const known = this.#idle.get(key) ?? [];
    this.#idle.set(key, known);
    return known;
  }
}

function takeUsable(idle: Connection[]): Connection | undefined {
  for (let found = idle.pop(); found !== undefined; found = idle.pop()) {
    clearTimeout(found.timer);
    if (found.usable) return found;
  }
  return undefined;
}

/**
 * Returns true if the server closed the connection: an admin ended it, or PostgreSQL crashed or was stopped. Returns false
 * for time-outs.
 */
function isEnd(error: unknown): boolean {
  if (error instanceof pg.DatabaseError) return /^(57P0\d|08\w{3})$/.test(error.code ?? '');
  return error instanceof Error && !/timeout/i.test(error.message);
}

async function end({ client, socket }: Connection): Promise<void> {
  // A program that the server started may keep the connection open on the server's side. So stop waiting after 1 s.
  const giveUp = setTimeout(() => socket.destroy(), 1_000);
  // Ignore errors. The query has already ended, and it does not matter how a broken connection is closed.
  await client.end().catch(() => undefined);
  clearTimeout(giveUp);
}
