/** Finds the admins who can sign in, of whom one must always remain. */
import { Fault } from '@proxpanel/contracts/fault';
import type { Credentials } from '@proxpanel/panel/revocation-ids';
import type { Changing } from './audit.ts';
import { isRevoked } from './end-sessions.ts';

/**
 * Returns their ids. Locks all active admins in the same order, so two who disable or demote each other at the same time cannot both
 * succeed.
 *
 * @param byAdmin who makes the change, as the account was when its password was checked.
 * @throws Fault NOT_SIGNED_IN if that account has changed since.
 */
export async function lockAdmins(change: Changing, byAdmin?: Credentials): Promise<number[]> {
  const admins = change.selectFrom('users').where('role', '=', 'admin').where('is_active', '=', true).orderBy('id');
  const ids: number[] = [];
  for (const admin of await admins.selectAll().forUpdate().execute()) {
    const { username, created_at: createdAt, sessions_valid_from: from } = admin;
    const credentials = {
      username,
      createdAtMs: Date.parse(createdAt),
      sessionsFromMs: from === null ? 0 : Date.parse(from),
    };
    // An account that came from an old main without its password has a placeholder.
    if (admin.password_hash.startsWith('$') && !(await isRevoked(change, credentials))) ids.push(admin.id);
  }
  if (byAdmin !== undefined && (await isRevoked(change, byAdmin)))
    throw new Fault('NOT_SIGNED_IN', 'The account has just been changed. Sign in again.');
  return ids;
}
