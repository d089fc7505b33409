/** The people who may sign in. */
import { t } from '@lingui/core/macro';
import type { Person } from '@proxpanel/contracts/accounts/people';
import { call } from './client.ts';
import { ApiError } from './errors.ts';

export async function readPerson({ username }: Person): Promise<Person> {
  const person = (await call('listPeople')).people.find((each) => each.username === username);
  if (person === undefined)
    throw new ApiError(t`There is no such person any more.`, { code: 'NOT_FOUND', status: 404 });
  return person;
}
