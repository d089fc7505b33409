import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import { useApiQuery } from './use-api-query.ts';

export type SettingsRow = ReplyOf<'readPanelSettings'>;

/** Returns the panel's currency as ISO 4217 code. '' until it is loaded. */
export function useCurrency(): string {
  return useApiQuery('readPanelSettings').data?.settings.currency ?? '';
}
