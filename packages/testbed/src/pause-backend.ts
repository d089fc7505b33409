import { isSystemError } from './errors.ts';
import { pauseProcess } from './pause-process.ts';
import type { PostgresServer } from './postgres-server.ts';
import { waitFor } from './wait-for.ts';

/** Kinds of PostgreSQL's processes, as `pg_stat_activity.backend_type` names them. */
type BackendType =
  | 'autovacuum launcher'
  | 'background writer'
  | 'checkpointer'
  | 'startup'
  | 'walreceiver'
  | 'walsender';

/** A paused process. With `using`, it also goes on if the test fails. So it cannot block the later tests of the file. */
export interface Paused extends Disposable {
  /** Lets the process go on. Does nothing if it was called before, or if the process has ended. */
  readonly resume: () => void;
}

/**
 * Waits until PostgreSQL has a process of this kind, and pauses it. If there are several, pauses one of them.
 *
 * @throws TestbedError `DEADLINE` if no such process starts.
 */
export async function pauseBackend(postgres: PostgresServer, backendType: BackendType): Promise<Paused> {
  const sql = 'SELECT pid FROM pg_stat_activity WHERE backend_type = $1';
  const { pid } = await waitFor(async () => (await postgres.query<{ pid: number }>(sql, [backendType]))[0], {
    describe: `the ${backendType} of PostgreSQL "${postgres.name}"`,
  });
  return pauseUntilResumed(pid);
}

/** Pauses a process, as `pauseProcess` does, and returns the means to let it go on. */
export async function pauseUntilResumed(pid: number): Promise<Paused> {
  await pauseProcess(pid);
  let isPaused = true;
  const resume = (): void => {
    if (!isPaused) return;
    isPaused = false;
    try {
      process.kill(pid, 'SIGCONT');
    } catch (error) {
      // The process has ended, e.g. by a fence. Ignore this error: what the test waits for tells more about the reason.
      if (!isSystemError(error, 'ESRCH')) throw error;
    }
  };
  return { resume, [Symbol.dispose]: resume };
}
