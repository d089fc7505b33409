/**
 * Lets users change their own password, and end their sessions on other devices (docs/panel.md#sessions). Both end all sessions
 * of the user. The caller gets a new one.
 */
import type { BodyOf } from '@proxpanel/contracts/api/endpoints';
import { Fault } from '@proxpanel/contracts/fault';
import type { OpenedSession } from '../sessions/session.ts';
import type { AccountStore, StoredUser } from '../ports.ts';
import { hashPassword, passwordMatches } from './password.ts';
import type { SignInDeps } from './sign-in.ts';

export interface ChangeAccountDeps extends SignInDeps {
  readonly users: SignInDeps['users'] & Pick<AccountStore, 'change'>;
}

/**
 * Checks the password that a signed-in person has typed once more. An unlocked computer or a stolen session must not be enough
 * for some changes.
 *
 * @param typed the typed password. Its name is the field of the request, which a fault names.
 * @throws Fault BAD_CREDENTIALS, TOO_MANY_REQUESTS, NOT_FOUND, DATABASE_DOWN.
 */
export async function requirePassword<Field extends string>(
  { users, signInQueue }: Pick<SignInDeps, 'users' | 'signInQueue'>,
  username: string,
  typed: Readonly<Record<Field, string>>,
): Promise<StoredUser> {
  const [[field, password] = ['', '']] = Object.entries<string>(typed);
  return signInQueue.enter(true, async (takeTurn) => {
    const user = await users.findByName(username);
    if (user === null) throw new Fault('NOT_FOUND', `The account "${username}" has no password on this panel.`);
    if (await takeTurn(() => passwordMatches(user.passwordHash, password))) return user;
    throw new Fault('BAD_CREDENTIALS', 'The present password is wrong.', { field });
  });
}

/** Faults: BAD_CREDENTIALS if the present password is wrong; TOO_MANY_REQUESTS, NOT_FOUND, READ_ONLY, DATABASE_DOWN. */
export async function changeOwnPassword(
  deps: ChangeAccountDeps,
  { username }: { readonly username: string },
  body: BodyOf<'changePassword'>,
): Promise<OpenedSession> {
  await requirePassword(deps, username, { current_password: body.current_password });
  const passwordHash = await deps.signInQueue.enter(true, (takeTurn) =>
    takeTurn(() => hashPassword(body.new_password)),
  );
  return openAgain(deps, await deps.users.change(username, { passwordHash }, username));
}

/** Faults: NOT_FOUND, READ_ONLY, DATABASE_DOWN. */
export async function endOtherSessions(
  deps: Pick<ChangeAccountDeps, 'users' | 'sessions'>,
  { username }: { readonly username: string },
): Promise<OpenedSession> {
  return openAgain(deps, await deps.users.change(username, {}, username));
}

/** Opens a new session, after a change has ended all sessions of the user. */
export function openAgain({ sessions }: Pick<SignInDeps, 'sessions'>, user: StoredUser): Promise<OpenedSession> {
  return sessions.issue({ username: user.username, role: user.role }, user.sessionsFromMs);
}
