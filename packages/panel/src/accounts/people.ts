/** Lists, adds and changes the people who may sign in (docs/panel.md#people). */
import type { BodyOf, ReplyOf } from '@proxpanel/contracts/api/endpoints';
import type { Person } from '@proxpanel/contracts/accounts/people';
import { Fault } from '@proxpanel/contracts/fault';
import type { AccountStore, StoredUser } from '../ports.ts';
import { requirePassword, type Caller, type OwnAccountDeps } from './own-account.ts';
import { hashPassword } from './password.ts';
import { requireKnownRole, type StaffRoleDeps } from './staff-role.ts';
import { writeWithReply } from '../keyed-writes.ts';

export interface PeopleDeps extends OwnAccountDeps, StaffRoleDeps {
  readonly users: OwnAccountDeps['users'] & Pick<AccountStore, 'list' | 'change'>;
}

/** Returns all people, sorted by name. Fault: DATABASE_DOWN. */
export async function listPeople(deps: PeopleDeps): Promise<ReplyOf<'listPeople'>> {
  const people = (await deps.users.list()).map((user) => personOf(deps, user));
  return { people, members_without_staff: await deps.membersWithoutStaff() };
}

/** Adds a person, who can sign in at once. Faults: BAD_CREDENTIALS, DUPLICATE, NOT_AVAILABLE, READ_ONLY, DATABASE_DOWN. */
export async function createPerson(
  deps: PeopleDeps,
  user: Caller,
  { username, role, password, own_password }: BodyOf<'createPerson'>,
): Promise<Person> {
  const byAdmin = await requirePassword(deps, user, { own_password });
  await requireKnownRole(deps, role);
  const passwordHash = await hashPassword(password);
  return writeWithReply(
    () => deps.users.insert({ username, role, passwordHash, byAdmin }, user.username),
    () => ({ username, role, is_active: true, has_second_factor: false }),
  );
}

/**
 * Changes a person's role, password or right to sign in, or resets the second factor. Also ends all sessions of this person.
 *
 * Faults: BAD_CREDENTIALS, NOT_FOUND, INVALID_REQUEST, NOT_AVAILABLE; IN_USE if no admin would remain; READ_ONLY, DATABASE_DOWN.
 */
export async function changePerson(
  deps: PeopleDeps,
  user: Caller,
  username: string,
  { role, is_active: isActive, password, has_second_factor: hasFactor, own_password }: BodyOf<'changePerson'>,
): Promise<Person> {
  const byAdmin = await requirePassword(deps, user, { own_password });
  // Otherwise the password and an open browser would be enough to remove it.
  if (hasFactor === false && byAdmin.username === username) {
    const sentence = 'You cannot reset your own second factor. Turn it off with a code, or ask another admin.';
    throw new Fault('INVALID_REQUEST', sentence, { field: 'has_second_factor' });
  }
  await requireKnownRole(deps, role);
  const change = {
    role,
    byAdmin,
    ...(hasFactor === false ? { secondFactor: null } : {}),
    ...(isActive === undefined ? {} : { isActive }),
    ...(password === undefined ? {} : { passwordHash: await hashPassword(password) }),
  };
  return writeWithReply(
    () => deps.users.change(username, change, user.username),
    (changed) => personOf(deps, changed),
  );
}

function personOf({ credentials }: PeopleDeps, user: StoredUser): Person {
  const { username, role, isActive, secondFactor } = user;
  const person = { username, role, is_active: isActive, has_second_factor: secondFactor !== null };
  return credentials.isOutdated(user) ? { ...person, needs_new_password: true } : person;
}
