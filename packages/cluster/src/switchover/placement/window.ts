import type { ReturnWindow } from '@proxpanel/contracts/cluster/placement';

const HOUR_MS = 3_600_000;

/** Returns null if this server does not know the zone. */
export function clockIn(timeZone: string): Intl.DateTimeFormat | null {
  try {
    // Swedish writes "2030-01-31 23:59".
    return new Intl.DateTimeFormat('sv-SE', { timeZone, dateStyle: 'short', timeStyle: 'short' });
  } catch (error) {
    if (error instanceof RangeError) return null;
    throw error;
  }
}

/**
 * Returns the local date on which the window around this instant began; null outside a window. So an hour that
 * daylight saving repeats belongs to the same window.
 */
export function windowAt({ from, to, time_zone: zone }: ReturnWindow, wallMs: number): string | null {
  const clock = clockIn(zone);
  const [day, time] = clock?.format(wallMs).split(' ') ?? [];
  if (day === undefined || time === undefined) return null;
  if (from < to) return time >= from && time < to ? day : null;
  if (time >= from) return day;
  if (time >= to) return null;
  // About 22:00 of the day before, so that daylight saving cannot change the date.
  const eveningMs = wallMs - (Number(time.slice(0, 2)) + 2) * HOUR_MS;
  return clock?.format(eveningMs).split(' ')[0] ?? null;
}
