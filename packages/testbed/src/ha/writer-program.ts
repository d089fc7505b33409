/**
 * Clients that write one row after the other. If a server refuses a client, the client tries the next server. This is a
 * separate program: it can run on any virtual host, and a busy test does not slow it down. It prints each acknowledgement as
 * a line of JSON, and ends when its standard input ends.
 */
import { Socket } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import pg from 'pg';
import type { Acknowledgement } from './evaluate.ts';
import { monotonicMs } from './monotonic.ts';

export interface WriterTarget {
  name: string;
  host: string;
  port: number;
}

export interface WriterConfig {
  targets: readonly WriterTarget[];
  clients: number;
  /** Number of one-row transactions per second, for each client. */
  perSecond: number;
  /** Text at the beginning of each row's id. */
  prefix: string;
  connectTimeoutMs: number;
  statementTimeoutMs: number;
  /** Pause after an error, before the client tries the next server. */
  retryPauseMs: number;
  user: string;
  database: string;
  table: string;
}

export type WriterLine = { ack: Acknowledgement } | { refusals: Record<string, number> };

const config = JSON.parse(process.argv[2] ?? '') as WriterConfig;
const refusals: Record<string, number> = {};
let stopped = false;
process.stdin.on('end', () => (stopped = true)).resume();

await Promise.all(Array.from({ length: config.clients }, (_, client) => writeRows(client)));
print({ refusals });

function print(line: WriterLine): void {
  process.stdout.write(`${JSON.stringify(line)}\n`);
}

async function writeRows(client: number): Promise<void> {
  const periodMs = 1_000 / config.perSecond;
  const rows = { count: 0, dueMs: monotonicMs() + (client * periodMs) / config.clients };
  for (let turn = client; !stopped; turn += 1) {
    const target = config.targets[turn % config.targets.length];
    if (target === undefined) return;
    const socket = new Socket();
    const connection = new pg.Client({
      stream: () => socket,
      host: target.host,
      port: target.port,
      user: config.user,
      database: config.database,
      connectionTimeoutMillis: config.connectTimeoutMs,
      query_timeout: config.statementTimeoutMs,
      application_name: 'ha-writer',
      // A read-only main may only have set `default_transaction_read_only`. Any client can switch that off, as here. So
      // these clients are refused only by a server in recovery (docs/safety.md#recovery).
      options: '-c default_transaction_read_only=off',
    });
    // Servers that disappear are part of the measurement. The running query reports the error, so ignore it here.
    connection.on('error', () => undefined);
    try {
      await connection.connect();
      while (!stopped) {
        await delay(Math.max(0, rows.dueMs - monotonicMs()));
        // After an interruption, continue at the normal rate. Do not write the missed rows later.
        rows.dueMs = Math.max(rows.dueMs + periodMs, monotonicMs());
        rows.count += 1;
        const id = `${config.prefix}-${client}-${rows.count}`;
        const sentMs = monotonicMs();
        await connection.query({ name: 'insert', text: `INSERT INTO ${config.table} VALUES ($1)`, values: [id] });
        print({ ack: { id, server: target.name, sentMs, heardMs: monotonicMs() } });
      }
    } catch (error) {
      const why = error instanceof pg.DatabaseError ? (error.code ?? 'none') : codeOf(error);
      refusals[`${target.name} ${why}`] = (refusals[`${target.name} ${why}`] ?? 0) + 1;
      if (!stopped) await delay(config.retryPauseMs);
    } finally {
      // Close the socket at once. The normal way waits for an answer of the server, and would wait for ever if the link is
      // cut.
      socket.destroy();
    }
  }
}

function codeOf(error: unknown): string {
  if (error instanceof Error && 'code' in error && typeof error.code === 'string') return error.code;
  return error instanceof Error ? error.message : String(error);
}
