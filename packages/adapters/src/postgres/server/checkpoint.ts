/** Runs CHECKPOINT on at most one connection. Callers give up on a slow one, and must not fill the pool that a fence needs. */
import type { DatabasePool } from '../connections/pool.ts';

const TIMEOUT_MS = 600_000;

/** The newest request of each pool. */
const requests = new WeakMap<DatabasePool, { hasBegun: boolean; readonly done: Promise<void> }>();

/** Resolves after a checkpoint that began after this call. Each may take up to 10 minutes on a large, busy server. */
export function checkpoint(pool: DatabasePool): Promise<void> {
  const last = requests.get(pool);
  if (last?.hasBegun === false) return last.done;
  const run = async (): Promise<void> => {
    request.hasBegun = true;
    await pool.query('CHECKPOINT', [], { timeoutMs: TIMEOUT_MS });
  };
  const request = { hasBegun: false, done: (last?.done ?? Promise.resolve()).then(run, run) };
  requests.set(pool, request);
  return request.done;
}
