/** Ends all sessions of an account, also on servers whose database lacks the change (docs/safety.md#credentials). */
import { idOfCredentials, LONGEST_REVOCATION_MS, type Credentials } from '@proxpanel/panel/revocation-ids';
import type { Changing } from './audit.ts';

const SECOND_MS = 1_000;

/**
 * Returns `sessions_valid_from` for a change at this time. It is a whole second, because tokens store seconds. It is the next one,
 * because an older panel goes by a session's beginning, and a sign-in with the old password may run at this moment.
 */
export function sessionsFromAfter(ms: number): number {
  return (Math.floor(ms / SECOND_MS) + 1) * SECOND_MS;
}

interface Ending {
  readonly nowMs: number;
  readonly setsPassword: boolean;
  /** The next value is also above this one. */
  readonly aboveMs?: number;
}

/** Revokes the account's value, and returns the column with its next one. The caller has locked the account's row. */
export async function endSessions(
  change: Changing,
  before: Credentials,
  { nowMs, setsPassword, aboveMs = 0 }: Ending,
): Promise<{ sessions_valid_from: string }> {
  let after = { ...before, sessionsFromMs: sessionsFromAfter(Math.max(nowMs, before.sessionsFromMs, aboveMs)) };
  // Another server may have used and revoked this value, in changes that never arrived here.
  while (await isRevoked(change, after)) after = { ...after, sessionsFromMs: after.sessionsFromMs + SECOND_MS };
  // If this row has missed a change, its password may be a replaced one. A new value alone must not make that valid again.
  const staysOutdated = !setsPassword && (await isRevoked(change, before));
  await revokeCredentials(change, staysOutdated ? after : before, nowMs);
  return { sessions_valid_from: new Date(after.sessionsFromMs).toISOString() };
}

export async function revokeCredentials(change: Changing, credentials: Credentials, nowMs: number): Promise<void> {
  await change
    .insertInto('revoked_tokens')
    .values({ jti: idOfCredentials(credentials), expires_at: new Date(nowMs + LONGEST_REVOCATION_MS) })
    .onConflict((conflict) => conflict.column('jti').doNothing())
    .execute();
}

export const isRevoked = (change: Changing, credentials: Credentials): Promise<boolean> =>
  hasRevoked(change, idOfCredentials(credentials));

export async function hasRevoked(change: Changing, id: string): Promise<boolean> {
  return (await change.selectFrom('revoked_tokens').select('jti').where('jti', '=', id).execute()).length > 0;
}
