/**
 * The write generator as a program: it can run on any virtual host, and a busy test does not slow it down. It prints each
 * attempt as a line of JSON, and ends when its standard input ends.
 */
import { generateWrites, type Target } from './generate-writes.ts';
import { INSISTS_ON_WRITING, intoTable } from './write-targets.ts';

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

const config = JSON.parse(process.argv[2] ?? '') as WriterConfig;
const end = new AbortController();
process.stdin.on('end', () => end.abort()).resume();

await generateWrites(
  { ...config, targets: config.targets.map(targetOf) },
  (attempt) => process.stdout.write(`${JSON.stringify(attempt)}\n`),
  end.signal,
);

function targetOf({ name, host, port }: WriterTarget): Target {
  const login = { host, port, user: config.user, database: config.database, application_name: 'ha-writer' };
  const limits = { connectionTimeoutMillis: config.connectTimeoutMs, query_timeout: config.statementTimeoutMs };
  const text = `INSERT INTO ${config.table} VALUES ($1)`;
  return intoTable(name, { ...login, ...limits, ...INSISTS_ON_WRITING }, (id) => ({
    name: 'insert',
    text,
    values: [id],
  }));
}
