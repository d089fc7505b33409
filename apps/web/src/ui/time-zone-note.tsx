import { t } from '@lingui/core/macro';
import { useLocation } from 'react-router';
import { leftToRight } from '../stores/language.ts';
import { useBusinessZone, zoneToName } from '../stores/time-zone.ts';

/** Returns a sentence that names the page's time zone. null: the browser is in the business time zone. */
export function useZoneSentence(): string | null {
  useBusinessZone();
  const zone = zoneToName(useLocation().pathname);
  return zone === null ? null : t`Times are in the time zone ${{ zone: leftToRight(zone) }}.`;
}

/** Names the page's time zone if the browser is not in the business time zone, also on paper. */
export function TimeZoneNote({ className = '' }: { className?: string }) {
  const sentence = useZoneSentence();
  return sentence === null ? null : <p className={`text-sm text-muted ${className}`}>{sentence}</p>;
}
