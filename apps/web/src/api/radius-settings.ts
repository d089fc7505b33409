/** The business time zone and the other settings of RADIUS. */
import type { BodyInputOf, ReplyOf } from '@proxpanel/contracts/api/endpoints';
import { useQuery, type UseQueryResult } from '@tanstack/react-query';
import { call } from './client.ts';
import { queryKeys } from './query-keys.ts';

export type RadiusSettingsRow = ReplyOf<'readRadiusSettings'>;

export function readRadiusSettings(): Promise<RadiusSettingsRow> {
  return call('readRadiusSettings');
}

export function useRadiusSettings(): UseQueryResult<RadiusSettingsRow> {
  return useQuery({
    queryKey: [...queryKeys.settings, 'radius'],
    queryFn: ({ signal }) => call('readRadiusSettings', { signal }),
  });
}

export function changeRadiusSettings(body: BodyInputOf<'changeRadiusSettings'>): Promise<RadiusSettingsRow> {
  return call('changeRadiusSettings', { body });
}
