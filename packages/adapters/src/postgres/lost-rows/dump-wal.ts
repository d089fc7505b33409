/**
 * Runs pg_waldump beside PostgreSQL, and reads what it prints. PostgreSQL may be in another container, so the output goes through a
 * file in its data directory. PostgreSQL removes files with this name at its next start, and pg_basebackup leaves them out.
 */
import { pipeline } from 'node:stream/promises';
import { createGunzip } from 'node:zlib';
import { formatLsn } from '@proxpanel/failover/replication/lsn';
import type { DatabasePool } from '../connections/pool.ts';
import { onlyRow } from '../connections/session.ts';
import { runOnServer, shellWord } from '../server/server-files.ts';

/** A part of the WAL that lies on one timeline. */
export interface WalPart {
  readonly timeline: number;
  readonly from: bigint;
  readonly to: bigint;
}

/** Reads some 100 MB of WAL per second. */
const DUMP_LIMIT_S = 600;
const PIECE_BYTES = 1_000_000;
const MANAGERS = ['Heap', 'Heap2', 'Transaction', 'Standby'] as const;

/**
 * Passes each line to `take`. Returns the error of pg_waldump if it could not read to the end.
 *
 * @throws Fault HOST_FAULT if it cannot be run, or if its output cannot be stored.
 */
export async function dumpWal(
  pool: DatabasePool,
  part: WalPart,
  take: (line: string) => void,
  signal: AbortSignal,
): Promise<string | null> {
  const { directory, id } = onlyRow(
    await pool.query<{ directory: string; id: string }>(
      "SELECT setting AS directory, gen_random_uuid()::text AS id FROM pg_config WHERE name = 'BINDIR'",
    ),
  );
  const file = `base/pgsql_tmp/pgsql_tmp_panel_${id}`;
  try {
    const command = commandFor(`${directory}/pg_waldump`, part, file);
    await pool.session((session) => runOnServer(session, command), { timeoutMs: (DUMP_LIMIT_S + 10) * 1_000 });
    let problem: string | null = null;
    await pipeline(
      piecesOf(pool, file),
      createGunzip(),
      async (text: AsyncIterable<Buffer>) => {
        for await (const line of linesOf(text)) {
          if (line.startsWith('rmgr: ')) take(line);
          else
            problem =
              /^pg_waldump: (?:error|fatal): (.+)$/.exec(line)?.[1] ?? (line === FAILED ? (problem ?? line) : problem);
        }
      },
      { signal },
    );
    return problem;
  } finally {
    await pool.session((session) => runOnServer(session, `rm -f ${file}`));
  }
}

const FAILED = 'pg_waldump did not end in order';

function commandFor(program: string, { timeline, from, to }: WalPart, file: string): string {
  const words = [
    ...['timeout', String(DUMP_LIMIT_S), shellWord(program), '--path=pg_wal'],
    ...[`--timeline=${String(timeline)}`, `--start=${formatLsn(from)}`, `--end=${formatLsn(to)}`],
    ...MANAGERS.map((manager) => `--rmgr=${manager}`),
  ];
  const dump = `{ TZ=UTC LC_ALL=C ${words.join(' ')} 2>&1 || echo ${shellWord(FAILED)}; }`;
  return `umask 077 && mkdir -p base/pgsql_tmp && ${dump} | gzip -1 > ${file}`;
}

async function* piecesOf(pool: DatabasePool, file: string): AsyncGenerator<Buffer> {
  for (let offset = 0; ; offset += PIECE_BYTES) {
    const { piece } = onlyRow(
      await pool.query<{ piece: Buffer }>('SELECT pg_read_binary_file($1, $2, $3) AS piece', [
        file,
        offset,
        PIECE_BYTES,
      ]),
    );
    if (piece.length > 0) yield piece;
    if (piece.length < PIECE_BYTES) return;
  }
}

async function* linesOf(text: AsyncIterable<Buffer>): AsyncGenerator<string> {
  let rest = '';
  for await (const piece of text) {
    const lines = (rest + piece.toString('latin1')).split('\n');
    rest = lines.pop() ?? '';
    yield* lines;
  }
  if (rest !== '') yield rest;
}
