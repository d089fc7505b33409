/** Checks the caller's own account in the database before a change that must not outlast the caller's access. */
import { Fault } from '@proxpanel/contracts/fault';
import { panelCommand } from '@proxpanel/contracts/messages/host-commands';
import type { StoredUser } from '../ports.ts';
import type { SessionUser } from '../sessions/session.ts';
import type { AccountLimits } from './account-limits.ts';
import { passwordMatches } from './password.ts';
import type { SignInDeps } from './sign-in.ts';

export type Caller = Pick<SessionUser, 'username' | 'jti' | 'sessionsFromMs' | 'sessionEndsAtMs'>;

export interface OwnAccountDeps extends Pick<SignInDeps, 'users' | 'signInQueue' | 'credentials' | 'commands'> {
  readonly accountLimits: AccountLimits;
}

/**
 * Reads the account anew, because the list in memory may be a second old. The session may have ended since, with a new role.
 *
 * @throws Fault NOT_FOUND, NOT_SIGNED_IN, DATABASE_DOWN; BLOCKED if this server lacks a change of the account.
 */
export async function readOwnAccount(
  { users, credentials, commands }: OwnAccountDeps,
  caller: Caller,
): Promise<StoredUser> {
  const { username } = caller;
  const user = await users.findByName(username);
  if (user === null) throw new Fault('NOT_FOUND', `The account "${username}" has no password on this panel.`);
  const isOutdated = credentials.isOutdated(user);
  if (!user.isActive || !(isOutdated || credentials.accepts(user, caller)))
    throw new Fault('NOT_SIGNED_IN', 'Sign in first.');
  if (!isOutdated) return user;
  const sentence =
    'Your account was changed on another server, and this server lacks the change. You need a new password first: ' +
    `ask an admin, or run "${panelCommand(commands, 'user password NAME')}" on main.`;
  throw new Fault('BLOCKED', sentence, { reasons: [{ code: 'needs_new_password', sentence }] });
}

/**
 * Checks the password that a signed-in person has typed once more. An unlocked computer or a stolen session must not be enough
 * for some changes.
 *
 * @param typed the typed password. Its name is the field of the request, which a fault names.
 * @throws Fault BAD_CREDENTIALS, TOO_MANY_REQUESTS, and the faults of `readOwnAccount`.
 */
export async function requirePassword<Field extends string>(
  deps: OwnAccountDeps,
  caller: Caller,
  typed: Readonly<Record<Field, string>>,
): Promise<StoredUser> {
  const [[field, password] = ['', '']] = Object.entries<string>(typed);
  return deps.signInQueue.enter(true, async (takeTurn) => {
    const user = await readOwnAccount(deps, caller);
    const matches = (): Promise<boolean> => passwordMatches(user.passwordHash, password);
    if (await takeTurn(() => deps.accountLimits.checkPassword(caller.jti, matches))) return user;
    throw new Fault('BAD_CREDENTIALS', 'The present password is wrong.', { field });
  });
}
