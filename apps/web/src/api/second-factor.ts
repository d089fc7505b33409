/** The second factor of the signed-in person. */
import type { BodyInputOf } from '@proxpanel/contracts/api/endpoints';
import { useQuery } from '@tanstack/react-query';
import { call } from './client.ts';
import { queryKeys } from './query-keys.ts';

export function useSecondFactor() {
  return useQuery({
    queryKey: queryKeys.secondFactor,
    queryFn: ({ signal }) => call('readSecondFactor', { signal }),
  });
}

export const turnOnSecondFactor = (body: BodyInputOf<'turnOnSecondFactor'>) => call('turnOnSecondFactor', { body });

export const turnOffSecondFactor = (body: BodyInputOf<'turnOffSecondFactor'>) => call('turnOffSecondFactor', { body });
