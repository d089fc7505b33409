/** The time zone in which the page shows and takes times (docs/settings.md#time-zone). */
import { knownZoneOrUtc } from '@proxpanel/contracts/messages/local-times';
import { isUtc } from '@proxpanel/contracts/values/time-zone';
import { create } from 'zustand';

/** The Cluster tab without its page Recovery. Not from cluster-address.ts, which would bring the router into the first script. */
const IN_BROWSER_ZONE = /^\/settings\/cluster(?!\/(?:repair|after)(?:\/|$))/;

/**
 * A copy of the zone in the reply of `me`, so that formatting needs no hook. null: the server has not named it. A component that calls
 * this renders again when the zone changes.
 */
export const useBusinessZone = create<string | null>(() => null);

/** A browser may not know a new zone's name. UTC is then shown and named, so no time is mislabelled. */
export function setBusinessZone(zone: string | null): void {
  useBusinessZone.setState(zone === null ? null : knownZoneOrUtc(zone), true);
}

export function browserZone(): string {
  return new Intl.DateTimeFormat().resolvedOptions().timeZone;
}

/**
 * Returns the zone of the page at `pathname`. undefined: the browser's, as `Intl` takes it. The Cluster tab keeps the browser's zone,
 * because an admin compares its times with their own clock. Its page Recovery does not, because it shows expiries and invoices.
 */
export function pageZone(pathname: string = window.location.pathname): string | undefined {
  return IN_BROWSER_ZONE.test(pathname) ? undefined : (useBusinessZone.getState() ?? undefined);
}

/** Returns the page's zone if a reader could expect another, because the browser is not in the business time zone. */
export function zoneToName(pathname: string): string | null {
  const [business, own] = [useBusinessZone.getState(), browserZone()];
  const isSame = business === null || business === own || (isUtc(business) && isUtc(own));
  return isSame ? null : (pageZone(pathname) ?? own);
}
