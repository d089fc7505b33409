import { t } from '@lingui/core/macro';
import { useLocation } from 'react-router';
import { leftToRight } from '../stores/language.ts';
import { foreignZone, useBusinessZone } from '../stores/time-zone.ts';

/** Returns a sentence that names the page's time zone. null: it is the browser's. */
export function useZoneSentence(): string | null {
  useBusinessZone();
  const zone = foreignZone(useLocation().pathname);
  return zone === null ? null : t`Times are in the time zone ${{ zone: leftToRight(zone) }}.`;
}

/** Names the page's time zone where the browser has another, also on paper. */
export function TimeZoneNote({ className = '' }: { className?: string }) {
  const sentence = useZoneSentence();
  return sentence === null ? null : <p className={`text-sm text-muted ${className}`}>{sentence}</p>;
}
