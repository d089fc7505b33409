/**
 * Times in a server's sentences are ISO 8601 in UTC, because the server does not know the reader's time zone. The page and
 * the command line convert them to local time.
 */
const INSTANT = /\b\d{4}-\d{2}-\d{2}T\d{2}:\d{2}:\d{2}(?:\.\d+)?Z/g;

/**
 * Returns the sentence with each time in the local time zone. If a time is not on the same day as `now`, its date is added.
 *
 * @param withDate writes such a time. The default is `2026-11-27 20:40:37`.
 * @param timeZone replaces the local time zone.
 */
export function withLocalTimes(
  sentence: string,
  now: Date = new Date(),
  withDate?: (at: string) => string,
  timeZone?: string,
): string {
  const dayOf = (at: Date): string => at.toLocaleDateString('en-CA', { timeZone });
  return sentence.replace(INSTANT, (text) => {
    const at = new Date(text);
    const time = at.toLocaleTimeString('en-GB', { timeZone });
    if (dayOf(at) === dayOf(now)) return time;
    return withDate?.(text) ?? `${dayOf(at)} ${time}`;
  });
}

/** Writes each time with its date and zone, for a text that is read later and elsewhere. The default is this host's zone. */
export function withZonedTimes(sentence: string, timeZone?: string): string {
  return sentence.replace(INSTANT, (text) => {
    const at = new Date(text);
    const time = at.toLocaleTimeString('en-GB', { timeZone, timeStyle: 'long' });
    return `${at.toLocaleDateString('en-CA', { timeZone })} ${time}`;
  });
}

/** When and where a message is read. */
export interface ReaderClock {
  readonly nowMs: number;
  readonly timeZone: string;
}

/** Writes each time as `23:03`, and on another day as `4 Jan 00:03`. */
export function withShortTimes(sentence: string, locale: string, { nowMs, timeZone }: ReaderClock): string {
  const dayOf = (at: Date): string => at.toLocaleDateString('en-CA', { timeZone });
  return sentence.replace(INSTANT, (text) => {
    const at = new Date(text);
    const time = at.toLocaleTimeString('en-GB', { timeZone, timeStyle: 'short' });
    if (dayOf(at) === dayOf(new Date(nowMs))) return time;
    return `${at.toLocaleDateString(locale, { timeZone, day: 'numeric', month: 'short' })} ${time}`;
  });
}

/** PostgreSQL accepts names that Node does not know, and an alert must still leave. */
export function knownZoneOrUtc(timeZone: string): string {
  try {
    new Date(0).toLocaleString('en', { timeZone });
    return timeZone;
  } catch {
    return 'UTC';
  }
}
