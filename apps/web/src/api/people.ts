/** The people who may sign in. */
import { t } from '@lingui/core/macro';
import type { BodyInputOf } from '@proxpanel/contracts/api/endpoints';
import type { Person } from '@proxpanel/contracts/accounts/staff';
import { useQuery } from '@tanstack/react-query';
import { call } from './client.ts';
import { ApiError } from './errors.ts';
import { queryKeys } from './query-keys.ts';

export function usePeople() {
  return useQuery({ queryKey: queryKeys.people, queryFn: ({ signal }) => call('listPeople', { signal }) });
}

export async function readPerson({ username }: Person): Promise<Person> {
  const person = (await call('listPeople')).people.find((each) => each.username === username);
  if (person === undefined)
    throw new ApiError(t`There is no such person any more.`, { code: 'NOT_FOUND', status: 404 });
  return person;
}

export function createPerson(body: BodyInputOf<'createPerson'>) {
  return call('createPerson', { body });
}

export function changePerson({ username }: Person, body: BodyInputOf<'changePerson'>) {
  return call('changePerson', { params: { name: username }, body });
}
