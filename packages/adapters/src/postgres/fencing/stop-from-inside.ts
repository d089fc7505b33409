/**
 * Stops PostgreSQL (fast stop) by a command that PostgreSQL runs itself. Used for `supervised` control, where another
 * program starts PostgreSQL again (docs/safety.md#control).
 */
import { Fault } from '@proxpanel/contracts/fault';
import { startDetachedCommand } from './detached-script.ts';
import stopLimit from './sh/stop-limit.sh';
import { isNotRunning, isStarting } from '../connections/faults.ts';
import type { DatabasePool } from '../connections/pool.ts';
import { runOnServer } from '../server/server-files.ts';

const POLL_MS = 10;
/** How long PostgreSQL may take to end after the limit. It kills its own children after 5 s. */
const ENDS_WITHIN_MS = 30_000;

/**
 * Returns the command that sends SIGINT to the postmaster (PostgreSQL's first process), as `pg_ctl stop -m fast` does. The
 * postmaster then ends its backends with all of their process groups, also this shell. The `trap` lets the shell live long
 * enough to report its success. A stopping PostgreSQL accepts no commands. So the script that watches the time limit is
 * started before the stop.
 */
function stopCommand(limitMs: number): string {
  const args = ['"$pid"', `"\${20}"`, String(Math.ceil(limitMs))];
  const keepLimit = startDetachedCommand(stopLimit, 'proxpanel-stop-limit', args);
  const find = `read -r pid <postmaster.pid && read -r stat <"/proc/$pid/stat" && set -- \${stat##*) }`;
  return `trap '' TERM INT; ${find} && { ${keepLimit}; kill -INT "$pid"; }`;
}

/**
 * Stops PostgreSQL. Resolves when this run of PostgreSQL has ended: nothing listens any more, or a new run has begun.
 *
 * @param limitMs after this time PostgreSQL is ended at once, without waiting for its archiver or a receiver of WAL.
 * @throws Fault HOST_FAULT when PostgreSQL has not ended 30 s after the limit; the signal's reason when aborted. An abort
 * does not cancel the stop.
 */
export async function stopFromInside(pool: DatabasePool, limitMs: number, signal: AbortSignal): Promise<void> {
  signal.throwIfAborted();
  const before = await startedAt(pool);
  await pool
    .session((session) => runOnServer(session, stopCommand(limitMs)), { discard: true })
    .catch((error: unknown) => {
      // The stop may end this connection before its answer is sent.
      if (!(error instanceof Fault) || error.code !== 'DATABASE_DOWN') throw error;
    });
  const limit = pool.clock.timeout(limitMs + ENDS_WITHIN_MS);
  while (!limit.aborted) {
    signal.throwIfAborted();
    try {
      if ((await startedAt(pool)) !== before) return;
    } catch (error) {
      if (!(error instanceof Fault)) throw error;
      // The postmaster closes its sockets as the last part of its stop. So a refused connection shows that it has ended.
      if (isNotRunning(error.cause) || isStarting(error.cause)) return;
    }
    // An abort ends this pause early. The check at the start of the loop then throws.
    await pool.clock.sleep(POLL_MS, signal);
  }
  throw new Fault('HOST_FAULT', 'PostgreSQL was told to end at once and has not ended.');
}

async function startedAt(pool: DatabasePool): Promise<string | undefined> {
  const [row] = await pool.query<{ at: string }>('SELECT pg_postmaster_start_time()::text AS at');
  return row?.at;
}
