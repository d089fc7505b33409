/** Lists a subscriber's refused sign-ins, as far as the caller may see them (docs/radius.md#the-reject-log). */
import pLimit from 'p-limit';
import type { User } from '@proxpanel/contracts/accounts/auth';
import { Fault } from '@proxpanel/contracts/fault';
import { MAX_RADIUS_NAME_LENGTH, type RejectSearch, type SubscriberRejects } from '@proxpanel/contracts/radius/rejects';
import { ownerOf } from '../ownership.ts';
import type { SubscriberStore } from '../ports.ts';

/** Each search takes one of the 16 connections to every other member. */
export const SEARCHES_AT_ONCE = 8;
/** The limit is per user, so that nobody can use up the places of others. */
export const MAX_SEARCHES_PER_USER = 8;

interface RejectDeps {
  readonly subscribers: Pick<SubscriberStore, 'find' | 'heldName'>;
  readonly searchLogs: (search: RejectSearch) => Promise<SubscriberRejects>;
}

/** Faults of the returned function: NOT_FOUND, BUSY, DATABASE_DOWN. */
export function createRejectLister(deps: RejectDeps): (user: User, id: number) => Promise<SubscriberRejects> {
  const inTurn = pLimit(SEARCHES_AT_ONCE);
  const open = new Set<{ readonly username: string }>();
  return async (user, id) => {
    if ([...open].filter(({ username }) => username === user.username).length >= MAX_SEARCHES_PER_USER) {
      throw new Fault('BUSY', 'You have too many searches running. Try again in a moment.', { retryAfterSeconds: 1 });
    }
    const request = { username: user.username };
    open.add(request);
    try {
      return await inTurn(listRejects, deps, user, id);
    } finally {
      open.delete(request);
    }
  };
}

async function listRejects(deps: RejectDeps, user: User, id: number): Promise<SubscriberRejects> {
  const owner = ownerOf(user);
  // In another letter case, or at an earlier time, the name may be that of somebody else's subscriber.
  const { username, since } =
    owner === null
      ? { ...(await deps.subscribers.find(id, null)), since: null }
      : await deps.subscribers.heldName(id, owner);
  if (username.length > MAX_RADIUS_NAME_LENGTH) return { rejects: [], servers: [] };
  return deps.searchLogs({ username, is_exact: owner !== null, since });
}
