/**
 * Lets all of main's WAL arrive on its standbys. An old main with one more record has diverged, and does not follow the new main
 * (docs/safety.md#standings).
 */
import { open } from 'node:fs/promises';
import { join } from 'node:path';
import { TestbedError } from './errors.ts';
import { pauseProcess } from './pause-process.ts';
import type { PostgresServer } from './postgres-server.ts';
import { findPostmaster } from './postmaster.ts';
import { listProcesses, signalProcess } from './processes.ts';
import { waitFor } from './wait-for.ts';

const WAL_PAGE_BYTES = 8_192;

interface WalEnd {
  lsn: string;
  file: string;
  /** Bytes from the beginning of `file`. */
  offset: number;
}

/**
 * Waits until the standbys hold all WAL of `main`, and returns its end. Main may write more a moment later, even without a client.
 *
 * @throws TestbedError `DEADLINE`.
 */
export async function waitUntilWalIsCopied(
  main: PostgresServer,
  ...standbys: readonly PostgresServer[]
): Promise<WalEnd> {
  const read = async () => {
    const [[end], ...received] = await Promise.all([
      main.query<WalEnd>(
        `SELECT lsn::text, file_name AS file, file_offset AS "offset"
           FROM pg_current_wal_lsn() AS lsn, pg_walfile_name_offset(lsn)`,
      ),
      ...standbys.map((each) => each.query<{ lsn: string }>('SELECT pg_last_wal_receive_lsn()::text AS lsn')),
    ]);
    if (end === undefined) throw new TestbedError('MISUSE', `${main.name} has not told the end of its WAL`);
    return { end, received: received.map(([row]) => row?.lsn) };
  };
  const { end } = await waitFor(read, {
    describe: `the standbys to hold all that ${main.name} wrote`,
    until: (seen) => seen.received.every((lsn) => lsn === seen.end.lsn),
  });
  return end;
}

/**
 * Kills `main` (SIGKILL) at a moment when the standbys hold all of its WAL. PostgreSQL also writes WAL by itself, every few seconds.
 * So this pauses it, reads its WAL file, and lets it go on if the file has more than the standbys.
 *
 * @throws TestbedError `DEADLINE`, for example if a client writes all the time.
 */
export async function killWhenWalIsCopied(main: PostgresServer, ...standbys: readonly PostgresServer[]): Promise<void> {
  const attempt = async (): Promise<boolean> => {
    const end = await waitUntilWalIsCopied(main, ...standbys);
    {
      using _paused = await pause(main);
      if (await isEndOfFile(main, end)) {
        await main.kill();
        return true;
      }
    }
    // PostgreSQL sends only flushed WAL, and may not flush the rest for a long time. After a commit it does.
    await main.query('BEGIN; SELECT pg_current_xact_id(); COMMIT');
    return false;
  };
  await waitFor(attempt, { describe: `${main.name} to write no more WAL` });
}

async function pause({ dataDirectory, name }: PostgresServer): Promise<Disposable> {
  const postmaster = findPostmaster(dataDirectory);
  if (postmaster === undefined) throw new TestbedError('MISUSE', `PostgreSQL "${name}" does not run`);
  // Pause the parent first, so that it starts no more children.
  await pauseProcess(postmaster.pid);
  const children = listProcesses().filter(({ parentPid }) => parentPid === postmaster.pid);
  await Promise.all(children.map(({ pid }) => pauseProcess(pid)));
  return {
    [Symbol.dispose]() {
      for (const member of [...children, postmaster]) signalProcess(member, 'SIGCONT');
    },
  };
}

/** PostgreSQL writes whole pages, with zeros after the last record. A record begins with its length, in four bytes. */
async function isEndOfFile({ dataDirectory }: PostgresServer, { file, offset }: WalEnd): Promise<boolean> {
  // The next page may be left from an earlier use of the file. It says nothing then.
  if (offset % WAL_PAGE_BYTES === 0) return false;
  await using segment = await open(join(dataDirectory, 'pg_wal', file));
  const { buffer } = await segment.read(Buffer.alloc(4), 0, 4, offset);
  return buffer.readUInt32LE() === 0;
}
