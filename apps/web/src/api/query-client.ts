/** The cache for all data from the server. It also notices when a session has ended. */
import { MutationCache, QueryCache, QueryClient } from '@tanstack/react-query';
import { isNotSignedIn } from './errors.ts';
import { queryKeys } from './query-keys.ts';

/**
 * Creates the page's query client. If any call gets NOT_SIGNED_IN, the client reads `me` again. If the session has really ended,
 * the page then asks for the password (pages/require-user.tsx).
 *
 * `networkMode` is `always`: the panel is often used in a network without internet access, which browsers report as
 * "offline".
 */
export function makeQueryClient(): QueryClient {
  const onError = (error: unknown): void => {
    if (isNotSignedIn(error)) void client.refetchQueries({ queryKey: queryKeys.me }, { cancelRefetch: false });
  };
  const client: QueryClient = new QueryClient({
    queryCache: new QueryCache({
      onError: (error, { queryKey }) => {
        if (queryKey[0] !== queryKeys.me[0]) onError(error);
      },
    }),
    mutationCache: new MutationCache({ onError }),
    defaultOptions: {
      queries: { retry: false, networkMode: 'always', staleTime: 2_000 },
      // A request or its reply may contain a secret, so the browser forgets both when their component is removed.
      mutations: { retry: false, networkMode: 'always', gcTime: 0 },
    },
  });
  return client;
}
