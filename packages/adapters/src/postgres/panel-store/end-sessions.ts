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

/** Revokes the account's value, and returns the column with its next one. The caller has locked the account's row. */
export async function endSessions(
  change: Changing,
  before: Credentials,
  { nowMs, setsPassword }: { readonly nowMs: number; readonly setsPassword: boolean },
): Promise<{ sessions_valid_from: string }> {
  let after = { ...before, sessionsFromMs: sessionsFromAfter(Math.max(nowMs, before.sessionsFromMs)) };
  // Another server may have used and revoked this value, in changes that never arrived here.
  while (await isRevoked(change, after)) after = { ...after, sessionsFromMs: after.sessionsFromMs + SECOND_MS };
  // If this row has missed a change, its password may be a replaced one. A new value alone must not make that valid again.
  const staysOutdated = !setsPassword && (await isRevoked(change, before));
  const expiresAt = new Date(nowMs + LONGEST_REVOCATION_MS);
  await change
    .insertInto('revoked_tokens')
    .values({ jti: idOfCredentials(staysOutdated ? after : before), expires_at: expiresAt })
    .onConflict((conflict) => conflict.column('jti').doNothing())
    .execute();
  return { sessions_valid_from: new Date(after.sessionsFromMs).toISOString() };
}

async function isRevoked(change: Changing, credentials: Credentials): Promise<boolean> {
  const rows = change.selectFrom('revoked_tokens').select('jti').where('jti', '=', idOfCredentials(credentials));
  return (await rows.execute()).length > 0;
}
