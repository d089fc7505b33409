/** What a subscriber's page and its dialogs say about an unexpected speed. */
import { t } from '@lingui/core/macro';
import type { SignInSpeed } from '@proxpanel/contracts/panel/sign-in-outlook';
import { dayText } from '../../../ui/format.ts';

export function noServiceText(expires: boolean): string {
  return expires
    ? t`Without a service, it has no speed limit.`
    : t`Without a service, it has no speed limit and never expires.`;
}

/** null: no quota slows the subscriber. */
export function slowText({ reason, slow_until: until }: SignInSpeed): string | null {
  if (reason !== 'daily_quota' && reason !== 'monthly_quota') return null;
  if (until === null) return t`The service’s quota is 0, so it is always slow.`;
  const day = dayText(until);
  return reason === 'monthly_quota'
    ? t`The monthly quota is used up, so it stays slow until the quota is reset on ${day}.`
    : t`The daily quota is used up, so it stays slow until the quota is reset on ${day}.`;
}
