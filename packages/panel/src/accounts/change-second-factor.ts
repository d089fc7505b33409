/** Lets people turn their own second factor on and off (docs/panel.md#second-factor). Both end all sessions of the person. */
import type { BodyOf, ReplyOf } from '@proxpanel/contracts/api/endpoints';
import { Fault } from '@proxpanel/contracts/fault';
import type { OpenedSession } from '../sessions/session.ts';
import { changeOwnAccount, type ChangeAccountDeps } from './change-account.ts';
import { requirePassword, type Caller } from './own-account.ts';

/** Fault: DATABASE_DOWN. */
export async function readSecondFactor(
  { users, secondFactors }: Pick<ChangeAccountDeps, 'users' | 'secondFactors'>,
  { username }: Caller,
): Promise<ReplyOf<'readSecondFactor'>> {
  const user = await users.findByName(username);
  const isOn = user !== null && user.secondFactor !== null;
  return { is_on: isOn, recovery_codes_left: isOn ? secondFactors.codesLeft(user) : 0 };
}

/**
 * Returns the caller's new session, and the recovery codes, which the panel never shows again.
 *
 * Faults: those of `requirePassword`; WRONG_CODE; DUPLICATE if it is on already; NOT_AVAILABLE without PANEL_ENCRYPTION_KEY;
 * READ_ONLY.
 */
export async function turnOnSecondFactor(
  deps: ChangeAccountDeps,
  caller: Caller,
  { current_password, secret, code }: BodyOf<'turnOnSecondFactor'>,
): Promise<{ session: OpenedSession; recoveryCodes: string[] }> {
  const user = await requirePassword(deps, caller, { current_password });
  if (user.secondFactor !== null) throw new Fault('DUPLICATE', 'The second factor is on already. Turn it off first.');
  const { stored, recoveryCodes } = await deps.secondFactors.make(user.username, secret, code);
  return { session: await changeOwnAccount(deps, user, { secondFactor: stored }), recoveryCodes };
}

/** Faults: the same as above, but neither DUPLICATE nor NOT_AVAILABLE with a recovery code. */
export async function turnOffSecondFactor(
  deps: ChangeAccountDeps,
  caller: Caller,
  { current_password, code }: BodyOf<'turnOffSecondFactor'>,
): Promise<OpenedSession> {
  const user = await requirePassword(deps, caller, { current_password });
  await deps.secondFactors.check(user, code, true);
  return changeOwnAccount(deps, user, { secondFactor: null });
}
