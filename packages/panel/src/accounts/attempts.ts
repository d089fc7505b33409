/** Runs work that may fail now and is tried again later, such as sending something to main. */
import type { Logger } from 'pino';
import { isDefect } from '@proxpanel/contracts/defect';
import { Fault, messageOf } from '@proxpanel/contracts/fault';

export type Attempt = <Result>(name: string, work: () => Promise<Result>) => Promise<Result | null>;

export interface WithFailure {
  /** Returns the error of the last attempt on PostgreSQL; undefined if it has succeeded. */
  readonly failure: () => unknown;
}

/**
 * Returns a function that resolves with null after a failure. The same reason is logged only once, and not every few seconds.
 *
 * @param texts what the log says when it fails, and when it works again.
 */
export function createAttempts(
  log: Pick<Logger, 'warn' | 'info'>,
  texts: { readonly fails: string; readonly works: string },
): Attempt & WithFailure {
  const troubles = new Map<string, unknown>();
  const attempt: Attempt = async (name, work) => {
    try {
      const result = await work();
      if (troubles.delete(name)) log.info({ name }, texts.works);
      return result;
    } catch (error) {
      const reason = messageOf(error);
      if (!troubles.has(name) || messageOf(troubles.get(name)) !== reason || isDefect(error)) {
        const fields = error instanceof Fault ? { name, reason } : { name, err: error };
        log.warn(fields, texts.fails);
      }
      troubles.set(name, error);
      return null;
    }
  };
  return Object.assign(attempt, { failure: () => troubles.get('PostgreSQL') });
}
