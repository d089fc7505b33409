/** Limits what a signed-in person, or a thief with the session, may try on their own account (docs/panel.md#rate-limits). */
import { Fault } from '@proxpanel/contracts/fault';
import { createBoundedStore, secondsUntil } from './attempt-store.ts';

const WRONG_PASSWORDS_A_MINUTE = 10;
/** Each change stores a revocation for years, signs the owner out, and gives a new session for more guesses. */
const CHANGES_A_DAY = 20;
const COUNTED_KEYS = 10_000;

/** Both throw the Fault TOO_MANY_REQUESTS. */
export interface AccountLimits {
  /** Runs `matches`, and returns its result. It counts for each session, so that a thief's guesses do not hold up the owner. */
  checkPassword(sessionId: string, matches: () => Promise<boolean>): Promise<boolean>;
  /** Changes with and without the password count apart, so that a thief cannot use up the owner's. */
  countChange(username: string, knowsPassword: boolean): Promise<void>;
}

export function createAccountLimits(nowMs: () => number): AccountLimits {
  const wrong = createBoundedStore(COUNTED_KEYS, 60_000, nowMs);
  const changes = createBoundedStore(COUNTED_KEYS, 24 * 3_600_000, nowMs);
  const tooMany = (what: string, resetTime: Date | undefined): Fault => {
    const retryAfterSeconds = secondsUntil(resetTime, nowMs());
    return new Fault('TOO_MANY_REQUESTS', `Too many ${what}; try again in ${String(retryAfterSeconds)} s.`, {
      retryAfterSeconds,
    });
  };
  return {
    async checkPassword(sessionId, matches) {
      // Counted first, so that guesses at the same time count too.
      const { totalHits, resetTime } = await wrong.increment(sessionId);
      if (totalHits > WRONG_PASSWORDS_A_MINUTE) throw tooMany('wrong passwords', resetTime);
      const isRight = await matches();
      if (isRight) await wrong.decrement(sessionId);
      return isRight;
    },
    async countChange(username, knowsPassword) {
      const { totalHits, resetTime } = await changes.increment(`${String(knowsPassword)} ${username}`);
      if (totalHits <= CHANGES_A_DAY) return;
      throw tooMany(
        knowsPassword ? 'changes of this account' : 'sign-outs of this account (a new password ends its sessions too)',
        resetTime,
      );
    },
  };
}
