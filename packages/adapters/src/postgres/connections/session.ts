/** One database connection, while one caller uses it. */
import type { AdapterClock } from '@proxpanel/cluster/ports/ports';
import type pg from 'pg';
import { Fault } from '@proxpanel/contracts/fault';

export interface StatementOptions {
  /**
   * Prepares the statement once per connection, under this unique name. For polls that cost more to plan than to run. Not for
   * `SELECT *`, which would fail after a migration.
   */
  readonly name?: string;
}

export interface Session {
  /** The clock with which callers measure time and wait. */
  readonly clock: AdapterClock;
  readonly processId: number;
  query<Row extends object>(text: string, values?: readonly unknown[], options?: StatementOptions): Promise<Row[]>;
}

/**
 * The client waits this much longer than PostgreSQL's own time-out. So PostgreSQL reports the time-out first, and the
 * connection can still be used.
 */
export const CLIENT_GRACE_MS = 1_000;

/** @param timeoutMs time limit of each statement; undefined: the connection's own limit. */
export function sessionOf(client: pg.ClientBase, timeoutMs: number | undefined, clock: AdapterClock): Session {
  const limit = timeoutMs === undefined ? {} : { query_timeout: timeoutMs + CLIENT_GRACE_MS };
  return {
    clock,
    processId: processIdOf(client),
    async query<Row extends object>(
      text: string,
      values: readonly unknown[] = [],
      { name }: StatementOptions = {},
    ): Promise<Row[]> {
      const result: unknown = await client.query({ text, name, values: [...values], ...limit });
      // Several statements without parameters give one result each. The caller wants the rows of the last one.
      return ((Array.isArray(result) ? result.at(-1) : result) as pg.QueryResult<Row>).rows;
    },
  };
}

/**
 * Returns the process id of the connection's backend. The driver knows it from PostgreSQL's first message, but its
 * TypeScript types lack this field.
 */
export function processIdOf(client: pg.ClientBase): number {
  return (client as pg.ClientBase & { processID: number }).processID;
}

/** Returns the first row of a result that always has a row. */
export function onlyRow<Row>([row]: readonly Row[]): Row {
  if (row === undefined) throw new Fault('INTERNAL', 'PostgreSQL gave no answer to a question that always has one.');
  return row;
}
