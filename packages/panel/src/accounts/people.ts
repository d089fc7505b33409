/** Lists, adds and changes the people who may sign in (docs/panel.md#people). */
import type { BodyOf } from '@proxpanel/contracts/api/endpoints';
import type { Person } from '@proxpanel/contracts/accounts/people';
import type { AccountStore, StoredUser } from '../ports.ts';
import { requirePassword, type Caller, type OwnAccountDeps } from './own-account.ts';
import { hashPassword } from './password.ts';
import { writeWithReply } from '../keyed-writes.ts';

export interface PeopleDeps extends OwnAccountDeps {
  readonly users: OwnAccountDeps['users'] & Pick<AccountStore, 'list' | 'change'>;
}

/** Returns all people, sorted by name. Fault: DATABASE_DOWN. */
export async function listPeople(deps: PeopleDeps): Promise<Person[]> {
  return (await deps.users.list()).map((user) => personOf(deps, user));
}

/** Adds an admin or a viewer, who can sign in at once. Faults: BAD_CREDENTIALS, DUPLICATE, READ_ONLY, DATABASE_DOWN. */
export async function createPerson(
  deps: PeopleDeps,
  user: Caller,
  { username, role, password, own_password }: BodyOf<'createPerson'>,
): Promise<Person> {
  await requirePassword(deps, user, { own_password });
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
  user: Caller,
  username: string,
  { is_active: isActive, password, own_password }: BodyOf<'changePerson'>,
): Promise<Person> {
  await requirePassword(deps, user, { own_password });
  const change = {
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
