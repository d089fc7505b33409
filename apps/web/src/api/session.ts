/** The signed-in user, sign-in and sign-out. */
import type { MeReply } from '@proxpanel/contracts/accounts/auth';
import {
  queryOptions,
  useMutation,
  useQuery,
  useQueryClient,
  type QueryClient,
  type QueryFunctionContext,
  type UseQueryResult,
} from '@tanstack/react-query';
import type { BodyInputOf, EndpointName } from '@proxpanel/contracts/api/endpoints';
import { hasRight, type Right } from '@proxpanel/contracts/accounts/rights';
import { rolesFor } from '@proxpanel/contracts/api/staff-endpoints';
import { setBusinessZone } from '../stores/time-zone.ts';
import { call, keepSignedIn } from './client.ts';
import { isNotSignedIn } from './errors.ts';
import { queryKeys } from './query-keys.ts';

/**
 * Says whether this person sees the cluster, the settings and every kind of record. Admins and viewers do. A viewer cannot change
 * them: see `useWrites` and `forViewer`.
 */
export function canSeeAll(me: Pick<MeReply, 'user'> | null | undefined): boolean {
  return me?.user.role === 'admin' || me?.user.role === 'viewer';
}

export function isAdmin(me: Pick<MeReply, 'user'> | null | undefined): boolean {
  return me?.user.role === 'admin';
}

/** Says whether the server lets this person call the endpoint. The page offers nothing else. */
export function mayCall(me: Pick<MeReply, 'user'> | null | undefined, name: EndpointName): boolean {
  return me != null && rolesFor(name).includes(me.user.role);
}

/** Says whether this person sees services, invoices and the audit log. */
export const seesRecords = (me: Pick<MeReply, 'user'> | null | undefined): boolean => mayCall(me, 'listInvoices');

/** A viewer may look at the import's page, as at every other one of an admin. */
export const seesImport = (me: Pick<MeReply, 'user'> | null | undefined): boolean =>
  canSeeAll(me) || mayCall(me, 'importSubscribers');

export function useMayCall(name: EndpointName): boolean {
  return mayCall(useMe().data, name);
}

export function useRight(right: Right): boolean {
  const me = useMe().data;
  return me != null && hasRight(me.user, right);
}

async function readMe({ client, signal }: QueryFunctionContext): Promise<MeReply | null> {
  try {
    await keepSignedIn();
    const me = await call('me', { signal });
    setBusinessZone(me.time_zone ?? null);
    return me;
  } catch (error) {
    // If somebody was signed in until now, the query keeps this person and reports the error. See `hasSessionEnded`.
    if (isNotSignedIn(error) && shownPerson(client) === null) return null;
    // An ended session stays ended, also if the server now does not answer. Otherwise the sign-in would close, and forget what
    // was typed there.
    const before = client.getQueryState(queryKeys.me)?.error ?? null;
    if (before !== null && isNotSignedIn(before)) throw before;
    throw error;
  }
}

function shownPerson(client: QueryClient): MeReply | null {
  return client.getQueryData<MeReply | null>(queryKeys.me) ?? null;
}

/** Says whether the session of the person whose page is shown has ended. `data` then still has this person. */
export function hasSessionEnded({ error }: Pick<UseQueryResult<MeReply | null>, 'error'>): boolean {
  return isNotSignedIn(error);
}

/** How to read `me`. One request every 60 s is enough to renew the access token before it expires. */
export const meQuery = queryOptions({ queryKey: queryKeys.me, queryFn: readMe, staleTime: 60_000 });

const POLL_MS = 5_000;

/**
 * Reads the signed-in user, and whether this server takes writes. `data` is null if nobody is signed in.
 *
 * Only the frame around all pages uses `poll`. So every page shows a role change within 5 s, while it is visible.
 */
export function useMe({ poll = false }: { poll?: boolean } = {}): UseQueryResult<MeReply | null> {
  return useQuery({
    ...meQuery,
    refetchInterval: poll ? POLL_MS : 60_000,
    refetchIntervalInBackground: false,
    refetchOnWindowFocus: poll ? 'always' : true,
  });
}

/** Removes all data of the page except `me`. */
function removeOtherData(client: QueryClient): void {
  client.removeQueries({ predicate: (query) => query.queryKey[0] !== queryKeys.me[0] });
}

/** Removes everything that the page knows of the person. */
async function forgetPerson(client: QueryClient): Promise<void> {
  // A reply that is still on its way must not bring the person back.
  await client.cancelQueries({ queryKey: queryKeys.me });
  client.setQueryData(queryKeys.me, null);
  removeOtherData(client);
}

/** Returns a function that forgets a person whose session has ended. The sign-in page then opens. */
export function useForgetPerson(): () => Promise<void> {
  const client = useQueryClient();
  return () => forgetPerson(client);
}

/**
 * Signs in. If the same person's session ended while the page was shown, the page stays and reads its data again.
 * Otherwise the data of the last person is removed first.
 *
 * @param onOther called if the page of one person is shown, and another person signs in.
 */
export function useSignIn(onOther: () => void) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (body: BodyInputOf<'login'>) => call('login', { body }),
    onSuccess: async (reply) => {
      const before = shownPerson(client)?.user;
      if (before?.username === reply.user.username && before.role === reply.user.role) {
        await client.invalidateQueries();
        return;
      }
      if (before !== undefined) onOther();
      removeOtherData(client);
      // Use neutral values until the complete `me` is loaded.
      client.setQueryData<MeReply>(queryKeys.me, {
        user: reply.user,
        accounts_from_main_since: null,
        writes: { allowed: true, sentence: '', main_url: null },
        keeps_secrets: true,
      });
      await client.invalidateQueries({ queryKey: queryKeys.me });
    },
  });
}

/** Signs out and removes all data of the user from the page. */
export function useSignOut() {
  const client = useQueryClient();
  return useMutation({
    mutationFn: () => call('logout', { body: {} }),
    onSuccess: () => forgetPerson(client),
  });
}
