/**
 * Limits the wrong passwords that a signed-in person types to confirm a change (docs/panel.md#rate-limits). Otherwise a stolen
 * session could be used to guess the password. It counts for each account, so more routes or addresses give no more guesses.
 */
import { Fault } from '@proxpanel/contracts/fault';
import { createBoundedStore, secondsUntil } from './attempt-store.ts';

const WRONG_PASSWORDS = 10;
const WINDOW_MS = 60_000;
const COUNTED_PEOPLE = 10_000;

/**
 * Runs `matches`, and returns its result.
 *
 * @throws Fault TOO_MANY_REQUESTS.
 */
export type PasswordLimiter = (username: string, matches: () => Promise<boolean>) => Promise<boolean>;

export function createPasswordLimiter(nowMs: () => number): PasswordLimiter {
  const wrong = createBoundedStore(COUNTED_PEOPLE, WINDOW_MS, nowMs);
  return async (username, matches) => {
    // Counted first, so that guesses at the same time count too.
    const { totalHits, resetTime } = await wrong.increment(username);
    if (totalHits > WRONG_PASSWORDS) {
      const retryAfterSeconds = secondsUntil(resetTime, nowMs());
      const sentence = `Too many wrong passwords for this user; try again in ${String(retryAfterSeconds)} s.`;
      throw new Fault('TOO_MANY_REQUESTS', sentence, { retryAfterSeconds });
    }
    const isRight = await matches();
    if (isRight) await wrong.decrement(username);
    return isRight;
  };
}
