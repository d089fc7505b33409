/**
 * Lets users change their own password, and end their sessions on other devices (docs/panel.md#sessions). Both end all sessions
 * of the user. The caller gets a new one.
 */
import type { BodyOf } from '@proxpanel/contracts/api/endpoints';
import type { OpenedSession, SessionUser } from '../sessions/session.ts';
import type { AccountChange, AccountStore, StoredUser } from '../ports.ts';
import { readOwnAccount, requirePassword, type Caller, type OwnAccountDeps } from './own-account.ts';
import { hashPassword } from './password.ts';
import type { SignInDeps } from './sign-in.ts';

export interface ChangeAccountDeps extends SignInDeps, OwnAccountDeps {
  readonly users: SignInDeps['users'] & Pick<AccountStore, 'change'>;
}

/** Faults: those of `requirePassword`; READ_ONLY. */
export async function changeOwnPassword(
  deps: ChangeAccountDeps,
  caller: Caller,
  body: BodyOf<'changePassword'>,
): Promise<OpenedSession> {
  const user = await requirePassword(deps, caller, { current_password: body.current_password });
  const passwordHash = await deps.signInQueue.enter(true, (takeTurn) =>
    takeTurn(() => hashPassword(body.new_password)),
  );
  return changeOwnAccount(deps, user, { passwordHash });
}

/** Faults: those of `readOwnAccount`; TOO_MANY_REQUESTS, READ_ONLY. */
export async function endOtherSessions(deps: ChangeAccountDeps, session: SessionUser): Promise<OpenedSession> {
  return changeOwnAccount(deps, await readOwnAccount(deps, session), {});
}

/**
 * Changes the account, and opens a new session. Refuses if the account has changed since it was `checked`. Otherwise a thief who
 * calls this without a pause would get a session that outlives the owner's new password.
 */
export async function changeOwnAccount(
  { users, sessions, accountLimits }: ChangeAccountDeps,
  checked: StoredUser,
  change: AccountChange,
): Promise<OpenedSession> {
  const { username, sessionsFromMs } = checked;
  await accountLimits.countChange(username, change.passwordHash !== undefined || change.secondFactor !== undefined);
  const changed = await users.change(username, { ...change, ifSessionsFromMs: sessionsFromMs }, username);
  return sessions.issue(changed, changed.sessionsFromMs);
}
