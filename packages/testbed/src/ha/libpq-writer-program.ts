/**
 * Like `writer-program.ts`, but one client, and libpq itself chooses the server: psql gets all hosts and
 * `target_session_attrs=read-write`. psql exits when it loses its connection, so each attempt includes its start.
 */
import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { setTimeout as delay } from 'node:timers/promises';
import { ACKNOWLEDGED, type Attempt } from './generate-writes.ts';
import { monotonicMs } from './monotonic.ts';
import type { WriterConfig } from './writer-program.ts';

const config = JSON.parse(process.argv[2] ?? '') as WriterConfig;
const psql = process.argv[3] ?? '';
const conninfo = [
  `host=${config.targets.map(({ host }) => host).join()}`,
  `port=${config.targets.map(({ port }) => port).join()}`,
  `user=${config.user} dbname=${config.database}`,
  `connect_timeout=${Math.ceil(config.connectTimeoutMs / 1_000)} tcp_user_timeout=${config.statementTimeoutMs}`,
  'target_session_attrs=read-write sslmode=disable gssencmode=disable',
].join(' ');

let count = 0;
process.stdin.resume();
while (!process.stdin.readableEnded) {
  await writeUntilDisconnected();
  await delay(config.retryPauseMs);
}

async function writeUntilDisconnected(): Promise<void> {
  const child = spawn(psql, ['-XAtqw', '-v', 'ON_ERROR_STOP=1', conninfo], { stdio: ['pipe', 'pipe', 'ignore'] });
  // A psql that found no server reads nothing. The end of its output reports that.
  child.stdin.on('error', () => undefined);
  const send = (): { id: string; sentMs: number } => {
    count += 1;
    const row = { id: `${config.prefix}-${count}`, sentMs: monotonicMs() };
    // With ON_ERROR_STOP, psql reaches the echo only after the commit.
    child.stdin.write(`INSERT INTO ${config.table} VALUES ('${row.id}');\n\\echo :HOST\n`);
    return row;
  };
  let row = send();
  for await (const address of createInterface({ input: child.stdout })) {
    const server = config.targets.find(({ host }) => host === address)?.name ?? address;
    const attempt: Attempt = { ...row, server, heardMs: monotonicMs(), outcome: ACKNOWLEDGED };
    process.stdout.write(`${JSON.stringify(attempt)}\n`);
    await delay(Math.max(0, row.sentMs + 1_000 / config.perSecond - monotonicMs()));
    if (process.stdin.readableEnded) child.stdin.end();
    else row = send();
  }
}
