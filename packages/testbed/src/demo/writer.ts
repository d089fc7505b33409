/**
 * A client that writes the subscribers' usage to whichever server takes it. It measures each interruption from its own
 * acknowledgements, and never asks the panels.
 */
import { randomInt } from 'node:crypto';
import { Socket } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import pg from 'pg';
import type { TestServer } from '../server.ts';
import { SESSIONS } from './sample-data.ts';

/** The pause between two attempts. A measured gap can be too long by this much. */
const PAUSE_MS = 50;
const TIMEOUT_MS = 3_000;

const WRITE = `WITH numbered AS (INSERT INTO demo_writes VALUES ($1))
  UPDATE radacct SET acctoutputoctets = acctoutputoctets + $3, acctupdatetime = now() WHERE radacctid = ANY ($2)`;
const FIND_LOST = 'SELECT unnest($1::int[]) AS id EXCEPT SELECT id FROM demo_writes';

type Target = Pick<TestServer, 'postgres'>;

export interface Interruption<Server> {
  /** The server that takes the writes now. */
  server: Server;
  /** From the last acknowledgement before the interruption to the first one after it. */
  gapMs: number;
  /** Rows that were acknowledged before the interruption, and had not been lost earlier. */
  acknowledged: number;
  /** Those of them that `server` does not have. */
  lost: number;
}

export class Writer<Server extends Target> {
  readonly #servers: readonly Server[];
  readonly #report: (interruption: Interruption<Server>) => void;
  readonly #acknowledged = new Set<number>();
  #lastId = 0;
  #lastAcknowledgedMs: number | undefined;
  #server: Server | undefined;

  constructor(servers: readonly Server[], report: (interruption: Interruption<Server>) => void) {
    this.#servers = servers;
    this.#report = report;
  }

  /** The server that takes the writes. undefined during an interruption. */
  get server(): Server | undefined {
    return this.#server;
  }

  /** Writes until the signal aborts. The first server must take writes at the beginning. */
  async run(signal: AbortSignal): Promise<void> {
    await this.#servers[0]?.postgres.query('CREATE TABLE IF NOT EXISTS demo_writes (id int PRIMARY KEY)');
    while (!signal.aborted) {
      for (const server of this.#servers) await this.#writeUntilRefused(server, signal);
      await delay(PAUSE_MS);
    }
  }

  async #writeUntilRefused(server: Server, signal: AbortSignal): Promise<void> {
    const socket = new Socket();
    const client = new pg.Client({
      connectionString: server.postgres.url(),
      stream: () => socket,
      connectionTimeoutMillis: TIMEOUT_MS,
      query_timeout: TIMEOUT_MS,
      application_name: 'demo-writer',
    });
    // The next query reports a lost connection.
    client.on('error', () => undefined);
    try {
      await client.connect();
      while (!signal.aborted) {
        await this.#write(client, server);
        await delay(PAUSE_MS);
      }
    } catch {
      // A dead or read-only server is what the demo is about: go on with the other one.
    } finally {
      this.#server = undefined;
      socket.destroy();
    }
  }

  async #write(client: pg.Client, server: Server): Promise<void> {
    const id = (this.#lastId += 1);
    // One to five sessions, in a slow wave, so that the chart of writes is no flat line.
    const length = Math.round(3 + 2 * Math.sin(performance.now() / 20_000));
    await client.query(WRITE, [id, Array.from({ length }, () => 1 + randomInt(SESSIONS)), randomInt(500_000)]);
    const nowMs = performance.now();
    const acknowledged = this.#acknowledged.size;
    this.#acknowledged.add(id);
    if (this.#server === undefined && this.#lastAcknowledgedMs !== undefined) {
      const { rows } = await client.query<{ id: number }>(FIND_LOST, [[...this.#acknowledged]]);
      for (const lost of rows) this.#acknowledged.delete(lost.id);
      this.#report({ server, gapMs: nowMs - this.#lastAcknowledgedMs, acknowledged, lost: rows.length });
    }
    this.#lastAcknowledgedMs = nowMs;
    this.#server = server;
  }
}
