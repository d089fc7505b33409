import { expect, test } from 'vitest';
import type { Subscriber } from '@proxpanel/contracts/panel/subscribers';
import type { User } from '@proxpanel/contracts/accounts/auth';
import type { SubscriberRejects } from '@proxpanel/contracts/radius/rejects';
import { nextTurn } from '../next-turn.ts';
import { createRejectLister, MAX_SEARCHES_PER_USER, SEARCHES_AT_ONCE } from './list-rejects.ts';

const admin = (username: string): User => ({ username, role: 'admin' });

test('runs a few searches at once, and refuses only the user who has too many', async () => {
  const answer = Promise.withResolvers<SubscriberRejects>();
  let started = 0;
  const listRejects = createRejectLister({
    subscribers: {
      find: () => Promise.resolve({ username: 'anna' } as Subscriber),
      heldName: () => Promise.resolve({ username: 'anna', since: '2027-01-05T12:00:00.000Z' }),
    },
    searchLogs() {
      started += 1;
      return answer.promise;
    },
  });
  const searches = Array.from({ length: MAX_SEARCHES_PER_USER }, () => listRejects(admin('eager'), 1));
  await expect(listRejects(admin('eager'), 1)).rejects.toMatchObject({ code: 'BUSY' });
  searches.push(listRejects(admin('other'), 1));
  await nextTurn();
  expect(started).toBe(SEARCHES_AT_ONCE);

  answer.resolve({ rejects: [], servers: [] });
  await Promise.all(searches);
  await expect(listRejects(admin('eager'), 1)).resolves.toEqual({ rejects: [], servers: [] });
});
