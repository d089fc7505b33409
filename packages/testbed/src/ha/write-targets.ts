/** Where the write generator writes: into a table, or through a panel. */
import { Socket } from 'node:net';
import pg from 'pg';
import type { PanelClient } from '../panel-client.ts';
import { ACKNOWLEDGED, NO_ANSWER, type Answer, type Target } from './generate-writes.ts';

/**
 * A read-only main may only have set `default_transaction_read_only`. Any client can switch that off, as this option does.
 * Such a client is refused only by a server in recovery (docs/safety.md#recovery).
 */
export const INSISTS_ON_WRITING = { options: '-c default_transaction_read_only=off' } as const;

/** Inserts each id into `table (id text)`, or runs the given statement for it. */
export function intoTable(
  name: string,
  config: pg.ClientConfig,
  table: string | ((id: string) => pg.QueryConfig),
): Target {
  const statementOf = (id: string): pg.QueryConfig =>
    typeof table === 'string' ? { text: `INSERT INTO ${table} VALUES ($1)`, values: [id] } : table(id);
  return {
    name,
    connect() {
      const socket = new Socket();
      const client = new pg.Client({ connectionTimeoutMillis: 5_000, ...config, stream: () => socket });
      // The tests stop servers on purpose. The running query reports the error too.
      client.on('error', () => undefined);
      return {
        open: () => client.connect().then(() => undefined, answerOf),
        write: (id) => client.query(statementOf(id)).then(() => ({ outcome: ACKNOWLEDGED }), answerOf),
        // `client.end()` waits for the server's answer, and would wait for ever if the link is cut.
        [Symbol.dispose]: () => void socket.destroy(),
      };
    },
  };
}

function answerOf(error: unknown): Answer {
  return { outcome: (error instanceof pg.DatabaseError ? error.code : undefined) ?? NO_ANSWER };
}

export interface SubscriberOptions {
  /** More fields of each subscriber. */
  fields?: object;
  /** How long a client waits for an answer. */
  timeoutMs?: number;
}

/** Adds a subscriber with each id as its user name. */
export function throughPanel(name: string, panel: PanelClient, { fields, ...options }: SubscriberOptions = {}): Target {
  const write = (username: string): Promise<Answer> =>
    panel.post<{ code?: string } | null>('/api/subscribers', { username, ...fields }, options).then(
      ({ status, body }) => (status === 201 ? { outcome: ACKNOWLEDGED } : { outcome: `${status} ${body?.code}`, body }),
      () => ({ outcome: NO_ANSWER }),
    );
  return { name, connect: () => ({ open: () => Promise.resolve(undefined), write, [Symbol.dispose]() {} }) };
}
