/**
 * Signs users in. Checks user name and password with PostgreSQL, and opens a session that every server can check
 * (docs/api.md#people).
 */
import type { OpenedSession, Sessions } from '../sessions/session.ts';
import { Fault } from '@proxpanel/contracts/fault';
import type { BodyOf } from '@proxpanel/contracts/api/endpoints';
import { panelCommand, type HostCommands } from '@proxpanel/contracts/messages/host-commands';
import type { AccountList } from './account-list.ts';
import type { CredentialRules } from '../sessions/credentials.ts';
import { passwordMatches } from './password.ts';
import type { StoredUser, UserStore } from '../ports.ts';
import type { SecondFactors } from './second-factor.ts';
import type { SignInQueue } from './sign-in-queue.ts';

export interface SignInDeps {
  readonly users: UserStore;
  readonly accounts: Pick<AccountList, 'all' | 'untilCurrent' | 'refreshAfterMiss'>;
  readonly credentials: CredentialRules;
  readonly commands: Pick<HostCommands, 'in_panel'>;
  readonly sessions: Pick<Sessions, 'issue'>;
  readonly signInQueue: SignInQueue;
  readonly secondFactors: SecondFactors;
}

/**
 * Checks user name and password, and opens a session. Faults: BAD_CREDENTIALS (the same for a wrong name and for a wrong
 * password), SECOND_FACTOR_NEEDED and the other faults of `SecondFactors.check`, TOO_MANY_REQUESTS, DATABASE_DOWN, STARTING
 * while there is no user yet.
 *
 * @param isKnown true if this user has signed in before in the same browser.
 */
export async function signIn(deps: SignInDeps, typed: BodyOf<'login'>, isKnown = false): Promise<OpenedSession> {
  const { user, matches } = await deps.signInQueue.enter(isKnown, async (takeTurn) => {
    await deps.accounts.untilCurrent();
    const found = await findUser(deps.users, typed.username);
    return { user: found, matches: await takeTurn(() => passwordMatches(found?.passwordHash, typed.password)) };
  });
  // A user who was switched off gets the same answer as an unknown user.
  if (user === null || !matches || !user.isActive) throw await wrongPassword(deps);
  if (deps.credentials.isOutdated(user)) throw await revokedPassword(deps, user);
  await deps.secondFactors.check(user, typed.code, isKnown);
  return deps.sessions.issue(user, user.sessionsFromMs);
}

/**
 * If this server has missed an admin's new password, that password is wrong here, and the admin must learn the way back. Every name
 * gets that hint, so that it reveals none.
 */
async function wrongPassword({ accounts, credentials, commands }: SignInDeps): Promise<Fault> {
  const lacksChange = (): boolean =>
    accounts.all().some((account) => account.role === 'admin' && credentials.isOutdated(account));
  // The list in memory may only be a second old.
  if (lacksChange()) await accounts.refreshAfterMiss();
  if (!lacksChange()) return new Fault('BAD_CREDENTIALS', 'The user name or the password is wrong.');
  return outdatedAccount(
    commands,
    'The user name or the password is wrong, or the account was changed on another server',
  );
}

async function revokedPassword(
  { users, commands }: SignInDeps,
  { username, sessionsFromMs }: StoredUser,
): Promise<Fault> {
  // This server may have made the change itself, while it checked the password.
  const hasChange = (await users.findByName(username))?.sessionsFromMs !== sessionsFromMs;
  if (hasChange) return new Fault('BAD_CREDENTIALS', 'The account has just been changed. Sign in again.');
  return outdatedAccount(commands, 'This account was changed on another server');
}

function outdatedAccount(commands: SignInDeps['commands'], cause: string): Fault {
  const sentence =
    `${cause}, and this server lacks the change. Sign in on main. If there is no main, run "${panelCommand(commands, 'promote')}". ` +
    `If main refuses too, run "${panelCommand(commands, 'user password NAME')}" there.`;
  return new Fault('BAD_CREDENTIALS', sentence, { reasons: [{ code: 'needs_new_password', sentence }] });
}

/**
 * Finds the user. Before the first admin exists, no password can be right. So the answer is then "starting", and not "wrong
 * password".
 */
async function findUser(users: UserStore, username: string): Promise<StoredUser | null> {
  if ((await users.count()) === 0) {
    throw new Fault('STARTING', 'The panel is being prepared for its first start; try again in a few seconds.');
  }
  return users.findByName(username, { ignoreCase: true });
}
