/**
 * Asks for a second factor when a person signs in: a code from an app, or a recovery code (docs/panel.md#second-factor).
 *
 * Each code is accepted once. A used code is stored like a revoked session. So the other servers refuse it too, also after a
 * failover, and a secondary can store it while main is dead.
 */
import { createHash } from 'node:crypto';
import { Fault } from '@proxpanel/contracts/fault';
import { Secret, TOTP } from 'otpauth';
import { createBoundedStore, secondsUntil } from './attempt-store.ts';
import type { StoredSecondFactor, StoredUser } from '../ports.ts';
import type { ColumnSeal } from '../seal-column.ts';
import { idOfUsedCode, LONGEST_REVOCATION_MS } from '../revocation-ids.ts';
import type { Revocations } from './revocations.ts';
import { normalizeTyped } from '@proxpanel/contracts/values/text';

/**
 * Wrong codes of one person, in a quarter of an hour. Only a person who knows the password gets this far. With three valid
 * codes among a million, guessing takes years.
 */
const WRONG_CODES = 5;
const WINDOW_MS = 15 * 60_000;
const COUNTED_PEOPLE = 10_000;

/** An app shows a new code every 30 s. `TOTP` has the same default, as all apps do. */
const STEP_MS = 30_000;
const RECOVERY_CODES = 10;
const RECOVERY_CODE_BYTES = 10;

type Owner = Pick<StoredUser, 'username' | 'secondFactor'>;

export interface SecondFactors {
  /**
   * Checks what a person has typed beside the password. Does nothing if this person has no second factor.
   *
   * @param isKnown true if this person has signed in before in the same browser. Wrong codes from other browsers do not count
   *   there.
   * @throws Fault SECOND_FACTOR_NEEDED if nothing was typed; WRONG_CODE if the code is wrong or was used; NOT_AVAILABLE if
   *   this server cannot read the secret; TOO_MANY_REQUESTS.
   */
  check(owner: Owner, typed: string | undefined, isKnown: boolean): Promise<void>;
  /**
   * Makes a second factor out of the secret that the person's app has, with new recovery codes.
   *
   * @throws Fault WRONG_CODE if the app shows another code; NOT_AVAILABLE without PANEL_ENCRYPTION_KEY.
   */
  make(
    username: string,
    secret: string,
    code: string,
  ): Promise<{ stored: StoredSecondFactor; recoveryCodes: string[] }>;
  /** Returns how many recovery codes are not used yet. */
  codesLeft(owner: Owner): number;
}

export interface SecondFactorDeps {
  readonly seal: ColumnSeal;
  readonly revocations: Pick<Revocations, 'spend' | 'isSpent'>;
  readonly nowMs: () => number;
}

export function createSecondFactors({ seal, revocations, nowMs }: SecondFactorDeps): SecondFactors {
  const wrong = createBoundedStore(COUNTED_PEOPLE, WINDOW_MS, nowMs);

  /** Accepts a code of the app once. */
  async function takeAppCode(username: string, secret: string, code: string): Promise<boolean> {
    const step = stepOf(secret, code, nowMs());
    // The code is valid until one step later.
    return step !== null && revocations.spend(idOfUsedCode(username, secret, String(step)), (step + 3) * STEP_MS);
  }

  function takeRecoveryCode({ username, secondFactor }: Owner, typed: string): Promise<boolean> {
    const hash = hashOf(typed);
    if (secondFactor?.recovery_hashes.includes(hash) !== true) return Promise.resolve(false);
    return revocations.spend(idOfUsedCode(username, hash), nowMs() + LONGEST_REVOCATION_MS);
  }

  return {
    async check(owner, typed = '', isKnown) {
      const { username, secondFactor } = owner;
      if (secondFactor === null) return;
      if (typed === '') throw new Fault('SECOND_FACTOR_NEEDED', 'Type the code that your app shows, too.');
      const code = digitsOf(typed);
      if (!/^\d+$/.test(code)) {
        // Wrong recovery codes are not counted: nobody can guess a right one, and others must not lock its owner out.
        if (await takeRecoveryCode(owner, typed)) return;
        throw wrongCode();
      }
      const key = `${String(isKnown)} ${username}`;
      const { totalHits, resetTime } = await wrong.increment(key);
      if (totalHits > WRONG_CODES) throw tooManyCodes(secondsUntil(resetTime, nowMs()));
      const secret = seal.open(Buffer.from(secondFactor.secret_sealed, 'base64'));
      if (!(await takeAppCode(username, secret, code))) throw wrongCode();
      await wrong.resetKey(key);
    },
    async make(username, secret, code) {
      const sealed = seal.seal(secret).toString('base64');
      if (!(await takeAppCode(username, secret, digitsOf(code)))) throw wrongCode();
      const recoveryCodes = Array.from({ length: RECOVERY_CODES }, newRecoveryCode);
      return { stored: { secret_sealed: sealed, recovery_hashes: recoveryCodes.map(hashOf) }, recoveryCodes };
    },
    codesLeft: ({ username, secondFactor }) =>
      (secondFactor?.recovery_hashes ?? []).filter((hash) => !revocations.isSpent(idOfUsedCode(username, hash))).length,
  };
}

/**
 * Returns the number of the 30 s to which this code belongs. null: the code is wrong. The clock of the phone may differ by one
 * step, and a person needs some seconds to type.
 */
function stepOf(secret: string, code: string, nowMs: number): number | null {
  const away = TOTP.validate({ token: code, secret: Secret.fromBase32(secret), timestamp: nowMs, window: 1 });
  return away === null ? null : Math.floor(nowMs / STEP_MS) + away;
}

/** Removes spaces. On a phone in Arabic, the app may show Arabic digits. */
function digitsOf(typed: string): string {
  return normalizeTyped(typed).replaceAll(/\s/g, '');
}

function wrongCode(): Fault {
  return new Fault('WRONG_CODE', 'The code is wrong, or was used already.', { field: 'code' });
}

function tooManyCodes(retryAfterSeconds: number): Fault {
  const sentence = `Too many wrong codes; try again in ${String(retryAfterSeconds)} s, or use a recovery code.`;
  return new Fault('TOO_MANY_REQUESTS', sentence, { retryAfterSeconds });
}

/** Returns a code such as ABCD-EFGH-IJKL-MNOP, with 80 random bits. */
function newRecoveryCode(): string {
  return new Secret({ size: RECOVERY_CODE_BYTES }).base32.replaceAll(/(.{4})(?!$)/g, '$1-');
}

/** A fast hash is enough, because a code has 80 random bits. */
function hashOf(recoveryCode: string): string {
  const letters = recoveryCode.toUpperCase().replaceAll(/[^A-Z2-7]/g, '');
  return createHash('sha256').update(letters).digest('base64url');
}
