/** Lists, adds and changes the people who may sign in (docs/panel.md#people). */
import type { User } from '@proxpanel/contracts/accounts/auth';
import type { BodyOf } from '@proxpanel/contracts/api/endpoints';
import type { Person } from '@proxpanel/contracts/accounts/staff';
import type { AccountStore, StoredUser } from '../ports.ts';
import { requirePassword } from './change-account.ts';
import { hashPassword } from './password.ts';
import type { SignInDeps } from './sign-in.ts';
import { writeWithReply } from '../keyed-writes.ts';

export interface PeopleDeps extends Pick<SignInDeps, 'signInQueue'> {
  readonly users: SignInDeps['users'] & Pick<AccountStore, 'list' | 'change'>;
}

/** Returns all people, sorted by name. Fault: DATABASE_DOWN. */
export async function listPeople({ users }: PeopleDeps): Promise<Person[]> {
  return (await users.list()).map(personOf);
}

/** Adds an admin or a viewer, who can sign in at once. Faults: BAD_CREDENTIALS, DUPLICATE, READ_ONLY, DATABASE_DOWN. */
export async function createPerson(
  deps: PeopleDeps,
  user: User,
  { username, role, password, own_password }: BodyOf<'createPerson'>,
): Promise<Person> {
  await requirePassword(deps, user.username, { own_password });
  const passwordHash = await hashPassword(password);
  return writeWithReply(
    () => deps.users.insert({ username, role, passwordHash }, user.username),
    () => ({ username, role, is_active: true, has_second_factor: false }),
  );
}

/**
 * Changes a person's password, or whether this person may sign in. Also ends all sessions of this person.
 *
 * Faults: BAD_CREDENTIALS, NOT_FOUND; IN_USE if no admin would remain; READ_ONLY, DATABASE_DOWN.
 */
export async function changePerson(
  deps: PeopleDeps,
  user: User,
  username: string,
  { is_active: isActive, password, own_password }: BodyOf<'changePerson'>,
): Promise<Person> {
  await requirePassword(deps, user.username, { own_password });
  const change = {
    ...(isActive === undefined ? {} : { isActive }),
    ...(password === undefined ? {} : { passwordHash: await hashPassword(password) }),
  };
  return writeWithReply(() => deps.users.change(username, change, user.username), personOf);
}

function personOf({ username, role, isActive, secondFactor }: StoredUser): Person {
  return { username, role, is_active: isActive, has_second_factor: secondFactor !== null };
}
