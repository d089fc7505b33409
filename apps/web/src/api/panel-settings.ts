/** Settings of the panel: company name, currency and support contact. */
import type { BodyInputOf, ReplyOf } from '@proxpanel/contracts/api/endpoints';
import { useQuery } from '@tanstack/react-query';
import { call } from './client.ts';
import { queryKeys } from './query-keys.ts';

export type SettingsRow = ReplyOf<'readPanelSettings'>;

export function readPanelSettings(): Promise<SettingsRow> {
  return call('readPanelSettings');
}

export function usePanelSettings() {
  return useQuery({
    queryKey: queryKeys.settings,
    queryFn: ({ signal }) => call('readPanelSettings', { signal }),
    staleTime: 60_000,
  });
}

/** Returns the panel's currency as ISO 4217 code. '' until it is loaded. */
export function useCurrency(): string {
  return usePanelSettings().data?.settings.currency ?? '';
}

export function changePanelSettings(body: BodyInputOf<'changePanelSettings'>) {
  return call('changePanelSettings', { body });
}
