/** A time limit for work for which a person waits. It is shorter than the time limit of the database itself. */
import { Fault } from '@proxpanel/contracts/fault';
import pTimeout from 'p-timeout';

/**
 * Resolves with the result of `work`. If this takes longer than `limitMs`, the caller gets a fault. `work` itself continues,
 * and its later result or error is ignored.
 *
 * @throws Fault DATABASE_DOWN when `work` takes longer than `limitMs`.
 */
export function withTimeLimit<Result>(limitMs: number, work: Promise<Result>): Promise<Result> {
  return pTimeout(work, {
    milliseconds: limitMs,
    fallback: () => {
      throw new Fault('DATABASE_DOWN', 'The database of this server does not answer now.');
    },
  });
}
