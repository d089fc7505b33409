/** The API tokens. */
import type { BodyInputOf } from '@proxpanel/contracts/api/endpoints';
import { useQuery } from '@tanstack/react-query';
import { call } from './client.ts';
import { queryKeys } from './query-keys.ts';

export function useTokens() {
  return useQuery({ queryKey: queryKeys.tokens, queryFn: ({ signal }) => call('listTokens', { signal }) });
}

export function createToken(body: BodyInputOf<'createToken'>) {
  return call('createToken', { body });
}

export function revokeToken(id: string) {
  return call('revokeToken', { params: { id } });
}
