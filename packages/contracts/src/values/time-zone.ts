/** Places a time without an offset in a time zone. */

const DAY_MS = 86_400_000;
const MAX_CACHED_DAYS = 20_000;

/** Says whether this is one of tzdata's names for UTC. Debian's is `Etc/UTC`. */
export const isUtc = (zone: string): boolean =>
  /^(?:Etc\/)?(?:UTC|UCT|Universal|Zulu|Greenwich|GMT(?:[+-]?0)?)$/.test(zone);

export const hasOffset = (time: string): boolean => /(?:Z|[+-]\d\d:\d\d)$/.test(time);

/**
 * Returns a function that converts a time from `parseDate` to UTC. A time that a change of the clocks skips or repeats gets
 * its later meaning, as in PostgreSQL. Keep the function for many times: it caches the offsets, which are slow to look up.
 *
 * @throws RangeError if the zone is unknown.
 */
export function createZoneConverter(timeZone: string): (time: string) => string {
  const format = new Intl.DateTimeFormat('en', { timeZone, timeZoneName: 'longOffset' });
  const offsetAt = (atMs: number): number => {
    const [, sign, hours = 0, minutes = 0, seconds = 0] =
      /GMT(.)(\d+):(\d+)(?::(\d+))?/.exec(format.format(atMs)) ?? [];
    return (sign === '+' ? 1_000 : -1_000) * (Number(hours) * 3_600 + Number(minutes) * 60 + Number(seconds));
  };
  const cache = new Map<number, number>();
  const offsetOn = (day: number): number => {
    const offsetMs = cache.get(day) ?? offsetAt(day * DAY_MS);
    if (cache.size < MAX_CACHED_DAYS) cache.set(day, offsetMs);
    return offsetMs;
  };
  return (time) => {
    if (hasOffset(time)) return new Date(time).toISOString();
    const wallMs = Date.parse(`${time}Z`);
    const day = Math.floor(wallMs / DAY_MS);
    const [beforeMs, afterMs] = [offsetOn(day - 1), offsetOn(day + 2)];
    const isAfter = beforeMs === afterMs || offsetAt(wallMs - afterMs) === afterMs;
    return new Date(wallMs - (isAfter ? afterMs : beforeMs)).toISOString();
  };
}
